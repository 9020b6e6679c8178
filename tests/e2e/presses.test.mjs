// A press in Play never destroys work by surprise, and a field takes what people type.
import assert from "node:assert/strict";
import { test } from "node:test";

import { boxOf, keepFolds } from "./support/chromium.mjs";
import { link, openLab } from "./support/lab.mjs";
import { choice } from "./support/steps.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { reducedMotion: "reduce", viewport: { width: 1280, height: 800 } };

const named = (page, name) => page.locator(".side").getByRole("button", { name, exact: true });
const fault = (page) => page.locator("[data-step=break] button");
const says = (page, words) => page.locator(".play-outcome .result", { hasText: words }).waitFor();

test("a double click or a double tap on Break it keeps the run, and Back undoes a new run", async () => {
  const { page, close } = await newTab({ ...STILL, hasTouch: true });
  const twice = async () => {
    const { x, y } = await boxOf(fault(page));
    await Promise.all([page.touchscreen.tap(x + 20, y + 10), page.touchscreen.tap(x + 22, y + 11)]);
  };
  for (const press of [() => fault(page).dblclick(), twice]) {
    await page.goto("about:blank");
    await openLab(page, site, "tab=play", "blocking-queue");
    await named(page, "Put an item").dblclick();
    await says(page, "a2");
    await press();
    await says(page, /to the 2 in the queue.*used up the memory/);
  }
  await page.waitForURL(/when-full=unbounded/);
  const before = link(page).get("cues");
  await fault(page).click();
  await says(page, /^(?!.*to the 2 in).*used up the memory/);
  await page.waitForURL(() => link(page).get("cues") !== before);
  await page.goBack();
  await says(page, "to the 2 in the queue");
  await close();
});

test("the repair has a button of its own, and the first step's buttons stay as they are", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await keepFolds(page);
  await openLab(page, site, "tab=play", "two-phase-commit");
  const order = await boxOf(named(page, "Order ramen"));
  await named(page, "Order ramen").click();
  await fault(page).click();
  await says(page, "blocked");
  await page.getByRole("button", { name: /^Open “Use it”/ }).click();
  assert.deepEqual(await boxOf(named(page, "Order ramen")), order);
  await page.locator(".play-outcome").getByRole("button", { name: /^Restart/ }).dblclick();
  await says(page, "tacos is refused");
  await named(page, "Order tacos").click();
  await says(page, "tacos is confirmed");
  assert.deepEqual(complaints, []);
  await close();
});

test("Start again keeps the choice, and Back returns to the outcome of the run before it", async () => {
  const { page, close } = await newTab();
  await openLab(page, site, "tab=play", "isolation");
  await fault(page).click();
  await choice(page, "Lock the row").click();
  await named(page, "Start again").click();
  await page.waitForURL((url) => url.hash.includes("reads=for-update") && !url.hash.includes("cues="));
  await page.goBack();
  await says(page, /\.$/);
  assert.ok(link(page).has("cues"));
  await close();
});

test("a number may have the digits of any script, and be a list or a range", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "tab=play", "index-pages");
  const [field, refusal] = [page.getByRole("textbox", { name: "Your key" }), page.locator(".own-input [role=alert]")];
  for (const [typed, key] of [["４５", "45"], ["٤٧", "47"], ["४९", "49"], ["105、 115，125", "125"], ["44–48", "44"]]) {
    await field.fill(typed);
    await field.press("Enter");
    await says(page, key);
  }
  await page.locator(".log", { hasText: /105.*115.*125/s }).waitFor();
  await page.keyboard.type("-5");
  assert.equal(await field.inputValue(), "-5");
  await field.press("Enter");
  await refusal.waitFor();
  await named(page, "Insert next key").click();
  await refusal.waitFor({ state: "hidden" });
  await close();
});

test("on a small phone, the sentence and the question are in sight", async () => {
  const { page, close } = await newTab({ ...STILL, viewport: { width: 320, height: 568 } });
  await keepFolds(page);
  await openLab(page, site, "tab=play", "two-phase-commit");
  await named(page, "Order ramen").click();
  await says(page, "confirmed");
  const sentence = await boxOf(page.locator(".play-outcome .result"));
  assert.ok(sentence.y + sentence.height <= 568, `the sentence ends at ${sentence.y + sentence.height}`);
  await page.setViewportSize({ width: 740, height: 340 });
  await page.getByRole("button", { name: /^Open “Prove it”/ }).press("Enter");
  await named(page, "Check every execution").press("Enter");
  await page.locator(".verdict-answer").waitFor();
  await page.locator("[data-step=prove] :focus").waitFor();
  assert.ok((await boxOf(page.locator(".verdict-answer"))).y >= 0);
  await close();
});
