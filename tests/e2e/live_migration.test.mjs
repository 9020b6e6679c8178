// The steps and the rows of a migration are pressed in its picture.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

test("a row and the steps are pressed, and clients that move before the copy miss rows", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, process.env.FAULTLINE_URL, "plan=by-hand&seed=1&at=0.0", "live-migration");
  const picture = page.locator(".migration");
  const step = (number) => picture.getByRole("button", { name: `Step ${number}:` });
  assert.equal(await step(5).getAttribute("aria-disabled"), "true", "there is no proxy to switch");
  await step(1).click();
  await picture.getByRole("button", { name: "Change tofu" }).press("Enter");
  await picture.getByText("tofu v2", { exact: true }).waitFor();
  await step(6).click();
  await picture.getByText("Acknowledged, but missing: soup v1").waitFor();
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
});

test("the steps stand in the order that the run takes, and the one that is too early says so", async () => {
  const { page } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, process.env.FAULTLINE_URL, "mistake=copy-first&seed=6&at=1.600000", "live-migration");
  const first = page.locator(".migration [role=button]").first();
  await page.locator(".migration").getByText("before step 1").waitFor();
  assert.equal(await first.getAttribute("aria-label"), "Step 2: Copy the rows, running, begun before step 1");
});
