// The animation of the README: a shard is dragged around the ring, and a database on the whiteboard is killed.
import gifenc from "gifenc";
import { PNG } from "pngjs";

import { boxOf } from "./chromium.mjs";
import { openStudio, playFor, rewind } from "./studio.mjs";

const SIZE = { width: 960, height: 560 };
// The colour of the pixels that are as in the frame before.
const UNCHANGED = 255;

// Plays both scenes. `shoot` takes a frame that stands for so many milliseconds.
async function perform(page, shoot) {
  await rewind(page, "hash-ring", 4);
  await playFor(page, 500);
  await shoot(1500);
  const [ring, shard] = await Promise.all([".arcs", ".drag-handle"].map((part) => boxOf(page.locator(part))));
  await page.mouse.move(shard.x + shard.width / 2, shard.y + shard.height / 2);
  await page.mouse.down();
  for (let turn = 0.32; turn < 0.96; turn += 0.02) {
    const [right, up] = [Math.sin, Math.cos].map((of) => of(2 * Math.PI * turn));
    await page.mouse.move(ring.x + (ring.width * (1 + right)) / 2, ring.y + (ring.height * (1 - up)) / 2);
    await shoot(130);
  }
  await page.mouse.up();
  await shoot(2000);

  await rewind(page, "whiteboard", 6);
  while (!(await page.locator(".guide-touch").count())) {
    await playFor(page, 500);
  }
  await shoot(2000);
  for (let press = 0; press < 2; press += 1) {
    await page.keyboard.press("ArrowRight");
    for (let frame = 0; frame < 24; frame += 1) {
      await playFor(page, press ? 400 : 100);
      await shoot(120);
    }
    await shoot(1500);
  }
}

// The bytes of the GIF.
export async function animation(browser, site) {
  const [page, frames] = [await openStudio(browser, site, SIZE), []];
  const camera = await page.context().newCDPSession(page);
  await perform(page, async (delay) => {
    const { data } = await camera.send("Page.captureScreenshot");
    frames.push({ delay, pixels: new Uint8Array(PNG.sync.read(Buffer.from(data, "base64")).data) });
  });
  await page.context().close();
  const samples = Buffer.concat(frames.filter((frame) => frame.delay > 1000).map((frame) => frame.pixels));
  const colours = gifenc.quantize(new Uint8Array(samples), UNCHANGED);
  const palette = Array.from({ length: 256 }, (_, nth) => colours[nth] ?? [0, 0, 0]);
  const gif = gifenc.GIFEncoder();
  let before;
  for (const { delay, pixels } of frames) {
    const now = gifenc.applyPalette(pixels, colours);
    const changed = now.map((colour, at) => (before?.[at] === colour ? UNCHANGED : colour));
    const options = { delay, dispose: 1, transparent: true, transparentIndex: UNCHANGED };
    gif.writeFrame(changed, SIZE.width, SIZE.height, before ? options : { ...options, palette });
    before = now;
  }
  gif.finish();
  return gif.bytes();
}
