// Terms are explained where they stand, to a pointer and to the keyboard, and listed on a page of their own.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, started } from "./support/chromium.mjs";
import { openLab, pause, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const height = (page) => page.evaluate(() => document.documentElement.scrollHeight);

test("a term of the lesson shows its meaning, moves nothing, and is copied with its text", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "shards=4&keys=1000&seed=7");
  await pause(page);
  await tab(page, "Lesson");
  const term = page.locator(".lesson .term").first();
  const meaning = page.locator(".meaning");
  await term.scrollIntoViewIfNeeded();
  const before = await height(page);
  await term.hover();
  await meaning.waitFor();
  assert.equal(await meaning.innerText(), await term.getAttribute("aria-description"));
  assert.equal(await height(page), before);
  assert.deepEqual(await violations(page, ".lesson"), []);
  await page.keyboard.press("Escape");
  await meaning.waitFor({ state: "hidden" });
  await term.focus();
  await meaning.waitFor();
  await page.keyboard.press("Escape");
  await meaning.waitFor({ state: "hidden" });
  const [copied, whole] = await term.evaluate((term) => {
    const text = term.parentElement;
    getSelection().selectAllChildren(text);
    return [getSelection().toString().trim(), text.textContent.trim()];
  });
  assert.equal(copied, whole);
  assert.deepEqual(complaints, []);
  await close();
});

test("what a parameter does is said at its name, below the parameter", async () => {
  const { page, close } = await newTab();
  await openLab(page, site, "shards=4&keys=1000&seed=7");
  const param = page.locator(".side .param").first();
  await param.locator("label").hover();
  const meaning = page.locator(".meaning");
  await meaning.waitFor();
  const [stage, box] = [await boxOf(page.locator(".stage")), await boxOf(meaning)];
  assert.ok(box.x + box.width <= stage.x, "the picture is not covered");
  await close();
});

test("the help sheet leads to the list of all terms", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site);
  await page.keyboard.press("?");
  await page.getByRole("link", { name: "All terms" }).first().click();
  await page.locator(".terms dt").first().waitFor();
  assert.ok((await page.locator(".terms dt").count()) > 50);
  assert.match(await page.title(), /^Terms/);
  await page.reload();
  await started(page);
  await page.locator(".terms dt").first().waitFor();
  assert.deepEqual(complaints, []);
  await close();
});
