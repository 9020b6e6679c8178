// The panel of a drill: real workers behind the balancer, compared with the model.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

test("workers get their weights' shares, take at least the model's time, and can be stopped", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, process.env.FAULTLINE_URL, "seed=1", "load-balancing");
  await tab(page, "For real");
  const panel = page.locator(".drill");
  assert.equal(await panel.getByLabel("Requests").inputValue(), "150");
  await panel.getByLabel("Requests").fill("1000");
  await panel.getByRole("button", { name: "Start the workers" }).click();
  await panel.getByRole("button", { name: "Stop the workers" }).click();
  await panel.getByLabel("Policy").selectOption("weighted round robin");
  await panel.getByLabel("Requests").fill("26");
  await panel.getByRole("button", { name: "Start the workers" }).click();
  await panel.getByText("Done.").waitFor();
  const [real, model, ...shares] = (await panel.locator("td").allInnerTexts()).map(Number.parseFloat);
  // Weights of 1, 4, 4 and 4 make two rounds of 13. A busy machine only adds time.
  assert.deepEqual(shares, [2, 2]);
  assert.ok(model > 20 && real >= model - 1, `${real} ms, ${model} ms in the model`);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
});
