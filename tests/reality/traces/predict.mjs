// Loads the blog to 70 % of its capacity, kills its cache, and compares that with the design made from its traces.
import { latencyMs, percentAnswered } from "../harness/figures.mjs";
import { signal } from "../harness/processes.mjs";
import { now } from "../harness/time.mjs";
import { edited, importDesign, judge } from "./design.mjs";
import { anyRequest, loadBlog, sum } from "./load.mjs";
import { record, send, startApplication } from "./stack.mjs";

/** @import { Flow } from "./design.mjs" */

const SECONDS = 20;
const TIMEOUT = 2;

/** The answers a second for 32 clients that never pause. */
async function measureCapacity() {
  const end = now() + SECONDS;
  const client = async () => {
    let answers = 0;
    while (now() < end) {
      answers += Number((await send(anyRequest(), TIMEOUT)) === "answered");
    }
    return answers;
  };
  return sum(await Promise.all(Array.from({ length: 32 }, client))) / SECONDS;
}

/**
 * As in a verdict, a timeout counts for the latency.
 * @param {import("../harness/load.mjs").Sent[]} requests
 * @returns {Flow}
 */
function summarise(requests) {
  const timed = requests.filter(({ outcome }) => outcome !== "error");
  return {
    answered: percentAnswered(requests) / 100,
    mean_ms: (1000 * sum(timed.map(({ took }) => took))) / timed.length,
    p99_ms: latencyMs(timed, 0.99),
  };
}

/** @param {Flow} flow */
function describe({ answered, mean_ms, p99_ms }) {
  const [mean, p99] = [mean_ms, p99_ms].map((ms) => (ms ? `${ms.toFixed(1)} ms` : "–"));
  return `${(100 * answered).toFixed(1)} % answered, mean ${mean}, p99 ${p99}`;
}

/**
 * @param {string} title
 * @param {Record<string, Flow>} predictions
 * @param {number} rate
 */
async function compare(title, predictions, rate) {
  const requests = await loadBlog(rate, SECONDS, TIMEOUT);
  console.log(title);
  for (const [flow, predicted] of Object.entries(predictions)) {
    const measured = summarise(requests.filter((it) => it.flow === flow));
    console.log(`  ${flow}\n    predicted: ${describe(predicted)}\n    measured:  ${describe(measured)}`);
  }
}

await startApplication("blog");
const capacity = await measureCapacity();
await record("blog", 0);
// Enters what an owner knows: one core each, and that ioredis has no offline queue.
const imported = importDesign(await record("blog", 100)).replace(/, (cores|threads|instances) = \d+/g, "");
const design = edited(imported, [
  ['kind = "service"', "$&, cores = 1, cache-reconnect = 0"],
  ['kind = "database"', "$&, cores = 1"],
]);
const run = { rate: 0.7 * capacity, timeout: TIMEOUT, seconds: SECONDS };
const healthy = judge(design, { ...run, faults: [] });
const uncached = judge(design, { ...run, faults: ["kill redis at 0s"] });
const predicted = run.rate / Math.max(...Object.values(healthy.parts).map(({ busy }) => busy));
console.log(
  `${design}\nCapacity: ${Math.round(predicted)} requests a second predicted, ${Math.round(capacity)} measured`,
);
await compare("With the cache", healthy.flows, run.rate);
signal("redis", "SIGKILL");
await compare("Without it", uncached.flows, run.rate);
process.exit();
