// Retry storms: a storm outlasts its pause, emptying the queue ends it, and the page plays the comparisons itself.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const picture = (page) => page.locator(".stage .fit svg");

test("a storm outlasts the pause until the queue is emptied", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "arrivals=steady&pause-at=100", "retry-storm");
  await picture(page).getByText("30 requests × 4 attempts = 120/s, above 100/s").waitFor();
  await page.getByRole("button", { name: "Empty the queue" }).click();
  await picture(page)
    .getByText(/^Recovered/)
    .waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("the chart says why the circuit breaker opened and closed", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "load=70&cure=breaker&arrivals=steady&pause-at=100", "retry-storm");
  await picture(page).getByText("10 failures: breaker opens").waitFor();
  await picture(page).getByText("probe succeeds: it closes").waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("the cures and the grid stand below the picture", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "seed=1", "retry-storm");
  const studies = page.locator(".storm-studies");
  const cures = "recovers from a pause with: retry budget, deadline, short queue, circuit breaker.";
  await studies.getByRole("group", { name: cures }).waitFor();
  const grid = studies.getByRole("group", { name: "A grid of loads and retries" });
  assert.equal(await grid.getByText("stays down").count(), 11);
  assert.deepEqual(await violations(page, ".storm-studies"), []);
  assert.deepEqual(complaints, []);
  await close();
});
