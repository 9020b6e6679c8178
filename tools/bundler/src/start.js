import init, * as bindings from "./GLUE";

const { onStart, onProgress, onFailure } = faultlineLoading;

// The program is compiled while it comes, and the page says how much of it is here.
async function program() {
  const { ok, status, statusText, body } = await fetch("./PROGRAM");
  if (!ok || !body) {
    throw new Error(`the program could not be loaded: ${status} ${statusText}`);
  }
  let current = 0;
  const counted = new TransformStream({
    transform(part, out) {
      current += part.byteLength;
      onProgress({ current, total: BYTES });
      out.enqueue(part);
    },
  });
  // A host need not know this type.
  return new Response(body.pipeThrough(counted), { headers: { "Content-Type": "application/wasm" } });
}

try {
  onStart();
  const wasm = await init({ module_or_path: program() });
  globalThis.wasmBindings = bindings;
  dispatchEvent(new CustomEvent("TrunkApplicationStarted", { detail: { wasm } }));
} catch (reason) {
  onFailure(reason);
}
