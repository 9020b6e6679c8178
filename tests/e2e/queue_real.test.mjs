// The blocking queue between real workers: nothing is lost, close lets everybody go, and a thread
// that dies with the lock holds everybody up until the lock is taken over.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { started } from "./support/chromium.mjs";
import { tab } from "./support/lab.mjs";
import { serveFolder } from "./support/static_host.mjs";
import { newTab } from "./support/tabs.mjs";
import { hasWorkers, until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;

const panel = (page) => page.locator(".queue-real");
const button = (page, name) => panel(page).getByRole("button", { name, exact: true });
const sheet = (page, name) => panel(page).locator(".queue-thread", { hasText: name });

async function openPanel(page, where) {
  await page.goto(`${where}#/lab/blocking-queue?story=off`);
  await started(page);
  await tab(page, "For real");
  await panel(page).waitFor();
}

async function start(page) {
  await openPanel(page, site);
  await button(page, "Start the threads").click();
  await said(page, /^Running/);
}

// Waits until the line that says what goes on is so.
const said = (page, pattern) =>
  page.waitForFunction(
    ([source]) => new RegExp(source).test(document.querySelector(".queue-real [role=status]").innerText),
    [pattern.source],
  );

// Waits until the picture says this of a thread.
const shows = (page, name, words) => panel(page).getByRole("img", { name: `${name}: ${words}` }).waitFor();

const timesOut = (page, name) => sheet(page, name).filter({ hasText: "timeout" }).waitFor();

const total = async (page) => {
  const figure = panel(page).locator(".queue-figures div", { hasText: "Total items" }).locator("dd");
  return Number((await figure.innerText()).replaceAll(",", ""));
};

async function moves(page) {
  const before = await total(page);
  await page.waitForFunction(
    (before) => {
      const figures = [...document.querySelectorAll(".queue-figures div")];
      const figure = figures.find((div) => div.innerText.startsWith("Total items")).querySelector("dd");
      return Number(figure.innerText.replaceAll(",", "")) > before + 10;
    },
    before,
  );
}

// Waits until each of the three threads that live has had another time-out.
async function allTimeOut(page) {
  const timeOuts = async () => {
    const notes = await panel(page).locator(".queue-thread:not(.dead) .queue-note").allTextContents();
    assert.equal(notes.length, 3);
    return notes.map((note) => Number(/\d+/.exec(note)));
  };
  const before = await timeOuts();
  await until(async () => (await timeOuts()).every((count, nth) => count > before[nth]));
}

// The rows of a table below a heading, cell by cell.
const rows = (page, heading) =>
  panel(page)
    .locator("section", { hasText: heading })
    .locator("tbody tr")
    .evaluateAll((rows) => rows.map((row) => [...row.cells].map((cell) => cell.textContent)));

test("of a million items none is lost, doubled, torn or out of order", async () => {
  const { page, complaints, close } = await newTab();
  await openPanel(page, site);
  await button(page, "Check 1 million items").click();
  await said(page, /All threads have ended|lost/);
  const checked = Object.fromEntries(await rows(page, "Nothing lost"));
  delete checked["Throughput, items/s"];
  assert.deepEqual(checked, {
    Put: "1,000,000",
    Got: "1,000,000",
    "Checksums of both": "equal",
    "Out of order, by producer": "0",
    "Damaged (torn)": "0",
  });
  assert.deepEqual(complaints, []);
  await close();
});

test("the fast side waits for the slow one, and close lets everybody go", async () => {
  const { page, complaints, close } = await newTab();
  await start(page);
  // Consumers rest longer than producers: the queue fills, and producers wait.
  await shows(page, "P1", "sleeps");
  await panel(page).getByText("Queue is full").waitFor();
  await hasWorkers(page, 4);
  await button(page, "Close the queue").click();
  for (const name of ["P1", "P2", "C1", "C2"]) {
    await shows(page, name, "has ended");
  }
  await said(page, /^✓ All threads have ended\. \d+ items were put and arrived: each once, in order and undamaged/);
  assert.deepEqual(complaints, []);
  await close();
});

test("who dies with nothing in hand holds nobody up", async () => {
  const { page, complaints, close } = await newTab();
  await start(page);
  await button(page, "Kill, holding nothing: C1").click();
  await shows(page, "C1", "killed");
  await said(page, /C1 died while it held no lock/);
  await hasWorkers(page, 3);
  await moves(page);
  await button(page, "Close the queue").click();
  await said(page, /^All surviving threads have ended/);
  assert.deepEqual(complaints, []);
  await close();
});

for (const [victim, fellow, lock] of [
  ["P1", "P2", "put"],
  ["C1", "C2", "get"],
]) {
  test(`${victim} dies with the lock: all wait until it is taken over`, async () => {
    const { page, complaints, close } = await newTab();
    await start(page);
    await moves(page);
    await button(page, `Kill holding the lock: ${victim}`).click();
    await shows(page, victim, "killed with the lock");
    await said(page, new RegExp(`${victim} died while it held the ${lock} lock`));
    // The time-out of a fellow tells, and nothing moves any more.
    await shows(page, fellow, "waits for the lock");
    await timesOut(page, fellow);
    await allTimeOut(page);
    const stuck = await total(page);
    await allTimeOut(page);
    assert.equal(await total(page), stuck);
    await said(page, /All remaining threads are blocked/);
    await panel(page).getByRole("switch").check();
    await said(page, /^✓ The supervisor found that .* was dead and freed its lock/);
    await moves(page);
    await button(page, "Close the queue").click();
    await said(page, /^All surviving threads have ended; 0 items are left/);
    assert.deepEqual(complaints, []);
    await close();
  });
}

test("consumers that drain the queue behind a dead producer are said to work, until they sleep", async () => {
  const { page, complaints, close } = await newTab();
  await start(page);
  await panel(page).getByText("Queue is full").waitFor();
  // Two consumers need four seconds for the 16 items.
  await Promise.all([
    said(page, /C1 and C2 are still working/),
    button(page, "Kill holding the lock: P1").click(),
  ]);
  await said(page, /All remaining threads are blocked/);
  for (const name of ["C1", "C2"]) {
    await shows(page, name, "sleeps");
  }
  assert.deepEqual(complaints, []);
  await close();
});

test("the ring is compared with messages, item by item and in batches", async () => {
  const { page, complaints, close } = await newTab();
  await openPanel(page, site);
  for (const side of ["Producers", "Consumers"]) {
    await panel(page).locator("label", { hasText: side }).locator("select").selectOption("1");
  }
  await button(page, "Compare with messages").click();
  await said(page, /^✓ The comparison is finished|lost/);
  const compared = await rows(page, "Compared with messages");
  assert.deepEqual(compared.map(([together]) => together), ["1", "64"]);
  for (const [, ...figures] of compared) {
    assert.deepEqual(figures.map((figure) => Number.parseFloat(figure) > 0), [true, true, true], `${figures}`);
  }
  assert.doesNotMatch(await panel(page).innerText(), /lost on the way/);
  assert.deepEqual(complaints, []);
  await close();
});

test("the panel is accessible, whatever has happened on it", async () => {
  const { page, close } = await newTab();
  await start(page);
  assert.deepEqual(await violations(page), [], "running");
  await button(page, "Kill holding the lock: P1").click();
  await shows(page, "P1", "killed");
  await timesOut(page, "P2");
  assert.deepEqual(await violations(page), [], "stuck");
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize({ width: 390, height: 844 });
  assert.deepEqual(await violations(page), [], "dark, on a phone");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
  await close();
});

test("without shared memory that is said in place", async () => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/some/sub/path/");
  const { page, complaints, close } = await newTab();
  await openPanel(page, host.url);
  assert.match(await panel(page).getByRole("note").innerText(), /no shared memory.*Cross-Origin/s);
  assert.equal(await panel(page).getByRole("button", { name: "Start" }).count(), 0);
  assert.deepEqual(complaints.filter((complaint) => !complaint.includes("404")), []);
  await close();
  await host.close();
});
