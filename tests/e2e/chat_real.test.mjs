// A real chat: between browsers over the companion, and between the tabs of one browser without any.
// Whoever is cut off misses nothing and says nothing twice, and the model finds nothing to object to.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { violations } from "./support/axe.mjs";
import { cable } from "./support/cable.mjs";
import { address, button, connected, freshRoom, here, panel, say, seat, sees, sit, texts } from "./support/chat.mjs";
import { boxOf, fresh, launch, open, started, WITH_WORKER } from "./support/chromium.mjs";
import { serveFolder } from "./support/static_host.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
let browser;

before(async () => {
  browser = await launch();
});

after(() => browser?.close());

// Waits for the verdict of the model, and returns what stands beside each law.
async function judged(page) {
  const verdict = panel(page).locator(".chat-verdict");
  await verdict.getByText(/^✓ All [\d,]+ lines .* no property is violated\.$/).waitFor();
  return verdict.locator(".chat-laws .why").allInnerTexts();
}

// Waits until the model has found that every law held. While a member is cut off, one stays open.
const held = (page) =>
  panel(page).locator(".chat-laws .why", { hasText: "held at every line" }).nth(4).waitFor();

test("people in two browsers talk, whatever they are called", async () => {
  const [one, two] = [await open(browser), await open(browser)];
  const room = freshRoom("日本語");
  await one.page.route("**/chat/about", (route) => route.fulfill({ json: { durable: true } }));
  await sit(one.page, room, "ليلى");
  // A link to a room leads to it, and not to the stage above.
  await one.page.waitForFunction(() => {
    const { top } = document.querySelector(".chat-seat").getBoundingClientRect();
    return top >= 0 && top < innerHeight / 2;
  });
  await sit(two.page, room, "小明 👩‍💻");
  await here(one.page, "小明 👩‍💻");
  await here(two.page, "ليلى");
  await panel(one.page).getByText("A chat needs two people").waitFor({ state: "detached" });
  const send = await boxOf(button(seat(one.page), "Send"));
  assert.ok(send.y + send.height <= one.page.viewportSize().height, "Send is in sight");
  await say(one.page, "مرحبا");
  await sees(two.page, ["مرحبا"]);
  await seat(one.page).getByText("✓ stored").waitFor();
  await seat(two.page).getByRole("textbox", { name: "Message" }).pressSequentially("收");
  await seat(one.page).getByText("小明 👩‍💻 is writing…").waitFor();
  await say(two.page, "收到了!\nsecond line");
  await sees(one.page, ["مرحبا", "收到了!\nsecond line"]);
  await held(one.page);
  await two.close();
  const people = seat(one.page).getByRole("list", { name: "Who is here" });
  await people.getByText("小明 👩‍💻").waitFor({ state: "detached" });
  assert.deepEqual([...one.complaints, ...two.complaints], []);
  await one.close();
});

test("who is cut off hears what was said meanwhile, and says once what waited", async () => {
  const wire = await cable(site);
  const [one, two] = [await open(browser), await open(browser)];
  const room = freshRoom();
  await sit(one.page, room, "Ada", wire.site);
  await sit(two.page, room, "Bo");
  await say(one.page, "before");
  await sees(two.page, ["before"]);
  wire.pullOut();
  await seat(one.page).getByRole("status").filter({ hasText: /^✕/ }).waitFor();
  await say(one.page, "from nowhere");
  await seat(one.page).getByText("◷ pending").waitFor();
  for (const text of ["one", "two", "three"]) {
    await say(two.page, text);
  }
  await sees(two.page, ["before", "one", "two", "three"]);
  await panel(two.page).getByRole("group", { name: "The room’s log, up to offset 4" }).waitFor();
  await panel(one.page).getByText("Ada is disconnected at offset 1").waitFor();
  wire.plugIn();
  const all = ["before", "one", "two", "three", "from nowhere"];
  await sees(one.page, all);
  await sees(two.page, all);
  await seat(one.page).getByText("◷ pending").waitFor({ state: "detached" });
  await held(one.page);
  await one.close();
  await two.close();
});

test("a member and what it said without a connection outlive a reload", async () => {
  const { page, complaints, close } = await open(browser);
  const room = freshRoom();
  await sit(page, room, "Ada");
  await say(page, "first");
  await sees(page, ["first"]);
  await seat(page).getByText("◷ pending").waitFor({ state: "detached" });
  await button(seat(page), "Disconnect").click();
  await say(page, "second");
  await seat(page).getByText("◷ pending").waitFor();
  await page.reload();
  await started(page);
  await connected(page);
  await sees(page, ["first", "second"]);
  assert.equal(await seat(page).getByLabel("Your name").inputValue(), "Ada");
  assert.equal(await seat(page).locator(".own").count(), 2);
  // A copy of the tab is somebody else: both stay connected.
  const [copy] = await Promise.all([
    page.waitForEvent("popup"),
    page.evaluate(() => void open(location.href)),
  ]);
  await started(copy);
  await connected(copy);
  await seat(copy).getByRole("list", { name: "Who is here" }).getByRole("listitem").nth(1).waitFor();
  await say(copy, "third");
  await sees(page, ["first", "second", "third"]);
  assert.equal(await seat(page).locator(".own").count(), 2);
  assert.deepEqual(complaints, []);
  await close();
});

test("somebody can sit down beside, rooms have marks of what is unread, and older messages come", async () => {
  const { page, complaints, close } = await open(browser);
  const [room, other] = [freshRoom(), freshRoom("other")];
  await sit(page, room, "Ada");
  await button(panel(page), /^Add a (second )?person$/).click();
  await connected(page, 1);
  await say(page, "hello", 1);
  await sees(page, ["hello"]);
  await seat(page).getByLabel("Another room").fill(other);
  await seat(page).getByLabel("Another room").press("Enter");
  await connected(page);
  await page.waitForFunction((room) => location.hash.includes(room), other);
  // Who sits beside stays where they are.
  assert.equal(await button(seat(page, 1), room).getAttribute("aria-pressed"), "true");
  assert.equal(await button(seat(page, 1), other).count(), 0);
  for (let nth = 1; nth <= 55; nth += 1) {
    await say(page, `number ${nth}`, 1);
    // No faster than the companion lets one talk.
    await page.waitForTimeout(120);
  }
  await seat(page).getByRole("button", { name: `${room} 55 new` }).click();
  await seat(page).getByText("new since you looked").waitFor();
  assert.equal((await texts(page)).length, 56);
  // Somebody who comes now hears the latest, and asks for the rest.
  const late = await open(browser);
  await sit(late.page, room);
  await seat(late.page).getByText("number 55", { exact: true }).waitFor();
  assert.equal((await texts(late.page)).length, 50);
  await button(seat(late.page), "Older messages").click();
  await seat(late.page).getByText("hello", { exact: true }).waitFor();
  assert.equal((await texts(late.page)).length, 56);
  assert.deepEqual([...complaints, ...late.complaints], []);
  await late.close();
  await close();
});

test("what was done for real is done again on the stage", async () => {
  const { page, complaints, close } = await open(browser);
  await sit(page, freshRoom());
  await button(panel(page), /^Add a (second )?person$/).click();
  await connected(page, 1);
  await say(page, "hello", 1);
  await sees(page, ["hello"]);
  await button(seat(page), "Disconnect").click();
  await say(page, "there you are", 1);
  await judged(page);
  await panel(page).getByRole("link", { name: "Play it on the stage" }).click();
  await page.locator("[role=log]").getByText("Ada is disconnected").first().waitFor();
  await page.locator("[role=log]").getByText("Bob sends B2").first().waitFor();
  assert.equal(await page.evaluate(() => scrollY), 0);
  // The chat goes on below.
  await sees(page, ["hello", "there you are"], 1);
  assert.deepEqual(complaints, []);
  await close();
});

test("who is removed stays away after a reload", async () => {
  const { page, close } = await open(browser);
  await sit(page, freshRoom());
  await button(panel(page), /^Add a (second )?person$/).click();
  await connected(page, 1);
  await button(seat(page, 1), "Remove").click();
  await seat(page, 1).waitFor({ state: "detached" });
  await page.reload();
  await started(page);
  await connected(page);
  assert.equal(await page.locator(".chat-seat").count(), 1);
  await close();
});

test("the keyboard goes to a person who is added, and back when that person is removed", async () => {
  const { page, close } = await open(browser);
  await sit(page, freshRoom());
  const isWriting = (nth) => seat(page, nth).locator("textarea:focus").waitFor();
  await button(page, "Add a second person").press("Enter");
  await isWriting(1);
  await button(page, "Add a person").press("Enter");
  await isWriting(2);
  await seat(page, 2).getByRole("button", { name: /^Remove/ }).press("Enter");
  await isWriting(0);
  assert.doesNotMatch(await panel(page).innerText(), /companion/i);
  await close();
});

test("a link may name another companion, which is called when the person says so", async () => {
  const { page, complaints, close } = await open(browser);
  const [room, chat] = [freshRoom(), `${site.replace("http", "ws")}ws/chat`];
  await page.goto(`${address(site, room)}~${encodeURIComponent(chat)}`);
  await started(page);
  await panel(page).getByText(/^The link names this server/).waitFor();
  assert.equal(await panel(page).getByLabel("Address of the chat").inputValue(), chat);
  assert.equal(await page.locator(".chat-seat").count(), 0);
  await button(panel(page), "Connect").click();
  await connected(page);
  await button(seat(page), room).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("without a companion the tabs talk, and another keeps the rooms when one is closed", async () => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/some/where/");
  const context = await fresh(browser, WITH_WORKER);
  const [first, second, third] = [await context.newPage(), await context.newPage(), await context.newPage()];
  await sit(first, "lobby", "Ada", host.url);
  await panel(first).getByText(/^No server is needed/).waitFor();
  await sit(second, "lobby", "Bo", host.url);
  await sit(third, "lobby", "Cleo", host.url);
  await say(first, "one");
  await say(second, "two");
  await sees(third, ["one", "two"]);
  // The first tab has kept the rooms.
  await first.close();
  await say(third, "three");
  await sees(second, ["one", "two", "three"]);
  await sees(third, ["one", "two", "three"]);
  assert.equal((await judged(second)).length, 5);
  await seat(second).getByText("✓ acknowledged").waitFor();
  assert.doesNotMatch(await panel(second).innerText(), /stored/);
  await context.close();
  await host.close();
});

test("what a server refuses, or cannot store yet, is told with a way on", async () => {
  const { page, complaints, close } = await open(browser);
  const room = freshRoom();
  const heard = [];
  let server;
  await page.routeWebSocket(/\/ws\/chat$/, (socket) => {
    server = { tell: (tell) => socket.send(JSON.stringify(tell)) };
    socket.onMessage((text) => {
      const ask = JSON.parse(text);
      heard.push(ask);
      if (ask.join) {
        const from = { seq: 0, id: "0" };
        server.tell({ welcome: { room, who: "7", resumed: "whole", from, past: [], here: [] } });
      }
    });
  });
  await page.route("**/chat/about", (route) => route.fulfill({ json: { durable: true } }));
  await sit(page, room);
  server.tell({ waiting: { room, waiting: true } });
  const status = (text) => seat(page).getByRole("status").filter({ hasText: text }).waitFor();
  await status("The storage does not respond");
  server.tell({ waiting: { room, waiting: false } });
  await connected(page);
  await say(page, "once");
  const says = () => heard.flatMap(({ say }) => say ?? []);
  const refuse = (why) => server.tell({ refused: { room, mine: says().at(-1).mine, why, text: "Why" } });
  await until(() => says().length === 1);
  refuse("too-fast");
  await status("◷ Refused for now: Why.");
  await until(() => says().length >= 2);
  assert.equal(says()[1].mine, says()[0].mine);
  refuse("unknown");
  await seat(page).getByText(/^✕ The server cannot know whether this message arrived/).waitFor();
  assert.deepEqual(await violations(page), []);
  await button(seat(page), "Send again").click();
  await seat(page).getByText("◷ pending").waitFor();
  await until(() => says().length >= 3);
  assert.notEqual(says()[2].mine, says()[0].mine);
  server.tell({ stored: { room, mine: says()[2].mine, at: { seq: 1, id: "70" } } });
  await seat(page).getByText("✓ stored").waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("a member who joins from elsewhere leaves this tab, which may go on as another", async () => {
  const { page, close } = await open(browser);
  // Without locks a copied tab cannot tell that it is one.
  await page.context().addInitScript(() => {
    delete Navigator.prototype.locks;
  });
  const room = freshRoom();
  await sit(page, room, "Ada");
  const [copy] = await Promise.all([
    page.waitForEvent("popup"),
    page.evaluate(() => void open(location.href)),
  ]);
  await started(copy);
  await connected(copy);
  await button(seat(page), "Join as a new member").waitFor();
  await say(page, "meanwhile");
  await button(seat(page), "Join as a new member").click();
  await connected(page);
  await sees(page, ["meanwhile"]);
  await button(seat(page), "Discard").click();
  await say(copy, "hello");
  await sees(page, ["hello"]);
  assert.equal(await seat(page).locator(".own").count(), 0);
  await close();
});

test("what cannot be said or joined says why", async () => {
  const { page, close } = await open(browser);
  await sit(page, freshRoom());
  const alert = (pattern) => seat(page).getByRole("alert").filter({ hasText: pattern }).waitFor();
  await say(page, "x".repeat(2_001));
  await alert(/at most 2000 characters; this one has 2001/);
  await seat(page).getByLabel("Another room").fill("a/b");
  await seat(page).getByLabel("Another room").press("Enter");
  await alert(/letters, digits/);
  await close();
});

test("the chat is accessible, in both themes and on a phone", async () => {
  const { page, close } = await open(browser);
  await sit(page, freshRoom(), "Ada");
  assert.deepEqual(await violations(page), [], "alone");
  await button(panel(page), /^Add a (second )?person$/).click();
  await connected(page, 1);
  await say(page, "hello", 1);
  await sees(page, ["hello"]);
  await button(seat(page), "Disconnect").click();
  await say(page, "pending");
  await judged(page);
  assert.deepEqual(await violations(page), [], "two, one of them cut off");
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize({ width: 390, height: 844 });
  await panel(page).locator(".chat-seats.narrow").waitFor();
  assert.deepEqual(await violations(page), [], "dark, on a phone");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
  await close();
});

test("a link to a refused room says why, and joins no other room by itself", async () => {
  const { page, close } = await open(browser);
  await page.goto(address(site, "week/3"));
  await panel(page).getByRole("alert").getByText(/cannot be opened: .*U\+002F/).waitFor();
  assert.equal(await seat(page).count(), 0);
  await button(page, "Open the lobby").click();
  await connected(page);
  await close();
});
