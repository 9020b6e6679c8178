// SQL or NoSQL: questions, stores and the mix are pressed in the picture.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const picture = (page) => page.locator(".stage .fit svg");
const press = (page, name) => picture(page).getByRole("button", { name, exact: true }).click();

test("a question lights pages, and a store opens with the same question", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "requests=0&seed=1", "databases");
  await press(page, "Ask for the sum");
  await picture(page).getByText("★ 3 pages").waitFor();
  await press(page, "Look into Columns");
  await picture(page).getByText("This page: 253 values").waitFor();
  await picture(page).getByText("All nine stores give the same answer").waitFor();
  assert.deepEqual(await violations(page, ".stage"), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("the mix changes the ranking, and goes into the link", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "compare=ranking&mix-sum=50&requests=0&seed=1", "databases");
  await picture(page).getByText("1. Documents").waitFor();
  await press(page, "More: sum");
  await picture(page).getByText("1. Columns").waitFor();
  await page.waitForURL(/mix-sum=100/);
  assert.deepEqual(await violations(page, ".stage"), []);
  assert.deepEqual(await violations(page, ".databases-pages"), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("the story has no buttons at first, and counts the pages of the same orders in both trees", async () => {
  const { page, close } = await newTab({ reducedMotion: "reduce" });
  await page.goto(`${site}#/lab/databases?story=1`);
  await picture(page).getByText("a full scan").waitFor();
  assert.equal(await picture(page).getByRole("button").count(), 0);
  await page.goto(`${site}#/lab/databases?story=6`);
  await picture(page).getByText("8 pages written for 64 new orders").waitFor();
  const changed = await picture(page).getByText("pages changed for 64 new orders").textContent();
  assert.ok(parseInt(changed, 10) > 32, changed);
  await close();
});
