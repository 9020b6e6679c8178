// Every kind of page, in both themes and on both sizes of screen: no violations, nothing cut off.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { loadAnew, started } from "./support/chromium.mjs";
import { SLUG, isOn, tab } from "./support/lab.mjs";
import { answer } from "./support/searches.mjs";
import { newTab } from "./support/tabs.mjs";
import { loaded } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const RUN = "shards=4&keys=1000&seed=7";
const BOTH = `a=${encodeURIComponent(RUN)}&b=${encodeURIComponent(`strategy=modulo&${RUN}`)}`;
const PAGES = [
  ["the gallery", "#/", ".gallery"],
  ["a lab", `#/lab/${SLUG}?${RUN}`, ".stage .fit svg"],
  ["a story", "#/lab/two-phase-commit?story=5", ".guide[data-look]"],
  ["its end", "#/lab/two-phase-commit?story=end", ".guide[data-kind=end]"],
  ["a task in a frame", "#/lab/two-phase-commit?embed&task=impatient", ".events"],
  ["a comparison", `#/compare/${SLUG}?${BOTH}`, ".compare-side svg"],
  ["a frame", `#/lab/${SLUG}?embed&${RUN}`, ".stage .fit svg"],
  ["the terms", "#/terms", ".terms"],
  ["no page", "#/nowhere", "h1"],
];
const SIZES = [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
];

const overflow = (page) =>
  page.evaluate(() => Math.max(0, document.documentElement.scrollWidth - innerWidth));

for (const colorScheme of ["light", "dark"]) {
  for (const viewport of SIZES) {
    test(`axe finds nothing, ${colorScheme}, ${viewport.width} pixels wide`, async () => {
      const { page, close } = await newTab({ colorScheme, viewport, reducedMotion: "reduce" });
      for (const [name, address, sign] of PAGES) {
        await loadAnew(page, site, address);
        await page.locator(sign).first().waitFor();
        assert.deepEqual(await violations(page), [], name);
        assert.equal(await overflow(page), 0, `${name} is wider than the screen`);
      }
      await loadAnew(page, site, "#/lab/chat?story=3");
      await page.getByRole("button", { name: "Next", exact: true }).press("Enter");
      await page.locator(".guide[data-kind=ask] .choices").waitFor();
      assert.deepEqual(await violations(page), [], "the story's question");
      assert.equal(await overflow(page), 0, "the story's question is wider than the screen");
      await close();
    });
  }
}

test("axe finds nothing in the tabs of a lab, in its sheets, and in the report of a search", async () => {
  const { page, close } = await newTab();
  await page.goto(`${site}#/lab/${SLUG}?strategy=modulo&shards=3&keys=100&seed=1`);
  await started(page);
  for (const name of ["Lesson", "Practice", "Many runs", "Model checking"]) {
    await tab(page, name);
    await isOn(page, name);
    await loaded(page);
    assert.deepEqual(await violations(page), [], name);
  }
  // The answer moves the buttons below it when it comes.
  await answer(page);
  await page.getByRole("button", { name: "Check my run from Play" }).click();
  await page.locator(".check-report").waitFor();
  assert.deepEqual(await violations(page), [], "the report");
  await tab(page, "Many runs");
  await page.locator(".many summary", { hasText: "Your own experiment" }).press("Enter");
  await page.getByLabel("The parameter to sweep").selectOption({ label: "Strategy" });
  await page.locator("#many-runs").fill("0");
  await page.getByRole("button", { name: /^Run / }).click();
  await page.locator(".many-progress", { hasText: "Done" }).waitFor();
  assert.deepEqual(await violations(page), [], "the results of many runs");
  await page.getByRole("button", { name: "Menu" }).click();
  assert.deepEqual(await violations(page), [], "the sheet of exports");
  await page.keyboard.press("Escape");
  await page.keyboard.press("?");
  await page.locator("dialog[open]").waitFor();
  assert.deepEqual(await violations(page), [], "the sheet of keys");
  await close();
});
