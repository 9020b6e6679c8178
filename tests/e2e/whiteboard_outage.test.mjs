// The third act of On call: from the outage to its task on the whiteboard, and back with a solution.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { design, onBoard } from "./support/board.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const press = (page, name) => page.getByRole("button", { name }).first().click();
const solutions = (page) =>
  page.evaluate(() => Object.entries(localStorage).filter(([key]) => key.startsWith("faultline.outage.solution.")));

test("a design that was fixed on the whiteboard prevents its outage, and a shipped solution does not count", async () => {
  const { page, complaints, close } = await newTab();
  const won = () => page.locator(".board-standing", { hasText: "✓ Yes." }).waitFor();
  const back = page.getByRole("link", { name: "Back to the outage" });
  await page.goto(`${process.env.FAULTLINE_URL}#/lab/on-call/square-2017?act=3`);
  await page.getByText("Two solutions").click();
  await page.locator("details", { hasText: "Two solutions" }).getByRole("button").first().click();
  await won();
  assert.deepEqual(await solutions(page), []);
  await back.click();

  await press(page, "Fix it on the whiteboard");
  await back.waitFor();
  // A tab that has only the board's link finds the way back too.
  await page.evaluate(() => sessionStorage.removeItem("faultline.outage"));
  await press(page, "auth.check");
  await press(page, /^Step 2: write session/);
  const budget = page.getByRole("checkbox", { name: "Retry budget" });
  await budget.check();
  await press(page, "Run and judge");
  await won();
  await page.locator(".stage:not([data-skipping])").getByText(/every SLO/i).first().waitFor();
  assert.ok(await budget.isChecked(), "the menu of the step stays open");
  assert.equal(await page.locator(".editor-draft").count(), 0);
  assert.deepEqual(await violations(page), []);

  assert.equal((await solutions(page)).length, 1);
  const [first, stored] = [design(page), `${await solutions(page)}`];
  await onBoard(page, "auth,").press("ArrowDown");
  await until(() => design(page) !== first);
  await press(page, "Run and judge");
  await until(async () => `${await solutions(page)}` !== stored);
  await press(page, "My designs");
  await page.locator(".library").getByText("Earlier solution").waitFor();
  await page.locator(".library").getByText("Prevent the outage: Square").first().waitFor();
  await page.keyboard.press("Escape");
  await press(page, "Back to the outage");
  await page.locator("#app").getByRole("heading", { name: /prevented/i }).first().waitFor();
  assert.deepEqual(complaints, []);
  await close();
});
