// The whiteboard's board, as a mouse, a finger and a keyboard use it.
import { deflateRawSync, inflateRawSync } from "node:zlib";

import { boxOf } from "./chromium.mjs";
import { link } from "./lab.mjs";
import { until } from "./waits.mjs";

export const linkTo = (text) => `design=${deflateRawSync(text).toString("base64url")}`;

// The text of the design in the address.
export function design(page) {
  const packed = link(page).get("design");
  return packed ? inflateRawSync(Buffer.from(packed, "base64url")).toString() : "";
}

export const runs = (page, words) => until(() => design(page).includes(words));

// A button of the board, by the beginning of its name.
export const onBoard = (page, name) => page.locator(".wb-board").getByRole("button", { name: new RegExp(`^${name}`) });

export async function middle(page, name) {
  const { x, y, width, height } = await boxOf(onBoard(page, name));
  return [x + width / 2, y + height / 2];
}

// Takes a thing to another one or to a place, and holds it there.
export async function carry(page, name, to) {
  await page.mouse.move(...(await middle(page, name)));
  await page.mouse.down();
  await page.mouse.move(...(Array.isArray(to) ? to : await middle(page, to)), { steps: 3 });
}

export async function drag(page, name, to) {
  await carry(page, name, to);
  await page.mouse.up();
}

// A link shortener: what is taken, where it is dropped, and what is chosen there.
export const SHORTENER = [
  ["Clients$", "Empty ground"],
  ["Database", "api,", "Read an item"],
  ["Cache", "Arrow from api to db"],
  ["Database", "db,", "Add a replica"],
  ["Queue", "api,", "Send a job to a new worker"],
  ["Connect worker", "db,", "Add 1 to a new counter"],
  ["Clients$", "api,", "Clients that create a new item"],
];
