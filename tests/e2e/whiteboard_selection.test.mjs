// Several things at once on the whiteboard, and a view that stays still.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { SHORTENER, design, drag, linkTo, middle, onBoard, runs } from "./support/board.mjs";
import { boxOf } from "./support/chromium.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const EMPTY = "example=empty&seed=1";
const SHOP = linkTo(`format = 1
parts = { api = { kind = "service", cores = 3 }, db = { kind = "store" } }
data.item = { keys = 100 }
endpoints.api.visit = ["read item from db"]
flows.visit = { to = "api.visit", rate = 20 }
notes = [{ text = "Hot", place = [200, 100] }]
`);

async function openBoard(query, options) {
  const tab = await newTab({ reducedMotion: "reduce", viewport: { width: 1280, height: 800 }, ...options });
  await openLab(tab.page, site, query, "whiteboard");
  await tab.page.locator(".editor").waitFor();
  return tab;
}

// The corner of each component, client and note, by its name.
const boxes = (page, filter = "[aria-pressed]") =>
  page.locator(`.wb-board rect${filter}`).evaluateAll((all) =>
    Object.fromEntries(all.map((it) => [it.ariaLabel.split(",")[0], [it.getBoundingClientRect().x, it.getBoundingClientRect().y]])),
  );

const selects = (page, names) => until(async () => Object.keys(await boxes(page, "[aria-pressed=true]")).join() === names);

async function movedSince(page, before) {
  const all = Object.entries(await boxes(page));
  return all.filter(([name, at]) => before[name]?.some((it, axis) => Math.abs(it - at[axis]) > 2)).map(([name]) => name).join();
}

test("a mouse selects by Shift and by a frame, and each change of the selection is one undo step", async () => {
  const { page, complaints, close } = await openBoard(SHOP);
  const start = await boxes(page);
  await onBoard(page, "visit,").click();
  await onBoard(page, "db,").click({ modifiers: ["Shift"] });
  await selects(page, "visit,db");
  assert.equal(await page.locator(".editor-panel").count(), 0);

  const [x, y] = await middle(page, "api,");
  await page.mouse.move(x - 60, y - 80);
  await page.mouse.down();
  await page.mouse.move(...(await middle(page, "Note:")).map((it) => it + 30), { steps: 3 });
  await page.mouse.up();
  await selects(page, "api,db,Note: Hot");
  assert.deepEqual(await violations(page, ".wb-board"), []);
  await drag(page, "api,", [x, y - 50]);
  await runs(page, "[places]");
  assert.equal(await movedSince(page, start), "api,db,Note: Hot");
  await page.keyboard.press("Delete");
  await onBoard(page, "db,").waitFor({ state: "detached" });
  await page.keyboard.press("Control+z");
  await onBoard(page, "Note:").waitFor();
  await page.keyboard.press("Control+z");
  await until(async () => !(await movedSince(page, start)));

  await page.mouse.wheel(0, 40);
  await until(async () => Math.round(y - (await middle(page, "api,"))[1]) === 40);
  assert.deepEqual(complaints, []);
  await close();
});

test("the keyboard duplicates, and cuts into another tab, and a field keeps its own keys", async () => {
  const { page, complaints, close } = await openBoard(SHOP);
  await onBoard(page, "api,").press("Shift+Enter");
  await onBoard(page, "db,").press("Shift+Enter");
  await page.keyboard.press("Control+d");
  await selects(page, "api-2,db-2");
  await runs(page, "read item-2 from db-2");
  const before = await boxes(page);
  await page.keyboard.press("ArrowLeft");
  await until(async () => (await movedSince(page, before)) === "api-2,db-2");

  await onBoard(page, "db,").press("F2");
  for (const key of ["Control+a", "Control+x", "Control+v", "Control+v", "Enter"]) {
    await page.keyboard.press(key);
  }
  await runs(page, "from dbdb");
  await page.keyboard.press("Control+v");
  await page.getByText("The clipboard has no design").waitFor();

  await page.keyboard.press("Control+a");
  await page.keyboard.press("Control+x");
  await onBoard(page, "api,").waitFor({ state: "detached" });
  const other = await page.context().newPage();
  await openLab(other, site, EMPTY, "whiteboard");
  await other.locator(".editor").waitFor();
  assert.equal(await onBoard(other, "Paste").count(), 0);
  await other.keyboard.press("Control+v");
  await runs(other, "from dbdb");
  assert.equal(design(other).match(/cores = 3/g).length, 2);
  assert.deepEqual(complaints, []);
  await close();
});

test("a finger selects several, and copies, pastes, moves and deletes them", async () => {
  const { page, complaints, close } = await openBoard(SHOP, { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  for (const name of ["api,", "Select more", "visit,", "Copy", "Paste"]) {
    await onBoard(page, name).tap();
  }
  await selects(page, "visit-2,api-2");
  assert.deepEqual(await violations(page, ".wb-board"), []);
  const before = await boxes(page);
  await onBoard(page, "Move").tap();
  await page.touchscreen.tap(100, (await middle(page, "api,"))[1]);
  await until(async () => (await movedSince(page, before)) === "visit-2,api-2");
  await onBoard(page, "Delete").tap();
  await onBoard(page, "api-2,").waitFor({ state: "detached" });
  assert.deepEqual(complaints, []);
  await close();
});

test("nothing moves on a drop, an undo or a resize", async () => {
  const { page, complaints, close } = await openBoard(EMPTY);
  const board = await boxOf(page.locator(".wb-board"));
  const first = [board.x + 180, board.y + 220];
  const still = async (gesture) => {
    const [before, text] = [await boxes(page), design(page)];
    await gesture();
    await until(() => design(page) !== text);
    assert.equal(await movedSince(page, before), "");
  };
  for (const [thing, target, choice] of [["Clients$", first], ...SHORTENER.slice(1), ["Load balancer", "visit,"]]) {
    await still(async () => {
      await drag(page, thing, target);
      await (choice && onBoard(page, choice).click());
    });
  }
  assert.ok((await middle(page, "visit,")).every((it, axis) => Math.abs(it - first[axis]) < 30));
  await still(() => page.keyboard.press("Control+z"));
  const before = await boxes(page);
  await page.setViewportSize({ width: 1280, height: 900 });
  await until(async () => (await boxOf(page.locator(".wb-ground"))).height > board.height + 20);
  assert.deepEqual([await movedSince(page, before), complaints], ["", []]);
  await close();
});
