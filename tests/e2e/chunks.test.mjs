// Each lab's code is a chunk of its own: it is loaded when the lab is wanted, and not before.
import assert from "node:assert/strict";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { WITH_WORKER, hold, launch, open, started } from "./support/chromium.mjs";
import { cardOf } from "./support/front_page.mjs";
import { SLUG, openLab, tab } from "./support/lab.mjs";
import { answer } from "./support/searches.mjs";
import { serveFolder } from "./support/static_host.mjs";

const site = process.env.FAULTLINE_URL;
const record = join(process.env.FAULTLINE_SITE, ".chunks.json");
// By slug, the chunks that a lab needs; the last one is its own.
const needs = Object.fromEntries(
  Object.entries(JSON.parse(readFileSync(record, "utf8"))).map(([folder, files]) => [
    folder.replaceAll("_", "-"),
    files,
  ]),
);
// What is no lab is a part of the page, or a panel for real.
const slugs = Object.keys(needs).filter((name) => !/^(page|real|worker)-/.test(name));
const own = (slug) => needs[slug].at(-1);
const OWN = own(SLUG);
// With one replica a single crash leaves a look-up without an answer, and few states are looked at.
const FRAGILE = "shards=3&keys=100&seed=1";
let browser;
let host;

before(async () => {
  browser = await launch();
  host = await serveFolder(process.env.FAULTLINE_SITE, "/some/sub/path/");
});

after(async () => {
  await browser?.close();
  await host?.close();
});

// Which chunks the page and its workers ask for from now on.
function chunksAskedBy(page) {
  const files = new Set(Object.values(needs).flat());
  const asked = new Set();
  page.context().on("request", (request) => {
    const file = new URL(request.url()).pathname.split("/").at(-1);
    if (files.has(file)) {
      asked.add(file);
    }
  });
  return asked;
}

const card = (page, slug) => page.locator(`.gallery ${cardOf(slug)}`);

test("every card has a picture without its lab", async () => {
  const { page, complaints, close } = await open(browser);
  const asked = chunksAskedBy(page);
  await page.goto(`${site}#/`);
  await started(page);
  await page.locator(".start .live svg").first().waitFor();
  assert.equal(slugs.length, await page.locator(".gallery a.card").count());
  for (const slug of slugs.filter((slug) => slug !== SLUG)) {
    const picture = card(page, slug).locator("img:visible");
    await picture.scrollIntoViewIfNeeded();
    await picture.evaluate((image) => image.decode());
  }
  assert.deepEqual(slugs.filter((slug) => asked.has(own(slug))), [SLUG]);
  assert.deepEqual(complaints, []);
  await close();
});

test("under a sub-path, a lab's page loads that lab alone, and its search what it needs to search", async () => {
  const { page, complaints, close } = await open(browser, WITH_WORKER);
  const asked = chunksAskedBy(page);
  await openLab(page, host.url, FRAGILE);
  const all = (...names) => [...new Set(names.flatMap((name) => needs[name]))].sort();
  const lab = [SLUG, "page-lab", "page-controls", `page-below-${SLUG}`];
  // In its own time, the service worker also stores the lesson's view for offline use.
  const assertAsked = (names) => {
    const isOfLesson = (file) => needs["page-lesson"].includes(file) && !all(...names).includes(file);
    assert.deepEqual([...asked].filter((file) => !isOfLesson(file)).sort(), all(...names));
  };
  assertAsked(lab);
  await page.getByRole("tab", { name: "Check" }).click();
  assert.match(await answer(page), /^Not .+, it can happen\./);
  assertAsked([...lab, "page-check", "worker-serve", "worker-search", `worker-search-${SLUG}`]);
  assert.deepEqual(complaints, []);
  await close();
});

for (const [slug, panel, result, part] of [
  ["bloom-filter", ".bloom-list", "It holds for both filters", "page-read-text"],
  ["merkle", ".two-files", "Rows: 1 changed", "page-read-text"],
  ["search", ".own-texts", "Long files were cut into passages", "page-read-text"],
  ["rate-limiter", ".limited-log", "The token bucket would have refused", "page-read-log"],
]) {
  test(`${slug}: the sample of For real needs no decoder, and a file loads it`, async () => {
    const size = (file) => statSync(join(process.env.FAULTLINE_SITE, file)).size;
    // The tables of the encodings are most of that part.
    const tables = needs[part].toSorted((a, b) => size(a) - size(b)).at(-1);
    const { page, complaints, close } = await open(browser);
    const asked = chunksAskedBy(page);
    await page.goto(`${site}#/lab/${slug}`);
    await tab(page, "For real");
    await page.locator(panel).getByText(result).first().waitFor();
    assert.ok(!asked.has(tables));
    const request = page.context().waitForEvent("request", (it) => it.url().endsWith(tables));
    for (const input of await page.locator(`${panel} input[type=file]`).all()) {
      await input.setInputFiles({ name: "a.txt", mimeType: "", buffer: Buffer.from("a\nb\n") });
    }
    await request;
    assert.deepEqual(complaints, []);
    await close();
  });
}

test("the pages for an interview come on demand, and all cards come without their labs", async () => {
  const { page, complaints, close } = await open(browser);
  const asked = chunksAskedBy(page);
  await page.goto(`${site}#/`);
  await page.locator(".start .live svg").first().waitFor();
  assert.ok(!asked.has(own("page-ways")));
  await page.getByRole("link", { name: "Prepare for an interview" }).click();
  await page.getByRole("link", { name: "All interview cards" }).click();
  await page.locator(".interview-cards article").nth(slugs.length - 1).waitFor();
  assert.deepEqual(slugs.filter((slug) => asked.has(own(slug))), [SLUG]);
  assert.deepEqual(complaints, []);
  await close();
});

test("a lab that does not come says so in place, and comes when it is asked for again", async () => {
  const { page, close } = await open(browser);
  await page.route(`**/${OWN}`, (route) => route.abort());
  await page.goto(`${site}#/lab/${SLUG}?${FRAGILE}`);
  const why = page.getByRole("alert").filter({ hasText: "This lab could not be loaded" });
  await why.waitFor();
  assert.equal(await page.locator("h1").count(), 1);
  await page.unroute(`**/${OWN}`);
  await page.getByRole("button", { name: "Try again" }).click();
  await page.locator(".stage .fit svg").first().waitFor();
  assert.equal(await why.count(), 0);
  await close();
});

test("a story goes from stop to stop without the controls, and another tab opens when they come", async () => {
  const { page, complaints, close } = await open(browser);
  const release = await hold(page, `**/${own("page-controls")}`);
  await page.goto(`${site}#/lab/${SLUG}`);
  await page.getByRole("button", { name: /^Next/ }).click();
  await page.waitForURL(/story=2$/);
  await page.keyboard.press("ArrowRight");
  await page.waitForURL(/story=3$/);
  const loading = page.getByRole("status").filter({ hasText: "Loading the rest of this page" });
  await page.getByRole("button", { name: "Read the lesson" }).click();
  await loading.waitFor();
  await page.getByRole("button", { name: /^Next/ }).click();
  await page.waitForURL(/story=4$/);
  await loading.waitFor({ state: "detached" });
  await page.getByRole("tab", { name: "Play" }).click();
  await loading.waitFor();
  release();
  await page.getByRole("tab", { name: "Play", selected: true }).waitFor();
  await page.locator(".presets select").waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("the first button of Play works without the controls, and the fault follows when they come", async () => {
  const { page, complaints, close } = await open(browser);
  const release = await hold(page, `**/${own("page-controls")}`);
  await page.goto(`${site}#/lab/${SLUG}?tab=play`);
  const field = page.locator("[data-step=use] input");
  await field.fill("mine");
  await field.press("Enter");
  await page.locator(".play-outcome .result", { hasText: "“mine”" }).waitFor();
  await page.locator("[data-step=break] button").click();
  await page.getByRole("status").filter({ hasText: "Loading the rest of this page" }).waitFor();
  release();
  await page.locator(".play-outcome .result", { hasText: "crashed" }).waitFor();
  assert.equal(await field.inputValue(), "mine");
  assert.deepEqual(complaints, []);
  await close();
});

test("controls that do not come say so beside the story, and come when they are asked for again", async () => {
  const { page, close } = await open(browser);
  const file = own(`page-below-${SLUG}`);
  await page.route(`**/${file}`, (route) => route.abort());
  await page.goto(`${site}#/lab/${SLUG}`);
  const why = page.getByRole("alert").filter({ hasText: "The rest of this page could not be loaded" });
  await why.waitFor();
  await page.getByRole("button", { name: /^Next/ }).click();
  await page.waitForURL(/story=2$/);
  await page.unroute(`**/${file}`);
  await why.getByRole("button", { name: "Try again" }).click();
  await tab(page, "Lesson");
  await page.locator("#app .lesson").waitFor();
  assert.equal(await why.count(), 0);
  await close();
});

test("a link to a run that is followed before the controls are here opens with them", async () => {
  const { page, complaints, close } = await open(browser);
  const release = await hold(page, `**/${own("page-controls")}`);
  await page.goto(`${site}#/lab/${SLUG}`);
  await page.locator(".stage .fit svg").first().waitFor();
  await page.goto(`${site}#/lab/${SLUG}?${FRAGILE}`);
  await page.getByText("Loading this lab").waitFor();
  release();
  await page.locator(".presets select").waitFor();
  assert.match(page.url(), /shards=3/);
  assert.deepEqual(complaints, []);
  await close();
});

test("a view that does not come says so in place, and comes when it is asked for again", async () => {
  const { page, close } = await open(browser);
  const file = own("page-many");
  await page.route(`**/${file}`, (route) => route.abort());
  await openLab(page, site, FRAGILE);
  await tab(page, "Many runs");
  const why = page.getByRole("alert").filter({ hasText: "This part of the page could not be loaded" });
  await why.waitFor();
  await page.unroute(`**/${file}`);
  await why.getByRole("button", { name: "Try again" }).click();
  await page.locator(".many .answer").waitFor();
  assert.equal(await why.count(), 0);
  await close();
});

test("the picture does not wait for the tools below it, which come when they are asked for again", async () => {
  const { page, close } = await open(browser);
  const file = own("page-tools-websocket");
  await page.route(`**/${file}`, (route) => route.abort());
  await page.goto(`${site}#/lab/websocket?seed=1`);
  await page.locator(".stage .fit svg").first().waitFor();
  const again = page.getByRole("alert").getByRole("button", { name: "Try again" });
  await again.waitFor();
  await page.unroute(`**/${file}`);
  await again.click();
  await page.locator(".play-wide textarea").first().waitFor();
  await close();
});

test("the program is asked for while the styles are still on their way", async () => {
  const { page, close } = await open(browser);
  await page.route(/\.css$/, () => {});
  await Promise.all([page.waitForRequest(/app-\w+\.wasm$/), page.goto(site, { waitUntil: "commit" })]);
  await close();
});

test("a chunk that is not the one that was built is refused", async () => {
  const { page, complaints, close } = await open(browser);
  const other = own(slugs.find((slug) => slug !== SLUG));
  await page.route(`**/${OWN}`, async (route) =>
    route.fulfill({ response: await route.fetch({ url: `${site}${other}` }) }),
  );
  await page.goto(`${site}#/lab/${SLUG}?story=off`);
  await page.getByRole("button", { name: "Try again" }).waitFor();
  assert.match(complaints.join("\n"), /integrity/);
  await close();
});

test("a search whose lab does not come says why", async () => {
  const { page, close } = await open(browser);
  await openLab(page, site, FRAGILE);
  // What the page has kept may answer the worker, unless its cache is passed by.
  const session = await page.context().newCDPSession(page);
  await session.send("Network.setCacheDisabled", { cacheDisabled: true });
  await page.route(`**/${OWN}`, (route) => route.abort());
  await page.getByRole("tab", { name: "Check" }).click();
  await page.getByText("” could not be loaded").waitFor();
  await close();
});
