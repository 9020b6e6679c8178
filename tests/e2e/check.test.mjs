// The Check tab of the built site: a search in a worker, and the way to a breach.
import assert from "node:assert/strict";
import { test } from "node:test";

import { boxOf, WITH_WORKER } from "./support/chromium.mjs";
import { link, step, tab } from "./support/lab.mjs";
import { allow, begin, openCheck, searchWithoutEnd, seenMore } from "./support/searches.mjs";
import { serveFolder } from "./support/static_host.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
// Small enough that no search takes long.
const MODULO = "strategy=modulo&shards=3&keys=100&seed=1";

test("the search finds how modulo hashing moves keys without need, and shows it", async () => {
  const { page, complaints, close } = await newTab();
  await openCheck(page, site, MODULO);
  await begin(page).click();
  const report = page.locator(".check-report");
  await report.waitFor();
  assert.match(await report.innerText(), /can be violated/);
  const watch = page.getByRole("button", { name: /^Watch how to violate/ });
  const law = (await report.locator("tr", { has: watch }).first().locator("th").innerText()).slice(1).trim();
  // The counterexample plays by itself, beside its verdict.
  await page.waitForFunction(() => /tab=check.*cues=/.test(location.hash));
  await page.getByRole("button", { name: /^Play/ }).waitFor();
  for (const part of [".check-verdict", ".stage .fit", ".transport"]) {
    const { y, height } = await boxOf(page.locator(part));
    assert.ok(y >= 0 && y + height <= page.viewportSize().height + 1, part);
  }
  // It stands at the last step of the way, and the address is the link to it.
  const last = await step(page);
  await tab(page, "Play");
  const broken = page.locator(".side .laws li", { has: page.locator(".tone-lost") }).first();
  await broken.waitFor();
  assert.equal((await broken.innerText()).split("\n")[1], law);
  assert.match(await broken.innerText(), new RegExp(`step ${last}:`));
  assert.ok(link(page).get("cues"));
  await page.goBack();
  await page.waitForFunction(() => !/cues=/.test(location.hash));
  assert.deepEqual(complaints, []);
  await close();
});

test("a small ring is proved, and the report says within what", async () => {
  const { page, close } = await newTab();
  await openCheck(page, site, "shards=2&keys=100&virtual-nodes=2&seed=1");
  await allow(page, 0, "Membership changes", "Crashes of shards or zones");
  await begin(page).click();
  const report = page.locator(".check-report");
  await report.waitFor();
  assert.match(await report.innerText(), /proved for these settings: holds in all [\d,]+ states/);
  assert.match(await report.innerText(), /The model checker does not find starvation/);
  await close();
});

test("what was seen has a sample, which is watched as a run", async () => {
  const { page, complaints, close } = await newTab();
  await openCheck(page, site, "shards=3&keys=100&virtual-nodes=2&replicas=2&seed=1");
  await begin(page).click();
  const report = page.locator(".check-report");
  await report.waitFor();
  assert.match(await report.innerText(), /No property can be violated/);
  const watch = page.getByRole("button", { name: /^Watch how to see/ });
  const row = report.locator("tr", { has: watch }).last();
  const law = (await row.locator("th").innerText()).slice(1).trim();
  const steps = Number(/(\d+) steps?/.exec(await row.innerText())[1]);
  await row.getByRole("button", { name: /^Watch/ }).click();
  await page.waitForFunction(
    (steps) => document.querySelector(".transport .step")?.textContent.endsWith(`step ${steps}`),
    steps,
  );
  await tab(page, "Play");
  // The laws are read a moment after the picture, and stand folded away once they are seen.
  const seen = page.locator(".side .laws li", { hasText: law });
  await seen.filter({ hasText: `seen at step ${steps}` }).waitFor({ state: "attached" });
  assert.deepEqual(complaints, []);
  await close();
});

test("a search that is too large says so before it stops at its limit", async () => {
  const { page, close } = await newTab();
  await openCheck(page, site, "shards=6&keys=2000&replicas=3&seed=1");
  await allow(page, 9, "Membership changes", "Lookups");
  await page.getByLabel("State limit").selectOption({ label: "1,000,000" });
  await begin(page).click();
  const said = page.locator(".check-said").getByText(/oo large for the limit of 1,000,000 states/);
  await said.waitFor();
  const report = page.locator(".check-report");
  await report.waitFor();
  assert.match(await report.innerText(), /This is no proof: the limit of 1,000,000 states was reached/);
  assert.match(await report.innerText(), /there seem to be between/);
  await close();
});

test("a large system stops at the limit of memory, and its small system is proved after that", async () => {
  const { page, complaints, close } = await newTab();
  await openCheck(page, site, "story=off", "cdn");
  const small = page.getByRole("radio", { name: /^A small system/ });
  assert.ok(await small.isChecked());
  await page.getByRole("radio", { name: /^The system in the picture/ }).check();
  await page.getByLabel("Memory limit").selectOption({ label: "128 MiB" });
  await begin(page).click();
  const report = page.locator(".check-report");
  await report.getByText(/This is no proof: the memory limit of 128.0 MiB was reached/).waitFor();
  const used = Number(/Memory\s+([\d.]+) MiB/.exec(await report.innerText())[1]);
  assert.ok(used > 120 && used < 136, `${used} MiB`);
  await small.check();
  await begin(page).click();
  await report.getByText(/No property can be violated/).waitFor();
  assert.match(await report.innerText(), /A small system was model-checked: one edge/);
  await page.getByRole("button", { name: /^Watch how to see/ }).first().click();
  await page.waitForFunction(() => /edges=1/.test(location.hash));
  assert.ok(await small.isChecked());
  assert.deepEqual(complaints, []);
  await close();
});

test("while a worker searches the page answers, and a cancelled search can be begun again", async () => {
  const { page, complaints, close } = await newTab();
  await searchWithoutEnd(page, site);
  const before = await step(page);
  await page.getByRole("button", { name: "Step", exact: true }).click();
  assert.equal(await step(page), before + 1);
  await seenMore(page, await seenMore(page, 1));

  assert.equal(page.workers().length, 1);
  const ended = page.workers()[0].waitForEvent("close");
  await page.getByRole("button", { name: "Cancel" }).click();
  await ended;
  assert.match(await page.locator(".check-outcome").innerText(), /no proof/);
  await begin(page).click();
  await page.locator(".check-progress [role=status]", { hasText: "Model checking" }).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("a worker that does not start is said, and the search can be tried again", async () => {
  const { page, close } = await newTab();
  await page.route("**/worker.js", (route) => route.abort());
  await openCheck(page, site, MODULO);
  await begin(page).click();
  const failure = page.locator(".check-outcome [role=alert]");
  await failure.waitFor();
  assert.match(await failure.innerText(), /Model checking failed/);
  await page.unroute("**/worker.js");
  await begin(page).click();
  await page.locator(".check-report").waitFor();
  await close();
});

test("the worker starts under a sub-path of plain files too", async () => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/some/sub/path/");
  const { page, complaints, close } = await newTab(WITH_WORKER);
  await page.goto(host.url);
  await page.waitForFunction(() => crossOriginIsolated);
  await openCheck(page, host.url, MODULO);
  await begin(page).click();
  await page.locator(".check-report").waitFor();
  assert.deepEqual(complaints, []);
  await close();
  await host.close();
});
