// The stage that labs of servers share: what a person does in the picture, by pointer and by keys.
import assert from "node:assert/strict";
import { test } from "node:test";

import { smallTexts, violations } from "./support/axe.mjs";
import { effectsDone } from "./support/chromium.mjs";
import { openServers, preset } from "./support/lab.mjs";
import { begin } from "./support/searches.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const PHONE = { width: 390, height: 844 };
// Two services, orders at a fixed seed, nothing lost.
const CALM = "services=2&order-every=300&seed=7";
const WORK = '.net .message .press[aria-label^="work on order 1, from Coordinator"]';

// Stops the time and goes to a step.
async function goTo(page, step) {
  const pause = page.getByRole("button", { name: "Pause" });
  if (await pause.count()) {
    await pause.click();
  }
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  await page.locator("h1").click();
  await page.keyboard.press("Home");
  await reached(page, 0);
  for (let at = 1; at <= step; at += 1) {
    await page.keyboard.press("ArrowRight");
    await reached(page, at);
  }
}

// Steps from the start until something is in the picture; the step at which it is.
async function goUntil(page, selector, count = 1) {
  await goTo(page, 0);
  for (let step = 0; step < 60; step += 1) {
    if ((await page.locator(selector).count()) >= count) {
      return step;
    }
    await page.keyboard.press("ArrowRight");
    await reached(page, step + 1);
  }
  return assert.fail(`${selector} does not come`);
}

async function reached(page, step) {
  await page.waitForFunction(
    (step) => document.querySelector(".transport .step").textContent.endsWith(`step ${step}`),
    step,
  );
  await effectsDone(page);
}

// What can be pressed in the picture, by the beginning of its name.
const thing = (page, name) => page.locator(`.net .press[aria-label^="${name}"]`).first();
const menu = (page) => page.locator(".net .pick");
const says = (page, server) =>
  page.locator(".cluster .server", { hasText: server }).locator(".status").textContent();

test("a server is crashed in the picture, loses its memory, keeps its log, and comes back", async () => {
  const { page, complaints, close } = await newTab();
  await openServers(page, site, CALM);
  const step = await goUntil(page, ".cluster .log .record");
  const server = page.locator(".cluster .server:has(.log .record)").first();
  const name = await server.locator("text").first().textContent();
  const own = page.locator(".cluster .server", { hasText: name });
  const log = await own.locator(".log .record").allTextContents();
  await thing(page, `${name}:`).click({ position: { x: 12, y: 12 } });
  assert.match(await menu(page).textContent(), /in memory, 1.*on disk, 1/);
  await menu(page).getByRole("button", { name: "Crash" }).click();
  await reached(page, step + 1);
  assert.equal(await says(page, name), "crashed");
  assert.equal(await own.locator(".crossed").count(), 1);
  assert.deepEqual(await own.locator(".log .record").allTextContents(), log);
  // The menu is gone, and the keyboard is where it was.
  assert.equal(await menu(page).count(), 0);
  await page.keyboard.press("Enter");
  assert.match(await menu(page).textContent(), /on disk, 1/);
  assert.doesNotMatch(await menu(page).textContent(), /in memory/);
  await menu(page).getByRole("button", { name: "Restart" }).press("Enter");
  await reached(page, step + 2);
  assert.equal(await own.locator(".crossed").count(), 0);
  assert.deepEqual(complaints, []);
  await close();
});

test("a message is delivered, doubled and dropped by the keyboard", async () => {
  const { page, complaints, close } = await newTab();
  await openServers(page, site, CALM);
  const step = await goUntil(page, WORK, 2);
  const works = page.locator(WORK);
  await works.first().focus();
  await page.keyboard.press("Enter");
  const deliver = menu(page).getByRole("button", { name: "Deliver now" });
  assert.ok(await deliver.evaluate((button) => button === document.activeElement), "the menu has the keyboard");
  await menu(page).getByRole("button", { name: "Duplicate" }).press("Enter");
  await reached(page, step + 1);
  assert.equal(await works.count(), 3);
  await works.first().focus();
  await page.keyboard.press("Enter");
  await deliver.press("Enter");
  await reached(page, step + 2);
  assert.equal(await works.count(), 2);
  await works.first().focus();
  await page.keyboard.press("Enter");
  await menu(page).getByRole("button", { name: "Drop" }).press("Enter");
  await reached(page, step + 3);
  assert.equal(await works.count(), 1);
  // A menu is closed without doing anything.
  await works.first().focus();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  assert.equal(await menu(page).count(), 0);
  assert.ok(await works.first().evaluate((message) => message === document.activeElement));
  assert.deepEqual(complaints, []);
  await close();
});

test("a link is cut one way and stalled the other, and says so; what dies there leaves a cross", async () => {
  const { page, complaints, close } = await newTab();
  await openServers(page, site, CALM);
  const step = await goUntil(page, WORK, 2);
  const link = thing(page, "Link Coordinator – InventoryService");
  assert.match(await link.getAttribute("aria-label"), /: works$/);
  const choose = async (group, name) => {
    await link.focus();
    await page.keyboard.press("Enter");
    const choices = menu(page).locator(".choices");
    const index = await choices.locator("> *").evaluateAll(
      (parts, [group, name]) => {
        const head = parts.findIndex((part) => part.tagName === "P" && part.textContent === group);
        return parts.findIndex((part, at) => at > head && part.textContent === name);
      },
      [group, name],
    );
    await choices.locator("> *").nth(index).click();
  };
  await choose("Coordinator → InventoryService", "Partition");
  await reached(page, step + 1);
  assert.match(await link.getAttribute("aria-label"), /: is partitioned there, works back$/);
  assert.ok((await page.locator(".net .loss").count()) > 0, "a cross");
  await choose("InventoryService → Coordinator", "Stall");
  await reached(page, step + 2);
  assert.match(await page.locator(".net .badge").textContent(), /✕ partition . · ◷ stalled ./);
  await choose("both ways", "Heal");
  await reached(page, step + 3);
  assert.equal(await page.locator(".net .badge").count(), 0);
  assert.deepEqual(complaints, []);
  await close();
});

test("a timer rings when its clock is pressed, and what is held says for how long", async () => {
  const { page, complaints, close } = await newTab();
  await openServers(page, site, CALM);
  const clock = '.net .press[aria-label^="Customers: the next order"]';
  const step = await goUntil(page, clock);
  await page.locator(clock).focus();
  await page.keyboard.press("Enter");
  await reached(page, step + 1);
  assert.match(await page.locator(".cluster .ticket").textContent(), /order 1.*pending/);
  await goUntil(page, '.cluster .server:has(.lock.held) .status:has-text("in doubt for")');
  assert.match(await page.locator(".cluster .status", { hasText: "in doubt for" }).first().textContent(), /\d\.\d\d s/);
  assert.deepEqual(complaints, []);
  await close();
});

test("the picture is accessible in both themes, with and without a menu, and on a phone", async () => {
  for (const viewport of [{ width: 1280, height: 800 }, PHONE]) {
    const { page, complaints, close } = await newTab({ viewport });
    await openServers(page, site, `${CALM}&services=3&cooperative=on`);
    await goTo(page, 9);
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      const what = `${colorScheme}, ${viewport.width} pixels`;
      assert.deepEqual(await violations(page, ".stage"), [], what);
      await thing(page, "Coordinator:").focus();
      await page.keyboard.press("Enter");
      await menu(page).getByRole("button", { name: "Crash" }).waitFor();
      assert.deepEqual(await violations(page, ".stage"), [], `${what}, with a menu`);
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.equal(overflow, 0, what);
      const small = await smallTexts(page, ".net text, .net .pick button");
      assert.equal(small, 0, `${what}: text of less than 11 pixels`);
      await page.keyboard.press("Escape");
      await menu(page).waitFor({ state: "detached" });
    }
    assert.deepEqual(complaints, []);
    await close();
  }
});

test("seven nodes and their messages play in a picture that is not drawn anew", async () => {
  const { page, complaints, close } = await newTab();
  await openServers(page, site, "services=5&cooperative=on&order-every=100&at-once=4&riders=8&dishes=4&seed=7");
  await page.waitForFunction(() => document.querySelectorAll(".net .message").length >= 5);
  const servers = await page.locator(".cluster .server").elementHandles();
  assert.ok(servers.length >= 6, "a coordinator and five services");
  await page.locator(".transport .step", { hasNotText: await page.locator(".transport .step").textContent() }).waitFor();
  assert.ok(await page.evaluate((servers) => servers.every((server) => server.isConnected), servers));
  assert.deepEqual(complaints, []);
  await close();
});

test("two crashes and two losses are proved in the tab", async () => {
  const { page, complaints, close } = await newTab();
  const small = "dishes=1&stock=1&riders=1&at-once=1&order-every=0&patience=0&back-after=0&refusals=100";
  await openServers(page, site, `tab=check&${small}&seed=1`);
  for (const [budget, limit] of [["Crashes", 2], ["Messages lost", 2], ["Orders", 1]]) {
    const field = page.locator(".check-form").getByLabel(budget, { exact: true });
    await field.fill(String(limit));
    await field.press("Tab");
  }
  await begin(page).click();
  // As the unit test has it.
  assert.match(await page.locator(".check-report").innerText(), /proved for the small system: holds in all 100,344 states/);
  assert.deepEqual(complaints, []);
  await close();
});

test("a coordinator that restarts with an empty log has forgotten its decision", async () => {
  const { page, close } = await newTab();
  await openServers(page, site);
  await preset(page, "Commits before logging");
  await goTo(page, 15);
  assert.equal(await says(page, "Coordinator"), "all yes: commit");
  await goTo(page, 17);
  assert.equal(await says(page, "Coordinator"), "restarted: forgot its commit");
  await close();
});

// Runs in the page. Until the order is confirmed: the most messages with words in a frame, and those that overlapped.
async function watchMessages() {
  const overlaps = new Set();
  let most = 0;
  while (!document.querySelector(".ticket").textContent.includes("confirmed")) {
    await new Promise(requestAnimationFrame);
    const pills = [...document.querySelectorAll(".net .message .token rect")];
    const boxes = pills.map((pill) => pill.getBoundingClientRect());
    most = Math.max(most, pills.length);
    boxes.forEach((a, nth) => {
      if (boxes.slice(nth + 1).some((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)) {
        overlaps.add(pills[nth].parentNode.textContent);
      }
    });
  }
  return { most, overlaps: [...overlaps] };
}

test("on a phone, no message of an order lies on another", async () => {
  const { page, close } = await newTab({ viewport: PHONE, everyFrame: true });
  await page.goto(site);
  await page.getByRole("link", { name: "Place an order" }).click();
  await page.getByRole("button", { name: "Order ramen" }).click();
  const { most, overlaps } = await page.evaluate(watchMessages);
  assert.ok(most >= 2);
  assert.deepEqual(overlaps, []);
  await close();
});
