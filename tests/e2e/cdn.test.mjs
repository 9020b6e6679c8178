// The content delivery network: caches that fill, an edge that stops, what hands do on the map, and a law
// that a mistake breaks.
import assert from "node:assert/strict";
import { test } from "node:test";

import { smallTexts, violations } from "./support/axe.mjs";
import { started } from "./support/chromium.mjs";
import { pause, preset } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const PHONE = { width: 390, height: 844 };

async function openLab(page, link = "") {
  await page.goto(`${site}#/lab/cdn?${link || "story=off"}`);
  await started(page);
  await page.locator(".cdn .land").waitFor();
}

const faster = (page) => page.getByLabel("Speed").selectOption({ label: "1×" });

test("caches fill by themselves, and who loses their edge asks the next", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page);
  await faster(page);
  // Half of Europe is answered from Frankfurt.
  await page.locator(".cdn .cache", { hasText: "Frankfurt" }).getByText(/^[5-9]\d % hits$/).waitFor();
  await page.locator(".cdn .regions > g").first().getByText(/^hit [2-4]\d ms$/).waitFor();
  await page.getByRole("button", { name: "Break it" }).click();
  await page.locator(".cdn .cache.down").getByText("down").waitFor();
  await page.locator(".cdn .people").getByText(/^asks /).waitFor();
  await pause(page);
  assert.deepEqual(complaints, []);
  await close();
});

test("what stands on the map is picked by keys, and does what its menu says", async () => {
  const { page, complaints, close } = await newTab();
  // Where only hands ask, the log is not full of others at once.
  await openLab(page, "requests=0&edges=2");
  await page.getByRole("button", { name: "The origin. What can be done" }).press("Enter");
  await page.keyboard.press("Enter");
  await page.locator("[role=log]").getByText("The origin publishes version 2 of picture 1").waitFor();
  await page.getByRole("button", { name: "Frankfurt. What can be done" }).press("Enter");
  await page.getByRole("group", { name: "Frankfurt" }).getByRole("button", { name: "Stop Frankfurt" }).click();
  await page.locator(".cdn .cache.down").waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("a message is delivered at once, and what a cache holds is purged, by keys alone", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, "requests=0&edges=1&objects=2");
  await pause(page);
  const log = page.locator("[role=log]");
  const press = (name) => page.getByRole("button", { name: `${name}. What can be done` }).press("Enter");
  // A request plays to its outcome. Its first line of the log is one step after its start.
  const ask = async (what) => {
    await press("Ada, Europe");
    await page.getByRole("button", { name: `Ada asks for ${what}` }).last().press("Enter");
    await log.locator("li", { hasText: what }).first().getByRole("button").press("Enter");
    await page.getByRole("button", { name: "Step back" }).press("Enter");
  };
  await ask("page 2");
  // The first thing that a message’s menu offers is to deliver it.
  const ways = ["Ada to Frankfurt", "Frankfurt to the origin", "the origin to Frankfurt", "Frankfurt to Ada"];
  for (const way of ways) {
    await page.getByRole("button", { name: new RegExp(`^page 2.*, ${way}. What can be done$`) }).press("Enter");
    await page.locator(".choices button:focus").waitFor();
    await page.keyboard.press("Enter");
  }
  await log.getByText(/^Ada gets page 2/).waitFor();
  await press("page 2 in English");
  await page.getByRole("group", { name: "page 2 in English" }).getByRole("button", { name: "Purge page 2" }).press("Enter");
  await log.getByText("Every cache is told to remove page 2").waitFor();
  // Many messages have one place in the tab order; arrows go on from there.
  await ask("picture 1");
  await press("Ada, Europe");
  await page.getByRole("button", { name: "Ada asks for page 2" }).last().press("Enter");
  const messages = page.locator(".cdn .tokens .press");
  await messages.first().focus();
  await page.keyboard.press("ArrowRight");
  assert.equal(await messages.nth(1).evaluate((button) => button === document.activeElement), true);
  assert.deepEqual(complaints, []);
  await close();
});

test("a cache that does not look at Vary answers in another language", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page);
  await preset(page, "Answered in French");
  await page.getByText("Ada gets page 2 in another language").first().waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("the stage is accessible in both themes and on a phone", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, "shield=on&lifetime=1&stale=5&changes=1");
  await faster(page);
  await page.getByRole("button", { name: "Break it" }).click();
  await page.locator(".cdn .cache.down").waitFor();
  await pause(page);
  for (const viewport of [{ width: 1280, height: 800 }, PHONE]) {
    await page.setViewportSize(viewport);
    await page.locator(`.cdn > svg[viewBox^="0 0 ${viewport === PHONE ? 340 : 700} "]`).waitFor();
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      const what = `${colorScheme}, ${viewport.width} pixels`;
      assert.deepEqual(await violations(page, ".stage"), [], what);
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.equal(overflow, 0, what);
      const small = await smallTexts(page, ".cdn text, .cdn-totals :is(dt, dd)");
      assert.equal(small, 0, `${what}: text of less than 11 pixels`);
    }
  }
  assert.deepEqual(complaints, []);
  await close();
});
