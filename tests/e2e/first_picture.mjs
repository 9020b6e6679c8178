// `cargo xtask bench page`: the time from following a link to a lab's first picture, and until the lab is
// playable, with an empty cache on a slow line. Playable means that the app draws the story and its buttons lead from
// stop to stop; the other controls follow. A second visit opens Play, as a shortcut does, and ends when its first
// button works. It measures the labs whose slugs are given, or else all.
import { cases } from "./support/benchmark.mjs";
import { WITH_WORKER, launch, open, started } from "./support/chromium.mjs";

const site = process.env.FAULTLINE_URL;
// 1.6 Mbit/s down, 750 kbit/s up, and 150 ms for each request.
const LINE = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 };
const ROUNDS = 3;
const GOAL_MS = 2000;
const browser = await launch();

async function allLabs() {
  const { page, close } = await open(browser, WITH_WORKER);
  await page.goto(site);
  await started(page);
  await page.locator(".cards").first().waitFor();
  const links = await page.locator(".gallery a.card").evaluateAll((all) => all.map((a) => a.hash));
  await close();
  return new Set(links.map((link) => link.split(/[/?]/)[2]));
}

// Runs in the page, and notes the frame in which the app draws its picture.
function watch() {
  // The static page has no blocking file, so its picture is painted in the first frame after it is parsed.
  let picture;
  const look = () => {
    if (document.querySelector("#static-lesson")) {
      setTimeout(() => (picture = performance.now()));
    } else {
      requestAnimationFrame(look);
    }
  };
  requestAnimationFrame(look);
  globalThis.firstPicture = new Promise((resolve) => {
    const note = () => {
      const files = performance.getEntries().filter((entry) => entry.transferSize > 0);
      const bytes = files.reduce((sum, file) => sum + file.transferSize, 0);
      resolve({ picture, ms: performance.now(), bytes, requests: files.length });
    };
    new MutationObserver((_, observer) => {
      if (document.querySelector("#app .fit svg")) {
        observer.disconnect();
        requestAnimationFrame(note);
      }
    }).observe(document, { childList: true, subtree: true });
  });
  globalThis.allControls = new Promise((resolve) => {
    new MutationObserver((_, observer) => {
      if (document.querySelector("#app .lab-page:not([data-story-only]) .fit svg")) {
        observer.disconnect();
        requestAnimationFrame(() => resolve(performance.now()));
      }
    }).observe(document, { childList: true, subtree: true, attributeFilter: ["data-story-only"] });
  });
}

async function onSlowLine() {
  const tab = await open(browser, { ...WITH_WORKER, everyFrame: true });
  const session = await tab.page.context().newCDPSession(tab.page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", LINE);
  return tab;
}

// Runs in the page, and presses the first button of Play in each frame, until that has taken effect.
// An editor has no steps, and counts once its player is there.
function pressFirstButton() {
  globalThis.pressed = new Promise((resolve) => {
    const press = () => {
      const step = document.querySelector("#app [data-step=use]");
      const isEditor = !step && document.querySelector("#app .lab[data-tab=play] .transport");
      if (isEditor || step?.matches("[data-done], [data-begun]")) {
        resolve(performance.now());
      } else {
        step?.querySelector("button:not(.switch *)")?.click();
        requestAnimationFrame(press);
      }
    };
    requestAnimationFrame(press);
  });
}

async function visitPlay(slug) {
  const { page, close } = await onSlowLine();
  await page.addInitScript(pressFirstButton);
  await page.goto(`${site}lab/${slug}/#/lab/${slug}?tab=play`);
  await started(page);
  const ms = await page.evaluate(() => globalThis.pressed);
  await close();
  return ms;
}

async function visit(slug) {
  const { page, close } = await onSlowLine();
  await page.addInitScript(watch);
  await page.goto(`${site}lab/${slug}/`);
  await page.locator("#app .fit svg").first().waitFor();
  const measured = await page.evaluate(async () => ({
    ...(await globalThis.firstPicture),
    controls: await globalThis.allControls,
  }));
  await close();
  return measured;
}

console.log(`The median of ${ROUNDS} visits, to the first picture, until the lab is playable, to all controls, and to Play's first button:`);
const missed = [];
for (const slug of process.argv.length > 2 ? process.argv.slice(2) : cases(await allLabs())) {
  const visits = [];
  while (visits.length < ROUNDS) {
    visits.push({ ...(await visit(slug)), play: await visitPlay(slug) });
  }
  const median = (key) => visits.map((visit) => visit[key]).sort((a, b) => a - b)[(ROUNDS - 1) / 2];
  const times = ["picture", "ms", "controls", "play"].map((key) => `${(median(key) / 1000).toFixed(2)} s`).join("  ");
  console.log(`${times}  playable after ${Math.round(median("bytes") / 1000)} KB in ${median("requests")} requests  ${slug}`);
  if (median("ms") > GOAL_MS) {
    missed.push(slug);
  }
}
console.log(`Not playable within ${GOAL_MS / 1000} s: ${missed.join(", ") || "none"}`);
await browser.close();
