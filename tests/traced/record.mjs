// Makes the recordings that the tests of `design_import` read.
import { writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

import { APPLICATIONS, withApplication } from "./stack.mjs";

for (const [name, application] of Object.entries(APPLICATIONS)) {
  const traces = await withApplication(application, ({ record }) => record(20));
  writeFileSync(new URL(`${name}.jsonl.gz`, import.meta.url), gzipSync(traces, { level: 9 }));
}
