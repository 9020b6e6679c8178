// Two tabs are two workers on one queue.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { fresh, launch } from "./support/chromium.mjs";
import { until } from "./support/waits.mjs";

const ADDRESS = `${process.env.FAULTLINE_URL}#/lab/message-queue?real=work`;
const says = (tab, text) => tab.locator(".queue-tabs [role=status]", { hasText: text }).waitFor();

async function start(t) {
  const browser = await launch();
  t.after(() => browser.close());
  return fresh(browser, { reducedMotion: "reduce" });
}

test("the message of a closed tab comes back in the other, after its timeout", async (t) => {
  const context = await start(t);
  // The test sets the date, so a slow machine ends no time-out. Timers still run.
  const setSecond = (second) => context.clock.setFixedTime(Date.UTC(2030, 0, 1, 0, 0, second));
  await setSecond(0);
  const first = await context.newPage();
  await first.goto(ADDRESS);
  await says(first, "the only worker");
  const opened = context.waitForEvent("page");
  await first.getByRole("link", { name: "Open a second tab" }).click();
  const second = await opened;
  await says(second, "Close one tab");

  await first.close();
  await says(second, "tab 1 is gone, and ann 1 stays hidden");
  await setSecond(8);
  await says(second, "ann 1 is delivered again, to tab 2");
  await setSecond(13);
  await says(second, "ann 1 came back, and tab 2 has charged it");
  assert.deepEqual(await violations(second), []);

  await second.getByRole("button", { name: "Stop this worker" }).click();
  const isStored = () => second.evaluate(async () => (await indexedDB.databases()).some((it) => /queue/.test(it.name)));
  await until(async () => !(await isStored()));
});

test("the panel says so when the browser has no IndexedDB", async (t) => {
  const page = await (await start(t)).newPage();
  await page.addInitScript(() => Object.defineProperty(globalThis, "indexedDB", { value: undefined }));
  await page.goto(ADDRESS);
  await says(page, "site data must be allowed");
});
