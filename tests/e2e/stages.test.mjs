// Menus on a stage, and the end of a run.
import assert from "node:assert/strict";
import { test } from "node:test";

import { boxOf } from "./support/chromium.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

// Opens a lab, standing still at the start of its opening run.
async function visit(page, lab) {
  await page.goto(`${site}#/terms`);
  await page.locator(".stage").waitFor({ state: "detached" });
  await page.goto(`${site}${lab}?story=off`);
  await page.locator(".stage .fit svg").first().waitFor();
  await page.keyboard.press("Space");
  await page.keyboard.press("Home");
}

test("a menu looks the same in every lab, stands in the window, and scrolls nothing", async () => {
  const { page, complaints, close } = await newTab({ viewport: { width: 1280, height: 500 } });
  const looks = new Set();
  // The first lab cannot have its style from one that was visited before.
  for (const lab of ["two-phase-commit", "three-phase-commit", "saga", "blog", "chat", "cdn", "snowflake"]) {
    await visit(page, `#/lab/${lab}`);
    const thing = page.locator('.stage .press[role=button][aria-label$="What can be done"]').first();
    await thing.evaluate((thing) => thing.scrollIntoView({ block: "end" }));
    const scrolled = await page.evaluate(() => scrollY);
    await thing.dispatchEvent("click");
    const menu = page.locator(".pick .sheet:focus-within");
    const { y, width, height } = await boxOf(menu);
    assert.ok(y >= 0 && y + height <= 500, `${lab}: from ${y}, ${height} high`);
    const style = (menu) => ["border", "background", "padding"].map((name) => getComputedStyle(menu)[name]);
    looks.add(`${Math.round(width)} ${await menu.evaluate(style)}`);
    await page.keyboard.press("Escape");
    assert.equal(await page.evaluate(() => scrollY), scrolled, lab);
  }
  assert.equal(looks.size, 1, [...looks].join("\n"));
  assert.deepEqual(complaints, []);
  await close();
});

test("the textbook's run ends with its last change, and Break it still answers", async () => {
  const { page, complaints, close } = await newTab();
  await page.goto(`${site}#/lab/textbook-two-phase-commit?steps=seed&seed=1c&story=off`);
  await page.getByRole("button", { name: "Step", exact: true, disabled: true }).waitFor();
  await page.getByRole("button", { name: "Break it" }).click();
  await page.getByText(/which changes nothing/).first().waitFor({ state: "attached" });
  assert.deepEqual(complaints, []);
  await close();
});
