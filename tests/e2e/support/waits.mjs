// Waiting for a state that no locator describes.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

// What is waited for comes, however slow the machine. This limit only ends a test that has failed, and a variable can
// shorten it while you work on one.
export const PATIENCE_MS = Number(process.env.PATIENCE_MS ?? 120_000);

// Asks until the answer is true.
export async function until(holds) {
  for (const end = Date.now() + PATIENCE_MS; !(await holds()); await sleep(100)) {
    assert.ok(Date.now() < end, `never true: ${holds}`);
  }
}

// The browser tells of the start and the end of a worker in its own time.
export const hasWorkers = (page, count) => until(() => page.workers().length === count);

// Waits until no part of the page in view stands in for code that is on its way.
export const loaded = (page) =>
  page.waitForFunction(() => ![...document.querySelectorAll(".loading")].some((part) => part.checkVisibility()));
