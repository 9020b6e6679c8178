// Caching strategies: a real worker before IndexedDB is killed, and a travelling step is pressed.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

/**
 * The panel of For real.
 * @param {import("node:test").TestContext} t
 * @param {() => void} [prepare] runs in the page before its scripts
 */
async function real(prepare) {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  if (prepare) await page.addInitScript(prepare);
  await openLab(page, process.env.FAULTLINE_URL, "seed=1", "cache-strategies");
  await tab(page, "For real");
  return { page, complaints, panel: page.locator(".caching-real") };
}

test("write-back loses acknowledged writes, write-through loses none, and no database is left", async () => {
  const { page, complaints, panel } = await real();
  await panel.getByRole("button", { name: "Kill five workers at random times" }).click();
  // All five kills would have to come just after a flush for nothing to be lost.
  await panel.getByRole("group", { name: /write-back, 5 kills lost [1-9]/ }).waitFor();

  await panel.getByLabel("Strategy of the worker").selectOption("write-through");
  await panel.getByRole("button", { name: "Start a worker" }).click();
  await panel.getByText(/write-through: [1-9]\d+ saved/).waitFor();
  await panel.getByRole("button", { name: "Kill the worker" }).click();
  await panel.getByText(/Of [1-9]\d+ acknowledged writes, 0 are gone/).waitFor();

  // A deletion is asked for before the result is shown, and ends a little later.
  const left = () => page.evaluate(async () => (await indexedDB.databases()).length);
  await until(async () => (await left()) === 0);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
});

test("a browser without IndexedDB is told so in place", async () => {
  const { panel } = await real(() => Object.defineProperty(globalThis, "indexedDB", { value: undefined }));
  await panel.getByRole("button", { name: "Start a worker" }).click();
  await panel.getByText("this browser offers no IndexedDB").waitFor();
});

test("pressing the later set lets the older value arrive last", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  const twoWrites = "workload=manual&mistake=set-after-write&seed=0&cues=A1_A1&at=2.0&v=1";
  await openLab(page, process.env.FAULTLINE_URL, twoWrites, "cache-strategies");
  assert.deepEqual(await violations(page), []);
  await page.getByRole("button", { name: /arrive now: set v3/ }).press("Enter");
  await page.getByRole("button", { name: /arrive now: set v2/ }).press("Enter");
  await page.getByText("The database has tea v3. The cache serves v2").waitFor();
  assert.deepEqual(complaints, []);
});
