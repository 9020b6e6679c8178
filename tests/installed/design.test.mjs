// `faultline-design` in an empty folder: it says what the full program says, and serves an assistant.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { test } from "node:test";

const { FAULTLINE_PROGRAM, FAULTLINE_DESIGN_PROGRAM } = process.env;
const SHOP = readFileSync(new URL("../../examples/shop.toml", import.meta.url), "utf8");

function run(program, words) {
  const { status, stdout } = spawnSync(program, [...words, "-", "--json"], { input: SHOP });
  return { status, report: { ...JSON.parse(stdout), elapsed_ms: 0, bytes: 0, peak_bytes: 0 } };
}

for (const [command, status] of [["review", 1], ["judge", 0], ["check", 1]]) {
  test(`${command} gives the result of the full program`, () => {
    const result = run(FAULTLINE_DESIGN_PROGRAM, [command]);
    assert.equal(result.status, status);
    assert.deepEqual(result, run(FAULTLINE_PROGRAM, ["design", command]));
  });
}

test("an assistant gets the tools for designs, and a review", async (t) => {
  const server = spawn(FAULTLINE_DESIGN_PROGRAM, ["mcp"]);
  t.after(() => server.kill());
  const replies = createInterface({ input: server.stdout })[Symbol.asyncIterator]();
  const send = (message) => server.stdin.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);
  const ask = async (method, params) => {
    send({ id: method, method, params });
    return JSON.parse((await replies.next()).value).result;
  };
  const hello = { protocolVersion: "2025-06-18", capabilities: {}, clientInfo: { name: "test", version: "1" } };
  assert.equal((await ask("initialize", hello)).serverInfo.name, "faultline-design");
  send({ method: "notifications/initialized" });
  const { tools } = await ask("tools/list", {});
  assert.deepEqual(tools.map((tool) => tool.name), ["format", "judge", "review"]);
  assert.doesNotMatch(JSON.stringify(tools), /\bscript|check_script/);
  const { content } = await ask("tools/call", { name: "review", arguments: { design: SHOP } });
  assert.match(content[0].text, /Data loss/);
  server.stdin.end();
  assert.deepEqual(await once(server, "exit"), [0, null]);
});
