// A lab as a newcomer walks it: from its card, by pressing each tab and view in turn.
import assert from "node:assert/strict";

import { resize } from "./chromium.mjs";
import { done, run } from "./experiments.mjs";
import { cardOf } from "./front_page.mjs";
import { follow, isOn, tab } from "./lab.mjs";

const [WIDE, PHONE] = [{ width: 1280, height: 800 }, { width: 390, height: 844 }];
// Their lessons have no figure.
const EDITORS = ["whiteboard", "own-protocol"];

// Runs in the page: the selectors whose first visible element is missing, or is not whole on the first screen.
function outOfSight(selectors) {
  const isInSight = (selector) => {
    const shown = [...document.querySelectorAll(selector)].find((it) => it.checkVisibility());
    const { top, bottom, left, right, height } = shown?.getBoundingClientRect() ?? {};
    return height > 0 && top >= 0 && left >= 0 && bottom <= innerHeight + 1 && right <= innerWidth + 1;
  };
  return selectors.filter((selector) => !isInSight(selector));
}

async function assertInSight(page, ...selectors) {
  for (const viewport of [PHONE, WIDE]) {
    await resize(page, viewport);
    assert.deepEqual(await page.evaluate(outOfSight, selectors), [], `at ${viewport.width} pixels`);
  }
}

// Waits until a view has answered its first question, and returns the answer. The list has all others, of both kinds.
async function answerTo(page, questions, kind, side) {
  const [first] = questions[kind];
  const others = [...questions.check, ...questions.many].filter((question) => question !== first);
  const answer = await page.locator(`${side} .answer[data-done]`).innerText();
  const breakable = (text) => text.replaceAll("\u00a0", " ");
  assert.equal(breakable(await page.locator(`${side} .question:visible`).innerText()), first.text);
  const offered = await page.locator(`${side} .other-questions button`).allInnerTexts();
  assert.deepEqual(offered.map(breakable), others.map((question) => question.text));
  return answer;
}

const CHECKS = {
  async Play(page) {
    await page.locator(".side [data-fold=log]").waitFor();
    assert.doesNotMatch(await page.locator(".run-caption, .play-outcome").innerText(), /Your own run/);
    await assertInSight(page, ".stage .fit");
  },

  async "Model checking"(page, { questions }) {
    const answer = await answerTo(page, questions, "check", ".side.check");
    assert.match(answer, /^(Yes, |Not .+, it can happen\.$)/);
    // The picture is at the end of a counterexample: of the answer, or of what a proof rests on.
    await page.locator(".stage-heading p.tone-lost").waitFor();
    assert.equal(await page.locator(".variant-switch .tone-lost[aria-pressed=true]").count(), Number(answer.includes("Not ")));
    await assertInSight(page, ".side.check .question", ".side.check .answer", ".side.check .answer-scope", ".stage .fit");
    return answer;
  },

  async "Many runs"(page, { questions }) {
    const answer = await answerTo(page, questions, "many", ".many");
    assert.match(answer, /\d/);
    assert.ok((await page.locator(".many-chart .many-dot").count()) >= 2, "the chart is empty");
    assert.ok((await page.locator(".many-chart .many-dot[data-varies]").count()) > 0, "all runs are alike");
    await assertInSight(page, ".many .question", ".many .answer", ".many-chart");
    return answer;
  },

  async "For real"(page) {
    await page.locator(".wide-panel:visible :is(svg, table, button):not(.reality-switch *)").first().waitFor();
  },

  async Practice(page) {
    await page.locator(".practice li").first().waitFor();
    await assertInSight(page, ".practice li");
    await page.locator(".interview-questions summary").first().waitFor();
  },

  async Lesson(page, { slug }) {
    await page.locator("#lesson .lesson-text").waitFor();
    if (!EDITORS.includes(slug)) {
      const picture = page.locator("#lesson .figure-picture").first();
      await picture.scrollIntoViewIfNeeded();
      await picture.locator("svg").first().waitFor();
    }
    for (const button of await page.locator("#lesson .example :is(.steps, .options) > li > button:visible").all()) {
      await button.dispatchEvent("click");
      // Each mark has found its label.
      await page.locator(".figure-mark:not([style])").first().waitFor({ state: "detached" });
    }
    assert.deepEqual(await page.locator('.lesson :is(pre, .figure-picture p)[role="alert"]').allTextContents(), []);
  },
};

// `note` gets each answer with its time.
export async function checkTabs(page, lab, note) {
  await follow(page, "#/");
  await page.locator(`.gallery ${cardOf(lab.slug)}`).click();
  await page.locator(".stage .fit svg").first().waitFor();
  await isOn(page, "Learn");
  assert.deepEqual(await page.getByRole("tab").allInnerTexts(), ["Learn", "Play", "Check", "Practice"]);
  await tab(page, "Play");
  await isOn(page, "Play");
  const has = { "Model checking": lab.questions.check.length > 0, "For real": (await page.locator(".reality-switch").count()) > 0 };
  for (const [name, check] of Object.entries(CHECKS).filter(([name]) => has[name] ?? true)) {
    const pressed = performance.now();
    await tab(page, name);
    const answer = await check(page, lab);
    if (answer) {
      note(`${lab.slug}, ${name}, ${((performance.now() - pressed) / 1000).toFixed(1)} s: ${answer}`);
    }
  }
}

export async function checkOwnExperiment(page, slug) {
  await follow(page, `#/lab/${slug}?many=runs:6`);
  await run(page);
  await done(page);
  assert.ok((await page.locator(".many-metrics tbody tr").count()) > 0);
  assert.match(await page.locator(".many-progress p").first().innerText(), / 6 of 6 runs/);
}
