// The design step of a mock interview, by touch on a phone.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { onBoard } from "./support/board.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const ATTEMPT = "faultline.interview.payments";

test("a finger draws from the clients on, sees nothing unasked, and saves only in the attempt", async () => {
  const { page, complaints, close } = await newTab(PHONE);
  await page.goto(`${site}#/interview`);
  await page.evaluate((key) => {
    localStorage.setItem(key, JSON.stringify({ format: 1, step: "design" }));
    location.hash = "#/interview/mock/payments";
  }, ATTEMPT);
  const button = (name) => page.getByRole("button", { name, exact: true });
  const hint = (words) => page.locator("#design-next", { hasText: words }).waitFor();
  for (const [words, ...presses] of [
    ["Drag “Service” onto pay", "Service", "pay,"],
    ["pay does not yet write charge", "More", "Third-party API", "api,", "Write charge"],
  ]) {
    await hint(words);
    assert.ok(await button("Start the deep dive").isDisabled());
    for (const name of presses) {
      await onBoard(page, name).tap();
    }
  }
  await hint("Each call reaches its data");
  assert.ok(await button("Start the deep dive").isEnabled());
  assert.deepEqual(await violations(page), []);

  await page.getByText("Stuck?").tap();
  await button("Start from a first design").tap();
  await onBoard(page, "shop,").waitFor();
  await button("As text").tap();
  assert.doesNotMatch(await page.getByLabel("The design as text").inputValue(), /p99|goals|faults|title|about/);
  await onBoard(page, "Undo").tap();
  await onBoard(page, "api,").waitFor();
  const holders = await page.evaluate(() => Object.keys(localStorage).filter((key) => localStorage[key].includes("bank")));
  assert.deepEqual(holders, [ATTEMPT]);
  assert.deepEqual(complaints, []);
  await close();
});
