// The animation of the README: two-phase commit is used, broken, fixed and checked. The page runs on the studio's clock.
import gifenc from "gifenc";
import { PNG } from "pngjs";

import { openRoute, openStudio, playFor, until } from "./studio.mjs";

// In a lower window, the step after a choice covers the end of its sentence.
const SIZE = { width: 1120, height: 780 };
// More colours would only smooth the letters' edges, and make the file larger.
const COLOURS = 64;
// The colour of the pixels that are as in the frame before.
const UNCHANGED = COLOURS - 1;
const GLIDE = { frames: 10, delay: 40 };
// A request is shown a little faster than the page plays it, so that the sentences get most of the time.
const REQUEST = { playedMs: 200, delay: 110 };

// Runs in the page. A screenshot has no pointer, so this draws one that follows the mouse.
function drawPointer() {
  const pointer = document.createElement("div");
  pointer.style = "position: fixed; z-index: 99; pointer-events: none; translate: -24px -24px";
  pointer.innerHTML = `<svg width="56" height="56" viewBox="-24 -24 56 56">
    <circle r="20" fill="#fff6" stroke="#111" stroke-width="2" visibility="hidden"/>
    <path d="M0 0v24l6-5.5 4.5 10 4.5-2-4.5-10h8z" fill="#111" stroke="#fff" stroke-width="2"/></svg>`;
  document.body.append(pointer);
  const follow = ({ x, y, buttons }) => {
    Object.assign(pointer.style, { left: `${x}px`, top: `${y}px` });
    pointer.querySelector("circle").setAttribute("visibility", buttons ? "visible" : "hidden");
  };
  ["pointermove", "pointerdown", "pointerup"].forEach((type) => addEventListener(type, follow, true));
}

// Plays the four steps. `shoot` takes a frame that stands for so many milliseconds.
async function perform(page, shoot) {
  const has = (selector) => page.evaluate((it) => document.querySelector(it) !== null, selector);
  let mouse = { x: 330, y: 330 };

  async function press(step, hasText = "") {
    await until(page, (it) => document.querySelector(it), `[data-step=${step}] button:not(.unfold)`);
    const box = await page.locator(`[data-step=${step}] button`, { hasText }).first().boundingBox();
    // The pointer rests in a corner of the button, where it covers no word.
    const [from, to] = [mouse, { x: box.x + box.width - 8, y: box.y + box.height - 8 }];
    for (let frame = 1; frame <= GLIDE.frames; frame += 1) {
      const share = Math.sin((frame / GLIDE.frames) * (Math.PI / 2));
      mouse = { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
      await page.mouse.move(mouse.x, mouse.y);
      await shoot(GLIDE.delay);
    }
    await page.mouse.down();
    await shoot(400);
    await page.mouse.up();
  }

  async function request(step, readingMs, hasText) {
    await press(step, hasText);
    await until(page, (it) => document.querySelector(it), `[data-step=${step}]:is([data-done], :has([aria-pressed=true]))`);
    while (await has(".transport [aria-label=Pause]")) {
      await playFor(page, REQUEST.playedMs);
      await shoot(REQUEST.delay);
    }
    await playFor(page, 600);
    await shoot(readingMs);
  }

  await openRoute(page, "#/lab/two-phase-commit?tab=play");
  await page.evaluate(drawPointer);
  await page.mouse.move(mouse.x, mouse.y);
  await playFor(page, 500);
  await shoot(1100);
  await request("use", 3500);
  await request("break", 5500);
  await request("fix", 4500, /timeout/);
  await press("prove");
  // The search takes real time, so the next frame is the end of its counterexample.
  await until(page, () => document.querySelector(".verdict p"));
  while (!(await has(".stage-heading p.tone-lost"))) {
    await playFor(page, 500);
  }
  await playFor(page, 600);
  await shoot(4000);
}

// The bytes of the GIF.
export async function animation(browser, site) {
  const [page, frames] = [await openStudio(browser, site, SIZE), []];
  await page.evaluate(() => void (globalThis.keepsFolds = true));
  const camera = await page.context().newCDPSession(page);
  await perform(page, async (delay) => {
    const { data } = await camera.send("Page.captureScreenshot");
    frames.push({ delay, pixels: new Uint8Array(PNG.sync.read(Buffer.from(data, "base64")).data) });
  });
  await page.context().close();
  const samples = Buffer.concat(frames.filter((frame) => frame.delay > 1000).map((frame) => frame.pixels));
  const colours = gifenc.quantize(new Uint8Array(samples), UNCHANGED);
  const palette = Array.from({ length: COLOURS }, (_, nth) => colours[nth] ?? [0, 0, 0]);
  const gif = gifenc.GIFEncoder();
  let before;
  for (const { delay, pixels } of frames) {
    const now = gifenc.applyPalette(pixels, colours);
    const changed = now.map((colour, at) => (before?.[at] === colour ? UNCHANGED : colour));
    const options = { delay, dispose: 1, transparent: true, transparentIndex: UNCHANGED, colorDepth: Math.log2(COLOURS) };
    gif.writeFrame(changed, SIZE.width, SIZE.height, before ? options : { ...options, palette });
    before = now;
  }
  gif.finish();
  return gif.bytes();
}
