// Compare: two runs under one transport.
import assert from "node:assert/strict";
import { test } from "node:test";

import { started } from "./support/chromium.mjs";
import { openLab, pause, save } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

test("a run is laid beside another, and the address is the link to both", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "shards=4&keys=1000&seed=7");
  await pause(page);
  await page.getByRole("button", { name: "Compare" }).first().click();
  const sides = page.locator(".compare-side");
  await sides.nth(1).locator("svg").first().waitFor();
  await sides.nth(1).locator("h2", { hasText: "strategy" }).waitFor();
  await page.getByText("Change run B").first().click();
  await page.getByLabel("Strategy").selectOption("modulo");
  await page.waitForFunction(() => /strategy%3Dmodulo/.test(location.hash));
  assert.match(await sides.nth(1).locator("h2").innerText(), /strategy: modulo/);
  assert.match(await sides.nth(0).locator("h2").innerText(), /strategy: ring/);
  // An action adds a shard on both sides, and modulo moves far more keys.
  await page.getByRole("button", { name: "Add a shard" }).click();
  const moved = page.locator(".compared tr", { hasText: "Keys moved by the last rebalancing" });
  await page.waitForFunction(() =>
    [...document.querySelectorAll(".compared tr")].some((row) => /moved.*\d+ keys.*\+\d+ keys/s.test(row.innerText)),
  );
  const [ring, modulo] = (await moved.locator("td").allInnerTexts()).map(Number.parseFloat);
  assert.ok(modulo > 2 * ring, `${modulo} keys moved by modulo, ${ring} on the ring`);
  await page.getByRole("button", { name: "Break both" }).click();
  const pauses = page.getByRole("button", { name: "Pause" });
  if (await pauses.count()) {
    await pauses.click();
  }
  const alive = page.locator(".compared tr", { hasText: "Shards alive" }).locator("td");
  await page.waitForFunction(() =>
    [...document.querySelectorAll(".compared tr")].some((row) => /alive.*4.*4/s.test(row.innerText)),
  );
  assert.deepEqual(await alive.allInnerTexts(), ["4", "4", "="]);
  await page.waitForFunction(() => (location.hash.match(/cues%3D/g) ?? []).length === 2 && /_/.test(location.hash));
  // The address follows a second after the last change. It has the microseconds of the clock.
  await page.waitForFunction(() => {
    const [, micros] = /at%3D\d+\.(\d+)/.exec(location.hash) ?? [];
    return Math.abs(micros / 1e6 - Number.parseFloat(document.querySelector(".clock").textContent)) < 0.001;
  });
  const clock = await page.locator(".clock").innerText();
  await page.reload();
  await started(page);
  await page.waitForFunction((clock) => document.querySelector(".clock")?.innerText === clock, clock);
  assert.deepEqual(await alive.allInnerTexts(), ["4", "4", "="]);
  assert.equal(await page.locator(".notice").count(), 0);
  assert.deepEqual(complaints, []);
  await close();
});

test("a mistake is compared with its cure, within the width, with a link and files", async () => {
  const permissions = ["clipboard-read", "clipboard-write"];
  const { page, complaints, close } = await newTab({ permissions, reducedMotion: "reduce" });
  await openLab(page, site, "mistake=hasty&seed=1", "two-phase-commit");
  await page.getByRole("button", { name: "Compare" }).click();
  await page.locator(".compare-side h2", { hasText: "mistake: none" }).waitFor();
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await page.waitForFunction((width) => document.documentElement.scrollWidth === width, width);
  }
  await page.getByRole("button", { name: "Copy link" }).click();
  await page.getByText("Link copied").waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /\?a=mistake%3Dhasty.*&b=seed/);
  assert.match(String(await save(page, "Save the tables as CSV")), /^kind,name,unit,a,b$.*^knob,mistake,,hasty,none$/ms);
  // A heading that wraps is saved word by word.
  const words = String(await save(page, "Save the picture as SVG")).replace(/(<[^>]*>)+/g, " ");
  assert.match(words, /commits before logging.*Coordinator.*none.*Coordinator/s);
  assert.deepEqual(complaints, []);
  await close();
});
