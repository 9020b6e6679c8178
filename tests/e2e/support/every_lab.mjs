// One visit of each lab, for all its checks. The released site loads it offline, through the lab's static page.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { cable } from "./cable.mjs";
import { WITH_WORKER, launch, loadAnew, open, started } from "./chromium.mjs";
import { chosenLabs, follow } from "./lab.mjs";
import { SCREENS, checkScreen } from "./lab_screens.mjs";
import { checkOwnExperiment, checkTabs } from "./lab_tabs.mjs";

const { FAULTLINE_URL, FAULTLINE_SITE } = process.env;
const isRelease = existsSync(join(FAULTLINE_SITE, ".chunks.json"));
let [browser, page, complaints, line] = [];

// Runs in each new document: empties the storage, and notes what the page shows before the app has run.
function beforeApp() {
  [localStorage, sessionStorage].forEach((storage) => storage.clear());
  const isVisible = (part) => part.checkVisibility({ visibilityProperty: true }) && part.getBoundingClientRect().height > 0;
  const visible = (selector) => [...document.querySelectorAll(`:is(#static-page, #static-lesson) ${selector}`)].filter(isVisible);
  document.addEventListener("readystatechange", () => {
    globalThis.staticPage ??= {
      title: document.title,
      preview: document.querySelector('[property="og:title"]')?.content,
      pictures: visible(".fit svg").length,
      headings: visible(":is(h2, h3)").map((heading) => heading.textContent),
    };
  });
}

// All labs share one tab, which has compiled the app and axe already.
async function openTab() {
  [browser, line] = await Promise.all([launch(), cable(FAULTLINE_URL)]);
  ({ page, complaints } = await open(browser, { reducedMotion: "reduce", ...(isRelease && WITH_WORKER) }));
  await page.addInitScript(beforeApp);
  if (isRelease) {
    await page.goto(line.site);
    await page.getByRole("button", { name: "Keep all labs offline" }).click();
    await page.getByText("All labs open offline").waitFor();
    // The browser's own cache would hide a file that was not kept.
    await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  }
}

async function loadOffline({ slug, title }) {
  line.pullOut();
  try {
    await page.goto(`${line.site}lab/${slug}/`);
    await started(page);
    await page.locator("#app .fit svg").first().waitFor();
  } finally {
    line.plugIn();
  }
  const shown = await page.evaluate(() => globalThis.staticPage);
  assert.ok(shown.title.startsWith(`${title}: `) && shown.preview.startsWith(title), JSON.stringify(shown));
  assert.ok(shown.pictures > 0 && shown.headings.includes("In an interview"), JSON.stringify(shown));
}

// A part of a visit, on a screen.
function part(name, { width, height, colorScheme }, check) {
  test(name, async (t) => {
    complaints.length = 0;
    await page.mouse.move(0, 0);
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await check((note) => t.diagnostic(note));
    assert.deepEqual(complaints, []);
  });
}

// Defines the tests of one half of the labs. Each half has a file, so that they run side by side.
export function visitLabs(half) {
  const visited = chosenLabs().filter((_, at) => at % 2 === half);
  before(() => visited.length > 0 && openTab());
  after(() => browser?.close());
  for (const [nth, lab] of visited.entries()) {
    const { slug } = lab;
    const load = () => (isRelease ? loadOffline(lab) : loadAnew(page, line.site, `#/lab/${slug}`));
    // The screens take turns to load the document.
    for (const [turn, screen] of (nth % 2 ? SCREENS.toReversed() : SCREENS).entries()) {
      part(`${slug} at ${screen.width} pixels: story, stage, controls, axe`, screen, async (note) => {
        await (turn === 0 ? load() : follow(page, `#/lab/${slug}`));
        note(await checkScreen(page, slug, screen));
      });
    }
    part(`${slug}: its card opens the story, each view opens on its answer, an own experiment runs`, SCREENS[0], async (note) => {
      await checkTabs(page, lab, note);
      await checkOwnExperiment(page, slug);
    });
  }
}
