// Loads the blog to 70 % of its capacity, kills its cache, and compares that with the design made from its traces.
import { execFileSync, spawnSync } from "node:child_process";

import { anyRequest, load, sum, totalRate } from "./load.mjs";
import { APPLICATIONS, TIMEOUT_MS, withApplication } from "./stack.mjs";

const FAULTLINE = process.env.FAULTLINE ?? "faultline";
const SECONDS = 20;

// The answers a second for 32 clients that never pause.
async function capacity(ask) {
  const end = performance.now() + SECONDS * 1000;
  const client = async () => {
    let answers = 0;
    while (performance.now() < end) {
      answers += Number((await ask(anyRequest())) !== null);
    }
    return answers;
  };
  return sum(await Promise.all(Array.from({ length: 32 }, client))) / SECONDS;
}

// The figures of each flow under Poisson arrivals. As in a verdict, a time-out counts for the latency.
async function measure(ask, rate) {
  const flows = await load(ask, rate, SECONDS);
  for (const [flow, ended] of Object.entries(flows)) {
    const times = ended.filter((it) => it.isAnswered || it.ms > TIMEOUT_MS - 2).map((it) => it.ms).sort((a, b) => a - b);
    const answered = ended.filter((it) => it.isAnswered).length / ended.length;
    flows[flow] = { answered, mean_ms: sum(times) / times.length, p99_ms: times[Math.floor(times.length * 0.99)] };
  }
  return flows;
}

// Enters what an owner knows: one core each, no thread for a request, the rates, and the clients' time-out.
function sized(design, rate, faults) {
  const guessed = totalRate(design);
  return design
    .replace(/, (cores|threads|machines) = \d+/g, "")
    .replace('kind = "service"', "$&, cores = 1, threads = 100000")
    .replace('kind = "store"', "$&, cores = 1")
    .replace(/rate = ([\d.]+)/g, (_, own) => `rate = ${((own * rate) / guessed).toFixed(1)}, timeout = "${TIMEOUT_MS}ms"`)
    .replace("seconds = 60", `seconds = ${SECONDS}\nfaults = ${JSON.stringify(faults)}`);
}

const found = await withApplication(APPLICATIONS.blog, async ({ record, ask, killCache }) => {
  const most = await capacity(ask);
  await record(0);
  const traces = await record(100);
  const healthy = await measure(ask, 0.7 * most);
  killCache();
  return { traces, most, healthy, dead: await measure(ask, 0.7 * most) };
});
const design = execFileSync(FAULTLINE, ["design", "import", "-"], { input: found.traces, encoding: "utf8" });
const millis = (ms) => (ms ? `${ms.toFixed(1)} ms` : "–");
const said = ({ answered, mean_ms, p99_ms }) => `${(100 * answered).toFixed(1)} % answered, mean ${millis(mean_ms)}, p99 ${millis(p99_ms)}`;
for (const [title, measured, faults] of [["With the cache", found.healthy, []], ["Without it", found.dead, ["kill redis at 0s"]]]) {
  const input = sized(design, 0.7 * found.most, faults);
  const { flows, parts } = JSON.parse(spawnSync(FAULTLINE, ["design", "judge", "-", "--json"], { input }).stdout);
  if (faults.length === 0) {
    const most = (0.7 * found.most) / Math.max(...Object.values(parts).map((it) => it.busy));
    console.log(`${input}\nCapacity: ${Math.round(most)} requests a second predicted, ${Math.round(found.most)} measured`);
  }
  console.log(title);
  for (const [flow, predicted] of Object.entries(flows)) {
    console.log(`  ${flow}\n    predicted: ${said(predicted)}\n    measured:  ${said(measured[flow])}`);
  }
}
