// The companion's edge, driven from the lab: what it does is what the rules said.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { ask, openCaches } from "./support/caches.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const PANEL = ".cdn-edge[data-edge=companion]";

const panel = (page) => page.locator(PANEL);
const button = (page, name) => panel(page).getByRole("button", { name, exact: true });

// What is fresh for a minute is so for ten minutes: a slow machine takes its time between two steps.
const FRESH = /max-age%3D60\b/;

async function openPanel(page) {
  await page.route(
    ({ href }) => FRESH.test(href),
    (route) => route.continue({ url: route.request().url().replace(FRESH, "max-age%3D600") }),
  );
  await openCaches(page, site, PANEL);
  await button(page, "Fetch").waitFor();
}

async function purge(page) {
  await button(page, "Purge the edge").click();
  await panel(page).getByText("The edge is empty").waitFor();
}

const keep = (page, label) => panel(page).getByLabel("Cache-Control").selectOption({ label });

test("a page asks the edge, changes what stands behind it, and sees what that does", async () => {
  const { page, complaints, close } = await newTab();
  await openPanel(page);
  await purge(page);

  const picture = panel(page).getByRole("img", { name: "The picture as it came" });
  assert.match(await ask(page, PANEL), /○ miss\s+as the rules said[^]*The edge had no copy/);
  const first = await picture.getAttribute("src");
  assert.match(await ask(page, PANEL), /✓ hit\s+as the rules said[^]*the origin was not asked/);

  // No cache can know of a new version, until what is stored is gone.
  await button(page, "Publish a new version").click();
  await panel(page).getByText("A new version is published").waitFor();
  assert.match(await ask(page, PANEL), /^✕ old version/);
  assert.equal(await picture.getAttribute("src"), first);
  await panel(page).locator(".real-figure").getByText("you get the old version").waitFor();
  await purge(page);
  assert.match(await ask(page, PANEL), /^○ miss/);
  assert.notEqual(await picture.getAttribute("src"), first);

  await keep(page, "private: for one reader alone");
  await ask(page, PANEL);
  const own = /○ miss\s+as the rules said[^]*for one reader alone, and not kept/;
  assert.match(await ask(page, PANEL), own);
  await panel(page).getByText(/GET \/pictures\/hills-\d+\.svg · 200 · pass/).first().waitFor();
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("the fetched picture is on the first screen, and neither an error nor a lost request shows a file", async () => {
  const { page, close } = await newTab({ viewport: { width: 1280, height: 800 } });
  await openPanel(page);
  const [picture, map] = [panel(page).locator(".cdn-picture img"), panel(page).locator(".real-figure svg").first()];
  await ask(page, PANEL);
  await picture.evaluate((image) => image.decode());
  assert.ok(await picture.evaluate((image) => image.getBoundingClientRect().bottom + scrollY <= innerHeight));

  await page.route("**/edge/fetch?*", (route) => route.abort(), { times: 1 });
  await button(page, "Fetch").click();
  await map.getByText("nothing", { exact: true }).waitFor();
  assert.equal(await picture.count(), 0);

  await panel(page).getByLabel("Path").fill("/index.html");
  await ask(page, PANEL);
  await map.getByText("no file", { exact: true }).waitFor();
  await map.getByText("404", { exact: true }).first().waitFor();
  assert.equal(await map.getByText("file", { exact: true }).count(), 0);
  await close();
});

test("neither a switch that is turned meanwhile nor a purge that is refused misleads the rules", async () => {
  const { page, close } = await newTab();
  await openPanel(page);
  await purge(page);
  const answer = ask(page, PANEL);
  await page.waitForRequest(/edge\/fetch/);
  await keep(page, "no-store: never keep it");
  await answer;
  await keep(page, "fresh for 60 seconds");
  const stored = /✓ hit\s+as the rules said/;
  assert.match(await ask(page, PANEL), stored);
  await page.route(/edge\/purge/, (route) => route.fulfill({ status: 401, body: "not you" }));
  await button(page, "Purge the edge").click();
  await panel(page).getByText("✕ not you").waitFor();
  assert.match(await ask(page, PANEL), stored);
  await close();
});

test("before a person's own origin there are no switches, and its URLs can be pasted", async () => {
  const { page, close } = await newTab();
  await page.route("**/edge/about", async (route) => {
    const about = await (await route.fetch()).json();
    await route.fulfill({ json: { ...about, origin: "https://example.org" } });
  });
  await openPanel(page);
  await panel(page).getByText("in front of https://example.org").waitFor();
  assert.doesNotMatch(await panel(page).locator(".real-figure").innerText(), /demo origin/);
  await purge(page);
  assert.equal(await button(page, "Publish a new version").count(), 0);
  assert.equal(await panel(page).getByLabel("Cache-Control").count(), 0);
  await panel(page).getByLabel("Path").fill("/pages/own?cache-control=max-age=60");
  assert.match(await ask(page, PANEL), /○ miss[^]*\/pages\/own\?cache-control=max-age=60/);
  await panel(page).getByLabel("Path").fill("https://example.org/pages/own?cache-control=max-age=60");
  assert.match(await ask(page, PANEL), /✓ hit\s+as the rules said/);
  await panel(page).getByLabel("Path").fill("https://example.net/");
  await button(page, "Fetch").click();
  await panel(page).getByText("it cannot fetch from https://example.net").waitFor();
  await panel(page).getByText("FAULTLINE_ORIGIN='https://example.net' cargo run").waitFor();
  assert.deepEqual(await violations(page), []);
  await close();
});

test("the panel shows the header that decided, and why the origin gave no response", async () => {
  const { page, close } = await newTab();
  let fetched;
  await openPanel(page);
  await page.route("**/edge/fetch?*", async (route) => {
    const usual = await (await route.fetch()).json();
    await route.fulfill(fetched ? { json: { ...usual, ...fetched } } : { status: 504, body: "<html>" });
  });
  const shows = async (...texts) => {
    await button(page, "Fetch").click();
    for (const text of texts) await panel(page).getByText(text).first().waitFor();
  };
  await shows("the server did not answer in time");
  fetched = { fields: [["cache-control", "max-age=0"], ["cdn-cache-control", "max-age=600"], ["cache-status", "edge; hit; ttl=9"]] };
  await shows("CDN-Cache-Control: max-age=600", "The edge may serve a copy for 600 s.", "The edge follows CDN-Cache-Control instead.");
  fetched = { status: 502, text: "the origin’s certificate has expired\n", fields: [["cache-status", "edge; fwd=uri-miss; detail=no-answer"]] };
  await shows("because the origin’s certificate has expired.");
  assert.equal(await panel(page).locator(".cdn-answers small").first().innerText(), "");
  // The head was sent before the body turned out to be too large.
  fetched = { is_kept: false, fields: [["cache-control", "max-age=600"], ["cache-status", "edge; fwd=uri-miss; stored"]] };
  await shows("The response is not kept.", "and stored nothing", "The lab’s rules predict a miss");
  await close();
});
