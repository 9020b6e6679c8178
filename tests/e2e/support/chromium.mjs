// Pages in headless Chromium that keep whatever the browser complains about.
import { createRequire } from "node:module";

import { PATIENCE_MS } from "./waits.mjs";

// Each file of tests loads Playwright, and `import` takes nearly twice as long for it.
export const { chromium } = createRequire(import.meta.url)("playwright-core");

export const LAUNCH_OPTIONS = {
  executablePath: process.env.CHROMIUM,
  // A container has neither a sandbox nor much shared memory for a browser. No page uses WebGL.
  args: ["--no-sandbox", "--disable-dev-shm-usage", "--disable-quic", "--disable-gpu", "--disable-software-rasterizer"],
};

// For a test of offline use, or on a host that sets no headers. In other tests the site's service worker would only
// store each lab once more, and answer the requests that a test wants to intercept.
export const WITH_WORKER = { serviceWorkers: "allow" };

export function launch(flags = []) {
  return chromium.launch({ ...LAUNCH_OPTIONS, args: [...LAUNCH_OPTIONS.args, ...flags] });
}

// Storage of its own. A lab that plays would keep a core busy with drawing, so a page draws ten pictures
// a second, unless a test looks at `everyFrame`. With fewer, a run would fall behind the clock.
export async function fresh(browser, { everyFrame = false, ...options } = {}) {
  const context = await browser.newContext({ serviceWorkers: "block", ...options });
  context.setDefaultTimeout(PATIENCE_MS);
  if (!everyFrame) {
    await context.addInitScript(drawLess, 80);
  }
  if (options.javaScriptEnabled !== false) {
    await context.addInitScript(watchEffects);
    await context.addInitScript(openFolds);
    context.on("page", pressAtRest);
  }
  return context;
}

// Most tests use controls that a lab folds away, so each fold is opened once, when it appears.
function openFolds() {
  const opened = new WeakSet();
  const observer = new MutationObserver(() => {
    for (const fold of globalThis.keepsFolds ? [] : document.querySelectorAll("details.fold")) {
      fold.open ||= !opened.has(fold);
      opened.add(fold);
    }
    // Opening a step of Play would close a verdict.
    const hasVerdict = document.querySelector("[data-step=prove] :is(.verdict p, [aria-disabled])");
    if (!globalThis.keepsFolds && !hasVerdict) {
      document.querySelector(":is([data-step=use], [data-step=break]) > .unfold")?.dispatchEvent(new Event("click", { bubbles: true }));
    }
  });
  observer.observe(document, { childList: true, subtree: true });
}

// For a test of what a newcomer sees. Call it before the page loads.
export const keepFolds = (page) => page.addInitScript(() => void (globalThis.keepsFolds = true));

// After 16 ms of rendering, Yew leaves its effects to a timer without delay. On a busy machine a test can overtake
// that timer, and find the focus where it was. A page that plays is never at rest, so the wait has a limit.
function watchEffects() {
  const setTimer = setTimeout;
  let timers = 0;
  globalThis.setTimeout = (run, ms, ...rest) => {
    timers += ms ? 0 : 1;
    return setTimer(run, ms, ...rest);
  };
  let seen = 0;
  globalThis.effectsDone = async () => {
    for (let round = 0; round < 8 && seen !== timers; round += 1) {
      seen = timers;
      await new Promise((done) => setTimer(done));
    }
  };
}

// Waits for the effects of what the page has rendered. A document that is being left has none.
export const effectsDone = (page) => page.evaluate(() => globalThis.effectsDone()).catch(() => {});

// A key goes to whatever has the focus, so Playwright waits for nothing around it.
function pressAtRest(page) {
  const press = page.keyboard.press.bind(page.keyboard);
  page.keyboard.press = async (key, options) => {
    await effectsDone(page);
    await press(key, options);
    await effectsDone(page);
  };
}

// Has a page wait so many milliseconds more before each frame, except while it replays a link: that work is
// done in frames, and a test waits for it.
function drawLess(ms) {
  const onNextFrame = requestAnimationFrame;
  const wanted = new Set();
  let last = 0;
  globalThis.requestAnimationFrame = (draw) => {
    last += 1;
    const number = last;
    wanted.add(number);
    const pass = (now) => wanted.delete(number) && draw(now);
    const isReplaying = document.querySelector(".travelling:not([hidden])");
    setTimeout(() => onNextFrame(pass), isReplaying ? 0 : ms);
    return number;
  };
  globalThis.cancelAnimationFrame = (number) => void wanted.delete(number);
}

// A list that fills with a page's errors as they come, refusals of the security policy included.
export function collectErrors(page) {
  const complaints = [];
  page.on("console", (message) => {
    if (message.type() === "error") {
      complaints.push(message.text());
    }
  });
  page.on("pageerror", (error) => complaints.push(String(error)));
  return complaints;
}

// Opens a page in a context of its own.
export async function open(browser, options = {}) {
  const context = await fresh(browser, options);
  const page = await context.newPage();
  return { page, complaints: collectErrors(page), close: () => context.close() };
}

let documents = 0;

// Opens a route in a new document. A change of the fragment alone would keep the one that is there.
export async function loadAnew(page, site, route) {
  documents += 1;
  await page.goto(`${site}?document=${documents}${route}`);
  await started(page);
}

// Waits until the app has taken the place of the loading screen.
export async function started(page) {
  const loading = '#loading, #static-page, .arriving [role="status"], [data-story-only]';
  await page.waitForFunction((it) => !document.querySelector(it) && globalThis.wasmBindings, loading);
}

// The pictures are drawn again for the new width, one frame after it is measured.
export async function resize(page, viewport) {
  await page.setViewportSize(viewport);
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

// Holds back the requests whose addresses match, until the returned function is called.
export async function hold(page, pattern) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

// Where an element is. Playwright finds it and measures it in two steps, and gives null if a redraw replaced it between.
export async function boxOf(locator) {
  for (;;) {
    const box = await locator.boundingBox();
    if (box) return box;
    await locator.waitFor();
  }
}
