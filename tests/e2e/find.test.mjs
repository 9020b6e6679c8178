// The front page's search finds labs, terms and pages. The lists of terms and numbers keep a filter in the address.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

async function visit(address) {
  const opened = await newTab({ reducedMotion: "reduce" });
  await opened.page.goto(site + address);
  return opened;
}

const links = (locator) => locator.evaluateAll((all) => all.map((link) => link.getAttribute("href")));

test("the search ranks titles first, forgives a typing mistake, and finds terms and pages", async () => {
  const { page, complaints, close } = await visit("");
  const found = async (words, kind) => {
    await page.getByLabel("Search the labs").fill(words);
    await page.locator(".found").waitFor({ state: "attached" });
    return links(page.locator(`.found-${kind} a`));
  };
  assert.equal((await found("CAP", "labs"))[0], "#/lab/replicated-store");
  assert.ok((await found("deadlock", "labs")).includes("#/lab/blocking-queue?story=6"));
  assert.deepEqual(await found("consistant hashing", "labs"), ["#/lab/hash-ring"]);
  await page.getByRole("status").filter({ hasText: "similar spelling" }).waitFor();
  assert.deepEqual(await found("write skew", "terms"), ["#/lab/isolation"]);
  assert.deepEqual(await found("teacher", "pages"), ["#/teach"]);
  assert.deepEqual(await found("embed", "pages"), ["#/teach"]);
  assert.deepEqual(await found("interview", "pages"), ["#/interview", "#/interview/cards"]);
  for (const [words, key] of [["url shortener", "short-links"], ["uber", "rides"], ["design Dropbox", "file-sync"]]) {
    assert.deepEqual(await found(words, "pages"), [`#/interview/mock/${key}`, `#/interview/learn/${key}`]);
  }
  assert.deepEqual(await found("hash_ring.rs", "programs"), ["#/lab/hash-ring?tab=lesson&section=code"]);
  assert.deepEqual(await found("weather", "labs"), []);
  await page.getByRole("status").filter({ hasText: "Nothing has these words" }).waitFor();
  await found("read", "terms");
  assert.deepEqual(await violations(page), []);
  await page.getByRole("link", { name: "More terms" }).click();
  assert.equal(await page.getByLabel("Filter the terms").inputValue(), "read");
  assert.deepEqual(complaints, []);
  await close();
});

test("the terms are filtered by words, the address keeps them, and a term leads to its lab", async () => {
  const { page, complaints, close } = await visit("#/terms");
  const [field, names] = [page.getByLabel("Filter the terms"), page.locator(".terms dt")];
  await field.waitFor();
  const all = await names.count();
  await field.fill("B+ tree");
  await page.waitForURL(`${site}#/terms?q=B%2B%20tree`);
  await page.evaluate(() => (location.hash = "#/terms"));
  await page.getByText(`${all} terms`, { exact: true }).waitFor();
  await page.goBack();
  await page.reload();
  assert.equal(await field.inputValue(), "B+ tree");
  assert.equal(await names.first().innerText(), "B+ tree");
  assert.ok((await names.count()) < 10);
  await page.locator(".terms dl a").first().click();
  await page.waitForURL(/lab\/index-pages/);
  assert.deepEqual(complaints, []);
  await close();
});

test("the numbers are filtered by kind, lab and words together, and the address keeps all three", async () => {
  const { page, complaints, close } = await visit("#/numbers?show=published");
  const [lab, field] = [page.getByLabel("Lab", { exact: true }), page.getByLabel("Filter the rows")];
  const rows = page.locator(".figure-row");
  await lab.selectOption("Two-phase commit in TLA+");
  await page.waitForURL(`${site}#/numbers?show=published&lab=textbook-two-phase-commit`);
  assert.deepEqual([...new Set(await page.locator(".source h3").allInnerTexts())], ["Two-phase commit in TLA+"]);
  const ofLab = await rows.count();
  await field.fill("no such words");
  await page.getByText("No row fits this filter.").waitFor();
  assert.ok(await page.getByRole("button", { name: "Compute all 0" }).isDisabled());
  await page.getByRole("navigation").getByRole("link", { name: "All" }).click();
  await page.waitForURL(`${site}#/numbers?lab=textbook-two-phase-commit&q=no%20such%20words`);
  await page.reload();
  assert.equal(await field.inputValue(), "no such words");
  assert.equal(await lab.inputValue(), "Two-phase commit in TLA+");
  await field.fill("");
  await rows.nth(ofLab - 1).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("a filter that cannot be read filters nothing", async () => {
  const { page, complaints, close } = await visit("#/numbers?lab=nowhere&show=other&q=%E0");
  await page.getByText(/^\d+ rows$/).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});
