// ACID and the write-ahead log: the plug and the pages are pressed in the picture.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const picture = (page) => page.locator(".stage .fit svg");
const press = (page, name) => picture(page).getByRole("button", { name }).click();

test("pulling the plug between two pages loses money without a log", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "log=off&seed=1&at=4.8000", "write-ahead-log");
  await press(page, "Pull the plug");
  await picture(page).getByText("Power is off").waitFor();
  await picture(page).getByText("10 are missing").waitFor();
  await press(page, "Restart the database");
  await picture(page).getByText("has no log to read").waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("only a changed page can be written by a press", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "seed=1&at=1.1000", "write-ahead-log");
  const unchanged = picture(page).getByRole("button", { name: "Write Bob’s page now" });
  assert.equal(await unchanged.getAttribute("aria-disabled"), "true");
  await press(page, "Write Ann’s page now");
  await picture(page).getByText("Ann’s page must go to the disk early").waitFor();
  assert.deepEqual(await violations(page, ".stage"), []);
  assert.deepEqual(complaints, []);
  await close();
});
