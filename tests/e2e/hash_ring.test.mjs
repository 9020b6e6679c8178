// The hash ring: its picture agrees with a look-up, and a shard's menu changes the cluster.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

test("a key is looked up, and its shard is killed and removed in the picture", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, process.env.FAULTLINE_URL, "shards=4&virtual-nodes=1&lookups=0&points=seed&seed=4c49");
  const says = (text) => page.locator(".hash-ring-picture .count").getByText(text).waitFor();
  const choose = async (name) => {
    await page.locator('.stage .press[aria-label^="s4:"]').click();
    await page.locator(".stage .pick").getByRole("button", { name, exact: true }).click();
  };
  await page.getByLabel("Your key").fill("amy");
  await page.getByRole("button", { name: "Look up", exact: true }).click();
  await says("amy → s4");
  assert.deepEqual(await violations(page), []);
  await choose("Kill");
  await says("9 of 12");
  await choose("Remove");
  await says("3 of 12");
  assert.deepEqual(await page.locator(".hash-ring-picture .key.moved").allTextContents(), ["amy", "jane", "seth"]);
  assert.deepEqual(complaints, []);
});
