// The path: the front page numbers the prototypes and counts the labs that are done, and a lab's end leads on.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, started } from "./support/chromium.mjs";
import { PROTOTYPES, cardOf } from "./support/front_page.mjs";
import { openLab, slugs, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const SCREENS = [{ width: 1280, height: 800 }, { width: 390, height: 844 }];

const link = (page, name) => page.getByRole("link", { name, exact: true });
const counted = (page, done) => page.getByText(new RegExp(`^${done} of ${slugs().length} done$`));

async function front(viewport, progress = {}) {
  const opened = await newTab({ reducedMotion: "reduce", viewport });
  await opened.page.goto(`${site}favicon.svg`);
  const stored = Object.entries(progress).map(([slug, done]) => [`faultline.progress.${slug}`, done]);
  await opened.page.evaluate((stored) => stored.forEach(([key, done]) => localStorage.setItem(key, done)), stored);
  await opened.page.goto(site);
  await started(opened.page);
  return opened;
}

async function assertInSight(locator) {
  const { y, height } = await boxOf(locator);
  assert.ok(y >= 0 && y + height <= locator.page().viewportSize().height, `${locator} is at ${y}`);
}

// Runs in the page: the height of a sketch's smallest label on the screen, in pixels.
async function smallestLabel(image) {
  const svg = new DOMParser().parseFromString(await (await fetch(image.src)).text(), "image/svg+xml");
  const sizes = [...svg.querySelectorAll("[font-size]")].map((it) => Number(it.getAttribute("font-size")));
  const [, , width, height] = svg.documentElement.getAttribute("viewBox").split(" ").map(Number);
  return Math.min(...sizes) * Math.min(image.width / width, image.height / height);
}

async function assertReadable(sketches, count) {
  await sketches.nth(count - 1).waitFor();
  for (const sketch of await sketches.all()) {
    await sketch.scrollIntoViewIfNeeded();
    await sketch.evaluate((image) => image.decode());
    const size = await sketch.evaluate(smallestLabel);
    assert.ok(size >= 11, `${await sketch.getAttribute("src")} has labels of ${size} px`);
  }
}

for (const viewport of SCREENS) {
  test(`a newcomer sees numbered prototypes and how many labs follow, and drags the ring, ${viewport.width} pixels wide`, async () => {
    const { page, complaints } = await front(viewport);
    const further = slugs().length - PROTOTYPES.length;
    await assertInSight(page.getByText(`8 prototypes; ${further} more labs follow.`));
    assert.equal(await page.locator(".chapter a.card").count(), further);
    assert.equal(await page.locator(".chapter:not(:has(a.card))").count(), 0);
    assert.equal(await link(page, /^Continue: /).count(), 0);
    for (const [nth, slug] of PROTOTYPES.entries()) {
      const card = page.getByRole("link", { name: new RegExp(`^${nth + 1} [A-Z]`) });
      assert.equal(await card.getAttribute("href"), `#/lab/${slug}`);
    }
    assert.equal(await link(page, "Run the job").getAttribute("href"), "#/lab/threads?tab=play");
    assert.equal(await link(page, "Send a message").getAttribute("href"), "#/lab/websocket?tab=play");

    const [handle, moved] = [page.locator(".start .drag-handle"), page.locator(".start .key.moved")];
    await assertInSight(handle);
    const before = await moved.allTextContents();
    const ring = await boxOf(page.locator(".start"));
    await handle.hover();
    await page.mouse.down();
    await page.mouse.move(ring.x + ring.width * 0.2, ring.y + ring.height * 0.25, { steps: 4 });
    await page.mouse.up();
    await moved.filter({ hasText: "ned" }).waitFor();
    assert.ok(!before.includes("ned"));
    assert.deepEqual(complaints, []);
  });

  test(`each card's sketch can be read, on the front page and in a search, ${viewport.width} pixels wide`, async () => {
    const { page, complaints } = await front(viewport);
    await assertReadable(page.locator(".sketch:visible"), slugs().length - 1);
    await page.getByLabel("Search the labs").fill("consistent hashing");
    await assertReadable(page.locator(".found .sketch"), 1);
    assert.deepEqual(complaints, []);
  });

  test(`a returning visitor continues with the first prototype that is not done, ${viewport.width} pixels wide`, async () => {
    const { page, complaints } = await front(viewport, {
      "hash-ring": "story task-even",
      snowflake: "used broken fixed",
      "two-phase-commit": "watched used broken",
      chat: "used broken proved",
      saga: "story",
    });
    await assertInSight(counted(page, 4));
    await assertInSight(link(page, /^Continue: /));
    await assertInSight(page.locator(".drag-handle"));
    const ticked = await page.locator(".featured a.card", { hasText: "✓" }).evaluateAll((all) => all.map((card) => card.hash));
    assert.deepEqual(ticked, ["#/lab/hash-ring", "#/lab/snowflake", "#/lab/chat"]);
    assert.deepEqual(await violations(page), []);
    await link(page, /^Continue: /).click();
    await page.getByRole("tab", { name: "Learn", selected: true }).waitFor();
    assert.match(page.url(), /#\/lab\/two-phase-commit/);
    assert.deepEqual(complaints, []);
  });

  test(`a story leads to Play and only begins its lab, and Practice leads to the next prototype, ${viewport.width} pixels wide`, async () => {
    const { page, complaints } = await newTab({ reducedMotion: "reduce", viewport });
    await openLab(page, site, "story=end", "blocking-queue");
    await assertInSight(page.getByRole("button", { name: "Next: Play" }));
    await tab(page, "Practice");
    await link(page, /^Next lab: Threads/).click();
    await page.getByRole("heading", { level: 1, name: /^Threads/ }).waitFor();
    await page.locator(".brand").click();
    await counted(page, 0).waitFor();
    await page.locator(cardOf("blocking-queue"), { hasText: "Begun" }).waitFor();
    assert.deepEqual(complaints, []);
  });
}

test("after the prototypes, the tile, Continue and Next all lead to the other labs", async () => {
  const { page } = await front(SCREENS[0], Object.fromEntries(PROTOTYPES.map((slug) => [slug, "fixed"])));
  await counted(page, PROTOTYPES.length).waitFor();
  const first = page.locator(".chapter a.card").first();
  const address = await first.getAttribute("href");
  assert.equal(await link(page, /^Continue: /).getAttribute("href"), address);
  await page.getByRole("link", { name: /^\d+ more labs$/ }).click();
  await assertInSight(first);
  await openLab(page, site, "tab=practice", PROTOTYPES.at(-1));
  assert.equal(await link(page, /^Next lab: /).getAttribute("href"), address);
});
