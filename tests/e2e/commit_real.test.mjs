// Two-phase commit between real workers with real files: orders are committed, a coordinator that
// crashes leaves the services in doubt until it has read its log again, and whatever crashes, the
// model finds nothing to object to.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, fresh, launch, open, started } from "./support/chromium.mjs";
import { tab } from "./support/lab.mjs";
import { hasWorkers, until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
let browser;

before(async () => {
  browser = await launch();
});

after(() => browser?.close());

const panel = (page) => page.locator(".commit-real");
const button = (page, name) => panel(page).getByRole("button", { name, exact: true });

async function openPanel(page) {
  await page.goto(`${site}#/lab/two-phase-commit?story=off`);
  await started(page);
  await tab(page, "For real");
  await panel(page).waitFor();
}

const choose = (page, label, option) =>
  panel(page).locator("label", { hasText: label }).locator("select").selectOption({ label: option });

// Starts servers with these settings, and waits until all are up.
async function start(page, settings = {}) {
  await openPanel(page);
  for (const [label, option] of Object.entries(settings)) {
    await choose(page, label, option);
  }
  await button(page, "Start the servers").click();
  await said(page, /^Running/);
  for (const name of ["Coordinator", "InventoryService", "DeliveryService"]) {
    await isSo(page, name, /: (up|◷ (waits|in doubt))/);
  }
}

// Waits until the line that says what goes on is so.
const said = (page, pattern) =>
  page.waitForFunction(
    ([source]) => new RegExp(source).test(document.querySelector(".commit-real [role=status]")?.innerText),
    [pattern.source],
  );

// Waits until a server says that of itself.
const isSo = (page, name, pattern) =>
  page.waitForFunction(
    ([name, source]) => {
      const cards = document.querySelectorAll(".commit-real .nodes [role=button]");
      const labels = [...cards].map((card) => card.getAttribute("aria-label"));
      return labels.some((label) => label?.startsWith(`${name}: `) && new RegExp(source).test(label));
    },
    [name, pattern.source],
  );

const figures = async (page) => {
  const read = (rows) =>
    rows.map((row) => [row.querySelector("dt").innerText, row.querySelector("dd").innerText]);
  return Object.fromEntries(await panel(page).locator(".commit-figures div").evaluateAll(read));
};

const count = async (page, name) => Number((await figures(page))[name].replaceAll(",", ""));

// Waits until a figure is so high.
const reached = (page, name, least) =>
  page.waitForFunction(
    ([name, least]) => {
      const rows = [...document.querySelectorAll(".commit-figures div")];
      const row = rows.find((row) => row.querySelector("dt").innerText === name);
      return Number(row?.querySelector("dd").innerText.replaceAll(",", "")) >= least;
    },
    [name, least],
  );

const committed = (page, least) => reached(page, "Committed", least);

// Stops, waits until the model has judged, and returns what stands beside each law.
async function judge(page) {
  await button(page, "Stop and check the properties").click();
  await said(page, /Finished and checked|have not finished|cannot happen|is violated/);
  const status = await panel(page).getByRole("status").innerText();
  assert.match(status, /^✓ Finished and checked: all [\d,]+ steps are possible in the model, and every property holds\.$/);
  return panel(page)
    .locator(".commit-laws li")
    .evaluateAll((rows) => rows.map((row) => [...row.children].map((part) => part.textContent)));
}

// Picks a message as soon as it is on its way, and does something with it. A busy machine could
// come too late from outside of the page.
const meddle = (page, message, what) =>
  page.waitForFunction(
    ([message, what]) => {
      const find = (where, is) => [...document.querySelectorAll(where)].find(is);
      const choice = find(".commit-real .pick button", (button) => button.textContent === what);
      choice?.click();
      const pill = find(".commit-real .messages [role=button]", (button) =>
        button.getAttribute("aria-label").startsWith(message),
      );
      if (!choice) {
        pill?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
      }
      return Boolean(choice);
    },
    [message, what],
  );

// The names of the folders that runs have in the browser's own files.
const folders = (page) =>
  page.evaluate(async () => {
    const root = await navigator.storage.getDirectory();
    const names = [];
    for await (const [name, shelf] of root.entries()) {
      if (name === "two-phase-commit") {
        for await (const folder of shelf.keys()) {
          names.push(folder);
        }
      }
    }
    return names;
  });

const folderCount = (page, wanted) => until(async () => (await folders(page)).length === wanted);

test("orders are committed by workers whose logs are files, and the model agrees with each step", async (t) => {
  const { page, complaints, close } = await open(browser);
  await start(page, { Latency: "20 ms", "An order every": "300 ms" });
  await hasWorkers(page, 3);
  await committed(page, 5);
  await folderCount(page, 1);
  const rows = await judge(page);
  const find = (name) => rows.find(([, law]) => law === name)?.[2];
  assert.equal(find("No order is both committed and aborted"), "held at every step");
  assert.equal(find("No participant stays in doubt or keeps a lock"), "held at the end");
  assert.match(find("An order is committed everywhere"), /^seen: step \d+/);
  // The journal can be had as a file, and the files show what the servers wrote.
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    button(page, "Save the journal").click(),
  ]);
  assert.equal(download.suggestedFilename(), "two-phase-commit-journal.txt");
  assert.match(await panel(page).locator(".commit-file", { hasText: "InventoryService" }).innerText(), /order \d+: committed, \w+ taken/);
  assert.doesNotMatch(await panel(page).locator(".cluster").textContent(), /empty|100 left/);
  t.diagnostic(JSON.stringify(await figures(page)));
  // It goes on, and ends with its workers and files.
  const before = await count(page, "Committed");
  await button(page, "Continue").click();
  await committed(page, before + 1);
  await button(page, "End the run, delete the files").click();
  await said(page, /^Nothing runs yet/);
  await folderCount(page, 0);
  await hasWorkers(page, 0);
  assert.deepEqual(complaints, []);
  await close();
});

test("the picture is there before the start, and picture and verdict fit the first screen", async () => {
  const { page, close } = await open(browser, { viewport: { width: 1280, height: 800 } });
  await openPanel(page);
  await isSo(page, "Coordinator", /not started/);
  await start(page, { Latency: "0 ms" });
  await committed(page, 1);
  await judge(page);
  await page.evaluate(() => scrollTo(0, 0));
  for (const part of [".real-figure", "[role=status]", ".commit-figures"]) {
    const { y, height } = await boxOf(panel(page).locator(part));
    assert.ok(y + height <= 800, part);
  }
  await close();
});

test("a coordinator that crashes leaves the services in doubt until it has read its log", async () => {
  const { page, complaints, close } = await open(browser);
  await start(page, { "An order every": "by hand" });
  await button(page, "Crash Coordinator when all are in doubt").click();
  // Where the page has hardly any time, a yes comes later than the coordinator waits, and it gives the
  // order up, as it should: then another one is placed.
  const crashed = panel(page).getByRole("button", { name: /^Coordinator: .*crashed/ });
  let givenUp = 0;
  await button(page, "Order ramen").click();
  await until(async () => {
    if ((await count(page, "Aborted")) > givenUp) {
      givenUp += 1;
      await button(page, "Order ramen").click();
    }
    return (await crashed.count()) === 1;
  });
  await said(page, /has voted yes and waits for the decision.*Down: Coordinator/);
  // They stay so: longer than they would wait for an answer, and ask for it, several times.
  for (const name of ["InventoryService", "DeliveryService"]) {
    await isSo(page, name, /in doubt ([3-9]|\d\d)/);
  }
  assert.equal(await count(page, "In doubt now"), 2);
  assert.deepEqual([await count(page, "Committed"), await count(page, "Aborted")], [0, givenUp]);
  await button(page, "Restart Coordinator").click();
  for (const name of ["InventoryService", "DeliveryService"]) {
    await isSo(page, name, /: up/);
  }
  assert.equal(await count(page, "In doubt now"), 0);
  await judge(page);
  assert.deepEqual(complaints, []);
  await close();
});

test("a storm of crashes breaks no law, and orders are committed before it and after it", async (t) => {
  const { page, complaints, close } = await open(browser);
  await start(page, { "Messages lost": "2 %" });
  await committed(page, 1);
  await choose(page, "Crash a server every", "2 s");
  await reached(page, "Crashes", 5);
  await choose(page, "Crash a server every", "never");
  await committed(page, (await count(page, "Committed")) + 1);
  const rows = await judge(page);
  const names = [
    "No order is both committed and aborted",
    "No dish or rider is lost or duplicated",
    "No decision ever changes",
  ];
  for (const name of names) {
    assert.equal(rows.find(([, law]) => law === name)?.[2], "held at every step", name);
  }
  t.diagnostic(JSON.stringify(await figures(page)));
  assert.deepEqual(complaints, []);
  await close();
});

test("the files of a closed tab are removed at the next start, those of an open one are not", async () => {
  const context = await fresh(browser);
  const [closed, open, next] = [await context.newPage(), await context.newPage(), await context.newPage()];
  await start(closed);
  await closed.close();
  await start(open);
  await folderCount(open, 1);
  await start(next);
  await folderCount(next, 2);
  await open.close();
  await context.close();
});

test("a message that is dropped and one that is doubled change nothing", async () => {
  const { page, complaints, close } = await open(browser);
  await start(page, { Latency: "1500 ms", "An order every": "by hand" });
  await button(page, "Order ramen").click();
  await meddle(page, "work on order 1, from Coordinator to InventoryService", "Duplicate");
  await meddle(page, "prepare order 1, from Coordinator to DeliveryService", "Drop");
  await page.waitForFunction(
    () => /Order 1 is (confirmed|refused)/.test(document.querySelector(".commit-said").innerText),
  );
  await judge(page);
  assert.equal(await count(page, "Messages lost"), 1);
  assert.deepEqual(complaints, []);
  await close();
});

test("the panel is accessible, whatever has happened on it", async () => {
  const { page, close } = await open(browser);
  await openPanel(page);
  assert.deepEqual(await violations(page), [], "before it starts");
  await start(page);
  await button(page, "Crash DeliveryService").click();
  await isSo(page, "DeliveryService", /crashed/);
  assert.deepEqual(await violations(page), [], "with a server down");
  await judge(page);
  assert.deepEqual(await violations(page), [], "judged");
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize({ width: 390, height: 844 });
  await panel(page).locator(".cluster.narrow").waitFor();
  assert.deepEqual(await violations(page), [], "dark, on a phone");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
  await close();
});

test("without files of its own the page says so in place", async () => {
  const { page, complaints, close } = await open(browser);
  await page.addInitScript(() => {
    delete StorageManager.prototype.getDirectory;
  });
  await openPanel(page);
  const note = panel(page).getByRole("note");
  await note.waitFor();
  assert.match(await note.innerText(), /no files of its own.*origin-private file system.*ordinary window/s);
  assert.equal(await button(page, "Start the servers").count(), 0);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("a worker that cannot open its log says so in place", async () => {
  const { page, close } = await open(browser);
  // Workers have globals of their own, so the page hands them a former world: its files are gone.
  await page.route("**/worker.js", async (route) => {
    const answer = await route.fetch();
    const body = `delete FileSystemFileHandle.prototype.createSyncAccessHandle;\n${await answer.text()}`;
    await route.fulfill({ response: answer, body });
  });
  await openPanel(page);
  await button(page, "Start the servers").click();
  await said(page, /^✕ The run failed: .* cannot continue: its log cannot be opened: .*createSyncAccessHandle/);
  await hasWorkers(page, 0);
  await close();
});

test("a file that is still held is waited for, also under Safari's name for that error", async () => {
  const { page, close } = await open(browser);
  // Each worker fails at its first attempts, as in Safari while an ended worker has the file.
  const asSafari = () => {
    const { prototype } = FileSystemFileHandle;
    const create = prototype.createSyncAccessHandle;
    globalThis.attempts = 0;
    prototype.createSyncAccessHandle = function () {
      globalThis.attempts += 1;
      return globalThis.attempts > 3 ? create.call(this) : Promise.reject(new DOMException("", "InvalidStateError"));
    };
  };
  await page.context().route(/worker[^/]*\.m?js/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `(${asSafari})();${await response.text()}` });
  });
  await start(page);
  const attempts = await Promise.all(page.workers().map((worker) => worker.evaluate(() => globalThis.attempts)));
  assert.equal(attempts.filter((count) => count > 3).length, 3);
  await close();
});

test("no order is placed, and so none aborted, while a service is still loading", async () => {
  const { page, complaints, close } = await open(browser);
  await openPanel(page);
  const held = [];
  await page.route(/\/worker[^/]*\.js/, (route) => held.push(route));
  await button(page, "Start the servers").click();
  await said(page, /^The servers are starting/);
  await until(() => held.length === 3);
  // Longer than the time between two orders: that none is placed has no sign to wait for.
  await page.waitForTimeout(3_000);
  assert.equal(await count(page, "Messages"), 0);
  await Promise.all(held.map((route) => route.continue()));
  await committed(page, 1);
  assert.deepEqual(complaints, []);
  await close();
});
