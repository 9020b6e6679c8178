// Bloom filter: a reader types names into the picture, sizes a filter, and measures a list of names in the tab.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { link, openLab, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

test("the picture follows a typed name, and the link keeps its sign-up", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "filled=on&visitors=off&seed=fbb2e1&story=off", "bloom-filter");
  const stage = page.locator(".stage");
  const shows = (text) => stage.locator("svg").getByText(text, { exact: true }).waitFor();
  const field = page.getByLabel("A name that signs up");
  await field.clear();
  await field.pressSequentially("Zoe");
  await shows("zoe is free, for sure");
  await field.fill("mia");
  await shows("False positive: mia only seems taken");
  assert.equal(link(page).get("cues"), null);
  assert.deepEqual(await violations(page, ".stage"), []);

  await field.fill("<b>zoë & co");
  await page.locator("[data-step=use]").getByRole("button", { name: "Sign up", exact: true }).click();
  await shows("<b>zoë & co signs up");
  await page.waitForURL(/cues=/);
  await page.reload();
  await field.fill("<b>zoë & co");
  await field.press("Enter");
  await shows("<b>zoë & co is perhaps taken");

  await page.getByLabel("Names to hold").fill("1,000,000,000");
  await page.getByText(/^1\.2 GB: 9\.59 bits per name, and 7 hashes/).waitFor();
  assert.deepEqual(await violations(page, ".bloom-tools"), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("a list has as many false positives as the formula says, and a wrong file names its cause", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "", "bloom-filter");
  await tab(page, "For real");
  const panel = page.locator(".bloom-list");
  const says = (hasText) => panel.getByRole("status").filter({ hasText }).waitFor();
  const choose = (name, content) =>
    panel.locator("input[type=file]").setInputFiles({ name, mimeType: "", buffer: Buffer.from(content) });
  const row = async (name) => {
    const cells = await panel.getByRole("row", { name }).getByRole("cell").allInnerTexts();
    return cells.map((cell) => Number(cell.replaceAll(",", "")));
  };

  await says(/for 100,000 names gave .* The formula says 0\.819.* It holds for both filters/);
  assert.deepEqual(await row("Your names called free"), [0, 0]);
  const [counted, expected] = [await row("False positives in a million"), await row("By the formula")];
  assert.equal(counted.length, 2);
  counted.forEach((count, nth) => assert.ok(Math.abs(count / expected[nth] - 1) < 0.06, `${counted} ${expected}`));
  assert.deepEqual(await violations(page, ".bloom-list"), []);

  await choose("users.xlsx", "PK\x03\x04");
  await says("a zip archive or a workbook");
  await choose("users.csv", "a,b\n1,x\n2,y\n");
  await says("does not say which column holds the names");
  await panel.getByLabel("Names from").selectOption("b");
  await panel.getByText('Read 2 rows. First names: "x", "y".').waitFor();
  await panel.getByLabel("Pasted names").fill("ann\nbob\nann\n");
  await panel.getByRole("button", { name: "Use pasted names" }).click();
  await says("for 2 names");
  await panel.getByText("without 1 repeated name").waitFor();
  await panel.getByLabel("Hashes").fill("0");
  await page.keyboard.press("Enter");
  await says("must be a whole number from 1 to 16");
  assert.deepEqual(complaints, []);
  await close();
});
