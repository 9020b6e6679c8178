// Every lab opens on the released site, from its static page to its story. `all_labs` looks far closer.
import assert from "node:assert/strict";
import { test } from "node:test";

import { started } from "./support/chromium.mjs";
import { chosenLabs } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

for (const { slug, title } of chosenLabs()) {
  test(`${slug} opens with its picture and its story`, async () => {
    const { page, complaints } = await newTab({ reducedMotion: "reduce" });
    await page.goto(`${process.env.FAULTLINE_URL}lab/${slug}/`);
    await started(page);
    await page.locator("#app .stage .fit svg").first().waitFor();
    await page.locator("#app .guide .said", { hasText: /\w/ }).waitFor();
    assert.ok((await page.title()).startsWith(title), await page.title());
    assert.deepEqual(complaints, []);
  });
}
