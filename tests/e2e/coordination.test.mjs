// Tabs of one browser elect a leader with Web Locks.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { fresh, launch } from "./support/chromium.mjs";

const says = (tab, text) => tab.locator(".tab-line [role=status]", { hasText: text }).waitFor();

test("the leader's tab closes, the next one leads, and the third does not wake", async (t) => {
  const browser = await launch();
  t.after(() => browser.close());
  const context = await fresh(browser, { reducedMotion: "reduce" });
  const first = await context.newPage();
  await first.goto(`${process.env.FAULTLINE_URL}#/lab/coordination?real=join`);
  await says(first, "has #1 and leads");
  const another = async (text) => {
    const opened = context.waitForEvent("page");
    await first.getByRole("link", { name: "Open another tab" }).click();
    await says(await opened, text);
    return opened;
  };
  const second = await another("has #2 and watches #1");
  const third = await another("has #3 and watches #2");

  await first.close();
  await says(second, "has #2 and leads. Wake-ups: 1.");
  await third.getByRole("img", { name: "#2: another tab, ★ leads" }).waitFor();
  await says(third, "watches #2. Wake-ups: 0.");

  await second.getByRole("button", { name: "Leave the line" }).click();
  await says(third, "has #3 and leads");
  assert.deepEqual(await violations(third), []);
});
