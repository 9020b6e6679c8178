// `trunk serve`, as the README spells it: it builds the page, and a lab runs there.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { test } from "node:test";

import { WITH_WORKER, launch, open, started } from "../e2e/support/chromium.mjs";
import { answer } from "../e2e/support/searches.mjs";

const site = process.env.FAULTLINE_URL;

// Resolves when Trunk listens. Trunk also listens after a failed build, so its log decides.
function listening(trunk) {
  return new Promise((resolve, reject) => {
    trunk.on("error", reject);
    trunk.on("exit", (code) => reject(new Error(`trunk ended with ${code}`)));
    createInterface({ input: trunk.stdout }).on("line", (line) => {
      console.log(line);
      if (line.includes("ERROR")) {
        reject(new Error(line));
      } else if (line.includes(site)) {
        resolve();
      }
    });
  });
}

test("trunk serve builds a page that shows a lab and checks it in a worker", { timeout: 30 * 60_000 }, async (t) => {
  const trunk = spawn("trunk", ["serve"], { stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => trunk.kill() && once(trunk, "exit"));
  await listening(trunk);
  const browser = await launch();
  t.after(() => browser.close());
  const { page, complaints } = await open(browser, WITH_WORKER);
  // This site has no static pages, and the address of one leads on to its lab.
  await page.goto(`${site}lab/hash-ring/#/lab/hash-ring?shards=5&seed=2a`);
  await page.waitForFunction(() => document.querySelector(".seed input")?.value === "2a");
  await page.goto(`${site}lab/textbook-two-phase-commit/`);
  await page.getByRole("heading", { level: 1, name: /two-phase commit/i }).waitFor();
  await started(page);
  assert.equal(await page.evaluate(() => crossOriginIsolated), true);
  await page.getByRole("tab", { name: "Check" }).click();
  assert.match(await answer(page), /^Not .+, it can happen\./);
  assert.match(await (await fetch(`${site}docs/`)).text(), /<h1>Manual/);
  assert.deepEqual(complaints, []);
});
