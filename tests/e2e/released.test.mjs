// What the releases left in browsers and in bookmarks opens whole.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { inflateRawSync } from "node:zlib";

import { design, runs } from "./support/board.mjs";
import { loadAnew } from "./support/chromium.mjs";
import { isOn } from "./support/lab.mjs";
import { choice, pinned, prove } from "./support/steps.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const read = (path) => readFileSync(new URL(`../../crates/cli/tests/released/${path}`, import.meta.url), "utf8");
const sample = (path) => JSON.parse(read(path));
const table = (path) => read(path).trim().split("\n").slice(1).map((row) => row.split("\t"));
const DRAFTS = sample("cbc77f03/drafts.json");
const STORAGE = sample("4ecd1adb/local-storage.json");
const ADDRESSES = sample("4ecd1adb/addresses.json");

const press = (page, name) => page.getByRole("button", { name }).first().click();
const see = (page, hasText) => page.locator("#app", { hasText }).waitFor();
const stored = (prefix) => Object.keys(STORAGE).filter((key) => key.startsWith(prefix)).map((key) => STORAGE[key]);
const FEED_SCORES = /5 of 6.*3 of 3.*4 of 4.*6 of 6.*7 of 9/s;

test("drafts of a design and of a script open whole, and so do the pages of the ways in", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  for (const [route, name] of [["interview", /interview/i], ["interview/cards", /cards/i], ["teach", /teach/i]]) {
    await page.goto(`${site}#/${route}`);
    await page.getByRole("heading", { level: 1, name }).waitFor();
  }
  await page.evaluate((drafts) => Object.assign(localStorage, drafts), DRAFTS);

  await loadAnew(page, site, "#/lab/whiteboard?example=empty");
  await page.getByRole("button", { name: "Open your last saved design" }).click();
  assert.equal(await page.getByLabel("The design as text").inputValue(), DRAFTS["faultline.whiteboard.1.free.typed"]);

  await loadAnew(page, site, "#/lab/own-protocol?task=unique-ids");
  await page.waitForFunction(
    (text) => document.querySelector(".script-field textarea")?.value === text,
    DRAFTS["faultline.own-protocol.1.unique-ids"],
  );
  assert.deepEqual(complaints, []);
  await close();
});

test("stored designs, interviews and solutions of outages open whole", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await page.goto(`${site}#/teach`);
  await page.evaluate((storage) => Object.assign(localStorage, storage), STORAGE);

  await loadAnew(page, site, "#/interview");
  await page.getByRole("listitem").filter({ hasText: /^Ticket sale.*7 of 10 points/ }).getByRole("link", { name: "Mock interview" }).click();
  await page.locator(".mock-report", { hasText: "7 of 10" }).waitFor();
  await page.getByRole("link", { name: "Mock interview" }).click();
  await page.getByRole("listitem").filter({ hasText: /^News feed.*7 of 9 points/ }).getByRole("link", { name: "Mock interview" }).click();
  await see(page, FEED_SCORES);

  await loadAnew(page, site, "#/lab/whiteboard?example=empty");
  const designs = stored("faultline.whiteboard.2.").map((record) => record.split("\n"));
  assert.equal(designs.length, 4);
  for (const [, , name, ...lines] of designs) {
    await press(page, "My designs");
    await page.locator(".library li", { has: page.getByText(name, { exact: true }) }).locator(".library-open").click();
    await runs(page, lines.join("\n"));
  }

  const solutions = [];
  for (const outage of ["dynamodb-2015", "slack-2021"]) {
    await loadAnew(page, site, "#/lab/on-call");
    await page.locator(`#app a[href*="${outage}"]`, { hasText: /Mitigated.*Prevented/ }).waitFor();
    await page.goto(`${page.url()}/${outage}?act=3`);
    await press(page, "Open your design");
    await runs(page, "Prevent the outage");
    solutions.push(design(page));
  }
  const unpack = (packed) => inflateRawSync(Buffer.from(packed, "base64url")).toString();
  assert.deepEqual(solutions.sort(), stored("faultline.outage.solution.").map(unpack).sort());
  assert.deepEqual(complaints, []);
});

test("a stored solution of an outage meets its own SLOs, and misses the stricter ones", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await page.goto(`${site}#/teach`);
  await page.evaluate((storage) => Object.assign(localStorage, storage), STORAGE);
  for (const [button, verdict] of [["Open your design", "✓ Yes."], ["Judge it again", /✕ No\..*after each fault/s]]) {
    await loadAnew(page, site, "#/lab/on-call/dynamodb-2015?act=3");
    await press(page, button);
    await press(page, "Run and judge");
    await see(page, verdict);
  }
  assert.deepEqual(complaints, []);
});

test("links of an interview, an incident and a finding show their figures", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await page.goto(site + ADDRESSES.interview);
  for (const text of ["Mock interview: News feed", "5:04", FEED_SCORES, "as the sender recorded them"]) {
    await see(page, text);
  }
  await page.goto(site + ADDRESSES.incident);
  await see(page, "The incident is mitigated");
  await see(page, "Recovered at 1:48. Failed requests: 283.");
  await page.goto(site + ADDRESSES.finding);
  await see(page, "Hotel booking");
  await press(page, "Run and judge");
  await page.locator(".board-side", { hasText: /860/ }).waitFor();
  assert.deepEqual(complaints, []);
});

test("the board's designs, a script and interviews of format 2 open whole", async () => {
  const storage = sample("a8caf2b8/local-storage.json");
  const records = (prefix) => Object.keys(storage).filter((key) => key.startsWith(prefix)).map((key) => storage[key].split("\n"));
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await page.goto(`${site}#/teach`);
  await page.evaluate((all) => Object.assign(localStorage, all), storage);

  await loadAnew(page, site, "#/interview");
  await page.getByRole("link", { name: "Mock interview: Payment service" }).click();
  await see(page, /1 of 20.*1 of 13/s);
  await page.goto(`${site}#/interview/mock/rate-limiter`);
  await page.waitForFunction(() => [...document.querySelectorAll(".mock input")].some(({ value }) => value === "64 M"));

  await loadAnew(page, site, "#/board");
  const designs = records("faultline.whiteboard.2.");
  assert.equal(designs.length, 5);
  for (const [, , name, ...lines] of designs) {
    await page.locator("h1 button").click();
    await press(page, "My designs");
    await page.locator(".library li", { has: page.getByText(name, { exact: true }) }).locator(".library-open").click();
    await until(() => design(page) === lines.join("\n"));
    await page.keyboard.press("Escape");
  }

  const [[, , , ...script]] = records("faultline.own-protocol.2.");
  await loadAnew(page, site, "#/lab/own-protocol?task=unique-ids");
  await page.waitForFunction((text) => document.querySelector(".script-field textarea")?.value === text, script.join("\n"));
  assert.deepEqual(complaints, []);
});

// What each address of board.tsv must show.
const BOARD = {
  live: [/load 1\.25×/, /api: 2 instances/, /retries off/, /slow api/, /stall db/, /recover db/, /10× slow/, /107 ms/, /1:05/],
  "live:kill": [/kill db/, /error rate 100/, /1:15/],
  review: [/A small shop/, /no spare/],
  "review:finding": [/As designed/],
  "review:member": [/As designed/],
  "review:fix": [/With the fix/],
  "review:accepted": [/No open weakness/, /Accepted findings: 2/, /It is only a demo\./],
  "review:original": [/2 changes since the original/, /\$75 → \$150/],
  "interview:report": [/Payment service/, /1:50/, /3 of 5.*2 of 3.*1 of 1.*1 of 20.*1 of 13/s],
};

test("links of the board, of its review and of a report of format 2 show what they did", async () => {
  const rows = table("a8caf2b8/board.tsv");
  assert.deepEqual(rows.map(([name]) => name), Object.keys(BOARD));
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  for (const [name, address] of rows) {
    await loadAnew(page, site, address);
    for (const words of BOARD[name]) {
      await see(page, words);
    }
    if (/review=/.test(address)) {
      await page.getByRole("button", { name: BOARD[name][0], pressed: true }).waitFor();
    }
    if (name === "review:original") {
      await press(page, "Restore the original");
      const original = new URLSearchParams(rows[2][1].split("?")[1]).get("design");
      await until(() => design(page) === inflateRawSync(Buffer.from(original, "base64url")).toString());
    }
  }
  assert.deepEqual(complaints, []);
});

test("interviews of format 3 and the progress of a story open whole", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await page.goto(`${site}#/teach`);
  await page.evaluate((all) => Object.assign(localStorage, all), sample("bca53e20/local-storage.json"));
  await loadAnew(page, site, "#/interview/mock/payments");
  await see(page, /4 of 20.*1 of 13/s);
  await page.goto(`${site}#/interview/mock/rate-limiter`);
  await page.waitForFunction(() => [...document.querySelectorAll(".mock input")].some(({ value }) => value === "50k"));
  await page.goto(`${site}#/`);
  await page.locator('a.card[href^="#/lab/two-phase-commit"]', { hasText: "✓" }).first().waitFor();
  assert.deepEqual(complaints, []);
});

const COPIED = {
  "interview:report": [/Payment service/, /4 of 20.*1 of 13/s],
  "copied:id": [/235812126193745920/, /2027-01-04/, /23:02:25\.985/],
  "copied:ring": [/507/, /95\.3/],
};

test("a report of format 3, and links below a lab's static page, show what they did", async () => {
  const rows = table("bca53e20/board.tsv");
  assert.deepEqual(rows.map(([name]) => name), Object.keys(COPIED));
  for (const [name, address] of rows) {
    const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
    await page.goto(site + address);
    for (const words of COPIED[name]) {
      await see(page, words);
    }
    assert.deepEqual(complaints, []);
    await close();
  }
});

test("the front page's links lead to their labs, and each static page has its anchors", async () => {
  const addresses = read("bca53e20/addresses.txt").trim().split("\n");
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  for (const address of addresses.filter((address) => address.startsWith("#"))) {
    await loadAnew(page, site, address);
    const name = /real/.test(address) ? "For real" : "Play";
    await isOn(page, name);
    const room = new URLSearchParams(address.split("?")[1]).get("real");
    await see(page, room ?? "");
  }
  assert.deepEqual(complaints, []);
  // Only the released site has static pages.
  if (!existsSync(join(process.env.FAULTLINE_SITE, ".chunks.json"))) return;
  const anchors = addresses.filter((address) => address.startsWith("lab/two-phase-commit/#")).map((address) => address.split("#")[1]);
  for (const address of addresses.filter((address) => address.startsWith("lab/"))) {
    const [path, anchor] = address.split("#");
    const answer = await fetch(site + path);
    const html = await answer.text();
    assert.ok(answer.ok, address);
    const wanted = anchor ? [anchor] : anchors.filter((name) => name !== "code" && path !== "lab/on-call/");
    assert.deepEqual(wanted.filter((name) => !html.includes(`id="${name}"`)), [], address);
  }
});

test("two steps of Play are kept, and the other two complete the lab", async () => {
  const storage = sample("2a204147/local-storage.json");
  const [, , link] = table("2a204147/links.tsv").find(([lab, step]) => lab === "saga" && step === "play:break");
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await page.goto(`${site}#/teach`);
  await page.evaluate((all) => Object.assign(localStorage, all), { ...storage, "faultline.progress.chat": "used broken proved" });
  await loadAnew(page, site, link);
  await page.locator(".play-outcome .result", { hasText: /ramen is refused/ }).waitFor();
  await choice(page, pinned("saga").find((it) => it.standing === "PROVED").text).click();
  await prove(page, "Proved");
  await page.goto(`${site}#/`);
  const done = (lab) => page.locator(`a.card[href^="#/lab/${lab}"]`, { hasText: "✓" });
  await done("saga").first().waitFor();
  await done("chat").first().waitFor();
  assert.equal(await done("hash-ring").count(), 0);
  const kept = await page.evaluate((keys) => Object.fromEntries(keys.map((key) => [key, localStorage[key]])), Object.keys(storage));
  assert.deepEqual(kept, { ...storage, "faultline.progress.saga": "used broken fixed" });
  assert.deepEqual(complaints, []);
});

// The view that each released value of `tab` must open, and its words.
const TABS = {
  story: ["Learn", /1 of \d/],
  play: ["Play", /Use it.*Break it.*Prove it/s],
  practice: ["Practice", /Challenges.*In an interview/is],
  lesson: ["Lesson", /What goes wrong/],
  real: ["For real", /Do real servers still agree on every order/],
  many: ["Many runs", /How long do locks stay held.*Can it happen\? Model checking/is],
  check: ["Model checking", /Can a crash make one participant commit an order.*No, in no possible run/s],
};

test("the address of each tab shows its content", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  for (const [tab, [view, words]] of Object.entries(TABS)) {
    await page.goto(`${site}#/lab/two-phase-commit?tab=${tab}`);
    await isOn(page, view);
    await until(async () => words.test(await page.locator("#app").innerText()));
  }
  assert.deepEqual(complaints, []);
});
