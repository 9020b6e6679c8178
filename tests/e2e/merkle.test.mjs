// Two files of the reader's own, compared by Merkle trees in a worker.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

test("two CSV files are compared, whatever their order and encoding", async () => {
  const { page, complaints } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, process.env.FAULTLINE_URL, "seed=1", "merkle");
  await tab(page, "For real");
  const panel = page.locator(".two-files");
  const load = (side, text, encoding) =>
    panel.getByLabel(`Choose file ${side}`).setInputFiles({ name: `${side}.csv`, mimeType: "", buffer: Buffer.from(text, encoding) });
  await panel.getByText("Rows: 1 changed, 1 only in A, 1 only in B").waitFor();
  await load("A", "id,item\n1,écrou\n2,bolt\n3,nut\n");
  await load("B", "\ufeffItem;ID\r\n<b>screw;2\r\nécrou;1\r\n", "utf16le");
  await panel.getByText("1 changed, 1 only in A, 0 only in B").waitFor();
  await panel.getByRole("cell", { name: "line 2: item “<b>screw”" }).waitFor();
  const below = await panel.getByRole("img", { name: "The tree of hashes" }).locator(":scope > text").allTextContents();
  assert.equal(below.reduce((sum, rows) => sum + Number(rows), 0), 2, "the tree counts both rows that differ");
  assert.deepEqual(await violations(page), []);
  const key = panel.getByRole("group", { name: "Match rows by" });
  await key.getByLabel("item").check();
  await key.getByLabel("id").uncheck();
  await panel.getByText("0 changed, 2 only in A, 1 only in B").waitFor();
  const preview = panel.getByRole("group", { name: "How file B is read" });
  await preview.getByRole("cell", { name: "écrou" }).waitFor();
  await preview.getByLabel("Separator").selectOption("comma");
  await panel.getByText("No column has the same name in both files").waitFor();
  await preview.getByLabel("Separator").selectOption("semicolon");
  await panel.getByText("1 changed, 1 only in A, 0 only in B").waitFor();
  await load("A", "id,count,at\n1,2,mon\n7,3,mon\n");
  await load("B", "id,count,at\n1,2.0,mon\n7,3,tue\n7,4,tue\n");
  await panel.getByText("2 changed, 0 only in A, 0 only in B, 1 with a duplicate key in B").waitFor();
  await panel.getByLabel("Compare numbers by value").check();
  await panel.getByText("Rows: 1 changed").waitFor();
  await panel.getByRole("group", { name: "Ignore columns" }).getByLabel("at").check();
  await panel.getByText("Rows: 0 changed").waitFor();
  await panel.getByRole("cell", { name: "line 4, duplicate key: id “7”, count “4”" }).waitFor();
  await load("A", "1,apple,3\n2,pear,4\n");
  await load("B", "1,apple,9\n2,pear,4\n");
  await panel.getByText("The first rows are compared as data").waitFor();
  await panel.getByText("Rows: 1 changed, 0 only in A, 0 only in B").waitFor();
  await load("A", "id,price\n1,3\n");
  await load("B", "id,cost\n1,9\n");
  await panel.getByText('The files differ in their columns. Not compared: "price" (only in A), "cost" (only in B).').waitFor();
  assert.equal(await panel.getByRole("img", { name: "The tree of hashes" }).count(), 0);
  await load("B", "PK\x03\x04");
  await panel.getByText(/B\.csv: .* save it as CSV/).waitFor();
  assert.deepEqual(complaints, []);
});
