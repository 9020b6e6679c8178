// The chat room on the stage: a person says something, cuts and crashes, and nobody loses anything.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { started } from "./support/chromium.mjs";
import { pause, preset } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

async function openChat(page, link) {
  await page.goto(`${site}#/lab/chat?${link || "story=off"}`);
  await started(page);
  await page.locator(".chat .person").first().waitFor();
}

test("who is pressed says something, and it waits until it is stored", async () => {
  const { page, complaints, close } = await newTab();
  await openChat(page, "people=2&servers=1&talk=0&seed=1");
  await pause(page);
  const ada = page.locator(".chat .person").first();
  await page.getByRole("button", { name: "Ada: online" }).click();
  await page.getByRole("group", { name: "Ada", exact: true })
    .getByRole("button", { name: "Ada sends a message" }).click();
  await ada.locator(".bubble .f-dashed").waitFor();
  assert.match(await ada.textContent(), /not acknowledged yet/);
  assert.equal(await page.locator(".chat ~ .messages .message").count(), 1);
  assert.deepEqual(complaints, []);
  await close();
});

test("whoever breaks it sees people come back, and no law broken", async () => {
  const { page, complaints, close } = await newTab();
  await openChat(page, "seed=1");
  await page.getByRole("button", { name: "Break it" }).click();
  await page.locator(".chat .server.down").waitFor();
  await page.getByLabel("Speed", { exact: true }).selectOption({ label: "2×" });
  await page.locator("[role=log]").getByText(/ is back and /).first().waitFor();
  assert.equal(await page.locator(".chat .bubble.wrong").count(), 0);
  assert.deepEqual(complaints, []);
  await close();
});

test("a message that is doubled is marked, and the page passes axe on a phone", async () => {
  const { page, complaints, close } = await newTab();
  await page.setViewportSize({ width: 390, height: 844 });
  await openChat(page, "seed=1");
  await preset(page, "Resent, seen twice");
  await page.locator(".chat .bubble.wrong", { hasText: "duplicate" }).first().waitFor();
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});

test("who hears something of another room has it marked", async () => {
  const { page, complaints, close } = await newTab();
  await openChat(page, "seed=1");
  await preset(page, "Broadcast to every room");
  await page.locator(".chat .bubble.wrong").first().waitFor();
  const bob = page.locator(".chat .person").nth(1);
  assert.match(await bob.textContent(), /^Bob, room 2.*A1Pizza at 7\?sent in another room/);
  assert.deepEqual(complaints, []);
  await close();
});
