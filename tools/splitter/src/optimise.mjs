// Makes each of the files that are named small, all in one process: to start the optimiser takes longer
// than most of them do. Modules go through Binaryen, and scripts and styles through esbuild.
import { readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";

import { transformSync } from "esbuild";

// The passes of `wasm-opt -Os` that still gain after LLVM. Inlining comes first, so no function is optimised twice.
// That takes less than half the time, and a root's own file compresses nearly as well. Shared code needs all passes.
const PASSES_OF_ROOT = `
  duplicate-function-elimination remove-unused-module-elements memory-packing dae inlining
  ssa-nomerge dce remove-unused-names remove-unused-brs optimize-added-constants-propagate simplify-locals-nostructure
  coalesce-locals merge-blocks remove-unused-brs optimize-instructions rse vacuum reorder-locals
  coalesce-locals reorder-locals
  duplicate-function-elimination duplicate-import-elimination simplify-globals remove-unused-module-elements
  reorder-globals directize`;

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
  // A repeated expression compresses better than a variable that holds it.
  binaryen.addPassToSkip("local-cse");
  binaryen.setGenerateStackIR(true);
  binaryen.setOptimizeStackIR(true);
  const program = binaryen.readBinary(contents);
  if (basename(file).startsWith("split_")) {
    program.runPasses(PASSES_OF_ROOT.trim().split(/\s+/));
  } else {
    program.optimize();
  }
  program.runPasses(["strip-producers", "strip-target-features"]);
  const bytes = program.emitBinary();
  program.dispose();
  return bytes;
}

for (const file of process.argv.slice(2)) {
  writeFileSync(file, await small(file));
}
