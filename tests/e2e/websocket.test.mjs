// WebSockets: the four ways side by side, a handshake that is mended one fault at a time, frames that are
// composed and taken apart.
import assert from "node:assert/strict";
import { test } from "node:test";

import { smallTexts, violations } from "./support/axe.mjs";
import { loadAnew } from "./support/chromium.mjs";
import { pause } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const PHONE = { width: 390, height: 844 };

async function openLab(page, link = "") {
  // In the same document the picture of the run before would be taken for this one's.
  await loadAnew(page, site, `#/lab/websocket?${link || "story=off"}`);
  await page.locator(".ws-lanes .heard").nth(6).waitFor();
}

const handshake = (page) => page.locator(".ws-handshake");
const frames = (page) => page.locator(".ws-frames");
// The sentences of all frames that are shown.
const said = (page) => frames(page).locator(".frame > p").allTextContents();

test("a disconnect loses what was sent meanwhile only where the page sends no cursor", async () => {
  const { page, complaints, close } = await newTab();
  for (const [cursor, isLost] of [["on", false], ["off", true]]) {
    await openLab(page, `cursor=${cursor}&news-every=300&seed=5`);
    await page.getByRole("button", { name: "Break it" }).click();
    const socket = page.locator(".ws-costs tbody tr", { hasText: "WebSocket" });
    await page.locator("[role=log]").getByText(isLost ? /WebSocket: news [\d–]+ is lost/ : /WebSocket: the page sends its cursor/).first().waitFor();
    await pause(page);
    assert.equal((await socket.locator("td").last().textContent()) !== "0", isLost, cursor);
  }
  assert.deepEqual(complaints, []);
  await close();
});

test("a wrong handshake is corrected one mistake at a time", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page);
  const verdict = handshake(page).getByRole("status");
  const press = (name) => handshake(page).getByRole("button", { name }).press("Enter");
  await press(/With two mistakes/);
  await verdict.getByText("No response").waitFor();
  await handshake(page).getByText("The server sends nothing.").waitFor();
  await press(/With the empty line/);
  await verdict.getByText(/400: refused/).waitFor();
  assert.match(await verdict.textContent(), /Sec-WebSocket-Key is missing.*without Sec-/);
  await press(/With the right names/);
  await verdict.getByText(/101/).waitFor();
  await handshake(page).locator(".lines").getByText("sec-websocket-accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=").waitFor();
  // By hand, too.
  const field = handshake(page).getByLabel("The request");
  await field.fill((await field.inputValue()).replace("Version: 13", "Version: 8"));
  await verdict.getByText(/426: refused/).waitFor();
  await field.fill("GET / HTTP/1.1\nHost : a\n\n");
  await verdict.getByText(/^Line 2: a header is a name/).waitFor();
  assert.equal(await field.getAttribute("aria-invalid"), "true");
  assert.deepEqual(complaints, []);
  await close();
});

test("frames are composed, pasted and refused with their codes", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page);
  const bytes = frames(page).getByLabel(/^The bytes/);
  // The example of RFC 6455 stands there first.
  assert.equal(await bytes.inputValue(), "81 85 37 fa 21 3d 7f 9f 4d 51 58");
  await frames(page).getByLabel("sent by the").selectOption("server");
  await frames(page).getByLabel("in frames").selectOption("2");
  await frames(page).locator(".frame").nth(1).waitFor();
  assert.equal(await bytes.inputValue(), "01 03 48 65 6c 80 02 6c 6f");
  assert.deepEqual(await said(page), ["✓ A text begins: “Hel”", "✓ The message ends: “lo”"]);
  await frames(page).getByLabel("send a").selectOption("close");
  await frames(page).getByLabel("code").fill("1005");
  await frames(page).getByText(/the close code 1005 must not be sent/).waitFor();
  await bytes.fill("0x81, 0x02, 0xc3, 0x28");
  await frames(page).getByText(/Closed with 1007/).waitFor();
  await bytes.fill("81 0");
  await frames(page).getByText("Half a byte is missing").waitFor();
  await frames(page).getByRole("button", { name: "four gigabytes" }).click();
  await frames(page).getByText(/Closed with 1009/).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("stage and tools are accessible in both themes and on a phone", async () => {
  for (const viewport of [{ width: 1280, height: 800 }, PHONE]) {
    const { page, complaints, close } = await newTab({ viewport });
    await openLab(page, "cursor=off&news-every=400");
    await page.getByRole("button", { name: "Break it" }).click();
    await page.locator(".ws-lanes .missed").first().waitFor();
    await pause(page);
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      const what = `${colorScheme}, ${viewport.width} pixels`;
      for (const part of [".stage", ".ws-tools"]) {
        assert.deepEqual(await violations(page, part), [], `${what}, ${part}`);
      }
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.equal(overflow, 0, what);
      const small = await smallTexts(page, ".ws-lanes text, .ws-costs :is(td, th), .ws-tools :is(p, code, span, small, i, b, dt, dd)");
      assert.equal(small, 0, `${what}: text of less than 11 pixels`);
    }
    assert.deepEqual(complaints, []);
    await close();
  }
});
