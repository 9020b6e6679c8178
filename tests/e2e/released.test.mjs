// What the release of commit cbc77f03 left in browsers and in bookmarks opens whole.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { loadAnew } from "./support/chromium.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const DRAFTS = JSON.parse(
  readFileSync(new URL("../../crates/server/tests/released/cbc77f03/drafts.json", import.meta.url), "utf8"),
);

test("drafts of a design and of a script open whole, and so do the pages of the ways in", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  for (const [route, name] of [["interview", /interview/i], ["interview/cards", /cards/i], ["teach", /teach/i]]) {
    await page.goto(`${site}#/${route}`);
    await page.getByRole("heading", { level: 1, name }).waitFor();
  }
  await page.evaluate((drafts) => Object.assign(localStorage, drafts), DRAFTS);

  await loadAnew(page, site, "#/lab/whiteboard?example=empty");
  await page.getByRole("button", { name: "Open your last saved design" }).click();
  assert.equal(await page.getByLabel("The design as text").inputValue(), DRAFTS["faultline.whiteboard.1.free.typed"]);

  await loadAnew(page, site, "#/lab/own-protocol?task=unique-ids");
  await page.waitForFunction(
    (text) => document.querySelector(".script-field textarea")?.value === text,
    DRAFTS["faultline.own-protocol.1.unique-ids"],
  );
  assert.deepEqual(complaints, []);
  await close();
});
