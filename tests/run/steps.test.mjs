// A real `cargo run`, followed in a browser. A `cargo` on the PATH holds each step back until the test lets it go on or fail.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { launch, open, started } from "../e2e/support/chromium.mjs";
import { PROTOTYPES, cardOf } from "../e2e/support/front_page.mjs";

const BUILD_MS = 30 * 60_000;
const sites = join(process.env.CARGO_TARGET_DIR, "xtask");
const browser = await launch();
after(() => browser.close());

const GATE = `#!/bin/sh
case "$*" in
  *as-tested*) step=first-labs ;;
  *"--package companion"*) step=companion ;;
  *faultline-app/default*) step=all-labs ;;
  *optimise*) step=optimised ;;
  *) exec "$REAL_CARGO" "$@" ;;
esac
echo $$ > "$GATES/$step.pid"
until [ -s "$GATES/$step" ]; do sleep 0.1; done
if [ "$(cat "$GATES/$step")" = fail ]; then echo "error: a planted mistake" >&2; exit 101; fi
exec "$REAL_CARGO" "$@"
`;

// Starts as in a clone in which all labs were never built.
async function cargoRun(t, options = [], variables = {}) {
  const gates = mkdtempSync(join(tmpdir(), "faultline-run-"));
  writeFileSync(join(gates, "cargo"), GATE, { mode: 0o755 });
  rmSync(join(sites, "quick-site"), { recursive: true, force: true });
  rmSync(join(sites, "first-site"), { recursive: true, force: true });
  const cargo = execFileSync("sh", ["-c", "command -v cargo"], { encoding: "utf8" }).trim();
  const child = spawn(cargo, ["run", "--quiet", "--", ...options], {
    env: {
      ...process.env,
      PATH: gates + delimiter + process.env.PATH,
      REAL_CARGO: cargo,
      GATES: gates,
      // With another address, no site in `dist` is current.
      FAULTLINE_SITE_URL: "https://example.org/run/",
      FAULTLINE_LISTEN: "127.0.0.1:0",
      FAULTLINE_EDGE: "127.0.0.1:0",
      FAULTLINE_HISTORY: "memory",
      ...variables,
    },
  });
  let terminal = "";
  [child.stdout, child.stderr].forEach((stream) => stream.on("data", (text) => (terminal += text)));
  const ended = once(child, "close");
  const shows = async (pattern) => {
    while (!pattern.test(terminal)) {
      assert.equal(child.exitCode, null, terminal);
      await sleep(50);
    }
    return pattern.exec(terminal);
  };
  const [url, port] = await shows(/http:\/\/127\.0\.0\.1:(\d+)\//);
  t.after(() => {
    child.kill();
    [gates, join(sites, `served-${port}`)].forEach((folder) => rmSync(folder, { recursive: true, force: true }));
  });
  const decide = (step, how) => writeFileSync(join(gates, step), how);
  const pass = async (step, words) => {
    decide(step, "go");
    await shows(new RegExp(`Ready after \\d+ s: ${words}|FAILED to build ${words}`));
    assert.doesNotMatch(terminal, new RegExp(`FAILED to build ${words}`));
  };
  const tab = async (address) => {
    const { page, close } = await open(browser);
    t.after(close);
    await page.goto(url + address);
    return page;
  };
  const isHeld = (step) => existsSync(join(gates, `${step}.pid`));
  return { child, ended, shows, decide, pass, tab, isHeld, terminal: () => terminal };
}

const says = (page, text) => page.locator("#steps").filter({ hasText: text }).waitFor();
const heading = (page, name) => page.getByRole("heading", { level: 1, name }).waitFor();

test("each step opens what waits for it, and no tab in use reloads", { timeout: BUILD_MS }, async (t) => {
  const run = await cargoRun(t);
  const [chat, saga] = [await run.tab("#/lab/chat?tab=real"), await run.tab("#/lab/saga")];
  await says(chat, "Still compiling: the first labs, then the real chat and proxy, then all labs, then the optimised page.");

  await run.pass("first-labs", "the first labs");
  await heading(saga, "Not compiled yet");
  await chat.locator(".chat-real").getByText("One of the tabs").first().waitFor();
  await chat.evaluate(() => (globalThis.isSameDocument = true));
  const front = await run.tab("");
  await started(front);
  for (const slug of [...PROTOTYPES, "blog"]) {
    await front.locator(cardOf(slug)).click();
    await front.locator(".stage .fit svg").first().waitFor();
    await front.getByTitle("All labs").click();
  }
  await front.getByRole("heading", { name: /^\d+ labs still to come$/ }).waitFor();
  // Only the blog's chapter has a lab beside the prototypes.
  assert.deepEqual(await front.locator(".chapters h2").allTextContents(), ["Sharding and ids"]);
  const coming = parseInt(await front.getByRole("heading", { name: "still to come" }).textContent(), 10);
  await front.getByText(`${coming + 1} more labs follow`).waitFor();
  await front.getByRole("link", { name: "Review a design" }).click();
  await heading(front, "Not compiled yet");
  await heading(await run.tab("#/lab/sagga"), "Nothing is here");

  await run.pass("companion", "the real chat and proxy");
  await chat.locator(".chat-real svg").getByText("Server", { exact: true }).first().waitFor();

  await run.pass("all-labs", "all labs");
  await heading(saga, /saga/i);
  await front.locator(".wb-board, dialog[open]").first().waitFor();
  await says(chat, "Reload to get all labs. Still compiling: the optimised page.");
  assert.equal(await chat.evaluate(() => globalThis.isSameDocument), true);
  assert.doesNotMatch(run.terminal(), /warning|answered|missing/i);

  // The pipes close only when the second process and its `cargo` have ended too.
  while (!run.isHeld("optimised")) await sleep(50);
  run.child.kill("SIGTERM");
  assert.deepEqual(await run.ended, [0, null]);
  await says(saga, "The server has stopped.");
});

test("a failed step is named in the page and in the terminal, and the first labs go on", { timeout: BUILD_MS }, async (t) => {
  const run = await cargoRun(t);
  const board = await run.tab("#/board");
  await run.pass("first-labs", "the first labs");
  run.decide("companion", "fail");
  await says(board, "The build of the real chat and proxy failed. The terminal says why. Still compiling: all labs");
  await board.locator("#waiting").waitFor();
  run.decide("all-labs", "fail");
  await run.shows(/FAILED to build all labs: .*a planted mistake/);
  await says(board, "The build of all labs failed.");
  await board.locator("#waiting").waitFor({ state: "hidden" });
  assert.doesNotMatch(await board.locator("#steps").innerText(), /Still compiling/);
  await (await run.tab("#/lab/hash-ring")).locator(".stage .fit svg").first().waitFor();
});

test("without npm the steps end with all labs, and a wrong variable of the companion ends only the companion", { timeout: BUILD_MS }, async (t) => {
  const run = await cargoRun(t, ["--no-npm"], { FAULTLINE_ROOMS_MAX: "many" });
  await run.pass("first-labs", "the first labs");
  run.decide("companion", "go");
  await run.shows(/FAILED to build the real chat and proxy: .*many/);
  await run.pass("all-labs", "all labs");
  assert.match(run.terminal(), /\[3\/3\] Ready/);
  await heading(await run.tab("#/lab/saga"), /saga/i);
});
