// The edge without any server: a service worker that answers in a folder of its own by the lab's rules,
// and never for the page itself.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { violations } from "./support/axe.mjs";
import { ask as next, openCaches } from "./support/caches.mjs";
import { WITH_WORKER, launch, open, started } from "./support/chromium.mjs";
import { startCompanion } from "./support/companion.mjs";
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

// The tests' site has a companion.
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
  assert.match(await ask(page, FRESH), /○ miss[^]*200 [^]*fwd=uri-miss; stored/);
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

// Runs in the page: fetches each path as en, fr, en and fr, and returns all that the panel says, without its figures.
async function fetchAll(paths) {
  const find = (selector) => document.querySelector(`.cdn-edge ${selector}`);
  const set = (field, value, event) => {
    field.value = value;
    field.dispatchEvent(new Event(event, { bubbles: true }));
  };
  const said = {};
  for (const path of paths) {
    said[path] = [];
    for (const language of ["en", "fr", "en", "fr"]) {
      const before = find(".cdn-answers > li");
      set(find("form input"), path, "input");
      set([...document.querySelectorAll(".cdn-edge select")].at(-1), language, "change");
      find("form").requestSubmit();
      while (find(".cdn-answers > li") === before) await new Promise((done) => setTimeout(done, 5));
      const parts = [".cdn-answers b", ".cdn-answers small", ".cdn-answers p", ".cdn-advice"].map((it) => find(it)?.textContent);
      const rows = [...document.querySelectorAll(".cdn-headers div")].map((row) => `${row.firstChild.textContent.split(":")[0]}: ${row.lastChild.textContent}`);
      said[path].push([...parts, ...rows].join(" | ").replace(/\d+/g, "N"));
    }
  }
  return said;
}

test("the panel says the same of both edges, whatever the origin sends", async (t) => {
  const { page, close } = await open(browser, WITH_WORKER);
  const controls = ["max-age=600", "max-age=0,stale-while-revalidate=600", "no-cache", "private,max-age=600", "no-store", ""];
  const switches = ["", "&etag=1", "&vary=accept-language", "&etag=1&vary=accept-language", "&cookie=1", "&etag=1&cookie=1"];
  const queries = controls.flatMap((control) => switches.map((more) => `cache-control=${control}${more}`));
  const others = ["last-modified=1", "status=404", "status=404&cache-control=max-age=600", "status=503", "vary=*&cache-control=max-age=600"];
  const path = (query) => `/pages/both?${query}`;
  const paths = [...queries, ...others].map(path);
  await openCaches(page, await startCompanion(t), ".cdn-edge[data-edge=companion]");
  const real = await page.evaluate(fetchAll, paths);
  await page.getByRole("button", { name: "Use an edge in this browser instead" }).click();
  const own = await page.evaluate(fetchAll, paths);
  assert.deepEqual(own, real);
  const outcomes = (query) => own[path(query)].map((said) => said.split(" ")[1]).join();
  assert.equal(outcomes("cache-control=max-age=600&vary=accept-language"), "miss,miss,hit,hit");
  assert.equal(outcomes("cache-control=max-age=600&cookie=1"), "miss,miss,miss,miss");
  assert.match(own[path("cache-control=max-age=600&cookie=1")][1], /sets a cookie, and is not kept.*Set-Cookie/);
  assert.equal(outcomes("last-modified=1"), "miss,miss,miss,miss");
  assert.match(own[path("status=404")][1], /has no TTL.*“Cache-Control: max-age=N”.*“Cache-Control: public”/);
  await close();
});

test("neither edge is said to keep a response that broke off, or that a purge overtook", async (t) => {
  const { page, close } = await open(browser, WITH_WORKER);
  await openCaches(page, await startCompanion(t), ".cdn-edge[data-edge=companion]");
  const edge = page.locator(".cdn-edge");
  for (const isWorker of [false, true]) {
    if (isWorker) await page.getByRole("button", { name: "Use an edge in this browser instead" }).click();
    await edge.getByLabel("Path").fill("/bytes/cut?cache-control=max-age=600&size=100k&cut=1");
    const cut = await next(page, ".cdn-edge");
    assert.match(cut, /is not kept\. The body broke off/);
    await edge.getByLabel("Path").fill("/pages/late?cache-control=max-age=600&delay=5s");
    const answer = next(page, ".cdn-edge");
    await edge.getByText("The request is on its way").waitFor();
    await edge.getByRole("button", { name: "Purge the edge" }).click();
    assert.match(await answer, /is not kept\. The edge was purged/);
    assert.doesNotMatch(cut + (await answer), /stored/);
    await edge.locator(".real-figure").getByText("no copy").waitFor();
  }
  await close();
});

test("once the panel was open, its first request works without a connection", async () => {
  const { page, close } = await open(browser, WITH_WORKER);
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/play/");
  await page.goto(host.url);
  await page.waitForFunction(() => crossOriginIsolated);
  await openCaches(page, host.url, PANEL);
  await button(page, "Remove the edge").waitFor();
  await host.close();
  assert.match(await next(page, PANEL), /○ miss/);
  assert.match(await next(page, PANEL), /✓ hit/);
  await close();
});

test("a public server’s edge needs its token, and the browser’s edge does not", async (t) => {
  const companion = await startCompanion(t, ["--edge-token", "right€"]);
  // A forwarding header shows a proxy, so the page counts as being on another machine.
  const { page, close } = await open(browser, { ...WITH_WORKER, extraHTTPHeaders: { "x-forwarded-for": "192.0.2.1" } });
  const addresses = [];
  page.on("request", (request) => addresses.push(request.url()));
  await openCaches(page, companion, PANEL);
  await panel(page).getByText("The server has an edge too, which needs its token.").waitFor();
  assert.match(await next(page, PANEL), /○ miss/);
  const unlock = async (token) => {
    await panel(page).getByLabel(/^Token/).fill(token);
    await button(page, "Use the server’s edge").click();
  };
  await unlock("wrong€");
  await panel(page).getByText("✕ the server does not accept this token").waitFor();
  assert.deepEqual(await violations(page), []);
  const listens = page.waitForResponse((response) => response.url().endsWith("/edge/events") && response.ok());
  await unlock("right€");
  await listens;
  const real = ".cdn-edge[data-edge=companion]";
  assert.match(await next(page, real), /○ miss/);
  await page.locator(".cdn-edge-events").getByText(/· 200 · miss/).waitFor();
  await page.getByRole("button", { name: "Purge the edge" }).click();
  await page.getByText("The edge is empty").waitFor();
  assert.deepEqual(addresses.filter((address) => address.includes("right")), []);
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
  const shared = (all) => all.filter((said) => /; hit;|; collapsed/.test(said)).length;
  assert.equal(shared(await together("kept?delay=300ms&cache-control=max-age=600")), 4);
  // What nobody may keep each of them gets alone.
  assert.equal(shared(await together("own?delay=300ms&cache-control=private")), 0);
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
    return keys.flat().map(({ url }) => new URL(url).pathname);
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
  await panel(page).getByText("because no Faultline server answers").waitFor();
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
