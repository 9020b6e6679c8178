// The space-time diagram: seen, reached by keyboard, zoomed, gone through, and taken away as a file.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf } from "./support/chromium.mjs";
import { openLab, preset, step } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { loaded } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const LAB = "two-phase-commit";
const MESSAGE = "#main .space-time .message[role]";

// Opens a page at a step of a run with crashes. It is not played, so the moment is the same on every machine.
async function openRun(steps, options) {
  const opened = await newTab({ ...options, reducedMotion: "reduce" });
  const { page } = opened;
  await openLab(page, site, "", LAB);
  await preset(page, "Crashes and recovery");
  await page.locator(".space-time-panel figure").waitFor();
  const button = page.getByRole("button", { name: "Step", exact: true });
  await button.evaluate((button, length) => Array.from({ length }, () => button.click()), steps);
  await page.getByRole("heading", { name: `What step ${steps} changed` }).waitFor();
  await page.locator(MESSAGE).nth(5).waitFor({ state: "attached" });
  return opened;
}

const clock = (page) => page.locator("output.clock").innerText();
const label = (locator) => locator.getAttribute("aria-label");
const view = (page) => page.locator(".space-time-panel figure svg svg").getAttribute("viewBox");
const said = (page) => page.locator(".space-time-foot p").innerText();

// A message that has arrived and whose line can be pointed at.
async function arrived(page) {
  await page.locator(".space-time-panel figure").scrollIntoViewIfNeeded();
  const isInSight = (line) => {
    const { x, y, width, height } = line.getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2) === line;
  };
  for (const message of (await page.locator(MESSAGE).all()).reverse()) {
    if (/ arrived /.test(await label(message)) && (await message.locator(".line").evaluate(isInSight))) {
      return message;
    }
  }
  throw new Error("no message has arrived in sight");
}

test("a message says what it is, lights up its causes, and a click goes where it arrived", async () => {
  const { page, complaints, close } = await openRun(20);
  const message = await arrived(page);
  const words = await label(message);
  assert.match(words, /^\S.* from \S+ to \S+, sent \d+\.\d{3} s, arrived \d+\.\d{3} s$/);
  await message.locator(".line").hover({ force: true });
  await page.waitForFunction((selector) => document.querySelector(`${selector}.lit`), MESSAGE);
  const lit = page.locator(`${MESSAGE}.lit`);
  assert.ok((await lit.count()) > 1, "what it answers is lit, too");
  assert.equal(await said(page), await label(page.locator(`${MESSAGE}.lit:not(.chain, .cause)`)));
  const end = (await said(page)).match(/arrived (\d+\.\d{3} s)/)[1];
  await page.mouse.down();
  await page.mouse.up();
  await page.waitForFunction((end) => document.querySelector("output.clock").innerText === end, end);
  assert.deepEqual(complaints, []);
  await close();
});

test("messages are reached by keyboard, one after the other", async () => {
  const { page, close } = await openRun(20);
  const first = page.locator(`${MESSAGE}[tabindex="0"]`);
  assert.equal(await first.count(), 1, "one of them is in the tab order");
  await first.focus();
  const focused = () => page.evaluate(() => Number(document.activeElement.dataset.message));
  const from = await focused();
  await page.keyboard.press("ArrowRight");
  await page.waitForFunction((to) => Number(document.activeElement.dataset.message) === to, from + 1);
  await page.keyboard.press("ArrowLeft");
  await page.waitForFunction((to) => Number(document.activeElement.dataset.message) === to, from);
  const words = await page.evaluate(() => document.activeElement.ariaLabel);
  assert.equal(await said(page), words);
  const before = await clock(page);
  await page.keyboard.press("Enter");
  await page.waitForFunction((before) => document.querySelector("output.clock").innerText !== before, before);
  assert.equal(await clock(page), words.match(/(\d+\.\d{3} s)$/)[1]);
  await close();
});

test("it is zoomed and moved by buttons, wheel and hand, and follows the playhead again", async () => {
  const { page, close } = await openRun(50);
  const figure = page.locator(".space-time-panel figure");
  await figure.scrollIntoViewIfNeeded();
  const follow = page.getByRole("button", { name: "Follow" });
  const changed = async (act) => {
    const before = await view(page);
    await act();
    await page.waitForFunction(
      (before) =>
        document.querySelector(".space-time-panel figure svg svg").getAttribute("viewBox") !== before,
      before,
    );
  };
  const apart = async () => {
    const lines = page.locator(".space-time .tick path");
    const [a, b] = [await boxOf(lines.nth(0)), await boxOf(lines.nth(1))];
    return Math.abs(b.x - a.x);
  };
  await changed(() => page.getByRole("button", { name: "Zoom in" }).click());
  await changed(() => page.getByRole("button", { name: "Earlier" }).click());
  assert.equal(await follow.getAttribute("aria-pressed"), "false", "a hand holds it");
  await follow.click();
  assert.equal(await follow.getAttribute("aria-pressed"), "true");
  const box = await boxOf(figure);
  await page.mouse.move(box.x + box.width / 2, box.y + 8);
  const at = await clock(page);
  await changed(async () => {
    await page.mouse.down();
    await page.mouse.move(box.x + box.width / 2 + 90, box.y + 8, { steps: 5 });
    await page.mouse.up();
  });
  assert.equal(await clock(page), at, "to move it is not to click");
  await page.keyboard.down("Control");
  await changed(() => page.mouse.wheel(0, -200));
  await page.keyboard.up("Control");
  await page.getByRole("button", { name: "By step" }).click();
  await page.waitForFunction(
    () => !document.querySelector(".space-time .tick text")?.textContent.endsWith("s"),
  );
  assert.ok((await apart()) > 20, "its divisions can be told apart");
  await close();
});

test("a place that is clicked is gone to, and what the step changed is listed", async () => {
  const { page, close } = await openRun(50);
  const figure = page.locator(".space-time-panel figure");
  await figure.scrollIntoViewIfNeeded();
  const box = await boxOf(figure);
  const before = await clock(page);
  await page.mouse.click(box.x + box.width / 3, box.y + 6);
  await page.waitForFunction((before) => document.querySelector("output.clock").innerText !== before, before);
  assert.ok(parseFloat(await clock(page)) < parseFloat(before));
  // Some step after it changed something; while the coordinator is down, few do.
  const rows = page.locator(".space-time-place .changes li");
  for (let steps = 0; steps < 80 && (await rows.count()) === 0; steps += 1) {
    await page.getByRole("button", { name: "Step", exact: true }).click();
    await page.getByRole("heading", { name: `What step ${await step(page)} changed` }).waitFor();
  }
  assert.ok((await rows.count()) > 0);
  await page.getByRole("heading", { name: `What step ${await step(page)} changed` }).waitFor();
  assert.match(await rows.first().innerText(), /→|new: |gone: /);
  await close();
});

test("it is saved as SVG and copied as Mermaid text", async () => {
  const { page, complaints, close } = await openRun(20, {
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const coming = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save as SVG" }).click();
  const download = await coming;
  assert.match(download.suggestedFilename(), /^two-phase-commit-step-\d+\.space-time\.svg$/);
  const svg = String(await readFile(await download.path()));
  assert.match(svg, /^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg"/);
  assert.match(svg, />InventoryService</);
  assert.doesNotMatch(svg, /var\(|class=/, "it stands alone");
  await page.getByRole("button", { name: "Copy as Mermaid" }).click();
  await page.getByText("Mermaid text copied").waitFor();
  const [head, ...lines] = (await page.evaluate(() => navigator.clipboard.readText())).trim().split("\n");
  assert.equal(head, "sequenceDiagram");
  const line = /^ {4}(participant n\d+ as \S|n\d+--?(>>|x|\))n\d+: \S|Note over n\d+: \S)/;
  assert.deepEqual(lines.filter((one) => !line.test(one)), []);
  assert.ok(lines.some((one) => one.includes("->>")));
  assert.deepEqual(complaints, []);
  await close();
});

for (const colorScheme of ["light", "dark"]) {
  for (const viewport of [{ width: 1280, height: 800 }, { width: 390, height: 844 }]) {
    test(`axe finds nothing, ${colorScheme}, ${viewport.width} pixels wide`, async () => {
      const { page, close } = await openRun(20, { colorScheme, viewport });
      assert.deepEqual(await violations(page, ".space-time-panel"), []);
      const excess = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(excess <= 0, "it is no wider than the screen");
      const playhead = await boxOf(page.locator(".space-time .playhead"));
      const isUpright = playhead.width > playhead.height;
      assert.equal(isUpright, viewport.width < 640, "time goes downward on a narrow screen");
      await close();
    });
  }
}

test("while the run plays, the diagram draws new messages and drops those far behind", async () => {
  const { page, close } = await openRun(50);
  const first = await label(page.locator(MESSAGE).first());
  await page.getByLabel("Speed", { exact: true }).selectOption({ label: "2×" });
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.waitForFunction(
    ([selector, first]) => {
      const labels = [...document.querySelectorAll(selector)].map((message) => message.ariaLabel);
      return labels.length > 0 && !labels.includes(first);
    },
    [MESSAGE, first],
  );
  await close();
});

test("a lab without nodes has none", async () => {
  const { page, close } = await newTab();
  await openLab(page, site, "shards=4&keys=1000&seed=7");
  await loaded(page);
  assert.equal(await page.locator(".space-time-panel").count(), 0);
  assert.equal(await page.locator(".space-time-place").isVisible(), false);
  await close();
});
