// The small companion in an empty folder: the chat and the caching proxy need no site.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { test } from "node:test";

import { launch } from "../e2e/support/chromium.mjs";

test("without a site it stores a message of the chat, and answers from its cache", async (t) => {
  const child = spawn(process.env.FAULTLINE_COMPANION_PROGRAM, ["--listen", "127.0.0.1:0", "--edge", "127.0.0.1:0"], {
    env: { ...process.env, FAULTLINE_SITE: undefined, FAULTLINE_HISTORY: "memory" },
  });
  t.after(() => child.kill());
  const addresses = [];
  for await (const line of createInterface({ input: child.stderr })) {
    addresses.push(...(/(?<=address=)\S+/.exec(line) ?? []));
    if (line.includes("listening")) break;
  }
  child.stderr.resume();
  const [edge, site] = addresses;
  assert.match(await (await fetch(`http://${site}/`)).text(), /no playground.*--site/s);

  const cacheStatus = async () => {
    const response = await fetch(`http://${edge}/pages/news?cache-control=max-age=60`);
    await response.text();
    return response.headers.get("cache-status");
  };
  assert.match(await cacheStatus(), /fwd=/);
  assert.match(await cacheStatus(), /; hit/);

  const browser = await launch();
  t.after(() => browser.close());
  const page = await browser.newPage();
  await page.goto(`http://${site}/healthz`);
  const stored = await page.evaluate(() => new Promise((resolve, reject) => {
    const socket = new WebSocket(`ws://${location.host}/ws/chat`);
    const send = (frame) => socket.send(JSON.stringify(frame));
    socket.onclose = () => reject(new Error("the chat closed the connection"));
    socket.onopen = () => send({ join: { v: 1, room: "lobby", name: "Ada", key: "3f9c5a" } });
    socket.onmessage = ({ data }) => {
      const { welcome, stored, refused } = JSON.parse(data);
      if (welcome) send({ say: { room: "lobby", mine: 1, since: welcome.from, text: "Hello" } });
      if (stored) resolve(stored);
      if (refused) reject(new Error(data));
    };
  }));
  assert.equal(stored.at.seq, 1);
  child.kill("SIGTERM");
  await once(child, "exit");
});
