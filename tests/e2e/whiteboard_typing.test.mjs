// What is typed is never lost, and no verdict or link passes an older design off as the typed one.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { design, linkTo, onBoard, runs } from "./support/board.mjs";
import { openModelAnswer } from "./support/interview.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { reducedMotion: "reduce", viewport: { width: 1280, height: 800 } };
const SHOP = `format = 1
title = "Shop"
[data]
item = { keys = 1000 }
[endpoints]
api.get = ["work 2ms", "read item from db"]
[flows]
get = { to = "api.get", rate = 10, reads = "item" }
[components]
api = { kind = "service", instances = 1 }
db = { kind = "database" }
`;
const MISTAKE = 'mailer = { kind = "servce" }\n';
const OLDER = "the last text without a mistake";

const button = (where, name) => where.getByRole("button", { name, exact: true });
const press = (where, name) => button(where, name).click();
const choose = (page, name) => page.locator("h1 button").click().then(() => press(page, name));
const source = (page) => page.getByLabel("The design as text");
const has = (page, words) => until(async () => (await source(page).inputValue()).includes(words));

async function download(page, start) {
  const [saved] = await Promise.all([page.waitForEvent("download"), start()]);
  return readFile(await saved.path(), "utf8");
}

async function openShop(typed) {
  const tab = await newTab(STILL);
  await tab.page.goto(`${site}#/board?${linkTo(SHOP)}`);
  await onBoard(tab.page, "api,").waitFor();
  if (typed) {
    await press(tab.page, "Text");
    await source(tab.page).fill(typed);
  }
  return tab;
}

async function retitle(page, title) {
  await page.locator("h1 button").click();
  await page.locator("#own-menu").getByLabel("Title").fill(title);
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await runs(page, title);
}

test("a text with a mistake outlives edits, Undo, another design and a reload, and its correction keeps those edits", async () => {
  const { page, complaints } = await openShop(SHOP + MISTAKE);
  await onBoard(page, "api,").press("ArrowDown");
  await runs(page, "places");
  await retitle(page, "Store");
  await has(page, "Store");
  const typed = await source(page).inputValue();
  assert.ok(typed.includes(`db = { kind = "database" }\n${MISTAKE}`) && typed.includes("places"), typed);
  for (const name of ["Undo", "Undo", "Undo"]) await press(page, name);
  await until(async () => (await source(page).inputValue()) === SHOP);
  for (const name of ["Redo", "Redo", "Redo"]) await press(page, name);
  await runs(page, "Store");
  assert.equal(await download(page, () => choose(page, "Save as a file")), typed);

  await choose(page, "New design");
  await press(page, "Go on with “Store”");
  await has(page, MISTAKE);
  await press(page, "Undo");
  await choose(page, "My designs");
  assert.equal(await download(page, () => press(page, "Download")), typed);
  await page.locator(".library-open").click();
  await runs(page, "Store");
  await page.reload();
  assert.equal(await source(page).inputValue(), typed);
  await press(page, "Discard that text");
  await until(async () => !(await source(page).inputValue()).includes(MISTAKE));
  await press(page, "Undo");
  await has(page, MISTAKE);
  await source(page).fill(typed.replace("servce", "service"));
  await runs(page, "mailer");
  assert.match(design(page), /Store[^]*places/);
  assert.deepEqual(complaints, []);
});

test("the board, its review, sizes and links say that they have an older design, and a fix keeps the text", async () => {
  const { page, complaints } = await openShop(SHOP + MISTAKE);
  const says = (subject) => page.getByText(`Your text has a mistake in line 12. ${subject} ${OLDER}.`).waitFor();
  await press(page, "Close the text");
  await says("The board has");
  assert.deepEqual(await violations(page), []);
  await press(page, "Share");
  await says("What you share has");
  await press(page, "Size it");
  await says("These sizes are for");
  await page.keyboard.press("Escape");
  await choose(page, "Compare");
  await page.getByText("Correct or discard that text first").waitFor();
  await press(page, "Review");
  await says("This review is of");
  assert.match(await download(page, () => press(page, "Export report")), /^> Your text has a mistake in line 12/);
  await page.locator("#review-finding-Singles").click();
  await press(page, "Accept…");
  await page.getByLabel("Reason").fill("Only a dem");
  await page.reload();
  await press(page, "Accept…");
  assert.equal(await page.getByLabel("Reason").inputValue(), "Only a dem");
  await press(page, "Apply fix");
  await runs(page, "instances = 2");
  await press(page, "Back to the board");
  await has(page, "instances = 2");
  await has(page, MISTAKE);
  assert.deepEqual(complaints, []);
});

test("a task is not judged while its text has a mistake", async () => {
  const { page, complaints } = await newTab(STILL);
  await openLab(page, site, "task=short-links", "whiteboard");
  await press(page, "As text");
  await source(page).fill(`${await source(page).inputValue()}oops`);
  assert.ok(await button(page, "Correct the text first").isDisabled());
  await press(page.locator(".board-tabs"), "Review");
  await page.getByText(`This review is of ${OLDER}`).waitFor();
  await press(page.locator(".board-tabs"), "Design");
  await press(page, "Discard that text");
  await until(() => button(page, "Run and judge").isEnabled());
  assert.deepEqual(complaints, []);
});

test("a text, a note, a name, a number and a title that are being typed outlive a reload, unless Escape has ended them", async () => {
  const { page, complaints } = await openShop();
  await press(page, "Text");
  await source(page).fill(`${SHOP}# At once.`);
  await page.reload();
  await runs(page, "# At once.");
  const fields = [
    [() => page.locator(".wb-add-note").click(), ".wb-words", "Ask Ann", 'text = "Ask Ann"'],
    [() => onBoard(page, "db,").press("F2"), ".wb-name", "orders", "read item from orders"],
    [() => onBoard(page, "api,").click(), "#editor-field-Instances", "7", "instances = 7"],
    [() => page.locator("h1 button").click(), "#own-menu > input", "Store", 'title = "Store"'],
  ];
  for (const [open, field, typed, line] of fields) {
    await open();
    await page.locator(field).fill(typed);
    await page.reload();
    await runs(page, line);
  }
  for (const [open, field] of [fields[0], [() => onBoard(page, "api,").press("F2"), ".wb-name"]]) {
    await open();
    await page.locator(field).fill("never");
    await page.keyboard.press("Escape");
    await until(() => page.evaluate(() => !Object.values(localStorage).join().includes("never")));
  }
  assert.deepEqual(complaints, []);
});

test("the interview keeps an unfinished text and note, and scores no older design", async () => {
  const { page, complaints } = await newTab(STILL);
  await openModelAnswer(page, "payments");
  // This tab would store the model answer again with each reload.
  const tab = await page.context().newPage();
  const url = page.url();
  await page.close();
  await tab.goto(url);
  const keepsMistake = async (judge) => {
    await press(tab, "As text");
    const typed = `${await source(tab).inputValue()}\n[endpoints.mailer]\nsend = [`;
    await source(tab).fill(typed);
    await until(() => button(tab, judge).isDisabled());
    await tab.reload();
    assert.equal(await source(tab).inputValue(), typed);
    await until(() => button(tab, judge).isDisabled());
    await press(tab, "Discard that text");
  };
  await tab.locator(".wb-add-note").click();
  await tab.locator(".wb-words").fill("Ask about refunds");
  await tab.reload();
  await onBoard(tab, "Note: Ask about refunds").waitFor();
  await tab.getByText("Stuck?").click();
  await press(tab, "Start from a first design");
  await keepsMistake("Correct the text first");
  await press(tab, "Size it");
  await press(tab, "Start the deep dive");
  await tab.locator(".dive").getByRole("radio").first().check();
  await press(tab, "Lock in and watch");
  await tab.locator(".dive:is([data-phase=watch], [data-phase=answer])").waitFor();
  // The end of the replay shows the answer too, and then another button stands in that place.
  await button(tab, "Show the answer").evaluateAll(([shown]) => shown?.textContent === "Show the answer" && shown.click());
  await press(tab, "Fix it");
  await keepsMistake("Check");
  await until(() => button(tab, "Check").isEnabled());
  assert.deepEqual(complaints, []);
});

test("a renamed design has one name, and a deleted one comes back with a word", async () => {
  const { page, complaints } = await openShop();
  const rename = async (name) => {
    await choose(page, "My designs");
    await press(page.locator(".library"), "Rename");
    await page.keyboard.type(`${name}\n`);
  };
  await retitle(page, "Store");
  await rename("Market");
  await runs(page, 'title = "Market"');
  await press(page.locator(".library"), "Delete");
  await press(page.locator(".library"), "Close");
  await page.keyboard.press("Escape");
  await onBoard(page, "api,").press("ArrowDown");
  await page.getByText("This design was deleted. Your edit has saved it again as “Market”.").waitFor();
  await choose(page, "New design");
  await rename("Bazaar");
  await page.locator(".library-open").click();
  await runs(page, 'title = "Bazaar"');
  assert.deepEqual(complaints, []);
});

test("the board says why a flow fails without its database, and offers the way out", async () => {
  const { page, complaints } = await openShop();
  await onBoard(page, "db,").press("Delete");
  const notice = page.locator(".editor-broken");
  await notice.getByText("The flow get promises to read item, but no step does.").waitFor();
  await press(notice, "Drop the promise");
  await notice.waitFor({ state: "detached" });
  await onBoard(page, "api,").press("Delete");
  await notice.getByText("The requests of get go nowhere.").waitFor();
  assert.deepEqual(complaints, []);
});
