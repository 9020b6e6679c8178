// Labs that need a terminal show a recorded result, and say how to get the program.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, started } from "./support/chromium.mjs";
import { newTab } from "./support/tabs.mjs";

for (const [lab, command] of [
  ["isolation", "isolation"],
  ["write-ahead-log", "power-cut"],
  ["one-seat", "one-seat"],
  ["architecture", "up"],
  ["index-pages", "index-bench"],
]) {
  test(`${lab} shows a recorded result and its command on the first screen`, async () => {
    const { page, complaints, close } = await newTab({ viewport: { width: 1280, height: 800 } });
    await page.goto(`${process.env.FAULTLINE_URL}#/lab/${lab}?tab=real`);
    await started(page);
    const screen = page.locator(".real-screen");
    await screen.getByText("Recorded", { exact: true }).waitFor();
    assert.match(await screen.locator(".real-answer").innerText(), /^(Yes|No|Nearly)\b.*\d/);
    const [install, run] = await screen.locator("code").allInnerTexts();
    assert.match(install, /^cargo install /);
    assert.ok(run.startsWith(`faultline ${command}`), run);
    const { y, height } = await boxOf(screen);
    assert.ok(y + height <= 800, `it ends at ${y + height}`);
    assert.deepEqual(await violations(page), []);
    await page.emulateMedia({ colorScheme: "dark" });
    await page.setViewportSize({ width: 390, height: 844 });
    await page.waitForFunction(() => document.documentElement.scrollWidth === innerWidth);
    assert.deepEqual(await violations(page), [], "dark, on a phone");
    assert.deepEqual(complaints, []);
    await close();
  });
}
