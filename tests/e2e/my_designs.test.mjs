// My designs: no link, undo or other tab overwrites one, and a failed save offers the file.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { design, linkTo, onBoard, runs } from "./support/board.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { reducedMotion: "reduce" };
const file = (title) => `format = 1\ntitle = "${title}"\nparts.api.kind = "service" # Ours.\n`;
const press = (where, name) => where.getByRole("button", { name, exact: true }).click();
const row = (page, name) => page.locator(".library li", { has: page.getByText(name, { exact: true }) });
const names = (page) => page.locator(".library li b").allTextContents();

async function openLink(page, text) {
  await openLab(page, site, linkTo(text), "whiteboard");
  await page.locator(".board-side > h2", { hasText: text.split('"')[1] }).waitFor();
}

// Moves a box, and returns the new text.
async function edit(page, key = "ArrowDown") {
  const before = design(page);
  await onBoard(page, "api,").press(key);
  await until(() => design(page) !== before);
  return design(page);
}

async function download(page, where, name) {
  const [saved] = await Promise.all([page.waitForEvent("download"), press(where, name)]);
  return readFile(await saved.path(), "utf8");
}

test("a colleague's link becomes a second design, and the list manages both", async () => {
  const { page, complaints } = await newTab(STILL);
  await openLink(page, file("Shop"));
  const shop = await edit(page);
  assert.ok(shop.startsWith(file("Shop")), shop);
  await openLink(page, file("Blog"));
  const blog = await edit(page);
  await press(page, "My designs");
  assert.deepEqual(await names(page), ["Blog", "Shop"]);
  await press(row(page, "Shop"), "Duplicate");
  await press(row(page, "Shop (2)"), "Rename");
  await page.keyboard.type("<b>Sale</b>\n");
  await press(row(page, "Shop"), "Delete");
  assert.deepEqual(await names(page), ["<b>Sale</b>", "Blog"]);
  assert.deepEqual(await violations(page, ".library"), []);
  await press(page.locator(".library"), "Undo");
  await row(page, "Shop").locator(".library-open").click();
  await runs(page, shop);

  await page.keyboard.press("Control+z");
  await runs(page, blog);
  await press(page, "My designs");
  assert.equal(await download(page, row(page, "Shop"), "Download"), shop);
  const buffer = Buffer.from(`\ufeff${file("Größe")}`, "utf16le");
  await page.getByLabel("Open a file").setInputFiles({ name: "a.toml", mimeType: "", buffer });
  await runs(page, "Größe");
  await press(page, "My designs");
  await press(page, "New design");
  await press(page, "My designs");
  assert.deepEqual(await names(page), ["Untitled design", "Größe", "<b>Sale</b>", "Blog", "Shop"]);
  assert.deepEqual(complaints, []);
});

test("the second of two tabs saves a copy", async () => {
  const { page } = await newTab(STILL);
  await openLink(page, file("Shop"));
  const other = await page.context().newPage();
  await openLink(other, await edit(page));
  const texts = [await edit(page), await edit(other, "ArrowRight")];
  await other.getByText("Yours is saved as “Shop (2)”").waitFor();
  await press(page, "My designs");
  assert.equal(await download(page, row(page, "Shop"), "Download"), texts[0]);
  assert.equal(await download(page, row(page, "Shop (2)"), "Download"), texts[1]);
});

test("the repair of a design that cannot be read leaves the design on the board", async () => {
  const { page } = await newTab(STILL);
  await openLink(page, file("Shop"));
  const shop = await edit(page);
  await page.evaluate(() => localStorage.setItem("faultline.whiteboard.2.1", "1\nfree\nLater\nformat = 99\n"));
  await press(page, "My designs");
  await row(page, "Later").locator(".library-open").click();
  await page.getByLabel("The design as text").fill(file("Repaired"));
  await press(page, "My designs");
  assert.deepEqual(await names(page), ["Repaired", "Shop", "Later"]);
  assert.equal(await download(page, row(page, "Shop"), "Download"), shop);
});

// Runs in the page.
function fillStorage() {
  for (let [size, nth] = [2 ** 22, 0]; size >= 1; nth += 1) {
    try {
      localStorage[nth] = "x".repeat(size);
    } catch {
      size /= 2;
    }
  }
}

// Runs in the page.
function blockStorage() {
  Object.defineProperty(globalThis, "localStorage", {
    get() {
      throw new DOMException("denied", "SecurityError");
    },
  });
}

test("full or blocked storage gives a warning that offers the file", async () => {
  const { page, complaints } = await newTab(STILL);
  await openLink(page, file("Shop"));
  for (const [harm, hasText] of [[fillStorage, "storage is full"], [blockStorage, "blocks storage"]]) {
    await page.evaluate(harm);
    const text = await edit(page);
    assert.equal(await download(page, page.getByRole("alert").filter({ hasText }), "Save to a file"), text);
  }
  assert.deepEqual(complaints, []);
});
