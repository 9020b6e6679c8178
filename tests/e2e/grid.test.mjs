// A grid on the Check tab: every cell is judged in the worker and laid beside what is published.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { started } from "./support/chromium.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

async function openGrids(page) {
  await page.goto(`${site}#/lab/blocking-queue?story=off`);
  await started(page);
  await page.getByRole("tab", { name: "Check" }).click();
  return page.locator(".check-grid");
}

const judge = (grid) => grid.getByRole("button", { name: "Check all 48 combinations" });
const cell = (grid, name) => grid.getByRole("button", { name: new RegExp(`^${name}:`) });

test("the computed grid is the published law, and a cell opens its shortest deadlock", async () => {
  const { page, complaints, close } = await newTab();
  const grid = (await openGrids(page)).first();
  await judge(grid).click();
  await grid.locator(".grid-summary [role=status]", { hasText: "48 combinations" }).waitFor();
  assert.equal(
    await grid.locator(".grid-summary [role=status]").innerText(),
    "48 combinations: 20 hold, 28 violated; all results are as published.",
  );
  assert.equal(await grid.locator(".cell.differs").count(), 0);
  await cell(grid, "capacity 1, producers 2, consumers 2").click();
  const told = grid.locator(".grid-told");
  assert.match(await told.innerText(), /violated in 16 steps; published: violated/);
  assert.deepEqual(await violations(page, ".check"), []);
  await told.getByRole("button", { name: /^Watch/ }).click();
  await page.locator(".transport .step", { hasText: /step 16$/ }).waitFor();
  await page.getByRole("tab", { name: "Play" }).click();
  const broken = page.locator(".side .laws li", { hasText: "No deadlock occurs" });
  await broken.locator(".tone-lost").waitFor();
  assert.match(await broken.innerText(), /step 16/);
  await page.waitForFunction(() => /capacity=1/.test(location.hash) && /cues=/.test(location.hash));
  assert.deepEqual(complaints, []);
  await close();
});

test("with a lock that is handed over eight cells differ, and the page says which and why", async () => {
  const { page, close } = await newTab();
  const grid = (await openGrids(page)).nth(1);
  await judge(grid).click();
  const summary = grid.locator(".grid-summary");
  await summary.getByText("8 differ from what is published").waitFor();
  assert.match(await summary.innerText(), /Here the lock is handed over to a thread/);
  const differing = await grid.locator(".cell.differs").evaluateAll((cells) => cells.map((cell) => cell.ariaLabel));
  assert.equal(differing.length, 8);
  assert.ok(differing.every((name) => /holds in all [\d,]+ states; published: violated, which differs$/.test(name)));
  await close();
});

test("arrow keys walk the grid, and a cancelled grid can be judged again", async () => {
  const { page, close } = await newTab();
  const grid = (await openGrids(page)).first();
  await grid.locator(".cell").first().focus();
  await page.keyboard.press("ArrowDown");
  // Keys that come faster than the page renders.
  await page.evaluate(() => {
    for (const key of ["ArrowRight", "ArrowRight", "ArrowLeft"]) {
      document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    }
  });
  const chosen = grid.getByRole("button", { name: /^capacity 1, producers 2, consumers 2:/, pressed: true });
  assert.ok(await chosen.evaluate((cell) => cell === document.activeElement));
  await judge(grid).click();
  await grid.getByRole("button", { name: "Cancel" }).click();
  await judge(grid).click();
  await page.waitForFunction(() => document.querySelector(".check-grid .cell .sign")?.textContent === "✓");
  await close();
});
