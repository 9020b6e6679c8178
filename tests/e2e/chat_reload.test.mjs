// A reload never moves a person to another room of the same name, nothing unsent is lost, and only a room that
// survives a crash says "stored".
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { violations } from "./support/axe.mjs";
import { cable } from "./support/cable.mjs";
import { address, button, connected, freshRoom, panel, say, seat, sees, sit } from "./support/chat.mjs";
import { boxOf, hold, launch, open, started } from "./support/chromium.mjs";
import { serveFolder } from "./support/static_host.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
let browser;

before(async () => (browser = await launch()));
after(() => browser?.close());

const keeper = (page) => panel(page).getByLabel("The rooms are kept by");
const draft = (page, nth = 0) => seat(page, nth).getByRole("textbox", { name: "Message" });
const status = (page, text) => panel(page).getByRole("status").filter({ hasText: text }).waitFor();
const reload = (page) => page.reload().then(() => started(page));

async function join(page, room, nth = 0) {
  await seat(page, nth).getByLabel("Another room").fill(room);
  await seat(page, nth).getByLabel("Another room").press("Enter");
  await seat(page, nth).getByRole("button", { name: room, pressed: true }).waitFor();
}

// The page's files still come while the companion is down, as they do from the service worker.
async function restartable(page, answerHealth) {
  const companion = { isDown: false };
  await page.route("**/healthz", (route) => (companion.isDown ? answerHealth(route) : route.continue()));
  await page.routeWebSocket(/\/ws\/chat$/, (socket) => (companion.isDown ? socket.close() : socket.connectToServer()));
  return companion;
}

// A stand-in for a server's chat. `answer` gets each request, and a function that sends a frame.
const fakeChat = (page, answer) =>
  page.routeWebSocket(/\/ws\/chat$/, (socket) =>
    socket.onMessage((text) => answer(JSON.parse(text), (tell) => socket.send(JSON.stringify(tell)))),
  );
const welcome = (room) => ({ welcome: { room, who: "7", resumed: "whole", from: { seq: 0, id: "0" }, past: [], here: [] } });

for (const [what, answerHealth] of Object.entries({
  nothing: (route) => route.abort(),
  "a proxy’s 404": (route) => route.fulfill({ status: 404 }),
})) {
  test(`a reload waits for the room’s server while ${what} answers in its place`, async () => {
    const [one, two] = [await open(browser), await open(browser)];
    const [room, companion] = [freshRoom(), await restartable(one.page, answerHealth)];
    await sit(one.page, room, "Ada");
    await sit(two.page, room, "Bo");
    await say(one.page, "one");
    await sees(two.page, ["one"]);
    await seat(one.page).getByText("✓ acknowledged").waitFor();
    companion.isDown = true;
    await reload(one.page);
    await status(one.page, /Connection lost.*Your messages wait/);
    assert.equal(await seat(one.page).getByLabel("Your name").inputValue(), "Ada");
    await say(one.page, "two");
    await reload(one.page);
    await seat(one.page).getByText("◷ pending").waitFor();
    companion.isDown = false;
    await sees(two.page, ["one", "two"]);
    await one.close();
    await two.close();
  });
}

test("a new tab waits for a server that is down or slow, though the tabs have a room of that name", async () => {
  const { page, close } = await open(browser);
  const room = freshRoom();
  const companion = await restartable(page, (route) => route.fulfill({ status: 502 }));
  companion.isDown = true;
  await page.goto(address(site, room));
  await status(page, "does not answer");
  assert.deepEqual(await violations(page), []);
  await button(page, "Chat between this browser’s tabs instead").click();
  await connected(page);
  await say(page, "among tabs");
  await seat(page).getByText("✓ acknowledged").waitFor();
  companion.isDown = false;
  await reload(page);
  await panel(page).getByText("The server has rooms of its own").waitFor();
  await sees(page, ["among tabs"]);

  for (const isSlow of [true, false]) {
    const other = await page.context().newPage();
    const again = await restartable(other, (route) => route.abort());
    again.isDown = !isSlow;
    const release = isSlow ? await hold(other, "**/healthz") : () => (again.isDown = false);
    await other.goto(address(site, room));
    await status(other, isSlow ? "Looking for a server" : "does not answer");
    assert.equal(await seat(other).count(), 0);
    release();
    await connected(other);
    assert.match(await keeper(other).inputValue(), /^the server at/);
    await sees(other, []);
  }
  // The plain link leads to the server in the first tab too.
  await page.goto(address(site, room));
  await panel(page).getByText("each person has a WebSocket").waitFor();
  await close();
});

test("another server is in the address, outlives a reload, and is asked whether it stores", async () => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/");
  const { page, close } = await open(browser, { permissions: ["clipboard-read", "clipboard-write"] });
  const [room, chat] = [freshRoom(), `${host.url.replace("http", "ws")}ws/chat`];
  await fakeChat(page, ({ join, say }, tell) => {
    if (join) tell(welcome(join.room));
    if (say) tell({ stored: { room, mine: say.mine, at: { seq: 1, id: "70" } } });
  });
  const headers = { "access-control-allow-origin": "*" };
  await page.route(`${host.url}chat/about`, (route) => route.fulfill({ json: { durable: true }, headers }));
  await sit(page, room);
  await keeper(page).selectOption("another server");
  await panel(page).getByLabel("Address of the chat").fill(chat);
  await button(panel(page), "Connect").click();
  await connected(page);
  await reload(page);
  await connected(page);
  assert.equal(await panel(page).getByLabel("Address of the chat").inputValue(), chat);
  await say(page, "one");
  await seat(page).getByText("✓ stored").waitFor();
  await button(page, "Copy link").click();
  await page.getByText("Link copied").first().waitFor();
  assert.ok(decodeURIComponent(await page.evaluate(() => navigator.clipboard.readText())).includes(`real=${room}~${chat}`));
  // An address without a room leads back to the tab's latest one.
  await page.goto(`${site}?again#/lab/chat?tab=real`);
  await button(seat(page), room).waitFor();
  assert.equal(await panel(page).getByLabel("Address of the chat").inputValue(), chat);
  await close();
  await host.close();
});

test("each connection asks again whether the room survives a crash", async () => {
  const wire = await cable(site);
  const { page, close } = await open(browser);
  let [about, asked] = [{ json: { durable: true } }, 0];
  await page.route("**/chat/about", (route) => route.fulfill(about).then(() => (asked += 1)));
  await sit(page, freshRoom(), "Ada", wire.site);
  await say(page, "one");
  for (const next of [{ json: { durable: false } }, { status: 404 }, { body: "<html>" }]) {
    await seat(page).getByText("✓ stored").waitFor();
    for (const answer of [next, { json: { durable: true } }]) {
      const before = asked;
      about = answer;
      await button(seat(page), "Disconnect").click();
      await button(seat(page), "Reconnect").click();
      await until(() => asked > before);
      await connected(page);
      if (answer === next) {
        if (next.json) await panel(page).getByText("This server can lose acknowledged messages").waitFor();
        await seat(page).getByText("✓ acknowledged").waitFor();
        assert.doesNotMatch(await panel(page).innerText(), /stored/);
      }
    }
  }
  await close();
});

test("a message waits while the server is busy or full, and the page says which", async () => {
  const { page, close } = await open(browser);
  const room = freshRoom();
  let [send, isFull, said] = [undefined, false, undefined];
  await fakeChat(page, ({ join, say }, tell) => {
    said ??= say?.text;
    if (join && send) tell(isFull ? { refused: { room, why: "full", text: "there is no space for another room" } } : welcome(room));
    send = tell;
  });
  await page.goto(address(site, room));
  await status(page, "Joining the room");
  await say(page, "one");
  await until(() => send);
  send({ waiting: { room, waiting: true } });
  await status(page, "The storage does not respond");
  isFull = true;
  send({ refused: { room, why: "full", text: "there is no space for another room" } });
  await status(page, "You cannot join: there is no space for another room. The page keeps trying");
  isFull = false;
  await until(() => said === "one");
  await close();
});

test("each room keeps its draft, each window its room, and nothing unsent goes without a question", async () => {
  const { page, complaints, close } = await open(browser);
  const [room, other] = [freshRoom(), freshRoom("other")];
  await sit(page, room);
  await button(seat(page), "Disconnect").click();
  await button(page, "Add a second person").click();
  await connected(page, 1);
  assert.equal(await button(seat(page), "Reconnect").count(), 1, "the first window is as it was");
  await draft(page, 1).fill("for the first room");
  await join(page, other, 1);
  assert.equal(await draft(page, 1).inputValue(), "");
  await draft(page, 1).fill("for the other room");
  await reload(page);
  await seat(page, 1).getByRole("button", { name: other, pressed: true }).waitFor();
  assert.equal(await draft(page, 1).inputValue(), "for the other room");
  await connected(page, 1);
  await button(seat(page, 1), "Disconnect").click();
  await draft(page, 1).press("Enter");
  await button(seat(page, 1), "Leave this room").dblclick();
  await seat(page, 1).getByRole("alert").getByText("1 message is not sent yet.").waitFor();
  assert.deepEqual(await violations(page), []);
  await button(seat(page, 1), "Stay").click();
  await sees(page, ["for the other room"], 1);
  await button(seat(page, 1), "Remove").click();
  await seat(page, 1).getByRole("alert").getByText("2 messages are not sent yet.").waitFor();
  await button(seat(page, 1), "Leave this room").click();
  await button(seat(page, 1), "Discard and leave").click();
  await button(seat(page, 1), other).waitFor({ state: "detached" });
  assert.equal(await draft(page, 1).inputValue(), "for the first room");
  assert.deepEqual(complaints, []);
  await close();
});

test("among the tabs, a new room takes the place only of one that was silent for 30 days", async () => {
  const { page, close } = await open(browser);
  await page.goto(`${address(site, "first")}~tabs`);
  await connected(page);
  await say(page, "one");
  await seat(page).getByText("✓ acknowledged").waitFor();
  const rooms = () => page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith("faultline.chat.room.")));
  await page.evaluate(() => {
    for (let nth = 1; nth < 32; nth += 1) localStorage[`faultline.chat.room.${nth}`] = localStorage["faultline.chat.room.first"];
  });
  const kept = (await rooms()).sort();
  await join(page, "new");
  await say(page, "two");
  await status(page, "keeps 32 rooms already");
  assert.deepEqual((await rooms()).sort(), kept);
  // The ids of this room are from 2010.
  await page.evaluate(() => (localStorage["faultline.chat.room.7"] = localStorage["faultline.chat.room.7"].replace(/"id":"\d\d+"/, '"id":"70"')));
  await seat(page).getByText("✓ acknowledged").waitFor();
  assert.deepEqual((await rooms()).sort(), kept.map((key) => key.replace(/\.7$/, ".new")).sort());
  await close();
});

test("a phone shows six messages with the field, and no button covers the panel", async () => {
  const { page, close } = await open(browser, { viewport: { width: 390, height: 844 } });
  await sit(page, freshRoom());
  const all = ["one", "two", "three", "four", "five", "six"];
  for (const text of all) await say(page, text);
  await sees(page, all);
  const [log, first] = [await boxOf(seat(page).getByRole("log")), await boxOf(seat(page).getByText("one", { exact: true }))];
  assert.ok(first.y >= log.y, "the first message is in sight");
  const send = await boxOf(button(seat(page), "Send"));
  assert.ok(send.y + send.height + (await page.evaluate(() => scrollY)) <= 844, "Send is on the first screen");
  const [whole, next] = [await boxOf(panel(page)), await boxOf(page.getByRole("button", { name: /^Next: break it/ }))];
  assert.ok(next.y >= whole.y + whole.height);
  await close();
});
