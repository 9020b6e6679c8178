// The scope of a verdict of model checking and of many runs, and what follows a proof.
import assert from "node:assert/strict";
import { test } from "node:test";

import { allow, begin } from "./support/searches.mjs";
import { newTab } from "./support/tabs.mjs";

async function openTab(address, tab) {
  const visit = await newTab();
  await visit.page.goto(new URL(`#/lab/${address}&tab=${tab}`, process.env.FAULTLINE_URL).href);
  return { ...visit, report: visit.page.locator(".check-report") };
}

test("Check says that the story has switched the protocol off, and checks the right one", async () => {
  const { page, report, complaints, close } = await openTab("two-phase-commit?story=1", "check");
  await begin(page).click();
  await report.getByText(/Two-phase commit is switched off/).waitFor();
  await report.getByRole("button", { name: "Check without the mistake" }).click();
  await report.getByText(/No property can be violated/).waitFor();
  const scope = await report.locator(".scope").innerText();
  assert.match(scope, /Faults allowed\s+1 crash\s+Not tried\s+partitions · lost messages/);
  assert.doesNotMatch(scope, /Mistake/);
  await report.getByRole("row", { name: /2 crashes still proved/ }).waitFor();
  // A new search replaces those that are still under way.
  await allow(page, 0, "Crashes");
  await begin(page).click();
  await report.getByRole("row", { name: /1 crash still proved/ }).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("Many runs names the mistake, and runs again without it", async () => {
  const { page, complaints, close } = await openTab("two-phase-commit?protocol=none&many=runs:100", "many");
  await page.locator(".many button.go").click();
  const scope = page.locator(".many .scope");
  await scope.getByText(/Two-phase commit is switched off/).waitFor();
  await scope.getByRole("button", { name: "Run without the mistake" }).click();
  await scope.getByText(/protocol: two-phase/).waitFor();
  assert.doesNotMatch(await scope.innerText(), /Mistake/);
  assert.deepEqual(complaints, []);
  await close();
});

test("one partition breaks the proved store, and Watch shows how", async () => {
  const { page, report, complaints, close } = await openTab("replicated-store?story=off", "check");
  await allow(page, 1, "Writes", "Reads");
  await begin(page).click();
  await report.getByText(/But a property is violated with .*1 partition/).waitFor();
  await report.getByRole("row", { name: /1 partition/ }).getByRole("button", { name: /^Watch/ }).click();
  await page.waitForURL(/cues=/);
  await page.getByRole("tab", { name: "Play" }).click();
  await page.locator(".side .laws li", { has: page.locator(".tone-lost"), hasText: "is refused" }).first().waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("a proof rests on a switch, and one press plays the attack without it", async () => {
  const { page, report, complaints, close } = await openTab("login?seed=1", "check");
  await begin(page).click();
  const list = report.getByRole("region", { name: "What this proof rests on" });
  const button = list.locator("dt:text-matches('^phishing: off', 'i') + dd button");
  await button.click();
  await page.waitForURL(/phishing=on.*cues=/);
  await button.and(page.locator("[aria-pressed=true]")).waitFor();
  await list.getByText(/no proved property within this scope/).waitFor();
  assert.match(await report.locator(".check-headline").innerText(), /No property can be violated/);
  assert.deepEqual(complaints, []);
  await close();
});

test("a tick says that a run under load breaks its law, and shows that run", async () => {
  const design = "balancers=2&replicas=1&servers=2&cores=6&fault=server&seed=1";
  const { page, report, complaints, close } = await openTab(`architecture?${design}`, "check");
  await begin(page).click();
  await report.getByText(/A run with your settings goes beyond these bounds/).waitFor();
  const row = report.getByRole("row", { name: /proved for the small system.*the model checker has manual/ });
  await row.first().getByRole("button", { name: "Watch that run" }).click();
  await page.getByText(/This run violates .* It has/).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("a mistake brings the budget that exposes it", async () => {
  const { page, close } = await openTab("three-phase-commit?mistake=hasty", "check");
  assert.equal(await page.locator(".check-form").getByLabel("Crashes").inputValue(), "2");
  await close();
});
