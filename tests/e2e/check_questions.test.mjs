// The questions of the tab Check, and whose run each tab shows.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { SLUG, labs, link, openLab, step, tab } from "./support/lab.mjs";
import { answer, begin } from "./support/searches.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { reducedMotion: "reduce" };
const [FIRST, SECOND] = labs().find((lab) => lab.slug === SLUG).questions.check;
const OWN = "Check my run from Play";

const press = (page, name) => page.getByRole("button", { name }).click();
const asks = (page, text) => page.locator(".check .question", { hasText: text }).waitFor();

test("a proof shows both variants, and the faulty run can be played on", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "story=1");
  await tab(page, "Check");
  assert.equal(await answer(page), "Not on a ring. With modulo hashing, it can happen.");
  await page.locator(".cures [aria-pressed=true]").waitFor();
  assert.match(await page.locator(".variants").textContent(), /^On a ring: ✓ Impossible in all 167 states.*With modulo hashing: ✕ Counterexample: 1\sstep/);
  for (const [name, tone] of [["✓ On a ring", "ok"], ["✕ With modulo hashing", "lost"]]) {
    await press(page, name);
    await page.locator(`.stage-heading p.tone-${tone}`).waitFor();
    assert.equal(await page.locator(`:is(.variants, .variant-switch) .tone-${tone}[aria-pressed=true]`).count(), 2);
  }
  await page.waitForURL(`**/${SLUG}?question=${FIRST.key}`);
  await page.getByText("All properties, and the size").click();
  assert.deepEqual(await violations(page), []);
  await press(page, "Play on from here");
  await page.locator(".side .laws li .tone-lost").first().waitFor();
  await page.waitForURL(/strategy=modulo.*cues=/);
  assert.deepEqual(complaints, []);
  await close();
});

test("another question is one press away, takes the focus, and has an address", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, "tab=check");
  await answer(page);
  await press(page, SECOND.text);
  await page.locator(".check .question:focus", { hasText: SECOND.text }).waitFor();
  assert.equal(await page.locator(":focus").innerText(), SECOND.text);
  const said = await answer(page);
  await page.waitForURL(`**?question=${SECOND.key}`);
  await page.reload();
  await asks(page, SECOND.text);
  assert.equal(await answer(page), said);
  await openLab(page, site, "question=nothing");
  await page.getByRole("alert").filter({ hasText: "no question “nothing”" }).waitFor();
  await asks(page, FIRST.text);
  assert.deepEqual(complaints, []);
  await close();
});

test("a changed run is offered as a question, and waits in Play while other tabs have the stage", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, "story=1");
  await tab(page, "Play");
  await page.locator("select#param-strategy").selectOption("jump");
  await page.getByRole("group", { name: "Use it" }).getByRole("button").last().click();
  await page.waitForURL(/strategy=jump.*at=1\./);
  await tab(page, "Check");
  await answer(page);
  await press(page, OWN);
  await page.locator(".check-report .answer", { hasText: /^(Yes|No)/ }).waitFor();
  assert.match(await page.locator(".check-report .scope").innerText(), /strategy: jump/i);
  for (const name of ["Learn", "Lesson", "Play"]) {
    await tab(page, name);
  }
  await page.waitForURL(/strategy=jump/);
  assert.equal(await step(page), 1);
  assert.deepEqual(complaints, []);
  await close();
});

test("the story's run comes along only by Play on from here", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "story=1");
  await tab(page, "Play");
  await page.waitForURL(/seed=/);
  assert.equal(link(page).get("strategy"), null);
  await tab(page, "Learn");
  await press(page, "Play on from here");
  await page.waitForURL(/strategy=modulo/);
  await close();
});

test("a parameter below a question turns the tab into a search of one's own", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, "tab=check");
  await answer(page);
  await page.getByText("Model-check your own settings").click();
  await page.locator("select#param-strategy").selectOption("jump");
  await asks(page, "Can the system in the picture violate a property?");
  await begin(page).click();
  await page.locator(".check-report").waitFor();
  await page.waitForURL(/tab=check&strategy=jump/);
  await page.locator("select#param-strategy").selectOption("maglev");
  await asks(page, "Can the system of the last check violate a property?");
  assert.deepEqual(complaints, []);
  await close();
});
