// The edge without any server: a service worker that answers in a folder of its own by the lab's rules,
// and never for the page itself.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { violations } from "./support/axe.mjs";
import { ask as next, openCaches } from "./support/caches.mjs";
import { WITH_WORKER, launch, open, started } from "./support/chromium.mjs";
import { serveFolder } from "./support/static_host.mjs";

const site = process.env.FAULTLINE_URL;
let browser;

before(async () => {
  browser = await launch();
});

after(() => browser?.close());

const PANEL = ".cdn-edge[data-edge=worker]";
const panel = (page) => page.locator(PANEL);
const button = (page, name) => panel(page).getByRole("button", { name, exact: true });

// The tests' site has a companion. The browser's edge starts with its first use.
async function startEdge(page) {
  await openCaches(page, site, ".cdn-edge[data-edge=companion]");
  await page.getByRole("button", { name: "Use an edge in this browser instead" }).click();
  await button(page, "Purge the edge").click();
  await panel(page).getByText("The edge is empty").waitFor();
}

const FRESH = "/pictures/hills.svg?cache-control=max-age=600&etag=1";
const REVALIDATED = "/pictures/tree.svg?cache-control=no-cache&etag=1";
const TRANSLATED = "/pages/news?cache-control=max-age=600&vary=accept-language";
const PRIVATE = "/pages/mine?cache-control=max-age=60&private=1";
const FILE = "/site/favicon.svg";

const choose = (page, path) => panel(page).getByLabel("Path").fill(path);
const cutOff = (page, isCut) =>
  panel(page).getByLabel("the origin cannot be reached").setChecked(isCut);

// Requests a path, and returns what the panel says of the answer.
async function ask(page, path, isCut = false) {
  await choose(page, path);
  await cutOff(page, isCut);
  return next(page, PANEL);
}

// The browser does so by itself when the worker has had nothing to do for half a minute.
async function endWorkers(page) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("ServiceWorker.enable");
  await devtools.send("ServiceWorker.stopAllWorkers");
}

test("an answer is a miss, a hit, renewed, and stale without a connection", async () => {
  const { page, complaints, close } = await open(browser, WITH_WORKER);
  await startEdge(page);
  assert.match(await ask(page, FRESH), /○ miss[^]*200 [^]*fwd=uri-miss; ttl=\d+; stored/);
  assert.match(await ask(page, FRESH), /✓ hit[^]*200 [^]*service-worker; hit; ttl=/);
  assert.match(await ask(page, REVALIDATED), /○ miss/);
  assert.match(await ask(page, REVALIDATED), /↻ revalidated[^]*200 [^]*fwd-status=304/);
  // It must not be used without asking, and there is nobody to ask.
  assert.match(await ask(page, REVALIDATED, true), /✕ no response[^]*504 /);
  assert.match(await ask(page, PRIVATE), /○ miss[^]*200 [^]*detail=private/);
  assert.match(await ask(page, PRIVATE), /○ miss[^]*200 [^]*fwd=uri-miss; detail=private/);
  assert.match(await ask(page, FILE), /○ miss[^]*200 /);
  assert.match(await ask(page, FILE, true), /◷ stale[^]*the origin does not answer[^]*200 /);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("each reader gets their language, and new versions come when the cache asks for them", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  await startEdge(page);
  assert.match(await ask(page, TRANSLATED), /○ miss/);
  assert.match(await ask(page, TRANSLATED), /✓ hit/);
  await panel(page).getByLabel("The reader’s language").selectOption("fr");
  assert.match(await ask(page, TRANSLATED), /○ miss/);
  await button(page, "Publish a new version").click();
  await panel(page).getByText("A new version is published").waitFor();
  assert.match(await ask(page, TRANSLATED), /^✕ old version/);
  await panel(page).getByText("served version 1, but the origin has version 2").waitFor();

  const picture = panel(page).getByRole("img", { name: "The picture as it came" });
  await ask(page, REVALIDATED);
  assert.match(await picture.getAttribute("src"), /version%201/);
  await button(page, "Publish a new version").click();
  await panel(page).getByText("A new version is published").waitFor();
  assert.match(await ask(page, REVALIDATED), /○ miss[^]*had something else/);
  assert.match(await picture.getAttribute("src"), /version%202/);
  await endWorkers(page);
  assert.match(await ask(page, REVALIDATED), /↻ revalidated/);
  await close();
});

test("a tab of its own shows pages whole, and is cut off from the origin with the panel", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  await startEdge(page);
  await choose(page, TRANSLATED);
  const opened = page.context().waitForEvent("page");
  await panel(page).getByRole("link", { name: "Open it in a tab of its own" }).click();
  const tab = await opened;
  const width = () => tab.getByRole("img").evaluate((picture) => picture.naturalWidth);
  await tab.waitForLoadState();
  assert.ok((await width()) > 0, "the page has its picture");
  await tab.getByRole("link", { name: "All that there is" }).click();
  await tab.getByRole("heading", { name: "An origin to try a cache with" }).waitFor();
  await tab.waitForLoadState();
  assert.ok((await width()) > 0, "the front page has its picture");

  const fetched = async (path) => (await fetch(path)).status;
  const status = (name) => tab.evaluate(fetched, `pages/${name}`);
  await cutOff(page, true);
  assert.equal(await status("one"), 504);
  await endWorkers(page);
  assert.equal(await status("two"), 504);
  await cutOff(page, false);
  assert.equal(await status("three"), 200);
  await close();
});

test("many who want the same at once cost the origin one request", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  await startEdge(page);
  const tab = await page.context().newPage();
  await tab.goto(`${site}cached/demo/pages/one`);
  const together = (query) =>
    tab.evaluate(async (path) => {
      const said = async () => (await fetch(path)).headers.get("cache-status");
      return Promise.all(Array.from({ length: 5 }, said));
    }, `../bytes/${query}`);
  const hits = (all) => all.filter((said) => /; hit; ttl=/.test(said)).length;
  assert.equal(hits(await together("kept?delay=300ms&cache-control=max-age=600")), 4);
  // What nobody may keep each of them gets alone.
  assert.equal(hits(await together("own?delay=300ms&cache-control=private")), 0);
  await close();
});

test("below its folder there is the site alone, and of that what may be kept", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  await startEdge(page);
  const tab = await page.context().newPage();
  await tab.goto(`${site}cached/demo/pages/one`);
  const fetched = async (path) => {
    const stop = new AbortController();
    const { status } = await fetch(path, { signal: stop.signal });
    stop.abort();
    return status;
  };
  const status = (path) => tab.evaluate(fetched, `../../site/${path}`);
  assert.equal(await status("favicon.svg"), 200);
  // This host would answer, if it were asked.
  const asked = [];
  const other = await serveFolder(process.env.FAULTLINE_SITE, "/", (path) => asked.push(path));
  const strangers = ["data:text/html,<h1>strange</h1>", other.url.replace("http:", ""), other.url];
  for (const path of strangers) {
    assert.equal(await status(path), 404, path);
  }
  assert.deepEqual(asked, []);
  await other.close();
  // A stream of events has no end, and is passed on as it comes.
  assert.equal(await status("edge/events"), 200);
  assert.equal(await status("edge/about"), 200);
  // Whoever asks again finds what was on its way into the store.
  assert.equal(await status("favicon.svg"), 200);
  const kept = await tab.evaluate(async () => {
    const stores = (await caches.keys()).map((name) => caches.open(name));
    const keys = await Promise.all(stores.map(async (store) => (await store).keys()));
    return keys.flat().map(({ url }) => url);
  });
  assert.ok(kept.some((url) => url.endsWith("/site/favicon.svg")), "the site's files are kept");
  assert.deepEqual(kept.filter((url) => url.includes("/edge/")), []);
  await close();
});

test("the site itself never comes from there, but a copy of it does, without a connection too", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  await startEdge(page);
  await page.reload();
  await started(page);
  const controller = () => navigator.serviceWorker.controller?.scriptURL ?? "";
  assert.doesNotMatch(await page.evaluate(controller), /edge\.js/);
  const copy = await page.context().newPage();
  // The first visit fills the store, the second one runs from it.
  await copy.goto(`${site}cached/site/`);
  await started(copy);
  assert.match(await copy.evaluate(controller), /edge\.js/);
  await page.context().setOffline(true);
  await copy.reload();
  await started(copy);
  await page.context().setOffline(false);
  await close();
});

test("it has started when it answers its folder, or says why it has not", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  let program = () => false;
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/play/", (path) =>
    /edge-worker/.test(path) ? program() : true,
  );
  await openCaches(page, host.url, PANEL);
  await panel(page).getByText("because no Faultline server runs").waitFor();
  await button(page, "Fetch").click();
  await panel(page).getByText("The edge did not start: its program").waitFor();
  program = () => new Promise((resolve) => setTimeout(resolve, 1000, true));
  assert.match(await next(page, PANEL), /○ miss/);
  assert.match(await next(page, PANEL), /✓ hit/);
  const tab = await page.context().newPage();
  const answer = await tab.goto(`${host.url}cached/demo/pages/one`);
  assert.equal(answer.status(), 200);
  await close();
  await host.close();
});

test("removed, it leaves nothing behind", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  await startEdge(page);
  await ask(page, FILE);
  await button(page, "Remove the edge").click();
  await button(page, "Remove the edge").waitFor({ state: "detached" });
  const left = await page.evaluate(async () => {
    const workers = await navigator.serviceWorker.getRegistrations();
    const stores = (await caches.keys()).filter((name) => name.startsWith("faultline.edge"));
    return [workers.filter(({ scope }) => scope.endsWith("/cached/")).length, stores];
  });
  assert.deepEqual(left, [0, []]);
  await close();
});
