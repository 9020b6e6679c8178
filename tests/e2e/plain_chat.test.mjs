// The page of `prototypes/chat.rs`. Its script runs in Node, and the test plays the server and the timer.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

const PROGRAM = readFileSync(new URL("../../prototypes/chat.rs", import.meta.url), "utf8");
const SCRIPT = PROGRAM.split(/<\/?script.*>/)[1];

function openPage() {
  const [lines, timers] = [[], []];
  const list = { appendChild: (line) => lines.push(line) && line };
  const form = { author: { value: "Ada" }, text: {} };
  let socket;
  class WebSocket {
    static OPEN = 1;
    readyState = WebSocket.OPEN;
    sent = [];
    constructor() {
      socket = this;
    }
    send(message) {
      this.sent.push(JSON.parse(message));
    }
  }
  runInNewContext(SCRIPT, {
    WebSocket,
    document: { querySelectorAll: () => [list, form, {}], createElement: () => ({}) },
    location: { origin: "http://chat.test" },
    setTimeout: (run) => timers.push(run),
  });
  socket.onopen();
  return {
    lines: () => lines.map((line) => line.textContent),
    // Returns the message's id.
    write(text) {
      form.text.value = text;
      form.onsubmit(new Event("submit"));
      return socket.sent.at(-1).id;
    },
    receive: (frame) => socket.onmessage({ data: JSON.stringify(frame) }),
    // Returns the texts that the page resends.
    reconnect() {
      socket.onclose();
      timers.shift()();
      socket.onopen();
      return socket.sent.map(({ text }) => text);
    },
  };
}

test("the plain chat's page resends a message until it is acknowledged", () => {
  const page = openPage();
  const [first, second] = ["Pizza at 7?", "Or at 8?"].map(page.write);
  assert.deepEqual(page.reconnect(), ["Pizza at 7?", "Or at 8?"]);
  page.receive({ ack: first });
  assert.deepEqual(page.reconnect(), ["Or at 8?"]);
  page.receive({ ack: second });
  assert.deepEqual(page.reconnect(), []);
});

test("the plain chat's page shows a refusal, and resends only the messages after the refused one", () => {
  const page = openPage();
  // Half an emoji is no valid text, so the server answers with an error and closes the connection.
  const [first] = ["Pizza at 7?", "\ud83c", "Or at 8?"].map(page.write);
  page.receive({ ack: first });
  page.receive({ error: "unexpected end of hex escape" });
  assert.deepEqual(page.lines(), ["The server reports an error: unexpected end of hex escape"]);
  assert.deepEqual(page.reconnect(), ["Or at 8?"]);
});
