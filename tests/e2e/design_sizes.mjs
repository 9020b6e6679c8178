// A part of `cargo xtask bench page`: the seconds from a press on “Size it” to the end of its run, for each model answer.
import { cases } from "./support/benchmark.mjs";
import { launch, open } from "./support/chromium.mjs";
import { openModelAnswer, PROBLEMS, sizeIt } from "./support/interview.mjs";

const browser = await launch();
for (const key of cases(PROBLEMS)) {
  const { page, close } = await open(browser, { everyFrame: true });
  await openModelAnswer(page, key);
  const begun = performance.now();
  await sizeIt(page);
  const seconds = (performance.now() - begun) / 1000;
  console.log(`${key}: ${seconds.toFixed(1)} s.`, ...(await page.locator(".size-verdict :is(h3, small)").allTextContents()));
  await close();
}
await browser.close();
