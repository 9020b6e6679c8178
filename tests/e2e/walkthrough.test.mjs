// “Learn it step by step”: from the front page to the board, and off that path.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { newTab } from "./support/tabs.mjs";
import { choose, inPhase, option } from "./support/walkthrough.mjs";

const site = process.env.FAULTLINE_URL;
const dots = (page) => page.locator(".wb-dots").first().getAttribute("d");
const outcome = (page) => page.getByRole("group", { name: "Result" }).innerText();

async function assertAccessible(page) {
  assert.deepEqual(await violations(page), []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
}

async function assertTrafficMoves(page) {
  await page.locator(".wb-dots[d^=M]").first().waitFor({ state: "attached" });
  await page.waitForFunction((before) => document.querySelector(".wb-dots").getAttribute("d") !== before, await dots(page));
}

test("three presses from the front page show a failure, and a run judges each change", async () => {
  const { page, complaints } = await newTab({ viewport: { width: 1280, height: 800 }, reducedMotion: "no-preference" });
  await page.goto(site);
  await page.getByRole("link", { name: "Prepare for an interview" }).click();
  await page.getByRole("link", { name: "Learn it step by step: Link shortener" }).click();
  await assertTrafficMoves(page);
  assert.equal(await page.title(), "Step by step: Link shortener · Faultline");
  await page.getByRole("button", { name: "Choose api" }).click();
  await inPhase(page, "watch");
  await assertTrafficMoves(page);
  await inPhase(page, "choose");
  assert.match(await outcome(page), /Your guess: The server api.*The answer: The database db.*100\s%\sCPU.*Availability/s);

  await option(page, "Run three servers").click();
  await page.locator(".review-diagram").getByText("new", { exact: true }).waitFor();
  await inPhase(page, "result");
  assert.match(await outcome(page), /does not fix it.*\$180 → \$330/s);
  assert.equal(await page.getByRole("button", { name: "Next step" }).count(), 0);

  await option(page, "Add a cache").click();
  await page.getByRole("button", { name: "Show the result" }).press("Enter");
  await inPhase(page, "result");
  const result = await outcome(page);
  assert.match(result, /that works.*→ 100 %.*Caching strategies/s);
  assert.match(await option(page, "Run three servers").innerText(), /tried/);
  await assertAccessible(page);

  assert.match(await page.getByRole("link", { name: "Caching strategies" }).getAttribute("href"), /#\/lab\/cache-strategies$/);
  await page.reload();
  await inPhase(page, "result");
  assert.equal(await outcome(page), result);
  await page.goBack();
  await page.getByText("Run three servers: that does not fix it").waitFor();
  assert.deepEqual(complaints, []);
});

test("on a phone without motion, the steps end at a design that runs on the board", async () => {
  const { page, complaints } = await newTab({ viewport: { width: 390, height: 844 }, colorScheme: "dark", reducedMotion: "reduce" });
  await page.goto(`${site}#/interview/learn/payments`);
  await inPhase(page, "guess");
  await assertAccessible(page);
  const steps = await page.getByRole("navigation", { name: "Steps" }).getByRole("link").count();
  for (let step = 0; step < steps; step += 1) {
    await page.getByRole("button", { name: "Run it without a guess" }).press("Enter");
    await inPhase(page, "choose");
    for (const label of await page.locator(".walk-options b").allInnerTexts()) {
      if (await choose(page, label)) break;
    }
    await page.getByRole("button", { name: /^(Next step|See the whole design)$/ }).press("Enter");
  }
  await inPhase(page, "end");
  await assertAccessible(page);
  await page.getByRole("link", { name: "Try it on the board" }).click();
  await page.getByRole("heading", { name: "Payment service" }).waitFor();
  await page.getByRole("button", { name: /^lb, / }).waitFor();
  assert.deepEqual(complaints, []);
});

test("a double tap is one press, and an address with unknown names opens what it can", async () => {
  const { page, complaints } = await newTab({ viewport: { width: 1280, height: 800 }, reducedMotion: "no-preference" });
  await page.goto(`${site}#/interview/learn/short-links?step=reads&guess=db&choice=cache`);
  await page.getByRole("button", { name: "Next step" }).dblclick({ delay: 60 });
  await page.getByRole("heading", { name: "One link goes viral" }).waitFor();
  assert.match(page.url(), /\?step=viral$/);
  await option(page, "The cache hot").dblclick({ delay: 60 });
  assert.match(page.url(), /\?step=viral&guess=hot$/);

  await page.goto(`${site}#/interview/learn/chat?step=%3Cb%3E&choice=9`);
  await page.getByRole("heading", { name: "Chat" }).waitFor();
  await inPhase(page, "guess");
  await page.goto(`${site}#/interview/learn/nothing`);
  await page.getByText("There is no design problem “nothing”.").waitFor();
  assert.deepEqual(complaints, []);
});
