// Imports and judges designs, with the `faultline` on the PATH or the one that FAULTLINE_PROGRAM names.
import { execFileSync, spawnSync } from "node:child_process";

import { sum } from "./load.mjs";

const FAULTLINE = process.env.FAULTLINE_PROGRAM ?? "faultline";

/** @typedef {{ answered: number, mean_ms?: number, p99_ms?: number }} Flow */

/** @param {string | Buffer} input Traces. */
export const importDesign = (input) =>
  execFileSync(FAULTLINE, ["design", "import", "-"], { input, encoding: "utf8", stdio: "pipe" });

/**
 * Changes the text of a design. It fails if the import has stopped writing what a change looks for.
 * @param {string} design
 * @param {[string | RegExp, string][]} changes
 */
export const edited = (design, changes) =>
  changes.reduce((text, [old, made]) => {
    const changed = text.replace(old, made);
    if (changed === text) {
      throw new Error(`this design has no ${old}:\n${text}`);
    }
    return changed;
  }, design);

/**
 * @param {string} design
 * @param {{ rate: number, timeout: number, seconds: number, faults: string[] }} run
 * @returns {{ flows: Record<string, Flow>, parts: Record<string, { busy: number }> }}
 */
export function judge(design, { rate, timeout, seconds, faults }) {
  const rates = /rate = ([\d.]+)/g;
  const guessed = sum([...design.matchAll(rates)].map(([, own]) => Number(own)));
  const loaded = design.replace(rates, (_, own) => `rate = ${((own * rate) / guessed).toFixed(2)}, timeout = "${timeout}s"`);
  const input = edited(loaded, [["seconds = 60", `seconds = ${seconds}\nfaults = ${JSON.stringify(faults)}`]]);
  // A design that misses its SLOs has an exit code, and still a report.
  const { stdout, stderr } = spawnSync(FAULTLINE, ["design", "judge", "-", "--json"], { input, encoding: "utf8" });
  if (!stdout) {
    throw new Error(`${stderr}\n${input}`);
  }
  return JSON.parse(stdout);
}
