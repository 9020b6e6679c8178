// What was visited or kept opens without a connection, and always from one release.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { ask, openCaches } from "./support/caches.mjs";
import { WITH_WORKER, launch, open, started } from "./support/chromium.mjs";
import { fromMenu } from "./support/front_page.mjs";
import { SLUG, slugs } from "./support/lab.mjs";
import { answer } from "./support/searches.mjs";
import { serveFolder } from "./support/static_host.mjs";
import { until } from "./support/waits.mjs";

const companion = process.env.FAULTLINE_URL;
const PAGE = `lab/${SLUG}/`;
const KEPT = "All labs open offline";
let browser;

before(async () => (browser = await launch()));
after(() => browser?.close());

const playable = (page) => started(page).then(() => page.locator("#app .fit svg").first().waitFor());
const keepAll = (page) => page.getByRole("button", { name: "Keep all labs offline" }).click();

// The addresses in each store whose name begins so.
const stores = (page, start) =>
  page.evaluate(async (start) => {
    const names = (await caches.keys()).filter((name) => name.startsWith(start));
    const addresses = async (name) => (await (await caches.open(name)).keys()).map(({ url }) => url);
    return Object.fromEntries(await Promise.all(names.map(async (name) => [name, await addresses(name)])));
  }, start);

const labIsKept = (page) =>
  until(async () => JSON.stringify(await stores(page, "faultline.wanted")).includes(`?lab/${SLUG}`));

// Opens an address of a host without headers, and waits for its one reload.
async function visit(page, address) {
  await page.goto(address);
  await page.waitForFunction(() => crossOriginIsolated);
  await started(page);
}

test("a visited lab opens offline by both addresses, and another lab says that it is not here", async () => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/some/sub/path/");
  const { page, close } = await open(browser, WITH_WORKER);
  await visit(page, `${host.url}#/lab/${SLUG}`);
  await labIsKept(page);
  await host.close();
  for (const address of [PAGE, `#/lab/${SLUG}?story=2`]) {
    await page.goto(host.url + address);
    await playable(page);
    assert.equal(await page.evaluate(() => crossOriginIsolated), true);
  }
  await page.goto(`${host.url}lab/${slugs().at(-1)}/`);
  await page.getByRole("alert").filter({ hasText: "This lab could not be loaded" }).waitFor();
  await close();
});

test("of a companion the lab is kept, and nothing that it answers live", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  await page.goto(companion + PAGE);
  await labIsKept(page);
  await page.reload();
  await playable(page);
  const status = (path) => page.evaluate((it) => fetch(it).then(({ status }) => status, () => "failed"), path);
  assert.deepEqual([await status("healthz"), await status("edge/about")], [200, 200]);
  await page.context().setOffline(true);
  await page.reload();
  await playable(page);
  assert.deepEqual([await status("healthz"), await status("edge/about")], ["failed", "failed"]);
  await close();
});

test("one button keeps all labs and their search, or says why it cannot", async () => {
  let isWhole = false;
  const last = slugs().at(-1);
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/", (path) => isWhole || path !== `/lab/${last}/`);
  const { page, close } = await open(browser, WITH_WORKER);
  await visit(page, host.url);
  await keepAll(page);
  await page.getByText(`Not all labs are kept: the host does not have “lab/${last}/”`).waitFor();
  isWhole = true;
  await keepAll(page);
  await page.getByText(KEPT).waitFor();
  await host.close();
  await page.reload();
  await page.getByText(KEPT).waitFor();
  // The visit of each lab begins offline too.
  await page.goto(`${host.url}lab/${last}/`);
  await playable(page);
  await page.goto(`${host.url}#/lab/${SLUG}?shards=3&keys=100&seed=1`);
  await page.getByRole("tab", { name: "Check" }).click();
  assert.match(await answer(page), /^Not .+, it can happen\./);
  await close();
});

test("the page for teachers keeps all labs, and then its frame and the CDN’s edge work offline", async () => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/some/sub/path/");
  const { page, close } = await open(browser, { ...WITH_WORKER, reducedMotion: "reduce" });
  await visit(page, host.url);
  await fromMenu(page, "Teach");
  await page.locator(".teach").waitFor();
  await keepAll(page);
  await page.getByText(KEPT).waitFor();
  await host.close();
  await page.reload();
  await page.frameLocator("iframe").locator(".fit svg").first().waitFor();
  // The CDN's edge is a service worker of its own, which this browser has never used.
  await openCaches(page, host.url, ".cdn-edge");
  assert.match(await ask(page, ".cdn-edge"), /○ miss/);
  assert.match(await ask(page, ".cdn-edge"), /✓ hit/);
  await close();
});

test("without service workers there is no button", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  await page.addInitScript(() => delete Navigator.prototype.serviceWorker);
  await page.goto(companion);
  await page.locator("a.card").first().waitFor();
  assert.equal(await page.getByRole("button", { name: "Keep all labs offline" }).count(), 0);
  await fromMenu(page, "Teach");
  await page.getByText("This browser cannot keep the labs here").waitFor();
  await close();
});

// Makes a copy of the site the next release: its pages have a mark, and its worker lists their digests.
function publishNext(folder) {
  const digest = (text) => createHash("sha256").update(text).digest("hex").slice(0, 16);
  let worker = readFileSync(join(folder, "coi.js"), "utf8").replace(/"id":"\w+"/, '"id":"next"');
  for (const page of ["", PAGE]) {
    const file = join(folder, page, "index.html");
    const old = readFileSync(file, "utf8");
    const next = old.replace("<html ", "<html data-next ");
    writeFileSync(file, next);
    worker = worker.replace(digest(old), digest(next));
  }
  writeFileSync(join(folder, "coi.js"), worker);
}

test("a new release replaces what is kept as a whole, or not at all", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "faultline-release-"));
  t.after(() => rmSync(folder, { recursive: true }));
  cpSync(process.env.FAULTLINE_SITE, folder, { recursive: true });
  let has = () => true;
  const host = await serveFolder(folder, "/", (path) => has(path));
  const { page, close } = await open(browser, WITH_WORKER);
  const isNext = () => page.evaluate(() => "next" in document.documentElement.dataset);
  const releasesOffline = async () => {
    // Every request hangs up, as without a connection.
    const before = has;
    has = () => "hang up";
    const seen = [];
    for (const address of [PAGE, ""]) {
      await page.goto(host.url + address);
      await started(page);
      seen.push(await isNext());
    }
    has = before;
    return seen;
  };
  // A failed worker can still be `installing` after its last `statechange`, so this asks the registration.
  const update = async () => {
    const registration = await page.evaluateHandle(async () => (await navigator.serviceWorker.getRegistration()).update());
    await until(() => registration.evaluate(({ installing, waiting }) => !installing && !waiting));
  };
  await visit(page, host.url + PAGE);
  await labIsKept(page);

  has = (path) => path !== `/${PAGE}`;
  publishNext(folder);
  await page.goto(host.url);
  assert.equal(await isNext(), true, "with a connection, the new release is seen at once");
  await update();
  assert.deepEqual(await releasesOffline(), [false, false]);

  has = () => true;
  await update();
  await until(async () => Object.keys(await stores(page, "faultline.site")).length === 1);
  assert.deepEqual(await releasesOffline(), [true, true]);
  await close();
  await host.close();
});

// Visits the site, and then has `app` answer at its address. Returns a tab there.
async function afterVisit(t, app) {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/");
  const { page, close } = await open(browser, WITH_WORKER);
  t.after(close);
  await visit(page, `${host.url}#/lab/${SLUG}`);
  await labIsKept(page);
  await page.goto("about:blank");
  await host.close();
  const server = createServer(app);
  await new Promise((resolve) => server.listen(new URL(host.url).port, "127.0.0.1", resolve));
  t.after(() => server.close().closeAllConnections());
  await page.goto(host.url);
  return page;
}

const workers = (page) => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);
const answerWithPage = (response, status) => response.writeHead(status, { "content-type": "text/html" }).end("<title>Another app</title>");

for (const [kind, app] of Object.entries({
  "lacks the worker's script": ({ url }, response) => answerWithPage(response, url === "/" ? 200 : 404),
  "answers each path with its page": (_, response) => answerWithPage(response, 200),
  "has an error": ({ url }, response) => answerWithPage(response, url === "/" ? 500 : 404),
})) {
  test(`another app that ${kind} is left as it is, and the worker removes itself`, async (t) => {
    const page = await afterVisit(t, app);
    assert.deepEqual([await page.title(), await page.evaluate(() => crossOriginIsolated)], ["Another app", false]);
    await until(async () => (await workers(page)) === 0 && Object.keys(await stores(page, "faultline.")).length === 0);
  });
}

test("a host that fails for a while has not lost the site", async (t) => {
  const page = await afterVisit(t, (_, response) => answerWithPage(response, 503));
  await started(page);
  assert.equal(await workers(page), 1);
});
