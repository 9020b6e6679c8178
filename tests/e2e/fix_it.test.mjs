// Fix it and Prove it: the learner's choice is replayed, judged, shared, and set as a task.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { test } from "node:test";

import { keepFolds, started } from "./support/chromium.mjs";
import { link, openLab, tab } from "./support/lab.mjs";
import { button, choice, current, pinned, prove, says, step } from "./support/steps.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { reducedMotion: "reduce", viewport: { width: 1280, height: 800 } };
const [BROKEN, ...CHOICES] = pinned("one-seat");
const TEMPTING = CHOICES.find((it) => !it.isHarmful && it.standing === "HARMED");
const RIGHT = CHOICES.find((it) => it.standing === "PROVED");

const named = (page, name) => page.getByRole("button", { name, exact: true });
const progress = (page) => page.evaluate(() => localStorage.getItem("faultline.progress.one-seat"));

async function open(slug, options = STILL) {
  const opened = await newTab(options);
  await keepFolds(opened.page);
  await openLab(opened.page, site, "tab=play", slug);
  return opened;
}

test("a fix survives the run and fails the proof, and the counterexample leads back to the choices", async () => {
  const { page, complaints, close } = await open("one-seat", {});
  await page.getByLabel("Seat", { exact: true }).fill("3");
  await button(page, "use").click();
  await button(page, "break").click();
  await says(page, "sold twice");
  await choice(page, TEMPTING.text).click();
  await page.locator(".play-outcome:not([data-tone])", { hasText: "Does it always?" }).waitFor();
  await page.locator(".log").filter({ hasText: /seat 3/ }).waitFor({ state: "attached" });
  const sentence = await page.locator(".play-outcome .result").innerText();
  await page.waitForURL(/guard=/);
  await prove(page, TEMPTING.explanation);
  await page.locator(".stage-heading p.tone-lost").waitFor({ timeout: 60_000 });
  assert.equal(link(page).get("by-hand"), "on", "the address is still the learner's run");
  assert.equal(await progress(page), "used broken");
  await named(page, "Try another choice").click();
  await says(page, sentence);
  assert.match(await choice(page, TEMPTING.text).innerText(), /counterexample/);
  await choice(page, RIGHT.text).click();
  await prove(page, RIGHT.explanation);
  assert.match(await page.locator(".verdict-bounds").innerText(), /^For .* with up to .*pause/);
  assert.equal(await progress(page), "used broken fixed");
  assert.deepEqual(complaints, []);
  await close();
});

test("a link carries the choice, and the verdict leads to the code and to Check", async () => {
  const { page, complaints, close } = await open("one-seat");
  await step(page, "fix").getByRole("button").click();
  await choice(page, TEMPTING.text).click();
  await page.waitForURL(/guard=/);
  await page.reload();
  await started(page);
  await choice(page, TEMPTING.text).and(page.locator("[aria-pressed=true]")).waitFor();
  await prove(page, TEMPTING.headline);
  await named(page, "See it in the code").click();
  await page.locator(".excerpt mark#matched").waitFor();
  await tab(page, "Play");
  await named(page, "More in Check").click();
  await page.locator(".check-panel", { hasText: "can be violated" }).waitFor();
  await tab(page, "Play");
  await says(page, /sold once/);
  assert.deepEqual(complaints, []);
  await close();
});

test("the step can be skipped, and a parameter that is changed by hand gets the same search", async () => {
  const { page, close } = await open("one-seat");
  await button(page, "break").press("Enter");
  await named(page, "Skip").waitFor();
  await step(page, "fix").locator("h2:focus").waitFor();
  await named(page, "Skip").click();
  await page.locator(".verdict", { hasText: BROKEN.headline }).waitFor();
  await named(page, "Back to my run").click();
  assert.equal(await current(page), "fix");
  await page.locator("[data-fold=parameters] > summary").click();
  await page.locator("[data-fold=parameters]").getByLabel("Lock", { exact: true }).selectOption({ label: "row lock" });
  await prove(page, "Proved");
  assert.equal(await page.locator(".choices [aria-pressed=true]").count(), 0);
  await close();
});

test("a prototype hides its right choice until Break it, which says that it switches to the naive version", async () => {
  const { page, close } = await open("chat");
  const [broken] = pinned("chat");
  await button(page, "use").click();
  await step(page, "fix").getByRole("button").click();
  await page.locator(".choices").waitFor();
  assert.equal(await page.locator(".choices [aria-pressed=true], .choices small:not(:empty)").count(), 0);
  const note = await step(page, "break").locator(".naive").innerText();
  await button(page, "break").click();
  await says(page, broken.sentence);
  await page.locator(".play-outcome", { hasText: note }).waitFor();
  await close();
});

test("a quantity is measured for all choices, but only after a choice, and is not called a proof", async () => {
  const { page, close } = await open("retry-storm");
  const [broken, mine, ...others] = pinned("retry-storm");
  await button(page, "break").click();
  await prove(page, broken.headline);
  assert.equal(await page.locator(".measured-choices li").count(), 1);
  await named(page, "See the choices").click();
  await choice(page, mine.text).click();
  await prove(page, mine.headline);
  assert.equal(await page.locator(".measured-choices li").count(), others.length + 2);
  await page.locator(".measured-choices [aria-current]", { hasText: mine.text }).waitFor();
  assert.doesNotMatch(await step(page, "prove").innerText(), /prove|proof/i);
  await close();
});

test("a teacher sets the choices as a task, and page and command line give the same verdicts", async () => {
  const { page, complaints, close } = await open("one-seat");
  await tab(page, "Practice");
  await named(page, "Set a task for others").click();
  await page.locator("#task-choose").check();
  await named(page, "Make the task").click();
  await page.goto(await page.getByLabel("Link to the task").inputValue());
  for (const [{ text, explanation }, verdict] of [[TEMPTING, "Not yet"], [RIGHT, "Solved"]]) {
    const before = page.url();
    await choice(page, text).click();
    await named(page, "Judge").click();
    await page.locator(".standing", { hasText: verdict }).waitFor();
    await page.locator(".goals", { hasText: explanation }).waitFor();
    await page.waitForURL((url) => url.href !== before && url.hash.includes("guard="));
    const { status, stdout } = spawnSync(process.env.FAULTLINE_PROGRAM, ["judge", page.url()], { encoding: "utf8" });
    assert.equal(status, verdict === "Solved" ? 0 : 1, stdout);
    assert.ok(stdout.includes(text), stdout);
  }
  const { solved } = JSON.parse(execFileSync(process.env.FAULTLINE_PROGRAM, ["judge", "--json", page.url()], { encoding: "utf8" }));
  assert.equal(solved, true);
  assert.deepEqual(complaints, []);
  await close();
});
