// A built site on the real nginx, under a sub-path. It has nginx's own list of types, and nothing is added.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

import { WITH_WORKER, launch, open, started } from "./chromium.mjs";
import { freePort } from "./ports.mjs";
import { answer } from "./searches.mjs";
import { skipWithout } from "./skip.mjs";
import { until } from "./waits.mjs";

// nginx itself reads the variable NGINX.
const NGINX = process.env.NGINX_PROGRAM;

export const skip = skipWithout("nginx", NGINX);

// Returns the site's address. nginx ends with the test.
async function host(t, site) {
  const [, stock] = /--conf-path=(\S+)/.exec(spawnSync(NGINX, ["-V"]).stderr);
  const [folder, port] = [mkdtempSync(join(tmpdir(), "faultline-nginx-")), await freePort()];
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((name) => `${name}_temp_path ${name};`);
  const config = `daemon off; master_process off; pid pid; error_log stderr; events {}
    http {
      include ${join(dirname(stock), "mime.types")}; default_type application/octet-stream; sendfile on; gzip on;
      access_log off; ${temporary.join(" ")}
      server { listen 127.0.0.1:${port}; location /tools/faultline { alias "${site}"; } }
    }`;
  writeFileSync(join(folder, "nginx.conf"), config);
  const nginx = spawn(NGINX, ["-c", "nginx.conf", "-p", folder], { stdio: "inherit" });
  t.after(async () => {
    await (nginx.kill() && once(nginx, "exit"));
    rmSync(folder, { recursive: true });
  });
  const url = `http://127.0.0.1:${port}/tools/faultline`;
  await until(() => {
    assert.equal(nginx.exitCode, null);
    return fetch(url).then(({ ok }) => ok, () => false);
  });
  return url;
}

// Uses each kind of file: page, program, chunks, service worker, worker, a lab's address, the editor and the manual.
export async function visitOnNginx(t, site) {
  const url = await host(t, site);
  const browser = await launch();
  t.after(() => browser.close());
  const { page, complaints } = await open(browser, { ...WITH_WORKER, reducedMotion: "reduce" });
  await page.goto(url);
  await page.waitForFunction(() => crossOriginIsolated);
  await started(page);
  await page.getByRole("link", { name: "Manual", exact: true }).first().click();
  await page.getByRole("heading", { level: 1, name: "Manual" }).waitFor();

  await page.goto(`${url}/lab/textbook-two-phase-commit/`);
  await page.getByRole("tab", { name: "Check" }).click();
  assert.match(await answer(page), /^Not .+, it can happen\./);
  await page.goto(`${url}/#/lab/own-protocol?story=off`);
  await page.locator(".prism-code-editor textarea").waitFor();
  assert.deepEqual(complaints, []);
}
