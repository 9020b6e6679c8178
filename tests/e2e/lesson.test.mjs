// The story's pictures in a lesson.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { started } from "./support/chromium.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

async function openLesson(page, slug) {
  await page.goto(`${site}#/lab/${slug}?tab=lesson`);
  await started(page);
}

test("a picture is drawn when it comes into sight, moves no text, and leads to its stop", async () => {
  const { page, complaints, close } = await newTab();
  await openLesson(page, "two-phase-commit");
  const figures = page.locator("#app .lesson figure");
  await figures.first().getByText("All are prepared").waitFor();
  const last = figures.last();
  assert.equal(await last.locator("svg").count(), 0);
  const height = async () => (await page.locator("#app .lesson").boundingBox()).height;
  const undrawn = await height();
  await last.scrollIntoViewIfNeeded();
  await last.getByText("Blocked: commit or abort?").waitFor();
  assert.equal(await height(), undrawn);
  await last.getByRole("link", { name: "Watch stop 6 of the story" }).click();
  await page.getByRole("tab", { name: "Story", selected: true }).waitFor();
  await page.locator(".guide h2", { hasText: "6 of 7" }).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("on a dark phone a picture has a name, fits, and takes no focus", async () => {
  const { page, close } = await newTab({ viewport: { width: 390, height: 844 }, colorScheme: "dark" });
  await openLesson(page, "bloom-filter");
  const picture = page.locator("#app .lesson").getByRole("img", { name: /^A Bloom filter is a bit array/ });
  await picture.scrollIntoViewIfNeeded();
  await picture.locator("svg.picture").waitFor();
  const { x, width } = await picture.locator("svg.picture").boundingBox();
  assert.ok(width >= 340 && x >= 0 && x + width <= 390, `${x}, ${width}`);
  const focused = await picture
    .locator("input, button, [tabindex]")
    .evaluateAll((all) => all.map((it) => (it.focus(), document.activeElement === it)));
  assert.ok(focused.length > 0 && !focused.includes(true), `${focused}`);
  assert.deepEqual(await violations(page, ".lesson"), []);
  await close();
});
