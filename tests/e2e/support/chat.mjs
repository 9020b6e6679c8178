// The real chat, as a person uses it.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";

import { started } from "./chromium.mjs";
import { until } from "./waits.mjs";

const site = process.env.FAULTLINE_URL;

export const panel = (page) => page.locator(".chat-real");
export const seat = (page, nth = 0) => page.locator(".chat-seat").nth(nth);
export const button = (where, name) => where.getByRole("button", { name, exact: true });

// Each test has rooms of its own: the companion keeps them.
let rooms = 0;
export const freshRoom = (name = "room") => `${name}-${Date.now().toString(36)}-${(rooms += 1)}`;

export const address = (at, room) => `${at}#/lab/chat?real=${encodeURIComponent(room)}`;

export async function sit(page, room, name, at = site) {
  await page.goto(address(at, room));
  await started(page);
  await connected(page);
  if (name) {
    await rename(page, name);
  }
}

export const connected = (page, nth = 0) =>
  seat(page, nth).getByRole("status").filter({ hasText: "✓ Connected." }).waitFor();

async function rename(page, name, nth = 0) {
  await seat(page, nth).getByLabel("Your name").fill(name);
  await seat(page, nth).getByLabel("Your name").press("Tab");
  await here(page, `${name} (you)`, nth);
}

export const here = (page, name, nth = 0) =>
  seat(page, nth).getByRole("list", { name: "Who is here" }).getByText(name).waitFor();

export async function say(page, text, nth = 0) {
  const field = seat(page, nth).getByRole("textbox", { name: "Message" });
  await field.fill(text);
  await field.press("Enter");
}

export const texts = (page, nth = 0) => seat(page, nth).locator(".chat-log .chat-text").allInnerTexts();

// Waits until a person sees just these messages, in this order.
export async function sees(page, expected, nth = 0) {
  // Where they do not come, the assertion says what is seen instead.
  await until(async () => isDeepStrictEqual(await texts(page, nth), expected)).catch(() => {});
  assert.deepEqual(await texts(page, nth), expected);
}
