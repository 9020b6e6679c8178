// The tab Many runs of the built site: a pool of workers, its results, and what is taken away.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { promisify } from "node:util";

import { launch, open, started } from "./support/chromium.mjs";
import { done, openMany, run, word } from "./support/experiments.mjs";
import { SLUG, slugs } from "./support/lab.mjs";
import { hasWorkers } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const program = process.env.FAULTLINE_PROGRAM;
let browser;

before(async () => {
  browser = await launch();
});

after(() => browser?.close());

async function save(page, name) {
  const coming = page.waitForEvent("download");
  await page.getByRole("button", { name }).click();
  return readFile(await (await coming).path(), "utf8");
}

// What the command line gives for the same plan.
async function sweep(page, ...options) {
  const arguments_ = ["sweep", SLUG, "--from", page.url(), "--csv", "-", ...options];
  const { stdout } = await promisify(execFile)(program, arguments_, { maxBuffer: 1 << 26 });
  return stdout;
}

test("the tab and the command line give the same results, byte for byte", async () => {
  const { page, complaints, close } = await open(browser);
  // Nature kills and adds shards, so that laws break and every metric has something to measure.
  await openMany(page, "runs:100,turn:shards:2:5:4,nature:0:0:2000000,length:0:-:300");
  await run(page);
  await done(page);
  const plan = ["--knob", "shards=2..5", "--seeds", "100", "--steps", "300", "--mishap-every", "2"];
  assert.equal(await save(page, "Every run as CSV"), await sweep(page, "--per-seed", ...plan));
  assert.equal(await save(page, "Summary as CSV"), await sweep(page, ...plan));
  const svg = await save(page, "Picture as SVG");
  assert.match(svg, /^<svg[^>]*>.*Shards.*<\/svg>$/s);
  assert.deepEqual(complaints, []);
  await close();
});

test("a turned knob gives a curve, a point of it a distribution, and the address the experiment", async () => {
  const { page, complaints, close } = await open(browser);
  await openMany(page, "runs:100");
  await page.getByLabel("What is turned").selectOption({ label: "Shards" });
  for (const [name, value] of [["From", "2"], ["To", "6"]]) {
    const field = page.locator(".many-fields .field", { hasText: name }).locator("input");
    await field.fill(value);
    await field.press("Tab");
  }
  await run(page);
  await done(page);
  const picture = page.locator(".many-picture svg.plot");
  assert.match(await picture.getAttribute("aria-label"), /^Mean keys of the shard that answers over shards: .* at 2, .* at 6$/);
  await page.getByRole("button", { name: "Look-ups answered", exact: true }).click();
  assert.match(await picture.getAttribute("aria-label"), /^Mean look-ups answered over/);
  await page.getByLabel(/or one value/).selectOption({ label: "At 4" });
  assert.match(await picture.getAttribute("aria-label"), /over 100 runs: mean [\d.]+ \(95 %: /);
  await page.getByText("The picture as a table").click();
  assert.ok((await page.locator(".plot-table tbody tr").count()) > 2);
  await page.waitForFunction(() => /many=runs:100,turn:shards:2:6:16,show:answered/.test(location.hash));
  await page.reload();
  await started(page);
  assert.equal(await page.getByLabel("What is turned").inputValue(), "Shards");
  assert.equal(await page.getByRole("tab", { name: "Many runs" }).getAttribute("aria-selected"), "true");
  await run(page);
  await done(page);
  assert.match(await picture.getAttribute("aria-label"), /^Mean look-ups answered over/);
  assert.deepEqual(complaints, []);
  await close();
});

test("every lab is measured", async () => {
  const { page, complaints, close } = await open(browser, { reducedMotion: "reduce" });
  await page.goto(`${site}#/`);
  await started(page);
  const labs = await page.locator(".cards a.card").evaluateAll((cards) => cards.map((card) => card.hash));
  assert.equal(labs.length, slugs().length);
  for (const lab of labs) {
    await page.goto(`${site}${lab}?many=runs:100`);
    await page.locator(".many-metrics").waitFor({ state: "detached" });
    await run(page);
    await done(page);
    assert.ok((await page.locator(".many-metrics tbody tr").count()) > 0, lab);
    assert.match(await page.locator(".many-progress p").innerText(), / 100 of 100 runs/, lab);
  }
  assert.deepEqual(complaints, []);
  await close();
});

test("while workers run the page answers; cancelled, it keeps what came in", async () => {
  const { page, complaints, close } = await open(browser);
  const moreThan = (runs) =>
    page.waitForFunction((runs) => document.querySelector(".many-progress progress")?.value > runs, runs);
  await openMany(page, "runs:100000");
  await run(page);
  await moreThan(0);
  await page.getByRole("button", { name: "Look-ups answered", exact: true }).click();
  await page.locator(".many-metrics .shown", { hasText: "Look-ups answered" }).waitFor();
  await moreThan(await page.locator(".many-progress progress").evaluate((bar) => bar.value));
  assert.ok(page.workers().length > 0);

  await page.getByRole("button", { name: "Cancel" }).click();
  await hasWorkers(page, 0);
  assert.match(await word(page).innerText(), /^Cancelled/);
  assert.ok((await page.locator(".many-metrics tbody tr").count()) > 3);
  await page.locator("#many-runs").fill("0");
  await run(page);
  await done(page);
  assert.match(await page.locator(".many-progress").innerText(), /100 of 100 runs/);
  assert.deepEqual(complaints, []);
  await close();
});

test("ten thousand runs of a thousand steps all come in", async () => {
  const { page, close } = await open(browser);
  await openMany(page, "runs:10000,unjudged,length:0:-:1000");
  await run(page);
  await done(page);
  assert.match(await page.locator(".many-progress p").innerText(), /10,000 of 10,000 runs/);
  await close();
});

test("a law that breaks is watched in the first run in which it does", async () => {
  const { page, complaints, close } = await open(browser);
  await openMany(page, "runs:100,nature:0:0:500000,length:0:-:300");
  await run(page);
  await done(page);
  const watch = page.getByRole("button", { name: /^Watch the first/ }).first();
  const law = (await page.locator(".many .laws li", { has: watch }).innerText()).split("\n")[1];
  await watch.click();
  const broken = page.locator(".side .laws li", { has: page.locator(".tone-lost") }).first();
  await broken.waitFor();
  assert.ok((await broken.innerText()).includes(law), law);
  assert.deepEqual(complaints, []);
  await close();
});

test("an experiment in the address that is none is told in place", async () => {
  const { page, complaints, close } = await open(browser);
  await openMany(page, "runs:many,gibberish");
  assert.match(await page.locator(".many [role=alert]").first().innerText(), /“runs:many” is no part of an experiment/);
  await run(page);
  await done(page);
  assert.deepEqual(complaints, []);
  await close();
});

test("two runs are compared under the same seeds", async () => {
  const { page, complaints, close } = await open(browser);
  const side = (shards) => encodeURIComponent(`shards=${shards}&keys=100&virtual-nodes=1&seed=7`);
  await page.goto(`${site}#/compare/${SLUG}?a=${side(2)}&b=${side(8)}&many=runs:100,unjudged`);
  await started(page);
  await run(page);
  await done(page);
  const row = (name) => page.locator(".many-metrics tr", { hasText: name }).locator(".said");
  assert.match(await row("Keys of the shard that answers").innerText(), /^B has .* ‰ of a fair share more \(95 %: /);
  assert.equal(await row(/Keys moved(?! at)/).innerText(), "the same in every run");
  assert.match(await save(page, "Differences as CSV"), /^metric,unit,n,missing,mean,/);
  assert.deepEqual(complaints, []);
  await close();
});

test("an empty picture says why it is empty, and what it advises helps", async () => {
  const { page, complaints, close } = await open(browser);
  await page.goto(`${site}#/lab/commit-race?many=runs:10&seed=3&cues=3.1Scrash%200`);
  await page.getByLabel(/^Repeat the user action/).waitFor();
  await run(page);
  const why = page.locator(".many-why");
  await why.filter({ hasText: /No run has a value.*“Break it”/ }).waitFor();
  await page.getByLabel(/^Repeat the user action/).uncheck();
  await run(page);
  await page.locator(".many-picture svg.plot[aria-label*='over 10 runs']").waitFor();
  assert.ok(await why.isHidden());
  assert.deepEqual(complaints, []);
  await close();
});
