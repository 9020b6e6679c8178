// `cargo xtask bench page`: the time from following a link to a lab's first picture, and until the lab is
// playable, with an empty cache on a slow line. It measures the labs
// whose slugs are given, or else all.
import { launch, open, started } from "./support/chromium.mjs";

const site = process.env.FAULTLINE_URL;
// 1.6 Mbit/s down, 750 kbit/s up, and 150 ms for each request.
const LINE = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 };
const ROUNDS = 3;
const browser = await launch();

async function allLabs() {
  const { page, close } = await open(browser);
  await page.goto(site);
  await started(page);
  const links = await page.locator('a[href^="#/lab/"]').evaluateAll((all) => all.map((a) => a.hash));
  await close();
  return new Set(links.map((link) => link.split(/[/?]/)[2]));
}

// Runs in the page, and notes the frame in which the app draws its picture.
function watch() {
  // The static page has no blocking file, so its picture is painted in the first frame after it is parsed.
  let picture;
  const look = () => {
    if (document.querySelector("#static-page article")) {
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
}

async function visit(slug) {
  const { page, close } = await open(browser, { everyFrame: true });
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", LINE);
  await page.addInitScript(watch);
  await page.goto(`${site}lab/${slug}/`);
  await page.locator("#app .fit svg").first().waitFor();
  const measured = await page.evaluate(() => globalThis.firstPicture);
  await close();
  return measured;
}

console.log(`The median of ${ROUNDS} visits, to the first picture and until the lab is playable:`);
for (const slug of process.argv.length > 2 ? process.argv.slice(2) : await allLabs()) {
  const visits = [];
  while (visits.length < ROUNDS) {
    visits.push(await visit(slug));
  }
  visits.sort((a, b) => a.ms - b.ms);
  const median = visits[(ROUNDS - 1) / 2];
  const pictures = visits.map(({ picture }) => picture).sort((a, b) => a - b);
  const times = [pictures[(ROUNDS - 1) / 2], median.ms].map((ms) => `${(ms / 1000).toFixed(2)} s`).join("  ");
  console.log(`${times}  ${Math.round(median.bytes / 1000)} KB in ${median.requests} requests  ${slug}`);
}
await browser.close();
