// Real threads in the tab: every way of sharing a job out comes to the same, and the page is free
// while workers work.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { started } from "./support/chromium.mjs";
import { tab } from "./support/lab.mjs";
import { serveFolder } from "./support/static_host.mjs";
import { newTab } from "./support/tabs.mjs";
import { hasWorkers } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
// As the command line and the unit tests have it too.
const PICTURE = { small: "7353a181", medium: "c0518a64" };

const panel = (page) => page.locator(".threads-real");
const said = (page) => panel(page).getByRole("status");

async function choose(page, label, start) {
  const list = panel(page).getByLabel(label, { exact: true });
  // The panel comes with the lab, in its own time.
  await list.waitFor();
  const labels = await list.locator("option").allInnerTexts();
  await list.selectOption({ label: labels.find((text) => text.startsWith(start)) });
}

async function openPanel(page, where, job, size) {
  await page.goto(`${where}#/lab/threads?story=off`);
  await started(page);
  await tab(page, "For real");
  await choose(page, "Job", job);
  await choose(page, "Size", size);
  await choose(page, "Workers, at most", "2");
}

async function measure(page) {
  await panel(page).getByRole("button", { name: "Measure" }).click();
  await page.waitForFunction(
    () => /^(Compared with|The results differ|Measuring failed)/.test(document.querySelector(".threads-real [role=status]").innerText),
    null,
  );
  assert.match(await said(page).innerText(), /^Compared with/);
}

// The rows of the table: who, how many, milliseconds, and the longest freeze in milliseconds.
const rows = (page) =>
  panel(page)
    .locator(".threads-table tbody")
    .evaluateAll((bodies) =>
      bodies.flatMap((body) => {
        const [head, ...lines] = [...body.rows].map((row) => [...row.cells].map((cell) => cell.textContent));
        return lines.map((cells) => ({
          who: head[0],
          count: Number(cells[0]),
          ms: Number(cells[1]),
          freeze: Number(/(\d+) ms/.exec(cells.at(-1))[1]),
        }));
      }),
    );

const steps = (measured) => measured.map(({ who, count }) => `${who} ${count}`);

test("page, shared memory and copies come to the same picture, and only the page freezes", async () => {
  const { page, complaints, close } = await newTab({ everyFrame: true });
  await openPanel(page, site, "a picture", "medium");
  await measure(page);
  const measured = await rows(page);
  assert.deepEqual(steps(measured), [
    "the page’s own thread, frozen 1",
    "workers that share memory 1",
    "workers that share memory 2",
    "workers that return copies 1",
    "workers that return copies 2",
  ]);
  assert.match(await panel(page).innerText(), new RegExp(`✓ All gave the same picture, checksum ${PICTURE.medium}`));
  assert.match(await said(page).innerText(), /one thread, 2 workers were .* with shared memory .*, and .* with message passing/);
  await panel(page).locator(".threads-strips").getByText("2 workers, shared memory").waitFor();
  const [alone, ...others] = measured;
  // No frame comes while the page's own thread does the job. Both times are rounded.
  assert.ok(alone.freeze >= alone.ms - 1, `${alone.freeze} of ${alone.ms} ms`);
  assert.ok(others.some(({ freeze, ms }) => freeze < ms), `frames come while workers work: ${JSON.stringify(others)}`);
  assert.deepEqual(complaints, []);
  await close();
});

test("primes are counted alike in every way, and what was measured is accessible", async () => {
  const { page, complaints, close } = await newTab();
  await openPanel(page, site, "primes", "small");
  assert.deepEqual(await violations(page), [], "before");
  await measure(page);
  assert.match(await panel(page).innerText(), /✓ All gave the same count, 41538 primes/);
  assert.deepEqual(await violations(page), [], "after");
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize({ width: 390, height: 844 });
  assert.deepEqual(await violations(page), [], "dark, on a phone");
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.equal(overflow, 0);
  assert.deepEqual(complaints, []);
  await close();
});

// Runs in the page. Notes for each request for a slow answer how many are under way with it.
function countSlowRequests() {
  const ask = fetch;
  let underWay = 0;
  globalThis.atOnce = [];
  globalThis.fetch = (...given) => {
    if (!String(given[0]).includes("&part=")) {
      return ask(...given);
    }
    underWay += 1;
    globalThis.atOnce.push(underWay);
    return ask(...given).finally(() => (underWay -= 1));
  };
}

test("waits wait for the companion, one after the other and then two at once", async () => {
  const { page, complaints, close } = await newTab();
  await page.addInitScript(countSlowRequests);
  await openPanel(page, site, "waits", "small");
  await page.waitForFunction(() => /server’s slow response/.test(document.querySelector(".threads-real").innerText));
  await measure(page);
  const measured = await rows(page);
  assert.equal(measured.length, 4);
  // Twelve waits of 40 milliseconds. A busy machine only adds time.
  assert.ok(measured[0].ms >= 480, `${measured[0].ms} ms`);
  const atOnce = await page.evaluate(() => globalThis.atOnce);
  assert.deepEqual([atOnce.length, Math.max(...atOnce.slice(0, 12)), Math.max(...atOnce.slice(12))], [24, 1, 2]);
  assert.deepEqual(complaints, []);
  await close();
});

test("a stop ends the workers, and it can be measured again", async () => {
  const { page, complaints, close } = await newTab();
  await openPanel(page, site, "a picture", "large");
  await panel(page).getByRole("button", { name: "Measure" }).click();
  await page.waitForFunction(
    () => /sharing memory/.test(document.querySelector(".threads-real [role=status]").innerText),
    null,
  );
  await hasWorkers(page, 2);
  await panel(page).getByRole("button", { name: "Stop" }).click();
  await panel(page).getByRole("button", { name: "Measure" }).waitFor();
  await hasWorkers(page, 0);
  await choose(page, "Size", "small");
  await measure(page);
  assert.match(await panel(page).innerText(), new RegExp(PICTURE.small));
  assert.deepEqual(complaints, []);
  await close();
});

test("without shared memory that is said in place, and copies and timers work", async () => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/some/sub/path/");
  const { page, complaints, close } = await newTab();
  await openPanel(page, host.url, "a picture", "small");
  const notice = panel(page).getByRole("note");
  await notice.waitFor();
  assert.match(await notice.innerText(), /no shared memory.*Cross-Origin-Opener-Policy/s);
  assert.deepEqual(await violations(page), []);
  await measure(page);
  assert.deepEqual(steps(await rows(page)), [
    "the page’s own thread, frozen 1",
    "workers that return copies 1",
    "workers that return copies 2",
  ]);
  assert.match(await panel(page).innerText(), new RegExp(PICTURE.small));
  await choose(page, "Job", "waits");
  await notice.waitFor({ state: "detached" });
  assert.match(await said(page).innerText(), /a timer/);
  await measure(page);
  assert.match(await panel(page).innerText(), /✓ All finished their 12 waits/);
  // That no companion is there is all that the browser has to complain of.
  assert.deepEqual(complaints.filter((complaint) => !complaint.includes("404")), []);
  await close();
  await host.close();
});
