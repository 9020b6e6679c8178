// The review of a design, from the press to an applied fix.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { design, linkTo } from "./support/board.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const TINY = `format = 1
# One of each.
[parts]
api = { kind = "service", machines = 1, cores = 1 }
[endpoints]
api.show = ["work 10ms"]
[flows]
show = { to = "api.show", rate = 10 }
`;

const press = (page, name, within = ".review") => page.locator(within).getByRole("button", { name }).click();
const headline = (page, words) => page.locator(".review h3", { hasText: words }).waitFor();

test("watching a finding changes nothing, its fix is one edit, and a cancelled review says so", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, process.env.FAULTLINE_URL, linkTo(TINY), "whiteboard");
  await press(page, "Review", ".board-main");
  await page.locator(".review[data-done]").waitFor();
  const kept = () => page.evaluate(() => [history.length, JSON.stringify(localStorage)]);
  const before = await kept();

  await page.getByRole("button", { name: /^Finding \d: Without api/ }).press("Enter");
  const stage = page.locator(".review-stage:not([data-behind])");
  await stage.getByRole("group", { name: "Chart" }).getByText(/^0 req\/s$/).waitFor();
  assert.match(await stage.locator(".wb-diagram").textContent(), /dead|down/);
  const moment = await stage.getByLabel("Moment").inputValue();
  await press(page, "With the fix");
  await stage.getByRole("group", { name: "Chart" }).getByText(/^[1-9]\d* req\/s$/).waitFor();
  assert.equal(await stage.getByLabel("Moment").inputValue(), moment);
  assert.deepEqual(await violations(page), []);
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, "Export report")]);
  assert.match(readFileSync(await file.path(), "utf8"), /Without api[^]*#\/lab\/whiteboard\?/);
  assert.deepEqual([design(page), await kept()], [TINY, before]);

  await press(page, "Apply fix");
  await headline(page, "No weakness found");
  await until(() => design(page) !== TINY);
  assert.match(design(page), /# One of each/);
  assert.doesNotMatch(design(page), /faults/);
  await press(page, "Design", ".board-tabs");
  await press(page, "Undo", ".editor");
  await until(() => design(page) === TINY);
  await press(page, "Review", ".board-tabs");
  await headline(page, "Out of date");

  const heavy = TINY.replace("rate = 10", "rate = 20000").replace("cores = 1", "cores = 64").replace("10ms", "1ms");
  await page.evaluate((link) => void (location.hash = `#/lab/whiteboard?${link}`), linkTo(heavy));
  await until(() => page.workers().length > 0);
  await press(page, "Cancel");
  await page.getByRole("status").getByText(/^Cancelled/).waitFor();
  await until(() => page.workers().length === 0);
  assert.deepEqual(complaints, []);
});
