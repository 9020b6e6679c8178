// Takes the pictures that stand in the repository, of the page as it is: each lab's link preview, the ring and the
// briefs of the ways in, the animation of the README, and the pictures of the docs. `cargo xtask pictures` builds the
// site, serves it and runs this. Arguments choose among them by the start of their paths, as in `docs/`,
// `static/cards` or `static/previews/saga`.
import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { animation } from "./support/animation.mjs";
import { linkTo } from "./support/board.mjs";
import { boxOf, launch, open, started } from "./support/chromium.mjs";
import { openModelAnswer, sizeIt } from "./support/interview.mjs";
import { openLab } from "./support/lab.mjs";

// A preview is fetched by others for every link that is shared, so it is kept small.
const PREVIEW = { viewport: { width: 1200, height: 630 }, quality: 70, limit: 110_000 };
const DOCS = { viewport: { width: 1280, height: 800 }, limit: 250_000 };
const PICTURES = [
  { path: "static/preview.jpg", ...PREVIEW, show: story("hash-ring", 4) },
  { path: "docs/check.png", ...DOCS, show: counterexample },
  { path: "docs/cdn.png", ...DOCS, show: story("cdn", 2) },
  { path: "docs/chat.png", ...DOCS, show: chat },
  { path: "docs/whiteboard.png", ...DOCS, show: judgedDesign },
  { path: "docs/board.png", ...DOCS, show: retryStorm },
  { path: "docs/review.png", ...DOCS, viewport: { width: 1280, height: 860 }, show: reviewedDesign },
  { path: "docs/interview.png", ...DOCS, show: sizedFeed },
  { path: "docs/walkthrough.png", ...DOCS, show: addedCache },
  { path: "docs/scripts.png", ...DOCS, show: refutedScript },
  { path: "docs/on-call.png", ...DOCS, show: incident },
];

function story(slug, stop) {
  return async (page) => {
    await page.goto(`${process.env.FAULTLINE_URL}#/lab/${slug}?story=${stop}`);
    await page.locator(".guide[data-look]").waitFor();
  };
}

async function counterexample(page) {
  await page.goto(`${process.env.FAULTLINE_URL}#/lab/failover?tab=check`);
  await page.locator(".stage-heading p.tone-lost").waitFor();
}

// The picture follows a verdict, and has a run to replay first.
async function settled(page) {
  await page.waitForTimeout(1000);
  await page.locator(".travelling").waitFor({ state: "hidden" });
  await page.locator("#app main:not([data-working])").waitFor();
}

async function judgedDesign(page) {
  await openLab(page, process.env.FAULTLINE_URL, "example=tickets&task=tickets", "whiteboard");
  await page.locator(".board-main > button.go").click();
  await page.locator(".board-reasons").waitFor();
  await page.getByRole("button", { name: "Play again" }).waitFor({ timeout: 120_000 });
  await settled(page);
}

async function retryStorm(page) {
  const text = readFileSync(new URL("crates/design/catalog/designs/systems/retry.toml", root));
  await page.goto(`${process.env.FAULTLINE_URL}#/board?${linkTo(text)}&live=1~1200:300~800:100&at=45000`);
  await page.getByRole("timer").filter({ hasText: "0:45" }).waitFor();
  await page.getByRole("button", { name: /^db,/ }).click();
}

async function reviewedDesign(page) {
  const text = readFileSync(new URL("examples/shop.toml", root));
  await page.goto(`${process.env.FAULTLINE_URL}#/board?${linkTo(text)}&review`);
  await page.locator(".review[data-done]").waitFor({ timeout: 300_000 });
  await page.getByRole("button", { name: /Cascading failure/ }).first().click();
  await page.locator(".review-stage:not([data-behind]) .review-fixed").waitFor({ state: "attached" });
}

async function sizedFeed(page) {
  await openModelAnswer(page, "feed");
  await sizeIt(page);
}

async function addedCache(page) {
  await page.goto(`${process.env.FAULTLINE_URL}#/interview/learn/short-links?step=reads&guess=db&choice=cache`);
  await page.locator(".walk[data-phase=result] .review-stage:not([data-behind])").waitFor();
}

async function refutedScript(page) {
  await openLab(page, process.env.FAULTLINE_URL, "task=unique-ids", "own-protocol");
  await page.locator(".pce-line").first().waitFor();
  await page.locator(".script-check > button").click();
  await page.locator(".script-answer").waitFor();
  await page.locator(".op-servers").waitFor();
  await settled(page);
}

async function incident(page) {
  await page.goto(`${process.env.FAULTLINE_URL}#/lab/on-call/square-2017?at=60`);
  await page.getByRole("button", { name: "Inspect auth" }).click();
  await page.locator("main:not([data-working]) .wb-diagram").first().waitFor();
}

async function chat(page) {
  await page.goto(`${process.env.FAULTLINE_URL}#/lab/chat?real=lobby`);
  await started(page);
  await page.getByRole("button", { name: /^Add / }).click();
  const boxes = page.locator(".real textarea");
  await boxes.nth(1).waitFor();
  const said = [
    "Does the order survive when both of us speak at once?",
    "It does: the room gives every message its offset.",
    "And if I lose my connection?",
    "You resume from your offset, and miss nothing.",
  ];
  for (const [index, text] of said.entries()) {
    await boxes.nth(index % 2).fill(text);
    await boxes.nth(index % 2).press("Enter");
    await page.getByText(text).nth(1).waitFor();
  }
}

// Covers the window with a card's sketch, and its words beside it.
function enlarge(card) {
  const part = (text, cssText) => Object.assign(document.createElement("div"), { textContent: text, style: cssText });
  const cover = part("", "position: fixed; inset: 0; z-index: 9; display: flex; background: var(--sheet)");
  const words = part("", "flex: none; width: 372px; padding: 44px 32px; background: var(--paper); line-height: 1.25");
  words.append(
    document.querySelector(".brand").cloneNode(true),
    part(card.querySelector(":scope > b").textContent, "margin: 56px 0 24px; font-size: 40px; font-weight: 650"),
    part(card.querySelector(":scope > span").firstChild.textContent, "color: var(--soft); font-size: 23px"),
  );
  const picture = card.querySelector(".thumb").cloneNode(true);
  // A sketch is drawn up to its edges.
  picture.style = "flex: 1; aspect-ratio: auto; margin: 48px; border: 0; border-radius: 0";
  picture.querySelector(".sketch").style.padding = "0";
  cover.id = "cover";
  cover.append(words, picture);
  document.body.append(cover);
}

// The preview of each lab is made of its card.
async function previews() {
  const { page, close } = await open(browser, { viewport: PREVIEW.viewport, colorScheme: "light", reducedMotion: "reduce" });
  const session = await page.context().newCDPSession(page);
  await page.goto(process.env.FAULTLINE_URL);
  await page.locator(".cards").first().waitFor();
  for (const card of await page.locator(".gallery a.card").all()) {
    const path = `static/previews/${(await card.getAttribute("href")).split(/[/?]/)[2]}.jpg`;
    if (!isWanted({ path })) {
      continue;
    }
    await card.evaluate(enlarge);
    await page.locator("#cover .sketch").evaluate((image) => image.decode());
    const { data } = await session.send("Page.captureScreenshot", { format: "jpeg", quality: PREVIEW.quality });
    writeFileSync(new URL(path, root), data, "base64");
    await page.locator("#cover").evaluate((cover) => cover.remove());
  }
  await close();
}

// The ring of the front page until it can be touched, and the board of each brief in the plan.
async function waysIn(colorScheme) {
  const { page, close } = await open(browser, { viewport: DOCS.viewport, colorScheme, reducedMotion: "reduce" });
  const session = await page.context().newCDPSession(page);
  const take = async (name, box, scale) => {
    const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: 70, clip: { ...box, scale } });
    writeFileSync(new URL(`static/cards/${name}-${colorScheme}.webp`, root), data, "base64");
  };
  await page.goto(process.env.FAULTLINE_URL);
  await page.locator(".start figcaption").evaluate((caption) => void (caption.hidden = true));
  await take("start", await boxOf(page.locator(".start svg")), 1.5);
  await page.goto(`${process.env.FAULTLINE_URL}#/interview`);
  await page.locator(".plan").waitFor();
  for (const address of await page.locator("a:has(.brief)").evaluateAll((links) => links.map((link) => link.href))) {
    await page.goto(`${process.env.FAULTLINE_URL}#/nowhere`);
    await page.goto(address);
    await page.locator(".wb-time").waitFor();
    await page.locator("main:not([data-working])").waitFor();
    const { x, y, width, height } = await boxOf(page.locator(".wb-diagram"));
    const board = { x: x - 8, y: y - 2, width: width + 16, height: height + 4 };
    await take(`brief-${address.split(/[=/]/).at(-1)}`, board, 400 / board.width);
  }
  await close();
}

// The preview of each outage is its first screen.
async function outages() {
  const { page, close } = await open(browser, { viewport: PREVIEW.viewport, colorScheme: "light" });
  const list = `${process.env.FAULTLINE_URL}#/lab/on-call`;
  await page.goto(list);
  await page.locator(".oc-cards").waitFor();
  for (const address of [list, ...(await page.locator("a.card").evaluateAll((links) => links.map((link) => link.href)))]) {
    await page.goto("about:blank");
    await page.goto(address);
    await page.locator("main:not([data-working]) .wb-diagram").first().waitFor();
    const path = `static/previews/${address.split("/lab/")[1].replace("/", "-")}.jpg`;
    await page.screenshot({ path: fileURLToPath(new URL(path, root)), quality: PREVIEW.quality });
    checkSize(path, PREVIEW.limit);
  }
  await close();
}

function checkSize(path, limit) {
  const { size } = statSync(new URL(path, root));
  if (size > limit) {
    throw new Error(`${path} has ${size} bytes; it may have ${limit}`);
  }
  console.log(`wrote ${path}, ${size} bytes`);
}

const root = new URL("../../", import.meta.url);
mkdirSync(new URL("static/previews/", root), { recursive: true });
const wanted = process.argv.slice(2);
const isWanted = ({ path }) => wanted.length === 0 || wanted.some((start) => path.startsWith(start));
const browser = await launch();
try {
  if (isWanted({ path: "docs/playground.gif" })) {
    writeFileSync(new URL("docs/playground.gif", root), await animation(browser, process.env.FAULTLINE_URL));
    checkSize("docs/playground.gif", 1_000_000);
  }
  if (isWanted({ path: "static/cards/" })) {
    await waysIn("light");
    await waysIn("dark");
  }
  await previews();
  if (isWanted({ path: "static/previews/on-call" })) {
    await outages();
  }
  for (const { path, viewport, quality, limit, show } of PICTURES.filter(isWanted)) {
    const { page, close } = await open(browser, { viewport, colorScheme: "light", reducedMotion: "reduce" });
    await show(page);
    const file = fileURLToPath(new URL(path, root));
    await page.screenshot({ path: file, quality });
    await close();
    checkSize(path, limit);
  }
} finally {
  await browser.close();
}
