// Design a whole system: parts are added, sized and killed in the picture, and a search finds single points of failure.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf } from "./support/chromium.mjs";
import { allPresets, link, openLab, preset } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const SLUG = "architecture";

const picture = (page) => page.locator(".stage .fit svg");
const spot = (page, name) => picture(page).getByRole("button", { name, exact: true });
const menu = (page) => page.locator(".arch .sheet");
const choice = (page, name) => menu(page).getByRole("button", { name, exact: true });
const says = (page, text) => picture(page).getByText(text).first().waitFor();
const inAddress = (page, text) => page.waitForFunction((text) => location.hash.includes(text), text);

for (const [device, viewport] of [
  ["laptop", { width: 1280, height: 800 }],
  ["phone", { width: 390, height: 844 }],
]) {
  test(`a part is added, sized, killed and removed on a ${device}`, async () => {
    const { page, complaints, close } = await newTab({ viewport });
    await openLab(page, site, "caches=0&database-cores=2&shards=2&users=11000000&seed=1", SLUG);
    await says(page, "The database is overloaded");
    await spot(page, "Add a cache").click();
    await says(page, "The system keeps up");

    await spot(page, "Cache").click();
    const more = choice(page, "Instances: more");
    const place = await boxOf(more);
    await more.click();
    await more.click();
    await says(page, "225 GB");
    await says(page, "The system keeps up");
    assert.deepEqual(await boxOf(more), place, "the menu stays under the hand");
    assert.deepEqual(await violations(page, ".stage"), []);

    await choice(page, "Kill one").click();
    await says(page, "1 of 3 dead");
    await spot(page, "Cache").click();
    await choice(page, "Restart one").click();
    await says(page, "225 GB");
    await spot(page, "Cache").click();
    await choice(page, "Remove").click();
    await spot(page, "Add a cache").waitFor();
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), viewport.width);
    assert.deepEqual(complaints, []);
    await close();
  });
}

test("the keyboard alone adds a part, sizes it and kills it", async () => {
  const { page, complaints, close } = await newTab();
  const keys = async (...names) => {
    for (const name of names) {
      await page.keyboard.press(name);
    }
  };
  const focused = () => page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.textContent);
  await openLab(page, site, "users=2000000&balancers=0&seed=1", SLUG);
  await spot(page, "Users").focus();
  await keys("Tab", "Tab", "Tab");
  assert.equal(await focused(), "Add a load balancer");
  await keys("Enter");
  await spot(page, "Load balancer").waitFor();
  await keys("Enter");
  await menu(page).locator(":focus").waitFor();
  await keys("Tab", "Enter");
  await says(page, "with standby");
  assert.equal(await focused(), "Instances: more");
  await keys("Tab", "ArrowUp");
  await inAddress(page, "policy=random");
  await keys("Tab", "Enter");
  await says(page, "Load balancer 1 is dead, but the system keeps up");
  assert.equal(await focused(), "Load balancer");
  await keys("Enter");
  await menu(page).locator(":focus").waitFor();
  await keys("Escape");
  await menu(page).waitFor({ state: "detached" });
  assert.deepEqual(complaints, []);
  await close();
});

test("a single request fails at a dead database", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "traffic=manual&seed=1", SLUG);
  await spot(page, "Database").click();
  await choice(page, "Kill one").click();
  await spot(page, "Users").click();
  await choice(page, "Send a write").click();
  await says(page, "Database machine 1 is dead: the write fails");
  assert.deepEqual(complaints, []);
  await close();
});

test("under each preset the picture is small, and the database opens its own lab", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "seed=1", SLUG);
  const names = await (await allPresets(page)).locator("optgroup option").allTextContents();
  assert.ok(names.length >= 10);
  const addresses = new Set();
  for (const name of names) {
    await preset(page, name);
    await spot(page, "Database").click();
    addresses.add(await menu(page).getByRole("link", { name: "Open its lab" }).getAttribute("href"));
    await choice(page, "Close").click();
    assert.ok((await picture(page).locator("*").count()) < 500, name);
  }
  for (const address of addresses) {
    await page.goto(site + address);
    await page.getByRole("heading", { name: "Read replicas and sharding" }).first().waitFor();
    await picture(page).first().waitFor();
    assert.equal(await page.locator(".notices").innerText(), "", address);
  }
  assert.deepEqual(complaints, []);
  await close();
});

test("the search finds the single points of failure, and a link shows each", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "users=2000000&balancers=2&seed=1", SLUG);
  const tool = page.getByRole("region", { name: "Single points of failure" });
  const find = tool.getByRole("button", { name: "Find single points of failure" });
  await find.click();
  await tool.getByText("1 of 4 components is a single point of failure.").waitFor();
  assert.match(await tool.getByRole("listitem").filter({ hasText: "single point" }).innerText(), /^Database/);
  assert.deepEqual(await violations(page, ".arch-weak"), []);
  await tool.getByRole("link", { name: "Show it: Database" }).click();
  await says(page, /^Database machine 1 is dead: \d+ % of requests fail/);
  assert.equal(link(page).get("fault"), "database");
  assert.equal(await tool.getByRole("listitem").count(), 4, "the findings stay");

  await openLab(page, site, "servers=1&seed=1", SLUG);
  await says(page, "overloaded");
  await find.click();
  await tool.getByText("fails without a fault").waitFor();
  await tool.getByRole("link", { name: "Check" }).click();
  await page.getByRole("tab", { name: "Check", selected: true }).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("a linked brief tells a failed design why, is solved by a repair, and leads to the whiteboard’s problems", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  const press = (name) => page.getByRole("button", { name, exact: true }).click();
  const tells = (text) => page.locator(".guide").getByText(text).first().waitFor();
  await openLab(page, site, "task=ticket-sale", SLUG);
  await press("Yes");
  await press("Start the challenge");
  await press("Judge");
  await tells("One dead machine of the servers made");
  await spot(page, "Add a load balancer").click();
  await spot(page, "Servers").click();
  await choice(page, "Instances: more").click();
  await choice(page, "Instances: more").click();
  await page.keyboard.press("Escape");
  await spot(page, "Add a cache").click();
  await press("Judge");
  await tells("work piled up before the hot row");
  await spot(page, "Add a queue").click();
  await spot(page, "Queue").click();
  await menu(page).getByRole("switch").click();
  await page.keyboard.press("Escape");
  await spot(page, "Cache").click();
  await choice(page, "Memory: less").click();
  await choice(page, "Memory: less").click();
  await page.keyboard.press("Escape");
  await press("Judge");
  await tells("Solved.");
  const address = (name) => page.getByRole("link", { name }).getAttribute("href");
  assert.equal(await address("Sell 5,000 seats"), "#/lab/whiteboard?task=tickets");

  await press("Leave");
  assert.equal(await address("Count every click"), "#/lab/whiteboard?task=short-links");
  assert.equal(await address("Mock interview"), "#/interview");
  assert.equal(await page.getByRole("button", { name: /^Challenge/ }).count(), 0);
  assert.deepEqual(complaints, []);
  await close();
});

test("the picture of a brief has the judge’s figures, and names each death", async () => {
  const { page, complaints, close } = await newTab();
  const press = (name) => page.getByRole("button", { name, exact: true }).click();
  await openLab(page, site, "task=url-shortener", SLUG);
  await press("Yes");
  await says(page, "64 % of new codes are already taken");
  await press("Start the challenge");
  await spot(page, "Add a load balancer").click();
  await spot(page, "Add a cache").click();
  await press("Judge");
  await page.locator(".guide").getByText("Not yet.").waitFor();
  const [answered, p95] = await page.locator(".goals li b").allTextContents();
  const figures = await picture(page).locator(".arch-figure .bold").allTextContents();
  assert.deepEqual([figures[2], figures[0]], [answered, p95]);
  for (const part of ["server", "cache", "database"]) {
    await says(page, `${part} dies`);
  }
  assert.deepEqual(complaints, []);
  await close();
});

test("a failover counts down, the picture says what the run gives away, and a link carries the design on", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "users=2000000&spike=2&spike-at=600&queues=1&job=10&replicas=1&failover=30&fault=database&fault-at=1&outage=60&seed=1", SLUG);
  await says(page, /^failover: \d+ s left/);
  await says(page, "shortened: Amazon RDS fails over in 60 to 120 s");

  const carry = page.getByRole("region", { name: "Your own design" });
  await carry.getByText(/^Not carried over: .*the spike/).waitFor();
  await carry.getByRole("link", { name: "Open this design on the whiteboard" }).click();
  await page.waitForURL(/#\/lab\/whiteboard\?.*design=/);
  await page.locator(".wb-diagram").getByText("worker", { exact: true }).first().waitFor();
  assert.deepEqual(complaints, []);
  await close();
});
