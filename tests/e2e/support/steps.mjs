// The four steps of Play, as a test sees them.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { boxOf } from "./chromium.mjs";

export const step = (page, key) => page.locator(`[data-step=${key}]`);
export const button = (page, key) => step(page, key).locator("button:not(.switch *)").first();
export const says = (page, words) => page.locator(".play-outcome [role=status] .result", { hasText: words }).waitFor();
export const current = (page) => page.locator("[aria-current=step]").getAttribute("data-step");
export const choice = (page, words) => page.locator(".choices button", { hasText: words });

// Asks for the verdict, and waits for these words in it.
export async function prove(page, words) {
  await step(page, "prove").getByRole("button", { name: /^(Check every execution|Measure many runs)$/ }).click();
  await page.locator(".verdict", { hasText: words }).waitFor();
}

export async function assertOnFirstScreen(...locators) {
  for (const locator of locators) {
    const { y, height } = await boxOf(locator);
    assert.ok(y >= 0 && y + height <= locator.page().viewportSize().height, `${locator} ends at ${y + height}`);
  }
}

// What a lab's fix.txt pins: the fault, and then each choice. The page must say the same.
export function pinned(slug) {
  const cards = globSync(join(import.meta.dirname, "../../../crates/labs/*/src/*/card.rs"));
  const card = cards.find((path) => readFileSync(path, "utf8").includes(`slug: "${slug}"`));
  const parts = readFileSync(join(dirname(card), "fix.txt"), "utf8").matchAll(/^> (?:Break it|Choose): (.*)\n((?:.+\n)+)/gm);
  return [...parts].map(([, title, lines]) => {
    const [, harm, sentence] = /^ +(HARM|SURVIVED): (.*)$/m.exec(lines);
    const [, standing, headline] = /^ +(HARMED|VIOLATED|PROVED|TOLERATED|MEETS|MISSES): (.*)$/m.exec(lines);
    const explanation = lines.trimEnd().split("\n").at(-1).trim();
    return { text: title.replace(/ \(\S+=\S+\)$/, ""), isHarmful: harm === "HARM", sentence, standing, headline, explanation };
  });
}
