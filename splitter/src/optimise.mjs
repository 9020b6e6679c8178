// Makes each of the files that are named small, all in one process: to start the optimiser takes longer
// than most of them do. A module is left nearly as `wasm-opt -Os` leaves it; scripts and styles go through
// esbuild.
import { readFileSync, writeFileSync } from "node:fs";

import { transformSync } from "esbuild";

/** @param {string} file */
async function small(file) {
  const contents = readFileSync(file);
  if (file.endsWith(".css")) {
    return transformSync(contents, { loader: "css", minifyWhitespace: true }).code;
  }
  if (file.endsWith(".js")) {
    return transformSync(contents, { format: "esm", minify: true, target: "es2022" }).code;
  }
  const { default: binaryen } = await import("binaryen");
  binaryen.setOptimizeLevel(2);
  binaryen.setShrinkLevel(1);
  // Inlining larger functions takes time, and the result compresses worse.
  binaryen.setOneCallerInlineMaxSize(60);
  // The stack comes first in memory and grows down, so only its overflow would use the first kilobyte.
  binaryen.setLowMemoryUnused(true);
  binaryen.setGenerateStackIR(true);
  binaryen.setOptimizeStackIR(true);
  const program = binaryen.readBinary(contents);
  program.optimize();
  program.runPasses(["strip-producers", "strip-target-features"]);
  const bytes = program.emitBinary();
  program.dispose();
  return bytes;
}

for (const file of process.argv.slice(2)) {
  writeFileSync(file, await small(file));
}
