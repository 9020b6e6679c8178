// No drawing asks for the next one for ever: at no step of a counterexample, and after no random presses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { loadAnew } from "./support/chromium.mjs";
import { chosenLabs, follow, step, tab } from "./support/lab.mjs";
import { answer } from "./support/searches.mjs";
import { newTab } from "./support/tabs.mjs";
import { PATIENCE_MS, loaded } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const PRESSES = 40;
const SEED = Number(process.env.SEED ?? 1);
// Its camera found other messages at each of two scales, and each asked for the other scale.
const TWO_SCALES =
  "#/lab/coordination?brokers=2&partitions=0&durable=on&seed=1&cues=F_.4abkF_.4abkF_.cuyoF_.4abkF_A1_.2dqf4F1_F&at=8.5200000&v=2&fp=cc6c";

// Runs a function in the page. A page that redraws without end never answers.
async function inTime(page, work, argument) {
  const patience = new AbortController();
  const frozen = sleep(PATIENCE_MS, undefined, patience).then(() => assert.fail(`the tab is frozen, after ${page.url()}`));
  return Promise.race([page.evaluate(work, argument), frozen]).finally(() => patience.abort());
}

// Runs in the page: goes back to the start and on to a step again. A change of the speed draws each step again.
async function walk(steps) {
  const pass = (key) => {
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    return new Promise((done) => setTimeout(done));
  };
  const shown = () => Number(document.querySelector(".transport .step").textContent.split(" ").at(-1));
  const visited = new Set();
  for (const key of ["ArrowLeft", "ArrowRight"]) {
    for (let left = steps; left > 0; left -= 1) {
      await pass(key);
      visited.add(shown());
      await pass("]");
      await pass("[");
    }
  }
  return visited.size;
}

// Runs in the page: presses controls of Play that a seed chooses, but none that leave it or save a file.
async function pressAtRandom([seed, count]) {
  let state = seed;
  const random = (below) => (state = (state * 48271) % 2147483647) % below;
  const LEAVES = /save|copy|share|compare|read the code|read why|the lesson|for real|check|prove|paste|file|export|board/i;
  let pressed = 0;
  for (; pressed < count; pressed += 1) {
    const all = document.querySelectorAll(":is(.side, .transport, .space-time-bar, .stage) button:enabled");
    const buttons = [...all].filter((button) => button.checkVisibility() && !LEAVES.test(button.textContent + button.ariaLabel));
    if (buttons.length === 0) break;
    buttons[random(buttons.length)].click();
    await new Promise((done) => setTimeout(done, random(40)));
  }
  return pressed;
}

test("a run whose messages ask for two scales can be copied and played", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await loadAnew(page, site, TWO_SCALES);
  await page.locator(".space-time-panel figure").waitFor();
  assert.equal(await inTime(page, walk, 8), 9);
  assert.deepEqual(complaints, []);
});

for (const [nth, { slug, questions }] of chosenLabs().entries()) {
  test(`${slug}: each step of its counterexamples is drawn, and random presses are answered`, async () => {
    const { page, complaints } = await newTab({ reducedMotion: "reduce" });
    await loadAnew(page, site, `#/lab/${slug}?story=off`);
    for (const { key, text } of questions.check) {
      await follow(page, `#/lab/${slug}?question=${key}`);
      await answer(page);
      await page.getByRole("button", { name: "Play on from here" }).click();
      await loaded(page);
      const steps = await step(page);
      assert.ok((await inTime(page, walk, steps)) >= steps, text);
    }
    await tab(page, "Play");
    await loaded(page);
    assert.ok((await inTime(page, pressAtRandom, [SEED * 1000 + nth, PRESSES])) > 0);
    assert.deepEqual(complaints, []);
  });
}
