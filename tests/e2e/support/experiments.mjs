// The tab Many runs, as a person uses it.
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
