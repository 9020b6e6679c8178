// The blocking queue on the stage: a person is its scheduler, breaks it, and sees that it fits.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { loadAnew } from "./support/chromium.mjs";
import { pause, step } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const PIPELINE = "stages=4&producers=8&when-full=drop-oldest&lock=hand-over&seed=1";

async function openQueue(page, link = "seed=7") {
  await loadAnew(page, site, `#/lab/blocking-queue?${link}`);
  await page.locator(".blocking-queue .thread").first().waitFor();
}

test("a thread that is pressed takes its next line, by mouse and by keyboard", async () => {
  const { page, complaints, close } = await newTab();
  await openQueue(page);
  await pause(page);
  const before = await step(page);
  const steppable = page.locator(".blocking-queue .thread.can").first();
  const [name] = (await steppable.locator(".press").getAttribute("aria-label")).split(":");
  await steppable.locator(".press").click();
  await page.waitForFunction(
    (last) => document.querySelector(".transport .step").textContent.endsWith(`step ${last}`),
    before + 1,
  );
  const log = page.locator("[role=log]");
  assert.match(await log.textContent(), new RegExp(name), "what was told is of that thread");
  await page.locator(".blocking-queue .press").first().focus();
  await page.keyboard.press("Enter");
  await page.waitForFunction(
    (last) => document.querySelector(".transport .step").textContent.endsWith(`step ${last}`),
    before + 2,
  );
  assert.deepEqual(complaints, []);
  await close();
});

test("whoever breaks it sees the lock stay locked", async () => {
  const { page, complaints, close } = await newTab();
  await openQueue(page);
  await page.getByRole("button", { name: "Break it" }).click();
  await page.getByLabel("Speed", { exact: true }).selectOption({ label: "2×" });
  await page.locator(".laws").getByText("died while it held the lock, and no other thread can get it").waitFor();
  assert.equal(await page.locator(".blocking-queue .thread.lost").count(), 1);
  assert.equal(await page.locator(".blocking-queue .lock.held").count(), 1);
  assert.deepEqual(complaints, []);
  await close();
});

for (const colorScheme of ["light", "dark"]) {
  for (const viewport of [{ width: 1280, height: 800 }, { width: 390, height: 844 }]) {
    test(`axe finds nothing and nothing is cut off, ${colorScheme}, ${viewport.width} wide`, async () => {
      const { page, close } = await newTab({ colorScheme, viewport, reducedMotion: "reduce" });
      for (const link of ["seed=7", PIPELINE]) {
        await openQueue(page, link);
        await pause(page);
        assert.deepEqual(await violations(page), [], link);
        const areOut = await page.evaluate(() => {
          const edge = document.querySelector(".blocking-queue").closest("svg").getBoundingClientRect();
          const parts = [...document.querySelectorAll(".blocking-queue :is(text, rect, circle)")];
          const isOut = (box) => box.right > edge.right + 1 || box.left < edge.left - 1;
          return parts.map((part) => isOut(part.getBoundingClientRect()));
        });
        assert.deepEqual(new Set(areOut), new Set([false]), `${link}: parts stand out of the picture`);
      }
      await close();
    });
  }
}
