// What a reader does by hand, with motion on. `support/every_lab.mjs` presses the thing in each lab.
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, launch, open } from "./support/chromium.mjs";
import { openLab } from "./support/lab.mjs";

const site = process.env.FAULTLINE_URL;

let [browser, page, complaints] = [];
before(async () => {
  browser = await launch();
  ({ page, complaints } = await open(browser, { viewport: { width: 1280, height: 800 }, hasTouch: true }));
});
afterEach(() => assert.deepEqual(complaints, []));
after(() => browser?.close());

const waiting = () => page.locator(".guide[data-waiting]");
const says = (text) => page.locator(".guide:not([data-waiting]) .said", { hasText: text }).waitFor();
const label = (text) => page.locator("main svg text").getByText(text, { exact: true }).first();
const moved = () => page.locator(".key.moved > text:first-of-type").allTextContents();

async function middle(locator) {
  const { x, y, width, height } = await boxOf(locator);
  return [x + width / 2, y + height / 2];
}

async function take(slug, stop, thing) {
  await openLab(page, site, `story=${stop}`, slug);
  await waiting().waitFor();
  await page.locator(thing).hover();
  await page.mouse.down();
}

test("keys change their owner while a shard is dragged, and the story goes on when it is let go", async () => {
  await take("hash-ring", 4, ".drag-handle");
  assert.deepEqual(await moved(), []);
  const between = async (...keys) => {
    const [a, b] = await Promise.all(keys.map((key) => middle(label(key))));
    await page.mouse.move((a[0] + b[0]) / 2, (a[1] + b[1]) / 2);
  };
  await between("jane", "seth");
  await label("2 of 12").waitFor();
  assert.deepEqual(await moved(), ["amy", "jane"]);
  await between("gus", "zara");
  await label("3 of 12").waitFor();
  await page.mouse.up();
  await says("All other keys stay");
  assert.deepEqual(await moved(), ["ned", "ruth", "gus"]);
});

test("the keyboard turns a clock back, and the warning follows before it is set", async () => {
  await openLab(page, site, "story=5", "snowflake");
  await waiting().waitFor();
  await page.locator(".run-caption:focus").waitFor();
  const clock = page.getByRole("slider", { name: "Clock of worker B" });
  await clock.press("ArrowLeft");
  await label("Clock behind the last id: ids could repeat").waitFor();
  assert.equal(await clock.getAttribute("aria-valuetext"), "2 ticks ahead");
  assert.deepEqual(await violations(page), []);
  await clock.press("Enter");
  await says("refuses the next request");
});

test("an item follows the pointer, and only a drop on the consumer wakes the producer", async () => {
  await take("blocking-queue", 4, ".guide-touch");
  await page.mouse.move(700, 200);
  const [x, y] = await middle(label("a2"));
  assert.ok(Math.hypot(x - 700, y - 200) < 12, `${x} ${y}`);
  await page.mouse.up();
  assert.equal(await waiting().count(), 1);
  await page.locator(".guide-touch").hover();
  await page.mouse.down();
  await page.mouse.move(...(await middle(page.getByLabel(/^consumer 1/i).first())));
  await page.mouse.up();
  await says("backpressure");
  await label("wakes up").waitFor();
});

test("Next makes the gesture for the reader, and stays at the stop", async () => {
  await openLab(page, site, "story=6", "two-phase-commit");
  await waiting().waitFor();
  await page.getByRole("button", { name: "Next", exact: true }).click();
  await says("the coordinator crashes");
  await page.getByLabel(/^Coordinator: ✕ crashed/).waitFor();
});

test("Break it happens at its moment, however early it is pressed", async () => {
  await openLab(page, site, "tab=play", "two-phase-commit");
  await page.getByRole("button", { name: "Break it" }).click();
  await page.getByLabel(/^Coordinator: ✕ crashed/).waitFor();
  await page.getByLabel(/Service: ◷ in doubt/).first().waitFor();
});

test("on a phone's front page, a finger drags the shard and does not scroll", async () => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${site}#/`);
  const [[x, y], to] = [await middle(page.locator(".drag-handle")), await middle(label("s1"))];
  const finger = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => finger.send("Input.dispatchTouchEvent", { type, touchPoints });
  await touch("touchStart", { x, y });
  await touch("touchMove", { x, y: y - 60 });
  await touch("touchMove", { x: to[0] + 12, y: to[1] + 12 });
  await touch("touchEnd");
  await label("0 of 12").waitFor();
  assert.equal(await page.evaluate(() => scrollY), 0);
});
