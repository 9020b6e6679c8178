// A real WebSocket from the page: what crosses is shown with its size, a lost connection is called
// again, a farewell is told in words, and whatever is in the way is said in place.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { cable } from "./support/cable.mjs";
import { WITH_WORKER, started } from "./support/chromium.mjs";
import { tab } from "./support/lab.mjs";
import { serveFolder } from "./support/static_host.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const panel = (page) => page.locator(".socket-real");
const button = (page, name) => panel(page).getByRole("button", { name, exact: true });
const field = (page, name) => panel(page).getByRole("textbox", { name, exact: true });

const beside = (at) => `${at.replace("http", "ws")}ws/echo`;

// Opens the panel, and waits until it has found where it can call.
async function openPanel(page, at = site, echo = beside(at)) {
  await page.goto(`${at}#/lab/websocket?story=off`);
  await started(page);
  await tab(page, "For real");
  await panel(page).waitFor();
  const found = (echo) => document.querySelector(".socket-real input")?.value === echo;
  await page.waitForFunction(found, echo);
}

// Waits until the line that says how it stands is so.
const said = (page, pattern) =>
  panel(page).getByRole("status").filter({ hasText: pattern }).waitFor();

async function connect(page) {
  await button(page, "Connect").click();
  await said(page, /^✓ Connected/);
}

const line = (page, text) => panel(page).locator(".socket-lines li", { hasText: text });

test("text and bytes cross both ways with their sizes, and echoes are timed", async (t) => {
  const { page, complaints, close } = await newTab();
  await openPanel(page);
  await connect(page);
  await field(page, "Message").fill("Привет 👋");
  await button(page, "Send as text").click();
  await line(page, "Привет 👋").nth(1).waitFor();
  const rows = await line(page, "Привет 👋").allInnerTexts();
  // 17 bytes of UTF-8; a frame of a client also has a mask of four (RFC 6455, section 5.2).
  assert.match(rows[0], /← in[^]*text, 17 B in a frame of 19/);
  assert.match(rows[1], /→ out[^]*text, 17 B in a frame of 23/);
  const lane = panel(page).getByRole("group", { name: /^The latest messages/ });
  assert.match(await lane.textContent(), /connection open.*Привет.*\+6 B.*Привет.*\+2 B/);
  await field(page, "Message").fill("48 69 00 FF");
  await button(page, "Send as bytes").click();
  await line(page, "48 69 00 ff").nth(1).waitFor();
  await button(page, "Measure 100 round trips").click();
  const trips = panel(page).locator(".socket-trips p", { hasText: /^102 round trips: p50/ });
  await trips.waitFor();
  await panel(page).getByRole("img", { name: /^102 round trips/ }).waitFor();
  t.diagnostic(await trips.innerText());
  await field(page, "Close code").fill("4711");
  await field(page, "Reason").fill("за чаем");
  await button(page, "Close").click();
  await said(page, /^○ Closed\. Close code: 4711, defined by the application/);
  assert.deepEqual(complaints, []);
  await close();
});

test("the clock speaks first", async () => {
  const { page, close } = await newTab();
  await openPanel(page);
  await button(page, "Clock").click();
  await connect(page);
  await panel(page).locator(".socket-lines .in").nth(1).waitFor();
  assert.equal(await panel(page).locator(".socket-lines .out").count(), 0);
  await close();
});

test("a lost connection is called again until it is there, or given up", async () => {
  const wire = await cable(site);
  const { page, close } = await newTab();
  await openPanel(page, wire.site);
  await connect(page);
  // What is typed meanwhile is for the next call.
  await field(page, "Address").fill(`${beside(wire.site)}/nowhere`);
  wire.pullOut();
  await said(page, /^✕ (Lost: 1006|No connection\.)/);
  await panel(page).getByText(/^Attempt \d+ in \d/).waitFor();
  wire.plugIn();
  await said(page, /^✓ Connected/);
  wire.pullOut();
  await button(page, "Stop trying").click();
  await button(page, "Connect").and(page.locator(":enabled")).waitFor();
  await close();
});

test("a server that never answers can be cancelled, and times out", async (t) => {
  const sockets = new Set();
  const silent = createServer((socket) => sockets.add(socket.on("error", () => {}).resume()));
  await once(silent.listen(0, "127.0.0.1"), "listening");
  t.after(() => {
    for (const socket of sockets) socket.destroy();
    silent.close();
  });
  const { page, close } = await newTab();
  await openPanel(page);
  await field(page, "Address").fill(`ws://127.0.0.1:${silent.address().port}/`);
  await button(page, "Connect").click();
  await said(page, /^◷ Connecting/);
  await button(page, "Cancel").click();
  await said(page, /^○ Not connected/);
  // The sentence stands only until the next call, which can come between two looks.
  await panel(page).evaluate((panel) => {
    const heard = (globalThis.heard = []);
    const note = () => heard.push(...[...panel.querySelectorAll("[role=status]")].map((it) => it.textContent));
    new MutationObserver(note).observe(panel, { subtree: true, childList: true, characterData: true });
  });
  await button(page, "Connect").click();
  await page.waitForFunction(() => globalThis.heard.some((words) => /^✕ Timeout: .* within 10 s/.test(words)));
  await close();
});

test("what cannot be called, sent or said says what would be right", async () => {
  const { page, complaints, close } = await newTab();
  await openPanel(page);
  const wrong = async (pattern) => {
    const alert = panel(page).getByRole("alert");
    await alert.filter({ hasText: pattern }).waitFor();
  };
  await field(page, "Address").fill(site.replace("http", "https"));
  await button(page, "Connect").click();
  await wrong(/begins with wss:\/\//);
  await button(page, "Echo").click();
  await connect(page);
  await field(page, "Message").fill("48 6");
  await button(page, "Send as bytes").click();
  await wrong(/each byte has two digits/);
  await field(page, "Close code").fill("1002");
  await button(page, "Close").click();
  await wrong(/1000, or 3000 to 4999/);
  assert.deepEqual(complaints, []);
  await close();
});

test("a page without a companion says what to start, and with which origin", async () => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/some/where/");
  const { page, close } = await newTab(WITH_WORKER);
  await openPanel(page, host.url, "ws://127.0.0.1:3000/ws/echo");
  const notes = panel(page).getByRole("note");
  await notes.filter({ hasText: "cargo run" }).waitFor();
  const command = `faultline serve --allow-origin ${new URL(host.url).origin}`;
  await notes.filter({ hasText: command }).waitFor();
  // The companion does not know this page, so it takes no call; nothing else is in the way.
  await field(page, "Address").fill(`${site.replace("http", "ws")}ws/echo`);
  await button(page, "Connect").click();
  await said(page, /^✕ No connection\./);
  assert.deepEqual(await violations(page, ".socket-real"), []);
  await close();
  await host.close();
});

test("WebSockets may lead anywhere, and files still come from this site alone", async () => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/");
  const { page, close } = await newTab(WITH_WORKER);
  await openPanel(page);
  const outcome = await page.evaluate((address) => {
    document.addEventListener("securitypolicyviolation", (event) => (globalThis.refusedBy = event.effectiveDirective));
    return fetch(address, { mode: "no-cors" }).then(() => "came", () => "failed");
  }, `${host.url}index.html`);
  assert.equal(outcome, "failed");
  await page.waitForFunction(() => globalThis.refusedBy === "connect-src");
  await close();
  await host.close();
});

test("the panel is accessible, in both themes and on a phone", async () => {
  const { page, close } = await newTab();
  await openPanel(page);
  assert.deepEqual(await violations(page), [], "before it connects");
  await connect(page);
  await button(page, "Send as text").click();
  await line(page, "Hello").nth(1).waitFor();
  assert.deepEqual(await violations(page), [], "connected");
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize({ width: 390, height: 844 });
  await panel(page).locator(".socket-below.narrow").waitFor();
  assert.deepEqual(await violations(page), [], "dark, on a phone");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
  await close();
});
