// WebKitGTK on a display of its own, used as a person uses it. A driven window is private.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";

import { Builder } from "selenium-webdriver";

import { freePort } from "../e2e/support/ports.mjs";
import { until } from "../e2e/support/waits.mjs";

const { WEBKIT_DRIVER, XVFB_RUN } = process.env;

// Runs in the page: the first element of a kind that can be seen and used, and has these words.
function find(selector, source) {
  const words = (it) => [it.getAttribute("aria-label"), it.textContent.trim()];
  const fits = (it) => words(it).some((text) => text !== null && new RegExp(source).test(text));
  const found = [...document.querySelectorAll(selector)].find((it) => it.getClientRects().length > 0 && !it.disabled && fits(it));
  found?.scrollIntoView({ block: "nearest" });
  return found ?? null;
}

export async function launch() {
  const port = await freePort();
  // Safari has shared memory on an isolated page, and WebKitGTK only with this variable.
  const env = { ...process.env, JSC_useSharedArrayBuffer: "1" };
  const words = ["-a", "-s", "-screen 0 1400x1000x24", WEBKIT_DRIVER, `--port=${port}`];
  const server = spawn(XVFB_RUN, words, { env, detached: true, stdio: "ignore" });
  // The display and the browser end with their group of processes.
  const stop = () => server.exitCode === null && process.kill(-server.pid);
  process.on("exit", stop);
  const url = `http://127.0.0.1:${port}`;
  await until(() => {
    assert.equal(server.exitCode, null);
    return fetch(`${url}/status`).then(({ ok }) => ok, () => false);
  });
  const driver = await new Builder().usingServer(url).withCapabilities({ browserName: "MiniBrowser" }).build();
  await driver.manage().window().setRect({ x: 0, y: 0, width: 1280, height: 900 });

  // `use` may fail while the page draws its element again.
  async function withElement(selector, pattern, use) {
    const attempt = async () => {
      const found = await driver.executeScript(find, selector, pattern.source);
      return found !== null && use(found).then(() => true, () => false);
    };
    await until(attempt).catch(async () => {
      const text = await driver.executeScript("return document.body.innerText");
      assert.fail(`no ${selector} with ${pattern}, in: ${text.slice(0, 2000)}`);
    });
  }

  return {
    driver,
    see: (selector, pattern = /^/) => withElement(selector, pattern, async () => {}),
    press: (pattern, selector = "button, a, summary") => withElement(selector, pattern, (it) => it.click()),
    type: (selector, ...keys) => withElement(selector, /^/, (it) => it.sendKeys(...keys)),
    async close() {
      await driver.quit();
      process.off("exit", stop);
      await (stop() && once(server, "exit"));
    },
  };
}
