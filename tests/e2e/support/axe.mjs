// What axe finds fault with on a page, or in a part of it, and text that is too small to read.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

import { loaded } from "./waits.mjs";

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

// Runs in the page. Every rule judges every element, but only violations are described and sent back.
async function judge(part) {
  const { violations } = await globalThis.axe.run(part, { resultTypes: ["violations"] });
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.target).join("; ")}`);
}

export async function violations(page, part = "html") {
  await loaded(page);
  if (!(await page.evaluate(() => "axe" in globalThis))) {
    // Playwright would wrap the script in a string, to be parsed a second time.
    const session = await page.context().newCDPSession(page);
    await session.send("Runtime.evaluate", { expression: source });
    await session.detach();
  }
  return page.evaluate(judge, part);
}

// How many of these elements have text of less than 11 pixels.
export async function smallTexts(page, selector) {
  const sizes = await page.locator(selector).evaluateAll((all) => all.map((it) => getComputedStyle(it).fontSize));
  assert.ok(sizes.length > 0, `nothing is ${selector}`);
  return sizes.filter((size) => parseFloat(size) < 11).length;
}
