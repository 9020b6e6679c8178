// One table on several machines: the buttons change the layout, and the picture says what came of it.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab, pause } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

async function begin(link) {
  const { page, complaints } = await newTab();
  await openLab(page, process.env.FAULTLINE_URL, link, "database-scaling");
  return { page, complaints, picture: page.locator("svg.picture").first() };
}

test("a split spreads the load of a hot shard", async () => {
  const { page, complaints, picture } = await begin("layout=range&machines=2&load=16&workload=hot-range&seed=1");
  await picture.getByText("Overload: shard 2").waitFor();
  await page.getByRole("button", { name: "Split the busiest machine" }).click();
  await picture.getByText("shard 2 copies the dashed rows to shard 3").waitFor();
  await picture.getByText("No overload").waitFor();
  await picture.getByText("ids 5 to 6").waitFor();
  assert.deepEqual(complaints, []);
});

test("a replica that ignores the session hides Ann's own like", async () => {
  const { page, complaints, picture } = await begin("layout=replicas&load=0&lag=5000&mistake=any-replica");
  await page.getByRole("button", { name: "Break it" }).click();
  await picture.getByText("Ann missed her own write: she read 3 likes, not 4").waitFor();
  await picture.getByText("stale: 3").first().waitFor();
  await pause(page);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
});
