// The tab Check, as a person uses it.
import { openLab, pause } from "./lab.mjs";

export const begin = (page) => page.getByRole("button", { name: "Check from the start" });

// The answer to a question, once all its searches are done.
export const answer = (page) => page.locator(".check .answer[data-done]").innerText();

// Opens the form for a run. A press on the tab would open the lab's first question.
export const openCheck = (page, where, run, slug) => openLab(page, where, `tab=check&${run}`, slug);

export async function allow(page, limit, ...budgets) {
  for (const budget of budgets) {
    const field = page.locator(".check-form").getByLabel(budget);
    await field.fill(String(limit));
    await field.press("Tab");
  }
}

// Waits until a search has seen more than so many states, and returns how many.
export async function seenMore(page, than) {
  const seen = await page.waitForFunction((than) => {
    const states = Number(document.querySelector(".check-progress dd")?.textContent.replaceAll(",", ""));
    return states > than && states;
  }, than);
  return seen.jsonValue();
}

// Begins a search that does not end, beside a paused run. With three replicas one crash breaks nothing, and
// there are so many keys that no state is judged quickly.
export async function searchWithoutEnd(page, where) {
  await openCheck(page, where, "shards=8&keys=50000&replicas=3&seed=1");
  await pause(page);
  await allow(page, 9, "Membership changes", "Lookups");
  await page.getByLabel("State limit").selectOption({ label: "4,000,000" });
  await begin(page).click();
  await seenMore(page, 1);
}
