// A design from a file of traces.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";

import { violations } from "./support/axe.mjs";
import { design } from "./support/board.mjs";
import { newTab } from "./support/tabs.mjs";

const SHOP = readFileSync(new URL("../reality/traces/shop.jsonl.gz", import.meta.url));

// Drops a file that has a text so many times.
const drop = (page, text, times) =>
  page.locator(".own-canvas").evaluate(
    (stage, [text, times]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(Array(times).fill(new Blob([text])), "dropped.json"));
      stage.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    [text, times],
  );

test("traces are reported and corrected before they become the design, and a cancel or refusal leaves it alone", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  const [dialog, title] = [page.locator("dialog.import"), page.locator("h1", { hasText: "A design from" })];
  const press = (name) => dialog.getByRole("button", { name }).first().click();
  await page.goto(`${process.env.FAULTLINE_URL}#/board`);
  await page.locator(".own-start").getByLabel("Import traces").setInputFiles({ name: "shop.gz", mimeType: "", buffer: SHOP });
  await dialog.getByText(/hit ratio of 75/).waitFor();
  assert.equal(await title.count(), 0);
  await dialog.getByLabel("postgres", { exact: true }).selectOption("is a third-party API");
  await press("Undo: postgres is a third-party API");
  await dialog.getByLabel("mailer", { exact: true }).selectOption("is the same as shop");
  await press("Leave this flow out");
  await dialog.getByText("is left out").waitFor();
  assert.equal(await dialog.locator(".import-flow").count(), 3);
  assert.deepEqual(await violations(page), []);
  await press("Open the design");
  await title.waitFor();
  await page.locator(".wb-board svg", { hasText: "postgres" }).first().waitFor();
  assert.doesNotMatch(design(page), /mailer/);

  const before = await title.textContent();
  const hired = page.waitForEvent("worker");
  await drop(page, gunzipSync(SHOP).toString(), 200);
  const ended = (await hired).waitForEvent("close");
  await dialog.locator('progress:not([value="0"])').waitFor();
  await press("Cancel");
  await ended;
  for (const [text, times, why] of [['{"data":[', 1, "the JSON is truncated"], [" ".repeat(2 ** 20), 129, "the page reads up to 128 MiB"]]) {
    await drop(page, text, times);
    await dialog.getByRole("alert").filter({ hasText: why }).waitFor();
    await press("Close");
  }
  assert.deepEqual([await title.textContent(), complaints], [before, []]);
});
