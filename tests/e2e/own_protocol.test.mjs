// A script as a learner and a teacher use it: typed, checked, stepped through, solved, kept and handed on.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { deflateRawSync, inflateRawSync } from "node:zlib";

import { violations } from "./support/axe.mjs";
import { boxOf, hold, loadAnew, started } from "./support/chromium.mjs";
import { natively, openLab, step, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const LAB = "own-protocol";
const STILL = { reducedMotion: "reduce", viewport: { width: 1280, height: 800 } };

const shipped = (name) =>
  readFileSync(new URL(`../../crates/labs/own_protocol/scripts/${name}.js`, import.meta.url), "utf8");
const OPENING = shipped("unique-ids/opening");
const SOLUTION = shipped("unique-ids/solution");

const script = (text) => `script=${deflateRawSync(text).toString("base64url")}&seed=1`;
const unpacked = (packed) => inflateRawSync(Buffer.from(packed ?? "AwA", "base64url")).toString();
const inAddress = (url) => unpacked(new URLSearchParams(url.hash.split("?")[1]).get("script"));
const hasInAddress = (page, text) => page.waitForURL((url) => inAddress(url) === text);
const button = (page, name) => page.getByRole("button", { name, exact: true });
const press = (page, name) => button(page, name).click();
const field = (page) => page.getByRole("textbox", { name: "The script, in JavaScript" });
const shows = (page, text) =>
  page.waitForFunction((it) => document.querySelector(".script-field textarea")?.value === it, text);
const stands = (page, hasText) => page.locator(".script-standing", { hasText }).waitFor();
const marked = (page, mark, hasText) => page.locator(`.pce-line.${mark}`, { hasText }).first().waitFor();
const isAt = (page, nth) => page.locator(".transport .step", { hasText: new RegExp(` ${nth}$`) }).waitFor();

async function check(page, answer) {
  await press(page, "Check");
  await page.locator(".script-answer").waitFor();
  assert.match(await page.locator(".script-standing").innerText(), answer);
}

async function assertInSight(page, selector) {
  const { y, height } = await boxOf(page.locator(selector));
  // A page scrolls by whole pixels, so a fraction of one stays below its end.
  assert.ok(y >= 0 && Math.floor(y + height) <= page.viewportSize().height, `${selector} is out of sight`);
}

test("an exercise fails, is stepped through, solved and ticked, and leads to the next", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, "task=unique-ids", LAB);
  await shows(page, OPENING);
  const entries = await page.evaluate(() => history.length);
  await check(page, /^✕ No\. The property “.+” is violated in \d+ steps[^]+Model checking found this/);
  const last = Number((await page.locator(".script-answer").innerText()).match(/(\d+) steps/)[1]);
  await isAt(page, last);
  await marked(page, "ran", "node.reply");
  for (const part of [".script-violation", "script-editor", ".script-standing", ".script-check", ".transport"]) {
    await assertInSight(page, part);
  }

  await press(page, "Step through them");
  await isAt(page, 1);
  await page.locator(".travelling").waitFor({ state: "hidden" });
  await page.keyboard.press("ArrowRight");
  await isAt(page, 2);
  const playhead = page.getByRole("slider", { name: "Playhead" });
  assert.equal(await playhead.getAttribute("aria-valuetext"), `step 2 of ${last}`);
  await playhead.fill("1");
  await isAt(page, 1);
  await marked(page, "ran", "count: 0");
  await page.getByText("Step 1 ran: start").waitFor();
  assert.equal(await page.locator(".pce-line.ran", { hasText: "node.reply" }).count(), 0);
  await press(page, "Play");
  await isAt(page, last);
  await page.getByRole("button", { name: /^Play( again)?$/ }).waitFor();
  assert.equal(await step(page), last, "the player pauses at the counterexample's end");
  assert.match(page.url(), /task=unique-ids/);
  assert.equal(await page.evaluate(() => history.length), entries);
  await page.getByRole("option", { name: "Step 3: n1 crashes" }).click();
  await isAt(page, 3);
  assert.equal(await page.locator(".op-differs del").innerText(), "1");
  assert.equal(await page.locator(".op-step").count(), last, "the later steps stay in the diagram");
  await page.keyboard.press("End");
  await page.getByRole("option", { name: /a property is violated$/, selected: true }).waitFor();
  assert.equal(await page.locator(".op-differs").innerText(), "0 → 1");
  await assertInSight(page, ".op-servers table");
  await press(page, "Hint");
  assert.deepEqual(await violations(page), []);

  await marked(page, "wrote", "count");

  await field(page).fill("function request() {}");
  await check(page, /^✕ No/);
  await page.getByRole("heading", { name: "✕ A request has no reply" }).waitFor();
  await page.locator(".script-violation", { hasText: "n1 got “generate” in step 2." }).waitFor();

  await field(page).fill(SOLUTION);
  await page.locator(".script-answer").waitFor({ state: "detached" });
  await page.keyboard.press("Control+Enter");
  await stands(page, /^✓ Yes.+Every order of events was tried/);
  assert.equal(await field(page).inputValue(), SOLUTION);
  await page.getByRole("button", { name: /^1\. .+, solved$/ }).waitFor();
  await press(page, "Next exercise");
  await page.waitForURL(/task=broadcast/);
  await page.goBack();
  await shows(page, SOLUTION);
  await press(page, "← All challenges");
  await page.getByRole("button", { name: /^Challenge 1: .+, done$/ }).click();
  await shows(page, SOLUTION);
  assert.deepEqual(complaints, []);
  await close();
});

test("typing shows a syntax error, can be undone, and survives a reload; an edited link becomes a second script", async () => {
  const { page, complaints, close } = await newTab({ ...STILL, colorScheme: "dark" });
  await openLab(page, site, "exercise=unique-ids&seed=1", LAB);
  await field(page).press("Control+Home");
  // These are keys of the page too.
  await page.keyboard.type("n b r ?\n");
  const typed = `n b r ?\n${OPENING}`;
  await stands(page, /^Line 1: SyntaxError.+Check the brackets/);
  await marked(page, "failed", "n b r ?");
  await hasInAddress(page, typed);
  assert.match(page.url(), /seed=1(&|$)/);
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Control+z");
  await page.waitForURL((url) => inAddress(url) !== typed);
  await page.keyboard.press("Control+m");
  await page.keyboard.press("Tab");
  await page.locator("button:focus", { hasText: "Start again" }).waitFor();

  const long = `// ${"x".repeat(17_000)}\n${SOLUTION}`;
  await field(page).fill(long);
  await stands(page, "the limit is 16 KiB");
  await page.reload();
  await shows(page, long);
  await field(page).fill(SOLUTION);
  await press(page, "Start again");
  await shows(page, OPENING);
  await press(page, "Undo");
  await hasInAddress(page, SOLUTION);
  await page.reload();
  await shows(page, SOLUTION);

  await page.getByRole("button", { name: /^2\. / }).click();
  await shows(page, shipped("broadcast/opening"));
  await page.waitForURL(/exercise=broadcast/);
  await page.goBack();
  await shows(page, SOLUTION);

  const strangers = `// From a stranger.\n${OPENING}`;
  await loadAnew(page, site, `#/lab/${LAB}?task=unique-ids&${script(strangers)}`);
  await shows(page, strangers);
  await field(page).fill(`${strangers}// Edited.`);
  await press(page, "Open that script");
  await shows(page, SOLUTION);
  await press(page, "My scripts");
  assert.deepEqual(await page.locator(".library li b").allTextContents(), ["Unique ids, from a link", "Unique ids"]);
  assert.deepEqual(await violations(page, ".library"), []);
  await page.getByRole("button", { name: /from a link/ }).click();
  await shows(page, `${strangers}// Edited.`);
  assert.deepEqual(complaints, []);
  await close();
});

test("a runaway script gets its message, its link opens elsewhere, and what it prints stays text", async () => {
  const { page, complaints, close } = await newTab(STILL);
  const markup = "<img id=printed src=x>";
  const runaway = `function start(node) {
  console.log("${markup}");
  node.state = { "${markup}": "${markup}" };
}
function request(node, req) {
  while (true) {}
}
`;
  await openLab(page, site, script(runaway), LAB);
  await check(page, /^✕ No\. The script fails[^]+Line [56]: The code ran too long/);
  await marked(page, "failed");
  await page.waitForURL(/cues=/);

  const other = await newTab(STILL);
  await other.page.goto(page.url());
  await shows(other.page, runaway);
  await marked(other.page, "failed");
  await other.page.getByRole("heading", { name: "The script fails" }).waitFor();
  await other.page.locator("[data-fold=log]", { hasText: `logs “${markup}”` }).waitFor();
  await other.page.locator(".op-servers td", { hasText: markup }).first().waitFor();
  assert.equal(await other.page.locator("#printed").count(), 0);
  assert.doesNotMatch(await other.page.locator(".stage").innerText(), /fingerprint|version/);

  await field(page).fill(`function request() { throw "${markup}"; }`);
  await check(page, new RegExp(markup));
  assert.equal(await page.locator("#printed").count(), 0);
  await field(page).fill(SOLUTION);
  await check(page, /^✓ Yes/);
  assert.deepEqual([...complaints, ...other.complaints], []);
  await Promise.all([close(), other.close()]);
});

test("an edit cancels a check, and each press gives the verdict of the command", async () => {
  const { page, complaints, close } = await newTab(STILL);
  const raft = shipped("replicated-log/solution");
  await openLab(page, site, `exercise=replicated-log&${script(raft)}`, LAB);
  await press(page, "Check");
  await page.getByRole("button", { name: /^Checking: [1-9]/ }).waitFor();
  await field(page).fill(`${raft}\n`);
  await press(page, "Check");
  await press(page, "Cancel");
  await button(page, "Check").waitFor();
  assert.equal(await page.getByRole("button", { name: /solved$/ }).count(), 0);

  const input = shipped("atomic-commit/solution-chain");
  const { said, searches } = natively(["check", LAB, "--knob", "exercise=atomic-commit", "--script", "-"], input);
  await loadAnew(page, site, `#/lab/${LAB}?exercise=atomic-commit&${script(input)}`);
  for (const nth of ["first", "second"]) {
    await check(page, /^✓ Yes/);
    assert.equal(`Proved within these bounds. ${await page.locator(".script-scope p").innerText()}`, said, nth);
  }
  await page.getByText("The bounds of each search").click();
  assert.equal(await page.locator(".script-scope li:visible").count(), searches.length);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("a deep search can be cancelled, finds one bug with workers and without, and links to its steps", async () => {
  const { page, complaints, close } = await newTab(STILL);
  const source = shipped("deep-bug");
  const refuted = /^✕ No.+The deep search found this/;
  await openLab(page, site, `exercise=unique-ids&${script(source)}`, LAB);
  await check(page, /^✓ Yes/);
  const spy = await page.evaluateHandle(() => {
    const spy = { alive: 0, reports: 0, mode: "stalled" };
    globalThis.Worker = class extends Worker {
      constructor(url, options) {
        super(url, options);
        spy.alive++;
        this.addEventListener("message", ({ data }) => (spy.reports += Number(/"law"/.test(data))));
      }
      postMessage(message) {
        if (spy.mode === "working") {
          super.postMessage(message);
        } else if (spy.mode === "broken") {
          setTimeout(() => this.dispatchEvent(new Event("error")));
        }
      }
      terminate() {
        spy.alive--;
        super.terminate();
      }
    };
    return spy;
  });
  await press(page, "Search deeper");
  await page.getByRole("progressbar", { name: "Searching deeper" }).waitFor();
  await press(page, "Cancel");
  await stands(page, /^✓ Yes/);

  await spy.evaluate((spy) => (spy.mode = "working"));
  await press(page, "Search deeper");
  await stands(page, refuted);
  const { alive, reports } = await spy.jsonValue();
  assert.ok(alive === 0 && reports > 0, "a worker has found the bug, and all have ended");
  assert.equal(await page.getByRole("button", { name: /^Next exercise|solved$/ }).count(), 0);
  const verdict = await page.locator(".script-standing").innerText();
  for (const nth of [0, 1]) {
    const link = page.locator(".script-violation button").nth(nth);
    const number = (await link.innerText()).replace("step ", "");
    await link.click();
    await isAt(page, number);
    await page.getByText(`Step ${number} ran: request`).waitFor();
    assert.match((await page.locator(".pce-line.ran").allInnerTexts()).join(), /^\s*node\.reply.+;\s*$/);
  }

  await spy.evaluate((spy) => (spy.mode = "broken"));
  await field(page).fill(`${source}\n`);
  await check(page, /^✓ Yes/);
  await press(page, "Search deeper");
  await stands(page, refuted);
  assert.equal(await page.locator(".script-standing").innerText(), verdict);
  assert.deepEqual(complaints, []);
  await close();
});

test("the tab Check searches the user's script, and a teacher makes a task of it", async () => {
  const { page, complaints, close } = await newTab(STILL);
  const own = "function request(node, req) {\n  node.reply(req, { id: 4711 });\n}\n";
  await openLab(page, site, "exercise=unique-ids&seed=1", LAB);
  await field(page).fill(own);
  await tab(page, "Check");
  await page.locator(".check-outcome", { hasText: "4711" }).waitFor();
  await press(page, "Edit this script");
  await shows(page, own);

  await tab(page, "Practice");
  await press(page, "Set a task for others");
  await press(page, "Make the task");
  const learner = await newTab(STILL);
  await learner.page.goto(await page.getByLabel("Link to the task").inputValue());
  await shows(learner.page, own);
  await field(learner.page).fill(SOLUTION);
  await check(learner.page, /^✓ Yes[^]+the link to your solution/);
  assert.equal(await button(learner.page, "Next exercise").count(), 0);
  await hasInAddress(learner.page, SOLUTION);
  assert.match(learner.page.url(), /task=script\./);
  assert.deepEqual([...complaints, ...learner.complaints], []);
  await Promise.all([close(), learner.close()]);
});

test("on a phone the story's end leads to the editor, and an exercise has it before the picture", async () => {
  const { page, complaints, close } = await newTab({ ...STILL, viewport: { width: 390, height: 844 } });
  // On a slow line, the sequence diagram arrives after the page has scrolled to it.
  const release = await hold(page, /board.own.protocol/);
  await openLab(page, site, "story=end", LAB);
  await press(page, "Next: Play →");
  await field(page).waitFor();
  await tab(page, "Practice");
  await press(page, /^Challenge 1:/);
  await shows(page, OPENING);
  await assertInSight(page, ".script-task");
  await assertInSight(page, "script-editor");
  await check(page, /^✕ No/);
  await press(page, "What a node can do");
  await press(page, "Step through them");
  await isAt(page, 1);
  release();
  await assertInSight(page, "#op-step-1");
  await assertInSight(page, ".transport");
  await press(page, "Network");
  await press(page, "Break it");
  await press(page, "Step through them");
  await assertInSight(page, "#op-step-1");
  await assertInSight(page, ".transport");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("only this lab's column asks for the editor, and without it a plain field works", async () => {
  const { page, close } = await newTab(STILL);
  let asked = 0;
  await page.route("**/editor/**", (route) => (asked++, route.abort()));
  await openLab(page, site, "", "whiteboard");
  await page.locator(".board-side").waitFor();
  await page.goto(`${site}#/lab/${LAB}?story=1`);
  await started(page);
  await page.locator('.guide[data-kind="story"]').waitFor();
  assert.equal(asked, 0);

  await openLab(page, site, "exercise=unique-ids&seed=1", LAB);
  await page.getByText("prism-code-editor could not be loaded").waitFor();
  await field(page).fill(SOLUTION);
  await check(page, /^✓ Yes/);
  await close();
});

test("a counterexample scrolls to its line, and the reference opens beside the code", async () => {
  const { page, close } = await newTab({ ...STILL, viewport: { width: 1280, height: 800 } });
  await openLab(page, site, "task=pay-once", LAB);
  await page.locator("script-editor textarea").waitFor();
  await check(page, /^✕ No/);
  await page.waitForFunction(() => document.querySelector(".prism-code-editor").scrollTop > 0);
  await page.locator(".prism-code-editor").evaluate((view) => view.scrollTo(0, 0));
  await page.locator(".script-ran p button").last().click();
  await page.waitForFunction(() => document.querySelector(".prism-code-editor").scrollTop > 0);
  const before = await boxOf(page.locator("script-editor"));
  await press(page, "What a node can do");
  await page.locator(".script-api dt").first().hover();
  assert.deepEqual(await boxOf(page.locator("script-editor")), before);
  await check(page, /^✕ No/);
  await page.locator(".script-api").waitFor({ state: "detached" });

  // A user action keeps the network, and the diagram then has its step.
  await press(page, "Network");
  await press(page, "n1. What can be done");
  await page.locator(".pick").getByText("Crash n1").click();
  await page.locator(".op-picture", { hasText: "crashed, state lost" }).waitFor();
  await press(page, "Sequence");
  await page.getByRole("option", { name: /n1 crashes/ }).waitFor();
  const folded = await page.locator(".op-arrow").count();
  const fold = page.getByRole("button", { name: /^\d+ messages? / });
  await fold.click();
  await page.locator(".op-arrow", { hasText: "does not reach" }).first().waitFor();
  assert.equal(await page.locator(".op-arrow").count(), folded + parseInt(await fold.innerText()));
  await close();
});

test("a script that is only tested says so, and earns no tick", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, `exercise=atomic-commit&${script(shipped("atomic-commit/unproved"))}`, LAB);
  await check(page, /^No bug found\./);
  assert.equal(await page.getByRole("button", { name: /, solved$/ }).count(), 0);
  assert.deepEqual(complaints, []);
  await close();
});
