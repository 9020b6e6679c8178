// Counts what makes the tests slow. `xtask/budget.toml` has the keys and their limits.
import { appendFileSync } from "node:fs";

export function count(key) {
  if (process.env.FAULTLINE_USAGE) {
    appendFileSync(process.env.FAULTLINE_USAGE, `${key}\n`);
  }
}

// Counts each document that a tab of this context loads.
export function countLoads(context) {
  context.on("page", (page) => page.on("domcontentloaded", () => count("page-loads")));
}
