// A part of `cargo xtask bench page`: the frames a second while a design plays, at rest and with a part in the hand.
// The peer is an empty page, which has the screen's own rate.
import { carry, linkTo } from "./support/board.mjs";
import { launch, open } from "./support/chromium.mjs";
import { openLab } from "./support/lab.mjs";

const SECONDS = 4;
const TIERS = Array.from({ length: 9 }, (_, nth) => nth);
const LARGE = [
  'format = 1\nparts.api.kind = "service"\nparts.hot.kind = "cache"\nflows.visit = { to = "api.go", rate = 200 }',
  `endpoints.api.go = [[${TIERS.map((nth) => `"call s${nth}.go"`)}]]`,
  ...TIERS.map((nth) => `parts.s${nth}.kind = "service"\nparts.db${nth}.kind = "store"\ndata.d${nth}.keys = 9000`),
  ...TIERS.map((nth) => `endpoints.s${nth}.go = ["work 1ms", "read d${nth} from hot else db${nth}"]`),
].join("\n");

// Counts frames. In each the pointer moves, which drags what the mouse holds.
async function rate(seconds) {
  let frames = 0;
  for (const end = performance.now() + seconds * 1000; performance.now() < end; frames += 1) {
    await new Promise(requestAnimationFrame);
    const place = { pointerId: 1, clientX: 800 + 150 * Math.cos(frames / 20), clientY: 280 + 120 * Math.sin(frames / 20) };
    document.querySelector(".wb-hotspots")?.dispatchEvent(new PointerEvent("pointermove", place));
  }
  return Math.round(frames / seconds);
}

const browser = await launch();
for (const [name, link] of [["the example", "example=example"], ["20 parts", linkTo(LARGE)]]) {
  const { page, close } = await open(browser, { everyFrame: true, viewport: { width: 1280, height: 800 } });
  const screen = await page.evaluate(rate, 1);
  await openLab(page, process.env.FAULTLINE_URL, `${link}&seed=1`, "whiteboard");
  await page.locator(".wb-board").waitFor();
  const resting = await page.evaluate(rate, SECONDS);
  await carry(page, "api,", [800, 200]);
  console.log(`${name}: ${await page.evaluate(rate, SECONDS)} frames a second in a drag, ${resting} at rest, ${screen} on an empty page`);
  await close();
}
await browser.close();
