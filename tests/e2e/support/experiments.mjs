// Many runs on the tab Check, as a person uses them.
import { started } from "./chromium.mjs";
import { SLUG } from "./lab.mjs";

const site = process.env.FAULTLINE_URL;
const RUN = "shards=4&keys=100&seed=7";

export async function openMany(page, experiment, run = RUN) {
  await page.goto(`${site}#/lab/${SLUG}?many=${experiment}&${run}`);
  await started(page);
  await page.locator("#many-runs").waitFor();
}

export const run = (page) => page.getByRole("button", { name: /^Run / }).click();
export const word = (page) => page.locator(".many-progress [role=status]");
export const done = (page) => word(page).filter({ hasText: "Done" }).waitFor();

// Opens a question, or else the lab's first.
export async function openQuestion(page, key = "", slug = SLUG) {
  await page.goto(`${site}#/lab/${slug}?${key ? `many=question:${key}` : "tab=many"}`);
  await started(page);
}

// The answer, once it is final. Without one, the error has what the tab says.
export const answer = (page) =>
  page.locator(".many .answer[data-done]").innerText().catch(async (cause) => {
    throw new Error(`no answer in: ${await page.locator("#app").innerText()}`, { cause });
  });
export const unfold = (page, title) => page.locator(".many details.folded > summary", { hasText: title }).click();
