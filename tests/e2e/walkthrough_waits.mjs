// A part of `cargo xtask bench page`: the seconds from a press in a walkthrough to its result. With motion the run
// plays first. A phone gets a quarter of the CPU, and presses without reading.
import { cases } from "./support/benchmark.mjs";
import { launch, open } from "./support/chromium.mjs";
import { PROBLEMS } from "./support/interview.mjs";
import { choose, inPhase } from "./support/walkthrough.mjs";

const browser = await launch();

async function seconds(action) {
  const begun = performance.now();
  await action();
  return (performance.now() - begun) / 1000;
}

// The wait of each guess and each choice, in the first so many steps.
async function waits(key, steps, { rate, ...options }) {
  const { page, close } = await open(browser, { everyFrame: true, ...options });
  await page.goto(`${process.env.FAULTLINE_URL}#/interview/learn/${key}`);
  await inPhase(page, "guess");
  await (await page.context().newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate });
  const all = [];
  for (const step of (await page.locator(".walk-place a").all()).slice(0, steps)) {
    await step.press("Enter");
    await page.getByRole("button", { name: "Run it without a guess" }).press("Enter");
    all.push(await seconds(() => inPhase(page, "choose")));
    for (const label of await page.locator(".walk-options b").allInnerTexts()) {
      all.push(await seconds(() => choose(page, label)));
    }
  }
  await close();
  return `at most ${Math.max(...all).toFixed(1)} s in ${all.length} runs`;
}

for (const key of cases(PROBLEMS)) {
  const still = await waits(key, Infinity, { rate: 1, reducedMotion: "reduce" });
  const phone = await waits(key, 1, { rate: 4, reducedMotion: "no-preference", viewport: { width: 390, height: 844 } });
  console.log(`${key}: without motion ${still}; the first step on a phone ${phone}`);
}
await browser.close();
