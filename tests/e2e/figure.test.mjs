// The live figures of a lesson.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, started } from "./support/chromium.mjs";
import { tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

async function openLesson(options, slug = "index-pages") {
  const opened = await newTab(options);
  const { page } = opened;
  await page.goto(`${site}#/lab/${slug}?tab=play`);
  await started(page);
  await tab(page, "Lesson");
  await page.waitForURL(/tab=lesson/);
  const example = page.locator("#app .example").first();
  await example.locator(".figure-picture").scrollIntoViewIfNeeded();
  await example.locator("svg.picture").waitFor();
  return { ...opened, example };
}

const atRest = (example, step) => example.locator(`.figure[data-step="${step}"]:not([data-moving])`).waitFor({ state: "attached" });
const shown = (place) => place.locator("svg.picture").first().getAttribute("aria-label");

test("a step plays when it is pressed, arrows and keys do the same, and nothing else changes", async () => {
  const { page, example, complaints, close } = await openLesson({ reducedMotion: "no-preference" });
  const address = page.url();
  await atRest(example, 0);
  const start = await shown(example);
  await example.locator(".steps > li strong").nth(1).click();
  await example.locator(".figure[data-moving]").waitFor({ state: "attached" });
  await atRest(example, 2);
  await page.keyboard.press("ArrowRight");
  await atRest(example, 3);
  assert.equal(await example.locator("[aria-current=step] > button").textContent(), "3");
  for (const step of [2, 1, 0]) {
    await page.keyboard.press("ArrowLeft");
    await atRest(example, step);
  }
  assert.equal(await shown(example), start);
  await example.getByRole("button", { name: "Start" }).click();
  await atRest(example, 1);
  assert.equal(page.url(), address);
  await page.getByRole("tab", { name: "Play" }).click();
  assert.equal(await page.locator(".play-outcome .result").textContent(), "");
  assert.deepEqual(complaints, []);
  await close();
});

test("a reader goes on with an own key, in this figure alone, and opens that moment in Play", async () => {
  const { page, example, complaints, close } = await openLesson({ reducedMotion: "reduce" });
  await example.getByRole("button", { name: "Play step 1" }).click();
  await example.getByLabel("Your key").fill("777");
  await page.keyboard.press("Enter");
  await example.getByRole("status").filter({ hasText: "Key 777 is inserted" }).waitFor();
  await example.locator(".figure-mark[style]").waitFor();
  const tree = await shown(example);
  assert.match(tree, /777/);
  const other = page.locator("#app .example").last();
  await other.scrollIntoViewIfNeeded();
  assert.doesNotMatch(await shown(other), /777/);
  await example.getByRole("link", { name: "Open in Play" }).click();
  await page.locator(".play-outcome .result", { hasText: "Key 777 is inserted" }).waitFor();
  assert.equal(await shown(page.locator(".stage")), tree);
  assert.deepEqual(complaints, []);
  await close();
});

test("the figure checks a guess, and exactly one option is right", async () => {
  const { page, close } = await openLesson({ reducedMotion: "reduce" });
  const options = page.locator("#app .exercise .options > li");
  await options.first().scrollIntoViewIfNeeded();
  assert.equal((await options.getByRole("status").allTextContents()).join(""), "");
  const verdicts = [];
  for (const option of await options.all()) {
    await option.getByRole("button", { name: /^Guess/ }).click();
    verdicts.push(await option.getByRole("status").filter({ hasText: /✓ Right|✕/ }).textContent());
  }
  assert.equal(verdicts.filter((it) => it === "✓ Right").length, 1, `${verdicts}`);
  assert.ok(await page.locator("#app .exercise details p").first().isVisible());
  assert.deepEqual(await violations(page, ".exercise"), []);
  await close();
});

for (const [name, options] of [
  ["beside", { viewport: { width: 1280, height: 800 } }],
  ["above", { viewport: { width: 390, height: 844 }, colorScheme: "dark" }],
]) {
  test(`after the arrows, the last step is in sight with the picture ${name} it`, async () => {
    const { page, example, close } = await openLesson({ ...options, reducedMotion: "reduce" });
    const last = example.locator(".steps > li").last();
    await example.evaluate((it) => it.scrollIntoView());
    for (let step = await example.locator(".steps > li").count(); step > 0; step -= 1) {
      await example.getByRole("button", { name: /^(Start|Next)$/ }).click();
    }
    const [picture, step] = [await boxOf(example.locator(".figure-picture")), await boxOf(last)];
    assert.ok(picture.y >= 50 && picture.y + picture.height <= options.viewport.height, JSON.stringify(picture));
    assert.ok(step.y + step.height <= options.viewport.height, JSON.stringify(step));
    assert.ok(name === "beside" ? picture.x >= step.x + step.width : picture.y + picture.height <= step.y);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    assert.deepEqual(await violations(page, ".example"), []);
    await close();
  });
}

test("in print, each figure is a still with its steps", async () => {
  const { page, example, close } = await openLesson();
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  await atRest(example, await example.locator(".steps > li").count());
  const figures = page.locator("#app .lesson .figure");
  assert.equal(await figures.locator(".fit > * > svg.picture, .fit > svg.picture").count(), await figures.count());
  assert.equal(await figures.locator(":is(button, input):visible").count(), 0);
  await close();
});
