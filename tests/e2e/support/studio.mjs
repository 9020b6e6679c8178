// Films a stop of a story on a clock of its own, so that a slow machine sees the same frames as a fast one.
import { fresh, started } from "./chromium.mjs";

const TICK_MS = 50;
// A stop that has not ended by then is filmed no further.
const FILM_MS_MAX = 60_000;
// Transitions go on for so long after a stop's last step.
const SETTLE_MS = 1600;

// Runs in the page: its clock, its frames and its CSS transitions go on only in `nextFrame`.
function takeOverTime() {
  const wanted = new Map();
  const ages = new WeakMap();
  let [now, last] = [0, 0];
  performance.now = () => now;
  globalThis.requestAnimationFrame = (draw) => {
    last += 1;
    wanted.set(last, draw);
    return last;
  };
  globalThis.cancelAnimationFrame = (number) => void wanted.delete(number);
  globalThis.nextFrame = async (ms) => {
    now += ms;
    // A film does what the stop waits for.
    if (globalThis.isFilmed) {
      document.querySelector(".guide[data-waiting] .go")?.click();
    }
    const draws = [...wanted.values()];
    wanted.clear();
    draws.forEach((draw) => draw(now));
    // Yew draws at once, or after a timer of its own.
    await new Promise((resolve) => setTimeout(() => setTimeout(resolve)));
    for (const animation of document.getAnimations()) {
      ages.set(animation, (ages.get(animation) ?? -ms) + ms);
      animation.pause();
      animation.currentTime = ages.get(animation);
      if (ages.get(animation) >= animation.effect.getComputedTiming().endTime) {
        animation.finish();
      }
    }
  };
}

// Runs in the page: plays the stop to its end. Returns the instants at which the picture changed, and remarks on
// labels that cover each other or jump.
async function survey([tickMs, mostMs, settleMs]) {
  const stage = document.querySelector(".stage .fit");
  const jumpPx = stage.clientWidth / 8;
  const [changes, remarks] = [[], new Map()];
  const remark = (what, ms) => remarks.set(what, [remarks.get(what)?.[0] ?? ms, ms]);
  const isSeen = ([text, { words, box }]) =>
    words && box.width > 0 && text.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const measure = (text) => [text, { words: text.textContent.trim(), box: text.getBoundingClientRect() }];
  const covers = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > Math.min(a.height, b.height) / 3;
  let [before, drawn, end] = [new Map(), "", mostMs];
  for (let ms = 0; ms <= end; ms += tickMs) {
    await globalThis.nextFrame(tickMs);
    const labels = [...stage.querySelectorAll("text")].map(measure).filter(isSeen);
    labels.forEach(([text, { words, box }], nth) => {
      const was = before.get(text);
      const isUnique = labels.every(([other, it]) => other === text || it.words !== words);
      if (was?.words === words && isUnique && Math.hypot(box.x - was.box.x, box.y - was.box.y) > jumpPx) {
        remark(`“${words}” jumps`, ms);
      }
      const covered = labels.slice(0, nth).filter(([, it]) => covers(box, it.box));
      covered.forEach(([, it]) => remark(`“${words}” covers “${it.words}”`, ms));
    });
    before = new Map(labels);
    const markup = stage.innerHTML;
    if (markup !== drawn || stage.getAnimations({ subtree: true }).some((it) => it.playState === "paused")) {
      changes.push(ms);
    }
    drawn = markup;
    if (!document.querySelector(".guide[data-underway]")) {
      end = Math.min(end, ms + settleMs);
    }
  }
  const seconds = (span) => [...new Set(span)].map((ms) => (ms / 1000).toFixed(2)).join(" to ");
  return { changes, end, remarks: [...remarks].map(([what, span]) => `${seconds(span)} s: ${what}`) };
}

// Lets so many milliseconds pass in the page.
export function playFor(page, ms) {
  const play = async ([ticks, tickMs]) => {
    for (let tick = 0; tick < ticks; tick += 1) {
      await globalThis.nextFrame(tickMs);
    }
  };
  return page.evaluate(play, [ms / TICK_MS, TICK_MS]);
}

// Waits without a frame of the page.
export const until = (page, holds, argument) => page.waitForFunction(holds, argument, { polling: 20 });

// Opens a lab's route at its first frame.
export async function openRoute(page, route) {
  const follow = (route) => page.evaluate((route) => void (location.hash = route), route);
  await follow("#/nowhere");
  await until(page, () => !document.querySelector(".stage"));
  await follow(route);
  await until(page, () => document.querySelector(".lab-page:not([data-story-only]) .stage .fit svg")).catch(() => {
    throw new Error(`${route} shows no lab; \`faultline labs\` lists them`);
  });
}

// Opens a stop at its first frame.
export const rewind = (page, slug, stop) => openRoute(page, `#/lab/${slug}?story=${stop}`);

// A page in which stops can be filmed.
export async function openStudio(browser, site, viewport) {
  const context = await fresh(browser, { viewport, everyFrame: true });
  context.setDefaultTimeout(30_000);
  const page = await context.newPage();
  await page.goto(`${site}#/nowhere`);
  await started(page);
  await page.evaluate(takeOverTime);
  return page;
}

// At most `count` frames of a stop, spread evenly over the time in which its picture changes, and its last frame.
export async function filmStop(page, slug, stop, count) {
  await page.evaluate(() => void (globalThis.isFilmed = true));
  await rewind(page, slug, stop);
  const { changes, end, remarks } = await page.evaluate(survey, [TICK_MS, FILM_MS_MAX, SETTLE_MS]);
  const spread = Array.from({ length: count - 1 }, (_, nth) => changes[Math.floor((nth * changes.length) / (count - 1))]);
  await rewind(page, slug, stop);
  const { clip, stops } = await page.evaluate(() => {
    const { x, y, width, height } = document.querySelector(".stage").getBoundingClientRect();
    return {
      clip: { x, y, width, height, scale: 1 },
      stops: Number(document.querySelector(".guide > h2").textContent.match(/\d+$/)),
    };
  });
  const camera = await page.context().newCDPSession(page);
  const frames = [];
  for (const ms of new Set([...spread, end])) {
    await playFor(page, ms - (frames.at(-1)?.ms ?? -TICK_MS));
    const { data } = await camera.send("Page.captureScreenshot", { format: "jpeg", quality: 85, clip });
    frames.push({ ms, source: `data:image/jpeg;base64,${data}` });
  }
  await camera.detach();
  return { sentence: await page.locator(".guide .said").textContent(), stops, frames, remarks };
}
