// A page that cannot start says why, and one that is slow says that.
import assert from "node:assert/strict";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";

import { hold, launch, open, started } from "./support/chromium.mjs";
import { serveFolder } from "./support/static_host.mjs";

const { FAULTLINE_URL: site, FAULTLINE_SITE } = process.env;
const [GLUE, PROGRAM, STYLE] = [/app-\w+\.js$/, /app-\w+\.wasm$/, /style-\w+\.css$/];
let browser;

before(async () => (browser = await launch()));
after(() => browser?.close());

const says = (page, hasText) => page.locator("#loading-failure:visible, #loading-status:visible").filter({ hasText }).waitFor();
const changed = (change) => async (route) => {
  const response = await route.fetch();
  await route.fulfill({ response, ...change(await response.text()) });
};

const FAULTS = [
  ["no file loads", /\.\w+$/, (route) => route.abort(), /download of .* failed/],
  ["a script is missing", GLUE, (route) => route.fulfill({ status: 404 }), /answers 404 for app-/],
  ["the program is missing", PROGRAM, (route) => route.fulfill({ status: 403 }), /answers 403 for app-\w+\.wasm/],
  ["the styles are missing", STYLE, (route) => route.fulfill({ status: 404 }), /answers 404 for style-/],
  ["the styles are missing, and the scripts have come first", STYLE, (route) => delay(300).then(() => route.fulfill({ status: 404 })), /answers 404 for style-/],
  ["a page comes for the program", PROGRAM, (route) => route.fulfill({ contentType: "text/html", body: "<p>" }), /a web page in the place/],
  ["a script has the wrong type", GLUE, changed(() => ({ contentType: "text/plain" })), /as text\/plain.*text\/javascript/],
  ["an upload has changed line ends", GLUE, changed((text) => ({ body: `${text}\r\n` })), /not the file that was built/],
  ["the host has rewritten the page's scripts", site, changed((text) => ({ body: text.replaceAll("</script>", " </script>") })), /scripts did not run/],
];

for (const [name, pattern, answer, words] of FAULTS) {
  test(`when ${name}, the page says so`, async () => {
    const { page, close } = await open(browser);
    await page.route(pattern, answer);
    await page.goto(site);
    await says(page, words);
    assert.doesNotMatch(await page.locator("body").innerText(), /Loading the/);
    assert.equal(await page.locator("#loading-bar").isVisible(), false);
    await close();
  });
}

test("opened as a file, the page asks for a web server", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "faultline-"));
  t.after(() => rmSync(folder, { recursive: true }));
  copyFileSync(join(FAULTLINE_SITE, "index.html"), join(folder, "index.html"));
  const { page, close } = await open(browser);
  await page.goto(pathToFileURL(join(folder, "index.html")).href);
  await says(page, "only from a web server");
  await close();
});

test("a browser that is too old gets one sentence, and no app", async () => {
  const { page, close } = await open(browser);
  await page.addInitScript(() => delete Document.prototype.adoptedStyleSheets);
  await page.goto(site);
  await says(page, /^This browser is too old for Faultline, which needs Safari 16\.4/);
  assert.equal(await page.evaluate(() => globalThis.wasmBindings), undefined);
  await close();
});

test("on a slow line the page says that it is still loading, and then starts", async () => {
  const { page, complaints, close } = await open(browser);
  await page.clock.install();
  const release = await hold(page, PROGRAM);
  await page.goto(site, { waitUntil: "commit" });
  await says(page, "Loading the playground.");
  await page.clock.fastForward(60_000);
  await says(page, "Still loading");
  release();
  await started(page);
  assert.deepEqual(complaints, []);
  await close();
});

test("a host may serve a folder's page without its final slash", async () => {
  const host = await serveFolder(FAULTLINE_SITE, "/v1.0");
  const { page, close } = await open(browser);
  for (const address of ["?a=b#/lab/hash-ring", "/lab/hash-ring"]) {
    await page.goto(host.url + address);
    await page.getByRole("tab", { name: "Play" }).waitFor();
    assert.match(page.url(), /\/v1\.0\/(\?a=b|lab\/hash-ring\/)?#\/lab\/hash-ring/);
  }
  await page.goto(`${host.url}/docs`);
  await page.getByRole("link", { name: "The board", exact: true }).click();
  await page.getByRole("heading", { level: 1, name: "The board" }).waitFor();
  await close();
  await host.close();
});
