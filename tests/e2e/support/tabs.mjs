// Tabs in one browser that many tests share. A new tab has empty storage, but warm caches of files and compiled code.
// A test that changes its context (clock, offline mode, routes) launches a browser of its own instead.
import { readdirSync } from "node:fs";

import { collectErrors, fresh, launch, open } from "./chromium.mjs";

const { FAULTLINE_URL, FAULTLINE_SITE } = process.env;
const openTabs = new Set();
const visitedOrigins = new Set();
let shared;

// Runs in the page. V8 shares a module's machine code within a process, while any tab holds the module.
async function holdModules(files) {
  globalThis.modules = await Promise.all(files.map(async (file) => WebAssembly.compile(await (await fetch(file)).arrayBuffer())));
}

// An idle tab keeps the site's renderer process alive between tests.
async function start() {
  const browser = await launch(["--process-per-site"]);
  const context = await fresh(browser);
  context.on("request", (request) => request.isNavigationRequest() && visitedOrigins.add(new URL(request.url()).origin));
  const idleTab = await context.newPage();
  await idleTab.goto(`${FAULTLINE_URL}favicon.svg`);
  const modules = readdirSync(FAULTLINE_SITE).filter((file) => /^(app|page|shared|worker-serve).*\.wasm$/.test(file));
  await idleTab.evaluate(holdModules, modules);
  return { browser, context, idleTab, devtools: await context.newCDPSession(idleTab), isInUse: false };
}

async function openWarm(pool, { viewport, ...media }) {
  pool.isInUse = true;
  for (const origin of visitedOrigins) {
    await pool.devtools.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" });
  }
  const page = await pool.context.newPage();
  await Promise.all([page.emulateMedia(media), viewport && page.setViewportSize(viewport)]);
  const close = async () => {
    await Promise.all(pool.context.pages().map((tab) => tab !== pool.idleTab && tab.close()));
    pool.isInUse = false;
  };
  return { page, complaints: collectErrors(page), close };
}

// Takes the options of `open`. The tab closes when its test ends, at the latest. Two open tabs share no storage.
export async function newTab(options = {}) {
  const pool = await (shared ??= start());
  const needsContext = Object.keys(options).some((key) => !["viewport", "colorScheme", "reducedMotion"].includes(key));
  const tab = await (needsContext || pool.isInUse ? open(pool.browser, options) : openWarm(pool, options));
  const close = async () => openTabs.delete(close) && tab.close();
  openTabs.add(close);
  return { ...tab, close };
}

export const closeTabs = () => Promise.all([...openTabs].map((close) => close()));

export const closeBrowser = async () => (await shared)?.browser.close();
