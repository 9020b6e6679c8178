// The tabs that other tests share: nothing passes from one test to the next.
import assert from "node:assert/strict";
import { test } from "node:test";

import { newTab } from "./support/tabs.mjs";

// Runs in the page: counts what is stored, and then stores something everywhere.
async function countAndStore() {
  const found = [localStorage, sessionStorage, await caches.keys(), await indexedDB.databases()].map((store) => store.length);
  localStorage.left = sessionStorage.left = "over";
  addEventListener("pagehide", () => (localStorage.late = "over"));
  await caches.open("left");
  await new Promise((resolve) => (indexedDB.open("left").onsuccess = resolve));
  return { found, width: innerWidth, isDark: matchMedia("(prefers-color-scheme: dark)").matches };
}

async function visit({ page }) {
  await page.goto(`${process.env.FAULTLINE_URL}favicon.svg`);
  return page.evaluate(countAndStore);
}

test("a new tab has neither the storage nor the screen of a closed tab or an open one", async () => {
  const clean = { found: [0, 0, 0, 0], width: 1280, isDark: false };
  const first = await newTab({ viewport: { width: 390, height: 844 }, colorScheme: "dark" });
  assert.deepEqual(await visit(first), { ...clean, width: 390, isDark: true });
  assert.deepEqual(await visit(await newTab()), clean);
  await first.close();
  assert.deepEqual(await visit(await newTab()), clean);
});
