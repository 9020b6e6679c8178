// Many runs on the tab Check of the built site: a lab's questions, an own experiment, and what is taken away.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { promisify } from "node:util";

import { violations } from "./support/axe.mjs";
import { boxOf, started } from "./support/chromium.mjs";
import { answer, done, openMany, openQuestion, run, unfold, word } from "./support/experiments.mjs";
import { SLUG, isOn, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { hasWorkers } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const program = process.env.FAULTLINE_PROGRAM;

async function save(page, name) {
  const coming = page.waitForEvent("download");
  await page.getByRole("button", { name }).click();
  return readFile(await (await coming).path(), "utf8");
}

async function command(...options) {
  const { stdout } = await promisify(execFile)(program, ["sweep", SLUG, ...options], { maxBuffer: 1 << 26 });
  return stdout;
}

// What the command line gives for the same plan.
const sweep = (page, ...options) => command("--from", page.url(), "--csv", "-", ...options);
// By the keyboard, because an answer that comes moves the buttons below it.
const other = (page, name) => page.locator(".many .other-questions > :last-child").getByRole("button", { name }).press("Enter");

test("a question has the answer and the files that the command line gives", async () => {
  const { page, complaints, close } = await newTab();
  await openQuestion(page, "moved");
  const json = JSON.parse(await command("--question", "moved", "--json"));
  assert.equal(await answer(page), json.answer);
  assert.equal(await page.locator(".many .question").innerText(), json.question);
  const dots = json.curves.flatMap((curve) => curve.dots);
  assert.equal(await page.locator(".many-dot").count(), dots.length);
  assert.equal(await page.locator(".many-dot .ring").count(), dots.filter((dot) => dot.in_answer).length);
  assert.equal(await page.locator(".many .unseen tbody tr").count(), dots.length);
  assert.deepEqual(await violations(page), [], "the answer");
  await unfold(page, "All metrics");
  assert.equal(await save(page, "Summary as CSV"), await command("--question", "moved", "--csv"));
  assert.equal(await save(page, "Every run as CSV"), await command("--question", "moved", "--csv", "--per-seed"));
  assert.match(await save(page, "Picture as SVG"), /^<svg[^>]*>.*modulo.*<\/svg>$/s);
  assert.deepEqual(await violations(page), [], "all figures");
  assert.deepEqual(complaints, []);
  await close();
});

test("another question takes the place of the running one, and an answer is kept", async () => {
  const { page, complaints, close } = await newTab();
  await openQuestion(page, "nothing");
  assert.match(await page.locator(".many [role=alert]").innerText(), /no question “nothing”.*points, moved/);
  assert.match(await page.locator(".many .question").innerText(), /^How many virtual nodes/);
  await other(page, /keys move/);
  const moved = await answer(page);
  assert.match(moved, /with modulo hashing/);
  await page.waitForURL(/many=question:moved$/);
  await other(page, /^How many virtual nodes/);
  await other(page, /keys move/);
  await hasWorkers(page, 0);
  assert.equal(await answer(page), moved);
  assert.deepEqual(complaints, []);
  await close();
});

test("a dot opens its run in Play, and Back returns to the chart", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openQuestion(page, "half-done", "two-phase-commit");
  const said = await answer(page);
  await page.locator(".many-dot").first().focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await page.locator(".notice", { hasText: /first run that violates the property for “no protocol; .*: 2 s”/ }).waitFor();
  await page.locator(".side .laws li", { has: page.locator(".tone-lost"), hasText: "committed and aborted" }).first().waitFor();
  await page.waitForURL(/tab=play.*protocol=none/);
  await page.goBack();
  assert.equal(await answer(page), said);
  assert.deepEqual(complaints, []);
  await close();
});

test("on a phone, answer and chart are on the first screen, and no label covers another", async () => {
  const { page, close } = await newTab({ viewport: { width: 390, height: 844 } });
  await openQuestion(page, "blocked", "two-phase-commit");
  await answer(page);
  const chart = await boxOf(page.locator(".many-chart"));
  assert.ok(chart.height > 300 && chart.y + chart.height <= 844, JSON.stringify(chart));
  const boxes = await page.locator(".many-chart text").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
  assert.ok(boxes.length > 10);
  for (const [nth, box] of boxes.entries()) {
    const meets = (it) => it.left < box.right && box.left < it.right && it.top + 2 < box.bottom && box.top + 2 < it.bottom;
    assert.ok(box.left >= 0 && box.right <= 390 && !boxes.slice(0, nth).some(meets), JSON.stringify(box));
  }
  await close();
});

test("a run that was changed in Play is offered as a question", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await page.goto(`${site}#/lab/${SLUG}?shards=4&keys=100&seed=7`);
  await started(page);
  await tab(page, "Many runs");
  await other(page, "Measure my run from Play");
  await done(page);
  assert.match(await answer(page), /\d.* on average\./);
  await page.waitForURL(/many=runs:100.*shards=4/);
  assert.deepEqual(complaints, []);
  await close();
});

test("the tab and the command line give the same results, byte for byte", async () => {
  const { page, complaints, close } = await newTab();
  // Nature kills and adds shards, so that laws break and every metric has something to measure.
  await openMany(page, "runs:100,turn:shards:2:5:4,nature:0:0:2000000,length:0:-:300");
  await run(page);
  await done(page);
  const plan = ["--knob", "shards=2..5", "--seeds", "100", "--steps", "300", "--mishap-every", "2"];
  assert.equal(await save(page, "Every run as CSV"), await sweep(page, "--per-seed", ...plan));
  assert.equal(await save(page, "Summary as CSV"), await sweep(page, ...plan));
  const svg = await save(page, "Picture as SVG");
  assert.match(svg, /^<svg[^>]*>.*>shards.*<\/svg>$/s);
  assert.deepEqual(complaints, []);
  await close();
});

test("a turned parameter gives a curve, a point of it a distribution, and the address the experiment", async () => {
  const { page, complaints, close } = await newTab();
  await openMany(page, "runs:100");
  await page.getByLabel("The parameter to sweep").selectOption({ label: "Shards" });
  for (const [name, value] of [["From", "2"], ["To", "6"]]) {
    const field = page.locator(".many-fields .field", { hasText: name }).locator("input");
    await field.fill(value);
    await field.press("Tab");
  }
  await run(page);
  await done(page);
  const question = page.locator(".many .question");
  assert.equal(await question.innerText(), "How does “Keys of the shard that answers” change with “Shards”?");
  assert.match(await answer(page), /^From .* \(at \d\) to .* \(at \d\)\./);
  assert.equal(await page.locator(".many-dot").count(), 5);
  await page.getByRole("button", { name: "Lookups answered", exact: true }).click();
  assert.match(await question.innerText(), /^How does “Lookups answered”/);
  const picture = page.locator(".many-figure svg.plot");
  await page.getByLabel(/or one value/).selectOption({ label: "At 4" });
  assert.match(await picture.getAttribute("aria-label"), /over 100 runs: mean [\d.]+ \(95 %: /);
  assert.ok((await page.locator(".plot-table tbody tr").count()) > 2);
  await page.waitForFunction(() => /many=runs:100,turn:shards:2:6:16,show:answered/.test(location.hash));
  await page.reload();
  await started(page);
  assert.equal(await page.getByLabel("The parameter to sweep").inputValue(), "Shards");
  await isOn(page, "Many runs");
  await run(page);
  await done(page);
  assert.match(await question.innerText(), /^How does “Lookups answered”/);
  assert.deepEqual(complaints, []);
  await close();
});

test("while workers run the page answers; cancelled, it keeps what came in", async () => {
  const { page, complaints, close } = await newTab();
  const moreThan = (runs) =>
    page.waitForFunction((runs) => document.querySelector(".many-progress progress")?.value > runs, runs);
  await openMany(page, "runs:100000");
  await run(page);
  await moreThan(0);
  await page.getByRole("button", { name: "Lookups answered", exact: true }).click();
  await page.locator(".many-metrics .shown", { hasText: "Lookups answered" }).waitFor();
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
  const { page, close } = await newTab();
  await openMany(page, "runs:10000,unjudged,length:0:-:1000");
  await run(page);
  await done(page);
  assert.match(await page.locator(".many-progress p").innerText(), /10,000 of 10,000 runs/);
  await close();
});

test("a law that breaks is watched in the first run in which it does", async () => {
  const { page, complaints, close } = await newTab();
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
  const { page, complaints, close } = await newTab();
  await openMany(page, "runs:many,gibberish");
  assert.match(await page.locator(".many [role=alert]").first().innerText(), /“runs:many” is no part of an experiment/);
  await run(page);
  await done(page);
  assert.deepEqual(complaints, []);
  await close();
});

test("two runs are compared under the same seeds", async () => {
  const { page, complaints, close } = await newTab();
  const side = (shards) => encodeURIComponent(`shards=${shards}&keys=100&virtual-nodes=1&seed=7`);
  await page.goto(`${site}#/compare/${SLUG}?a=${side(2)}&b=${side(8)}&many=runs:100,unjudged`);
  await started(page);
  await run(page);
  await done(page);
  const row = (name) => page.locator(".many-metrics tr", { hasText: name }).locator(".said");
  assert.match(await row("Keys of the shard that answers").innerText(), /^B has .* ‰ of a fair share more \(95 %: /);
  assert.equal(await row(/Keys moved(?! by)/).innerText(), "the same in every run");
  assert.match(await save(page, "Differences as CSV"), /^metric,unit,n,missing,mean,/);
  assert.deepEqual(complaints, []);
  await close();
});

test("an empty picture says why it is empty, and what it advises helps", async () => {
  const { page, complaints, close } = await newTab();
  await page.goto(`${site}#/lab/commit-race?many=runs:10,show:two_commit_rate&seed=3&cues=3.1Scrash%200`);
  await page.getByLabel(/^Repeat the user action/).waitFor();
  await run(page);
  const why = page.locator(".many-why");
  await why.filter({ hasText: /No run has a value.*“Break it”/ }).waitFor();
  await page.getByLabel(/^Repeat the user action/).uncheck();
  await run(page);
  await page.locator(".many-figure svg.plot[aria-label*='over 10 runs']").waitFor();
  assert.ok(await why.isHidden());
  assert.deepEqual(complaints, []);
  await close();
});

test("an address with a run opens the experiment on that run", async () => {
  const { page, close } = await newTab({ reducedMotion: "reduce" });
  await page.goto(`${site}#/lab/${SLUG}?tab=many&shards=4&keys=100&seed=7`);
  await page.locator("#many-runs").waitFor();
  assert.equal(await page.locator(".many .answer[data-done]").count(), 0);
  await close();
});
