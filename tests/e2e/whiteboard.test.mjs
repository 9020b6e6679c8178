// A design as a learner and a teacher use it: judged, changed, handed on, searched and compared.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { deflateRawSync, inflateRawSync } from "node:zlib";

import { violations } from "./support/axe.mjs";
import { started } from "./support/chromium.mjs";
import { link, openLab, step, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const LAB = "whiteboard";
const STILL = { reducedMotion: "reduce" };

// A small shop that sells a seat twice, with markup in its title.
const SHOP = `format = 1
title = "<b>Seats</b> & *more*"
[parts]
kiosk = { kind = "service", machines = 2 }
ledger = { kind = "store" }
[data]
seat = { keys = 3, unique = true }
[endpoints]
kiosk.buy = ["read seat from ledger", "work 50ms", "write seat to ledger"]
[flows]
buy = { to = "kiosk.buy", rate = 100, writes = "seat" }
[run]
seconds = 1
goals = { duplicates = 0 }
`;
const SAFE_SHOP = SHOP.replace("to ledger", "to ledger if-free");

const design = (text) => `design=${deflateRawSync(text).toString("base64url")}`;
const unpacked = (packed) => inflateRawSync(Buffer.from(packed ?? "AwA", "base64url")).toString();
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const stands = (page, hasText) => page.locator(".board-standing", { hasText }).waitFor();
const hasInAddress = (page, text) =>
  page.waitForURL((url) => unpacked(new URLSearchParams(url.hash.split("?")[1]).get("design")) === text);

async function type(page, text) {
  await press(page, "As text");
  await page.getByLabel("The design as text").fill(text);
  await hasInAddress(page, text);
}

async function judge(page, answer) {
  await press(page, "Run and judge");
  await stands(page, /Yes\.|No\./);
  assert.match(await page.locator(".board-standing").innerText(), answer);
}

async function exported(page, name) {
  await press(page, "Export");
  const coming = page.waitForEvent("download");
  await page.getByRole("button", { name }).click();
  return readFile(await (await coming).path(), "utf8");
}

test("a brief fails with its explanation, is solved through the text, is ticked, and survives a reload", async () => {
  const folder = "../../crates/design/catalog/designs/solutions";
  const solution = readFileSync(new URL(`${folder}/tickets-if-free.toml`, import.meta.url), "utf8");
  const { page, complaints, close } = await newTab({ ...STILL, everyFrame: true });
  await openLab(page, site, "example=tickets&task=tickets", LAB);
  await judge(page, /No\. It misses \d of \d SLOs/);
  assert.match(await page.locator(".goals li.tone-lost").first().innerText(), /seat .* twice/);
  assert.match(await page.locator(".board-reasons").innerText(), /seat.*worst of 5 runs/is);
  await page.getByRole("button", { name: "Play again" }).waitFor();
  assert.match(await page.locator(".stage").innerText(), /twice/);
  assert.deepEqual(await violations(page), []);

  await type(page, solution);
  await stands(page, "Changed since the verdict");
  await judge(page, /Yes\. It meets every SLO/);
  assert.equal(await page.locator(".goals li:not(:has(.tone-ok))").count(), 0);
  await page.getByRole("button", { name: "Next challenge" }).waitFor();

  await page.reload();
  await started(page);
  await press(page, "As text");
  assert.equal(await page.getByLabel("The design as text").inputValue(), solution);
  assert.equal(link(page).get("task"), "tickets");
  await press(page, "← All challenges");
  await page.getByRole("button", { name: /^Challenge \d: .*seats, done$/ }).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("a race that no run meets is found by the verdict's search, and shown", async () => {
  const rare = (text) => text.replace("rate = 100", 'rate = 2, arrivals = "steady"');
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, design(rare(SHOP)), LAB);
  await judge(page, /No\. It misses its SLO/);
  assert.match(await page.locator(".board-reasons").innerText(), /The model checker found .* both found seat 1 free/);
  await page.locator(".stage", { hasText: "given out twice" }).waitFor();
  await page.waitForURL(/traffic=manual/);
  await type(page, rare(SAFE_SHOP));
  await page.waitForURL((url) => !url.hash.includes("traffic="));
  await judge(page, /Yes\./);
  assert.deepEqual(complaints, []);
  await close();
});

test("a brief's estimate stands beside its measured figures, and links to labs", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, "example=video&task=video", LAB);
  await press(page, "Estimate");
  const fold = page.getByRole("group", { name: "Estimate" });
  await fold.getByRole("row", { name: /traffic [\d,]+ [\d,]+$/ }).waitFor();
  assert.equal(await fold.getByRole("link").first().getAttribute("href"), "#/lab/cdn");
  assert.deepEqual(await violations(page, ".board-estimate"), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("a teacher makes a task of a design, and a solution is judged under that task's rules", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, design(SHOP), LAB);
  await tab(page, "Practice");
  await press(page, "Set a task for others");
  await press(page, "Make the task");
  const task = await page.getByLabel("Link to the task").inputValue();
  await page.goto(task);
  await judge(page, /No\. It misses its SLO/);
  await type(page, SAFE_SHOP);
  await judge(page, /Yes\./);
  await page.goto(`${task}&${design(SAFE_SHOP.replace("rate = 100", "rate = 1"))}`);
  await stands(page, "Changed since the verdict");
  await judge(page, /No\. It breaks a rule/);
  assert.match(await page.locator(".board-reasons").innerText(), /fixes the flow “buy”/);
  assert.deepEqual(complaints, []);
  await close();
});

test("Check searches the user's own design and plays its counterexample, and many runs measure it", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, design(SHOP), LAB);
  await tab(page, "Check");
  await page.locator(".check-report .answer", { hasText: /^Yes/ }).waitFor();
  await page.locator(".stage-heading .tone-lost", { hasText: "the same seat" }).waitFor();
  assert.match(await page.locator(".stage").innerText(), /kiosk/);
  await page.getByRole("button", { name: "Measure my run from Play" }).press("Enter");
  await page.locator(".many-panel .answer[data-done]", { hasText: "on average" }).waitFor();
  assert.match(await page.locator(".many .question").innerText(), /“p99 .* your design/);
  await tab(page, "Play");
  await hasInAddress(page, SHOP);
  assert.deepEqual(complaints, []);
  await close();
});

test("Compare takes the version before or a pasted link, says what differs, and keeps both in its address", async () => {
  const { page, complaints, close } = await newTab(STILL);
  const heading = (name, hasText) => page.getByRole("region", { name }).locator("h2", { hasText }).waitFor();
  await openLab(page, site, design(SHOP), LAB);
  await type(page, SAFE_SHOP);
  await page.locator(".board-folds").getByRole("button", { name: "Compare" }).click();
  await press(page, "Compare with the version before");
  await heading("Run A", "“write seat to ledger”");
  await heading("Run B", "“write seat to ledger if-free”");
  await page.locator(".wb-strip", { hasText: /throughput.*A .*B / }).waitFor();
  const shown = page.url();
  const larger = design(SHOP.replace("machines = 2", "machines = 7"));
  await page.getByLabel("Link of another design").fill(`${site}#/lab/${LAB}?${larger}`);
  await press(page, "Show it as B");
  await heading("Run B", "kiosk: instances = 7");
  await page.waitForURL((url) => url.href !== shown && url.hash.includes(larger.slice("design=".length)));
  await page.reload();
  await heading("Run A", "kiosk: instances = 2");
  assert.doesNotMatch(await page.locator(".actions").textContent(), /tally/);
  await press(page, "Go on with B alone");
  await page.locator(".wb-board").waitFor();
  assert.ok(page.url().includes(larger));
  assert.deepEqual(complaints, []);
  await close();
});

test("a title stays text in the page and its exports, and keys in the column do not reach the player", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, design(SHOP), LAB);
  await page.getByRole("heading", { name: "<b>Seats</b> & *more*" }).waitFor();
  assert.equal(await exported(page, "as TOML"), SHOP);
  assert.match(await exported(page, "as SVG"), /^<svg[^]*>kiosk</m);
  assert.match(await exported(page, "as Mermaid"), /kiosk/);
  const markdown = await exported(page, "as Markdown");
  assert.doesNotMatch(markdown.split("\n")[0], /<b>| \*more/);
  assert.equal(unpacked(markdown.match(/design=([\w-]+)/)[1]), SHOP);
  for (const key of ["ArrowRight", "r", "Space"]) {
    await page.keyboard.press(key);
  }
  await page.getByRole("group", { name: "Export" }).waitFor();
  assert.equal(await step(page), 0);
  await hasInAddress(page, SHOP);
  assert.deepEqual(complaints, []);
  await close();
});

test("a file opens or names its wrong line, and a design that no address carries says so", async () => {
  const { page, close } = await newTab(STILL);
  const choose = (text) =>
    page.getByLabel("Open a design file").setInputFiles({ name: "a.toml", mimeType: "", buffer: Buffer.from(text) });
  await openLab(page, site, "tab=play", LAB);
  await press(page, "New");
  await choose(SHOP.replace("machines", "mashines"));
  await page.getByRole("alert").filter({ hasText: "a.toml: line 4" }).waitFor();
  const noise = Array.from({ length: 1000 }, (_, nth) => `# ${Math.sin(nth)}\n`).join("");
  await choose(SHOP + noise);
  await page.getByRole("alert").filter({ hasText: "too long for an address" }).waitFor();
  const coming = page.waitForEvent("download");
  await press(page, "Save it as a file");
  assert.equal(await readFile(await (await coming).path(), "utf8"), SHOP + noise);
  await close();
});
