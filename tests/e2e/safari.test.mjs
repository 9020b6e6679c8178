// What Safari and iPhones do differently, imitated in Chromium. tests/webkit has their engine.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { linkTo, onBoard } from "./support/board.mjs";
import { launch, open, started } from "./support/chromium.mjs";
import { openLab } from "./support/lab.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" };
const BOARD = `${site}#/board?${linkTo('format = 1\nparts.api.kind = "service"\n')}`;
let browser;

before(async () => (browser = await launch()));
after(() => browser?.close());

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

test("without popovers, a menu opens, and closes by a choice, by Escape and by a tap outside", async () => {
  const { page, complaints, close } = await open(browser, PHONE);
  await page.addInitScript(() => delete HTMLElement.prototype.hidePopover);
  await openLab(page, site);
  const sheet = page.locator(".share-sheet");
  for (const dismiss of [() => page.keyboard.press("Escape"), () => page.touchscreen.tap(5, 800), () => press(page, "Menu"), () => press(page, "Save the picture as SVG")]) {
    await press(page, "Menu");
    await sheet.and(page.locator("[data-open]:not(:popover-open)")).waitFor();
    await dismiss();
    await sheet.waitFor({ state: "hidden" });
  }
  await page.goto(BOARD);
  await page.locator("h1 button").click();
  await press(page, "Templates");
  await page.locator("dialog[open]").waitFor();
  assert.equal(await page.locator(".own-menu:visible").count(), 0);
  assert.deepEqual(complaints, []);
  await close();
});

test("on a phone no field has text that would be zoomed, and none that takes code is corrected", async () => {
  const { page, close } = await open(browser, PHONE);
  for (const route of ["", "lab/snowflake?story=off", "lab/chat?tab=real", "lab/own-protocol?story=off"]) {
    await page.goto(`${site}#/${route}`);
    await started(page);
    const fields = page.locator(":is(input:not([type=checkbox], [type=range], [type=radio]), select, textarea)");
    await fields.first().waitFor({ state: "attached" });
    const wrong = await fields.evaluateAll((all) =>
      all.filter((it) => parseFloat(getComputedStyle(it).fontSize) < 16 || (!it.spellcheck && it.getAttribute("autocorrect") !== "off")).map((it) => it.outerHTML),
    );
    assert.deepEqual(wrong, [], route);
  }
  await close();
});

for (const isGranted of [false, true]) {
  test(`the first save asks once for persistent storage, and ${isGranted ? "a grant brings no" : "a refusal brings a"} warning`, async () => {
    const { page, complaints, close } = await open(browser, { reducedMotion: "reduce" });
    await page.addInitScript((answer) => {
      globalThis.asked = 0;
      navigator.storage.persist = async () => (globalThis.asked += 1) && answer;
    }, isGranted);
    await page.goto(BOARD);
    await onBoard(page, "api,").waitFor();
    assert.equal(await page.evaluate(() => globalThis.asked), 0);
    await page.locator("h1 button").click();
    for (const title of ["One", "Two"]) {
      await page.getByLabel("Title").fill(title);
      await page.keyboard.press("Enter");
      await until(() => page.evaluate((title) => Object.values(localStorage).join().includes(title), title));
    }
    await press(page, "My designs");
    await page.locator(".library .storage-warning").waitFor({ state: isGranted ? "attached" : "visible" });
    assert.equal(await page.evaluate(() => globalThis.asked), 1);
    assert.equal(await page.getByText("may delete your designs").isVisible(), !isGranted);
    assert.deepEqual(complaints, []);
    await close();
  });
}
