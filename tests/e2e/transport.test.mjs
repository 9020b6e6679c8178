// TCP and UDP: two real data channels, and the routers of a call.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { violations } from "./support/axe.mjs";
import { launch, open } from "./support/chromium.mjs";
import { openLab, tab } from "./support/lab.mjs";

// The peers name this machine's addresses directly, so the test needs neither multicast DNS nor a network.
const LOCAL = ["--disable-features=WebRtcHideLocalIpsWithMdns", "--allow-loopback-in-peer-connection"];

let browser;
before(async () => {
  browser = await launch(LOCAL);
});
after(() => browser?.close());

async function visit(t, link, prepare = () => {}) {
  const { page, complaints, close } = await open(browser, { reducedMotion: "reduce" });
  t.after(close);
  await page.addInitScript(prepare);
  await openLab(page, process.env.FAULTLINE_URL, link, "transport");
  return { page, complaints, panel: page.locator(".channels") };
}

function keepPeers() {
  const peers = [];
  Reflect.set(globalThis, "peers", peers);
  globalThis.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration) {
      super(configuration);
      peers.push(this);
    }
  };
}

test("a burst delays the reliable channel, and leaves holes in the other", async (t) => {
  const { page, complaints, panel } = await visit(t, "seed=1", keepPeers);
  await tab(page, "For real");
  await panel.getByRole("button", { name: "Send with a burst" }).click();
  await panel.getByText("Done.").waitFor();
  const summary = await panel.locator("svg").getAttribute("aria-label");
  t.diagnostic(summary ?? "");
  assert.match(summary ?? "", /like TCP: 160 of 160 arrived, in order/);
  await panel.getByText(/^\d+ never arrived$/).waitFor();
  const peers = await page.evaluate(() =>
    Reflect.get(globalThis, "peers").map((it) => `${it.signalingState} ${it.getConfiguration().iceServers.length}`),
  );
  assert.deepEqual(peers, ["closed 0", "closed 0"]);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
});

test("a browser without WebRTC is told so in place", async (t) => {
  const { page, complaints, panel } = await visit(t, "seed=1", () => {
    Reflect.deleteProperty(globalThis, "RTCPeerConnection");
  });
  await tab(page, "For real");
  await panel.getByRole("button", { name: "Send slowly" }).click();
  await panel.getByText("WebRTC does not work in this browser").waitFor();
  assert.deepEqual(complaints, []);
});

test("a press on a router changes its NAT", async (t) => {
  const { page, complaints } = await visit(t, "example=call&seed=1");
  await page.getByRole("button", { name: /^The NAT of Alice is port-restricted/ }).press("Enter");
  await page.getByRole("button", { name: /^The NAT of Alice is symmetric/ }).waitFor();
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
});
