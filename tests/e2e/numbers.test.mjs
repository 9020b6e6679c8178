// The page “Check our numbers” lists the labs' figures, and a worker computes them again.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const rows = (page, text) => page.locator(".figure-row", { hasText: text });
const show = (page, name) => page.getByRole("navigation").getByRole("link", { name }).click();
const status = (page, text) => page.getByRole("status").filter({ hasText: text }).waitFor();

async function openNumbers(address, options) {
  const opened = await newTab(options);
  await opened.page.goto(`${site}#/numbers${address}`);
  await rows(opened.page).first().waitFor();
  return opened;
}

test("the front page leads to sixty published numbers, and to the reason of each that differs", async () => {
  const { page, complaints, close } = await newTab();
  await page.goto(site);
  await page.getByRole("link", { name: "Check our numbers" }).click();
  await rows(page).first().waitFor();
  assert.equal(await page.title(), "Check our numbers · Faultline");
  const differing = await rows(page, "≠ Differs").count();
  assert.ok(differing > 0);
  await show(page, "Published");
  await page.getByRole("heading", { name: "Formulas" }).waitFor({ state: "detached" });
  assert.ok((await rows(page).count()) >= 60);
  assert.ok((await page.locator(".source").count()) > 0);
  assert.equal(
    await page.locator('.source .head a[href^="https://"]').count(),
    await page.locator(".source").count(),
  );
  await show(page, "Differ");
  await page.reload();
  await rows(page).first().waitFor();
  assert.equal(await rows(page).count(), differing);
  assert.equal(await page.locator(".figure-row .reason").count(), differing);
  assert.deepEqual(complaints, []);
  await close();
});

test("a count, a mean, a state space, a grid and a formula come out as listed", async () => {
  const { page, complaints, close } = await openNumbers("");
  for (const name of [
    "Orders that must fail",
    "Servers that a rumour misses",
    "288 states, 1,146 generated",
    "PostgreSQL: which level",
    "Chance of a lost update",
  ]) {
    const row = rows(page, name).first();
    await row.getByRole("button", { name: "Compute" }).click();
    const computed = await row.getByText("Your tab:").innerText();
    const listed = (await row.locator(".ours").textContent()).replace(/^Ours /, "").replaceAll("\n", " ");
    assert.ok(computed.startsWith(`Your tab: ${listed}, in `), `${name}: ${computed}`);
  }
  await status(page, "5 computed, all as listed.");
  await rows(page, "288 states").first().getByRole("link", { name: "Open lab" }).click();
  await page.getByRole("tab", { name: "Check", selected: true }).waitFor();
  assert.match(page.url(), /lab\/textbook-two-phase-commit/);
  assert.deepEqual(complaints, []);
  await close();
});

test("“Stop” ends the worker and keeps what is computed", async () => {
  const { page, complaints, close } = await openNumbers("");
  const worker = page.waitForEvent("worker");
  await page.getByRole("button", { name: "Compute all" }).click();
  const ended = (await worker).waitForEvent("close");
  await page.getByText("Your tab:").first().waitFor();
  await page.getByRole("button", { name: "Stop" }).click();
  await ended;
  await status(page, "as listed");
  assert.equal(await page.getByRole("button", { name: "Cancel" }).count(), 0);
  const computed = await page.getByText("Your tab:").count();
  assert.ok(computed > 0 && computed < (await rows(page).count()));
  const last = rows(page, "Orders that the database aborts").last();
  await last.getByRole("button", { name: "Compute" }).click();
  await last.getByText("Your tab: 48,").waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

for (const [width, height, colorScheme] of [
  [1280, 800, "light"],
  [390, 844, "dark"],
]) {
  test(`axe finds nothing, and nothing overflows, at ${width} pixels`, async () => {
    const { page, close } = await openNumbers("", { viewport: { width, height }, colorScheme });
    const row = rows(page, "Orders that must fail").first();
    await row.getByText("Assumptions").click();
    await row.getByRole("button", { name: "Compute" }).click();
    await status(page, "1 computed");
    await page.evaluate(() => scrollTo(0, 0));
    assert.deepEqual(await violations(page), []);
    assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= width);
    await close();
  });
}
