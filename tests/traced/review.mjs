// Makes the first finding of the blog's review happen on real servers, without its fix and with it.
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { load, totalRate } from "./load.mjs";
import { APPLICATIONS, withApplication } from "./stack.mjs";

const FAULTLINE = process.env.FAULTLINE ?? "faultline";
// The factor of the imported rates, for the review and the servers alike.
const LOAD = Number(process.env.LOAD ?? 1);
// The default of a flow.
const CLIENT_TIMEOUT_MS = 10_000;

const report = (command, input) => JSON.parse(spawnSync(FAULTLINE, ["design", command, "-", "--json"], { input }).stdout);
const percent = (share) => `${(100 * share).toFixed(1)} %`;
const availability = (requests) => percent(requests.filter(({ isAnswered }) => isAnswered).length / requests.length);

// Enters what the code shows and the traces do not: no thread for a request, and pg's default pool.
const withPool = (design) => design.replace(/, (threads|pool) = [\d_]+/g, "").replace('kind = "service"', "$&, threads = 100000, pool = 10");

function numbersIn(design, pattern) {
  const found = design?.match(pattern);
  if (!found) {
    throw new Error(`The first finding is not the one that this script can cause. It lacks ${pattern}:\n${design}`);
  }
  return found.slice(1).map(Number);
}

async function compare(title, design, settings) {
  const [from, length] = numbersIn(design, /"hang postgres at (\d+)s for (\d+)s"/);
  const [seconds] = numbersIn(design, /seconds = (\d+)/);
  const [measured] = await withApplication({ ...APPLICATIONS.blog, settings, hasProxy: true }, ({ ask, hangDatabase }) =>
    Promise.all([
      load((line) => ask(line, CLIENT_TIMEOUT_MS), totalRate(design), seconds),
      sleep(from * 1000).then(() => hangDatabase(length * 1000)),
    ]),
  );
  // The hang can still catch a request of the second before it.
  if (Object.values(measured).flat().some(({ second, isAnswered }) => second < from - 1 && !isAnswered)) {
    throw new Error("Requests failed before the fault, so the run is not valid. Use two idle cores, or set LOAD=0.25.");
  }
  const [imported, pooled] = [design, withPool(design)].map((input) => report("judge", input));
  console.log(`${title}: PostgreSQL hangs from ${from} s to ${from + length} s of ${seconds} s`);
  const rows = Object.keys(imported.flows).map((flow) => {
    const between = (start, end) => availability(measured[flow].filter(({ second }) => start <= second && second < end));
    const failed = measured[flow].filter(({ isAnswered }) => !isAnswered);
    const figures = {
      "predicted": percent(imported.flows[flow].answered),
      "with the pool": percent(pooled.flows[flow].answered),
      "measured": availability(measured[flow]),
      "before": between(0, from),
      "during": between(from, from + length),
      "after": between(from + length, Infinity),
      "failed": `${failed.length} of ${measured[flow].length}`,
      "last failure sent, s": failed.at(-1)?.second.toFixed(1) ?? "–",
    };
    return [flow, figures];
  });
  console.table(Object.fromEntries(rows));
  console.log(`${imported.goals[0].goal}: predicted ${imported.goals[0].value}, with the pool ${pooled.goals[0].value}\n`);
}

const traced = execFileSync(FAULTLINE, ["design", "import", join(import.meta.dirname, "blog.jsonl.gz")], { stdio: "pipe" });
const design = String(traced).replace(/rate = ([\d.]+)/g, (_, rate) => `rate = ${(rate * LOAD).toFixed(2)}`);
const [{ kind, part, failing, fixed }] = report("review", design).findings;
const [timeout] = numbersIn(fixed, /timeout (\d+)ms/);
console.log(`First finding: ${kind} at ${part}\n`);
await compare("Without the fix", failing, {});
await compare(`With timeouts of ${timeout} ms`, fixed, { CALL_TIMEOUT_MS: timeout });
