// Two-phase locking: presses on the lanes close a cycle of waits, and the allocator's states are the published ones.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const picture = (page) => page.locator(".stage .fit svg");

test("presses on the lanes make a deadlock, and an abort ends it", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "workload=crossed&transactions=2&mistake=ignore-deadlocks", "locks");
  const step = (name) =>
    picture(page)
      .getByRole("button", { name: `Take ${name}’s next step` })
      .click();
  for (const name of ["Ann", "Bob", "Ann", "Bob"]) await step(name);
  await picture(page).getByText("Deadlock: the waits form a cycle").waitFor();
  assert.deepEqual(await violations(page), []);

  await page.getByRole("button", { name: "Abort Bob" }).click();
  await picture(page).getByText("Bob is aborted by the client").waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("the allocator has the published number of states", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "workload=allocator&transactions=3", "locks");
  await page.getByRole("tab", { name: "Check" }).click();
  const tally = page.getByRole("region", { name: "SimpleAllocator with three clients and two rows" });
  await tally.getByRole("button", { name: "Count them here" }).click();
  await tally.getByRole("button", { name: "Count again" }).waitFor();
  const cells = await tally.locator("tbody tr").first().locator("> *").allInnerTexts();
  assert.deepEqual(cells.slice(1, 4), ["400", "1,633", "6"]);
  assert.deepEqual(complaints, []);
  await close();
});
