// The player and what stands around it: within reach, over nothing, and still under the hand.
import assert from "node:assert/strict";
import { test } from "node:test";

import { boxOf } from "./support/chromium.mjs";
import { openLab, preset } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const button = (page, name) => page.getByRole("button", { name, exact: true });

test("Space plays and pauses wherever the focus is, except in a field", async () => {
  const { page, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "shards=4&keys=1000&seed=7");
  await page.locator(".run-caption", { hasText: "Your own run" }).waitFor();
  const caption = await page.locator(".run-caption").innerText();
  for (const place of ["[data-step=break] button", ".actions button", ".scrub", "#tab-play", ".brand", ".transport .play"]) {
    await page.locator(place).first().focus();
    for (const then of ["Pause", "Play"]) {
      await page.keyboard.press("Space");
      await button(page, then).waitFor();
    }
  }
  assert.equal(await page.locator(".run-caption").innerText(), caption);
  await page.locator(".seed input").press("Space");
  assert.equal(await button(page, "Pause").count(), 0);
  await close();
});

// The picture keeps the size of its labels there, so it may be higher than the window.
test("at 200 % zoom nothing covers the picture, and its player comes before the folds", async () => {
  const { page, close } = await newTab({ viewport: { width: 640, height: 400 } });
  await openLab(page, site, "", "two-phase-commit");
  await preset(page, "Two-phase commit");
  await page.locator(".stage .fit").evaluate((picture) => picture.scrollIntoView({ block: "start" }));
  const [head, picture, player, folds] = await Promise.all(
    [".masthead", ".stage .fit", ".transport", ".side .folds"].map((part) => boxOf(page.locator(part))),
  );
  assert.ok(picture.y + 1 >= head.y + head.height, `the picture begins at ${picture.y}`);
  assert.ok(picture.y + picture.height <= player.y + 1 && player.y + player.height <= folds.y + 1, `${player.y}`);
  await close();
});

test("an action that is gone leaves the other buttons in their places", async () => {
  const { page, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "task=both-copies");
  const buttons = page.locator(".actions > .row button");
  const third = () => Promise.all([buttons.nth(2).innerText(), boxOf(buttons.nth(2))]);
  await page.locator(".guide", { hasText: "Moves 0/" }).waitFor();
  const before = await third();
  await buttons.first().click();
  await page.locator(".guide", { hasText: "Moves 1/" }).waitFor();
  assert.deepEqual(await third(), before);
  assert.equal(await page.evaluate(() => scrollY), 0);
  await close();
});

test("a run that has ended says so, and can be played again", async () => {
  const { page, close } = await newTab();
  await openLab(page, site, "program=two-locks&threads=2&quantum=6&seed=3", "threads");
  await page.locator(".run-caption", { hasText: "The run has ended: 1 property is violated." }).waitFor();
  await page.getByLabel("Speed", { exact: true }).selectOption({ index: 0 });
  await button(page, "Play again").click();
  await button(page, "Pause").waitFor();
  assert.doesNotMatch(await page.locator(".run-caption").innerText(), /ended/);
  await close();
});
