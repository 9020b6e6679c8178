// `cargo xtask bench page`, third part: the frames of the page and the work of its own thread, while a lab plays
// and while workers take every core; and what the panels for real measure.
import { launch, open } from "./support/chromium.mjs";
import { done, openMany, run } from "./support/experiments.mjs";
import { openLab, openServers, preset, tab } from "./support/lab.mjs";
import { searchWithoutEnd } from "./support/searches.mjs";

const site = process.env.FAULTLINE_URL;
const WINDOW_MS = 3_000;

// Runs in the page for so many milliseconds.
async function framesPerSecond(ms) {
  const begun = performance.now();
  let frames = 0;
  for (; performance.now() - begun < ms; frames += 1) {
    await new Promise(requestAnimationFrame);
  }
  return (frames * 1000) / (performance.now() - begun);
}

// The frames, and the share of the time that the page's own thread works, by processor time.
async function load(page) {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const worked = async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return metrics.find(({ name }) => name === "TaskDuration").value;
  };
  const [before, begun] = [await worked(), Date.now()];
  const frames = await page.evaluate(framesPerSecond, WINDOW_MS);
  const share = ((await worked()) - before) / ((Date.now() - begun) / 1000);
  await session.detach();
  return `${frames.toFixed(0)} frames/s, the page's thread works ${(share * 100).toFixed(1)} % of the time`;
}

// The rows of a table, each on a line.
async function lines(rows) {
  const texts = await rows.allInnerTexts();
  return texts.map((text) => `\n  ${text.replace(/\s+/g, " ")}`).join("");
}

const CASES = {
  async "seven nodes and their messages"(page) {
    await openServers(page, site, "services=5&cooperative=on&order-every=100&at-once=4&riders=8&dishes=4&seed=7");
    await page.locator(".net .message").nth(4).waitFor();
    return load(page);
  },
  async "a run with its space-time diagram"(page) {
    await openServers(page, site);
    await preset(page, "Crashes and recovery");
    for (let faster = 0; faster < 4; faster += 1) {
      await page.keyboard.press("]");
    }
    await page.locator(".space-time .message[role]").nth(23).waitFor({ state: "attached" });
    const shown = await load(page);
    await tab(page, "Lesson");
    return `${shown}\n  behind the lesson: ${await load(page)}`;
  },
  async "during a search"(page) {
    await searchWithoutEnd(page, site);
    return load(page);
  },
  async "during many runs"(page) {
    await openMany(page, "runs:100000");
    await run(page);
    await page.waitForFunction(() => document.querySelector(".many-progress progress")?.value > 0);
    return load(page);
  },
  async "runs of a thousand steps"(page) {
    await openMany(page, "runs:10000,unjudged,length:0:-:1000");
    await run(page);
    await done(page);
    return page.locator(".many-progress p").innerText();
  },
  async "items together, items a second through the ring and by messages, and their ratio"(page) {
    await openLab(page, site, "", "blocking-queue");
    await tab(page, "For real");
    const panel = page.locator(".queue-real");
    for (const side of ["Producers", "Consumers"]) {
      await panel.locator("label", { hasText: side }).locator("select").selectOption("1");
    }
    await panel.getByRole("button", { name: "Compare with messages" }).click();
    await panel.getByText("The comparison is finished").waitFor();
    return lines(panel.locator("section", { hasText: "Compared with messages" }).locator("tbody tr"));
  },
  async "a job on the page and on workers"(page) {
    await openLab(page, site, "", "threads");
    await tab(page, "For real");
    const panel = page.locator(".threads-real");
    await panel.getByRole("button", { name: "Measure" }).click();
    await panel.getByRole("status").filter({ hasText: /^Compared with/ }).waitFor();
    return lines(panel.locator(".threads-table tr"));
  },
};

const browser = await launch();
for (const [name, measure] of Object.entries(CASES)) {
  const { page, close } = await open(browser, { everyFrame: true });
  console.log(`${name}: ${await measure(page)}`);
  await close();
}
await browser.close();
