// The panels that ask a cache, as a person uses them.
import { started } from "./chromium.mjs";
import { tab } from "./lab.mjs";

// Opens For real, which has the real caches, and waits for one of its panels.
export async function openCaches(page, site, panel) {
  await page.goto(`${site}#/lab/cdn?story=off`);
  await started(page);
  await tab(page, "For real");
  await page.locator(panel).waitFor();
}

// Asks, and returns what the panel says of the answer.
export async function ask(page, panel) {
  const latest = `${panel} .cdn-answers > li`;
  const before = await page.evaluateHandle((latest) => document.querySelector(latest), latest);
  await page.locator(panel).getByRole("button", { name: "Fetch", exact: true }).click();
  const isAnother = ([latest, before]) => document.querySelector(latest) !== before;
  await page.waitForFunction(isAnother, [latest, before]);
  return page.locator(latest).first().innerText();
}
