// While workers take every core, the page itself stays quick. What is measured here wants the machine alone.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { launch, open } from "../support/chromium.mjs";
import { done, openMany, run, word } from "../support/experiments.mjs";
import { framesIn, workOfThePage } from "../support/frames.mjs";
import { pause } from "../support/lab.mjs";
import { allow, begin, openCheck } from "../support/searches.mjs";

const site = process.env.FAULTLINE_URL;
// With three replicas one crash breaks nothing; there are more states than this test sees, and so
// many keys that none of them is judged quickly.
const ENDLESS = "shards=8&keys=50000&replicas=3&seed=1";
let browser;

before(async () => {
  browser = await launch();
});

after(() => browser?.close());

async function searchWithoutEnd(page) {
  await allow(page, 9, "Changes of the members", "Look-ups");
  await page.getByLabel("Most states").selectOption({ label: "4,000,000" });
  await begin(page).click();
  await page.waitForFunction(() => {
    const first = document.querySelector(".check-progress dd");
    return first && Number(first.textContent.replaceAll(",", "")) > 1;
  });
}

test("while it searches the page keeps its frames, and a cancelled search can be begun again", async (t) => {
  const { page, complaints, close } = await open(browser, { everyFrame: true });
  await openCheck(page, site, ENDLESS);
  // The stage would have the page work, too.
  await pause(page);
  const idle = await framesIn(page, 2_000);
  await searchWithoutEnd(page);
  // The best of three: a neighbour on the machine may take a second away, a search on the page
  // would take them all.
  const windows = [await framesIn(page, 1_000), await framesIn(page, 1_000), await framesIn(page, 1_000)];
  const busy = Math.max(...windows);
  t.diagnostic(`frames a second: ${idle.toFixed(1)} idle, ${busy.toFixed(1)} while searching`);
  // The search takes every core there is, and neighbours may take more: frames fall then, whatever
  // the page does. How long its own thread works is the page's doing alone.
  assert.ok(busy > 0.2 * idle, `${busy} frames a second while searching, ${idle} before`);
  const share = await workOfThePage(page, 3_000);
  t.diagnostic(`the page's own thread works ${(share * 100).toFixed(1)} % of the time`);
  assert.ok(share < 0.4, `the page's own thread works ${share} of the time`);
  await page.getByRole("button", { name: "Cancel" }).click();
  assert.match(await page.locator(".check-outcome").innerText(), /no proof/);
  await page.waitForTimeout(200);
  const again = Date.now();
  await begin(page).click();
  await page.waitForFunction(() => document.querySelector(".check-progress [role=status]")?.innerText === "Searching");
  t.diagnostic(`searching again after ${Date.now() - again} ms`);
  assert.deepEqual(complaints, []);
  await close();
});

test("while runs go on the page keeps its frames; cancelled, it keeps what came in", async (t) => {
  const { page, complaints, close } = await open(browser, { everyFrame: true });
  await openMany(page, "runs:100000");
  const idle = await framesIn(page, 2_000);
  await run(page);
  await page.waitForFunction(() => Number(document.querySelector(".many-progress progress")?.value) > 0);
  // The best of three: a neighbour on the machine may take a second away.
  const windows = [await framesIn(page, 1_000), await framesIn(page, 1_000), await framesIn(page, 1_000)];
  const busy = Math.max(...windows);
  t.diagnostic(`frames a second: ${idle.toFixed(1)} idle, ${busy.toFixed(1)} while running`);
  // The workers take every core there is, and neighbours may take more: frames fall then, whatever
  // the page does. How long its own thread works is the page's doing alone.
  assert.ok(busy > 0.2 * idle, `${busy} frames a second while running, ${idle} before`);
  const share = await workOfThePage(page, 3_000);
  t.diagnostic(`the page's own thread works ${(share * 100).toFixed(1)} % of the time`);
  assert.ok(share < 0.4, `the page's own thread works ${share} of the time`);
  await page.getByRole("button", { name: "Cancel" }).click();
  assert.match(await word(page).innerText(), /^Cancelled/);
  assert.ok((await page.locator(".many-metrics tbody tr").count()) > 3);
  await page.locator("#many-runs").fill("0");
  await run(page);
  await done(page);
  assert.match(await page.locator(".many-progress").innerText(), /100 of 100 runs/);
  assert.deepEqual(complaints, []);
  await close();
});

test("ten thousand runs of a thousand steps take seconds", async (t) => {
  const { page, close } = await open(browser);
  await openMany(page, "runs:10000,unjudged,length:0:-:1000");
  await run(page);
  await done(page);
  const told = await page.locator(".many-progress p").innerText();
  t.diagnostic(told);
  const seconds = Number(told.match(/([\d.]+) s$/)[1]);
  // Ten on a quiet machine with two cores; a shared one may take several times as long.
  assert.ok(seconds < 60, told);
  await close();
});
