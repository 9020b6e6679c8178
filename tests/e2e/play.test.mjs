// The tab Play as a newcomer finds it: a correct system, the main knob in sight, and no tick without a test.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" };

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

async function isInSight(locator) {
  const { y, height } = await locator.boundingBox();
  return y >= 0 && y + height <= locator.page().viewportSize().height;
}

test("Play opens on the lab's own preset, by events, with knob and field in sight above the laws", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, "story=1");
  await tab(page, "Play");
  assert.equal(await page.locator(".presets select").inputValue(), "Before and after s4 joins");
  assert.equal(await page.getByLabel("Speed", { exact: true }).inputValue(), "Events");
  const tops = [];
  for (const part of ["#knob-strategy", "#own-field", "#actions-title", "#laws-title"]) {
    assert.ok(await isInSight(page.locator(part)), part);
    tops.push((await page.locator(part).boundingBox()).y);
  }
  assert.deepEqual(tops, tops.toSorted((one, other) => one - other));
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("a law says that it is not tested until the run has done what it speaks of", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "tab=play");
  const law = page.locator(".side .laws li", { hasText: "When shards leave" });
  await press(page, "Step");
  assert.match(await law.innerText(), /^○.*not tested yet/s);
  await press(page, "Remove s1");
  await law.filter({ hasText: "holds so far" }).waitFor();
  assert.match(await law.innerText(), /^✓/);
  await close();
});

test("the paste box is one press from the ring, and leads back to it", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "tab=play");
  await press(page, "Paste your own data ↓");
  const box = page.locator(".own-data textarea:focus");
  await box.fill("ada\nbob\ncleo\n");
  await press(page, "Use this text");
  await page.locator("#knob-keys", { hasText: "from your file" }).waitFor({ state: "attached" });
  assert.ok(await isInSight(page.locator(".stage .fit")));
  await close();
});

test("an id that is typed beside the picture is decoded in sight", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "tab=play", "snowflake");
  const pasted = page.locator(".flake-decoder").getByLabel("Paste an id");
  await pasted.waitFor();
  await press(page, "Decode");
  await page.locator(".own-input").getByRole("alert").filter({ hasText: "Paste an id" }).waitFor();
  await page.getByLabel("Your id").fill("1247616214769086465");
  await press(page, "Decode");
  await page.locator(".own-input [role=alert]").waitFor({ state: "hidden" });
  assert.equal(await pasted.inputValue(), "1247616214769086465");
  assert.ok(await isInSight(pasted));
  await close();
});

test("actions that come later have their buttons from the start, and a lab without any has no heading", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "tab=play", "locks");
  assert.ok(await page.locator(".actions > .row button").first().isDisabled());
  await close();
  const other = await newTab(STILL);
  await openLab(other.page, site, "tab=play", "textbook-two-phase-commit");
  await other.page.locator("#laws-title").waitFor();
  assert.equal(await other.page.locator(".actions:visible").count(), 0);
  await other.close();
});
