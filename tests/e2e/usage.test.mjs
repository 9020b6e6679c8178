// The ordinary use of each prototype, by pressing from the front page, with each result on the first screen.
import assert from "node:assert/strict";
import { test } from "node:test";

import { boxOf, keepFolds, started } from "./support/chromium.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

// A newcomer's hands and eyes. In a lab, neither scrolls: what they need must be on the first screen.
function newcomer(page) {
  const inSight = async (locator) => {
    await locator.waitFor();
    const { y, height } = await boxOf(locator);
    const isSeen = y >= 0 && y + height <= page.viewportSize().height && (await page.evaluate(() => scrollY)) === 0;
    assert.ok(isSeen, `${locator} is at ${y}`);
    return locator;
  };
  return {
    page,
    inSight,
    start: (name) => page.locator(".featured").getByRole("link", { name }).click(),
    follow: async (name) => (await inSight(page.getByRole("link", { name }))).click(),
    press: async (name) => (await inSight(page.getByRole("button", { name, exact: true }))).click(),
    see: (text, place = ".stage .fit") => inSight(page.locator(place).getByText(text).filter({ visible: true }).first()),
  };
}

const SCENARIOS = {
  async "a full and an empty queue block"({ start, press, see }) {
    await start("Put an item");
    for (const result of ["Queue: 1 of 3", "Queue: 2 of 3", "Queue is full", /^blocked/]) {
      await press("Put an item");
      await see(result);
    }
    for (const result of ["has put a4", "Queue: 2 of 3", "Queue: 1 of 3", "Queue is empty", /^blocked/]) {
      await press("Get an item");
      await see(result);
    }
  },

  async "an order commits, unless a dish or a rider is missing"({ start, press, see }) {
    await start("Place an order");
    for (const [dish, ...results] of [
      ["ramen", "✓ confirmed"],
      ["ramen", "no dish left", "rolled back", "✕ refused"],
      ["tacos", "✓ confirmed", "tacos"],
      ["pizza", "no rider left", "rolled back", "pizza"],
    ]) {
      await press(`Order ${dish}`);
      for (const result of results) {
        await see(result);
      }
    }
  },

  async "an id has today's time, and a burst needs two ticks"({ page, start, press, see }) {
    await start("Make an id");
    const before = Date.now();
    await press("Make an id");
    await see("time << 17 | worker << 12 | sequence");
    const sum = await (await see(/^\d+ << 17 \| 0 << 12 \| 0$/)).textContent();
    const time = Number(sum.split(" ")[0]);
    assert.ok(time >= before - 1_000 && time <= Date.now(), sum);
    await see(String(BigInt(time) << 17n));
    await press("Make 5,000 at once");
    await see(/^4,096/);
    await page.waitForURL(/start=\d+.*burst/);
    await page.reload();
    await see(/^4,096/);
  },

  async "Snowflake leads to a post with its id and its shard"({ start, follow, press, see }) {
    await start("Make an id");
    await follow("Use such ids in a blog");
    await press("Ada writes a post");
    await see(/\b1568\b/);
    await see(/Shard 2/i);
  },

  async "fifty of a thousand shards move a twentieth of the keys"({ start, press, see }) {
    await start("Try 1,000 shards");
    await press("Remove 50 shards");
    await see("99.9 %");
    await press("Add 50 shards");
    for (const result of ["At the start", "50 removed", "50 added", "5.1 %", "95.3 %"]) {
      await see(result);
    }
    await see("100", ".y-axis");
  },

  async "two people talk in a real room"({ page, start, press, see, inSight }) {
    await start("Open a real room");
    const text = `Pizza at ${page.viewportSize().width}?`;
    await see(/Connected/, ".chat-seat");
    await (await inSight(page.locator(".chat-seat textarea"))).fill(text);
    await page.keyboard.press("Enter");
    await see(text, ".chat-seat");
    await press("Add a second person");
    await inSight(page.locator(".chat-seat").nth(1).getByText(text).last());
    const room = page.locator(".chat-seat").first().getByLabel("Another room");
    await room.fill("design review");
    await room.press("Enter");
    await page.waitForURL(/real=design(%20|\+)review/);
    await page.locator(".chat-seat", { hasText: "Connected", hasNotText: text }).first().waitFor();
  },

  async "the real proxy has a miss, then a hit"({ start, press, see }) {
    await start("Fetch a page");
    await see("The server runs it", ".cdn-edge");
    await press("Fetch");
    await see(/^A miss took/, ".cdn-edge");
    await see(/^Cache-Status: .*fwd=uri-miss/, ".cdn-headers");
    await press("Fetch");
    await see(/^A hit/, ".cdn-edge");
    await see("The edge had a fresh copy", ".cdn-headers");
  },
};

async function front(options) {
  const opened = await newTab(options);
  await keepFolds(opened.page);
  await opened.page.goto(site);
  await started(opened.page);
  return opened;
}

// With motion on one screen, and with the results at once on the other.
for (const options of [{ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" }, { viewport: { width: 390, height: 844 } }]) {
  for (const [name, scenario] of Object.entries(SCENARIOS)) {
    test(`${name}, ${options.viewport.width} pixels wide`, async () => {
      const { page, complaints, close } = await front(options);
      await scenario(newcomer(page));
      assert.deepEqual(complaints, []);
      await close();
    });
  }
}

test("the search leads to the ordinary use", async () => {
  const { page, close } = await front({ reducedMotion: "reduce" });
  for (const [words, address] of [
    ["real chat", "chat?real=lobby"],
    ["cdn proxy", "cdn?tab=real"],
    ["food order", "two-phase-commit?tab=play"],
    ["threads vs processes", "threads?tab=play"],
    ["histogram", "hash-ring?shards=1000"],
  ]) {
    await page.getByLabel("Search the labs").fill(words);
    await page.locator(`.cards a.card:first-child[href^="#/lab/${address}"]`).waitFor();
  }
  await close();
});
