// Makes the blog's database go silent, and compares that with the design made from its recording.
// With the parameter `fixed`, both have timeouts.
import { readFileSync } from "node:fs";

import { FAULT_BEGINS } from "../cases/case.mjs";
import { hang } from "../harness/faults.mjs";
import { flowFigures } from "../harness/figures.mjs";
import { CLIENT_TIMEOUT, isAnswered } from "../harness/load.mjs";
import { sleep } from "../harness/time.mjs";
import { edited, importDesign, judge } from "./design.mjs";
import { loadBlog } from "./load.mjs";
import { startApplication } from "./stack.mjs";

const LASTS = 10;
const RUN = {
  rate: 25,
  timeout: CLIENT_TIMEOUT,
  seconds: 45,
  faults: [`hang postgres at ${FAULT_BEGINS}s for ${LASTS}s`],
};

const isFixed = process.argv[2] === "fixed";
const imported = importDesign(readFileSync(new URL("blog.jsonl.gz", import.meta.url)));
const { flows } = judge(isFixed ? edited(imported, [[/(else|to) postgres/g, "$& timeout 500ms"]]) : imported, RUN);

await startApplication("blog", isFixed ? { CALL_TIMEOUT_MS: "500" } : {});
const [requests] = await Promise.all([loadBlog(RUN.rate, RUN.seconds), sleep(FAULT_BEGINS).then(() => hang(LASTS))]);
// The fault can still catch a request of the second before it.
if (requests.some((it) => it.at < FAULT_BEGINS - 1 && !isAnswered(it))) {
  throw new Error("Requests failed before the fault, so the run is not valid. It needs two idle cores.");
}

console.log(`${isFixed ? "With timeouts of 500 ms" : "Without timeouts"}: ${RUN.faults}`);
for (const [flow, { answered }] of Object.entries(flows)) {
  const sent = requests.filter((it) => it.flow === flow);
  const measured = flowFigures(flow, sent, FAULT_BEGINS + LASTS).map(([, metric, , value]) => `${metric} ${value}`);
  console.log(`  ${flow}\n    predicted: all ${Math.round(100 * answered)}\n    measured:  ${measured.join(", ")}`);
}
process.exit();
