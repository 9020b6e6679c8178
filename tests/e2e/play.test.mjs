// The tab Play as a newcomer finds it: the ordinary action first, the rest in folds, and no tick without a test.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, keepFolds } from "./support/chromium.mjs";
import { follow, labs, openLab, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" };

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

async function isInSight(locator) {
  const { y, height } = await boxOf(locator);
  return y >= 0 && y + height <= locator.page().viewportSize().height;
}

const openedFolds = (page) => page.locator(".fold[open]").evaluateAll((all) => all.map((it) => it.dataset.fold));

test("Play waits, with the ordinary actions first and all else folded", async () => {
  const { page, complaints, close } = await newTab({ viewport: STILL.viewport });
  await keepFolds(page);
  await openLab(page, site, "story=1");
  await tab(page, "Play");
  assert.equal(await page.locator(".presets select").inputValue(), "Add and remove shards");
  assert.match(await page.locator(".side button:visible").first().innerText(), /^Add /);
  assert.deepEqual(await openedFolds(page), []);
  assert.ok(await page.getByRole("button", { name: "Play", exact: true }).isDisabled());
  assert.ok(await isInSight(page.locator("[data-fold=log]")));
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("a violated invariant unfolds itself, and rare presets are under More", async () => {
  const { page, close } = await newTab(STILL);
  await keepFolds(page);
  await openLab(page, site, "tab=play");
  const list = page.locator(".presets select");
  const few = await list.locator("option").count();
  await list.selectOption({ label: "More…" });
  await list.locator("optgroup").first().waitFor({ state: "attached" });
  assert.ok((await list.locator("option").count()) > few);
  assert.equal(await list.inputValue(), "Add and remove shards");
  await follow(page, "#/lab/hash-ring?strategy=modulo&shards=3&lookups=0");
  await page.locator(".ordinary button").first().click();
  await page.locator("[data-fold=invariants][open]", { hasText: "violated" }).waitFor();
  assert.deepEqual(await openedFolds(page), ["invariants"]);
  await close();
});

// Runs in the page.
function controlsOutsideThePicture() {
  const all = [...document.querySelectorAll("a[href], button, input, select, textarea, summary")];
  const isSeen = (it) => it.checkVisibility({ visibilityProperty: true }) && it.getBoundingClientRect().width > 1;
  const seen = all.filter((it) => isSeen(it) && !it.closest(".stage .fit, [data-step=use]"));
  const isOnFirstScreen = (it) => it.getBoundingClientRect().bottom > 0 && it.getBoundingClientRect().top < innerHeight;
  return [seen.filter(isOnFirstScreen).length, seen.length];
}

// Four tabs, the switch to For real, the player, the presets, two steps, four folds and the links.
test("the first screen of Play has at most 23 controls beside the picture and the ordinary actions", async (t) => {
  const { page, close } = await newTab(STILL);
  await keepFolds(page);
  await openLab(page, site);
  const counts = {};
  // These two labs are editors.
  for (const { slug } of labs().filter(({ slug }) => !["whiteboard", "own-protocol"].includes(slug))) {
    await follow(page, `#/lab/${slug}?tab=play`);
    await page.locator("[data-fold=log]").waitFor();
    counts[slug] = await page.evaluate(controlsOutsideThePicture);
  }
  t.diagnostic(`on the first screen, and on the page: ${JSON.stringify(counts)}`);
  assert.deepEqual(Object.entries(counts).filter(([, [first]]) => first > 23), []);
  await close();
});

test("a law says that it is not tested until the run has done what it speaks of", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "tab=play");
  const law = page.locator(".side .laws li", { hasText: "When shards leave" });
  await page.locator(".ordinary button").first().click();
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
  await page.locator("#param-keys", { hasText: "from your file" }).waitFor({ state: "attached" });
  assert.ok(await isInSight(page.locator(".stage .fit")));
  await close();
});

test("actions that come later have their buttons from the start, and a lab without any has no heading", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "workload=report&transactions=3&tab=play", "locks");
  assert.ok(await page.locator(".actions > .row button").first().isDisabled());
  await close();
  const other = await newTab(STILL);
  await openLab(other.page, site, "steps=seed&seed=1c&tab=play", "textbook-two-phase-commit");
  await other.page.locator("[data-fold=invariants]").waitFor();
  assert.equal(await other.page.locator(".actions:visible").count(), 0);
  await other.close();
});
