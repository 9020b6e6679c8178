// Full-text search: a reader's own files are indexed in a worker and searched, and so are own queries in the picture.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { openLab, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

async function openPanel() {
  const opened = await newTab();
  await openLab(opened.page, site, "", "search");
  await tab(opened.page, "For real");
  const panel = opened.page.locator(".own-texts");
  const file = ([name, content]) => ({ name, mimeType: "", buffer: Buffer.from(content) });
  return {
    ...opened,
    panel,
    says: (hasText) => panel.locator("[role=status], [role=alert]").filter({ hasText }).waitFor(),
    first: (hasText) => panel.locator(".hits > li:first-child").filter({ hasText }).waitFor(),
    ask: (query) => panel.getByRole("searchbox", { name: "Query" }).fill(query),
    choose: (files) => panel.locator("input[type=file]").setInputFiles(Object.entries(files).map(file)),
    // Each file is a line and how often it is repeated, so that a large one is made in the page.
    drop: (files) =>
      panel.locator(".drop-zone").evaluate((zone, files) => {
        const dataTransfer = new DataTransfer();
        for (const [name, [line, times]] of files) dataTransfer.items.add(new File([line.repeat(times)], name));
        zone.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
      }, Object.entries(files)),
  };
}

test("the sample is ranked, each score is taken apart, and a wrong query says where", async () => {
  const { page, panel, says, first, ask, complaints, close } = await openPanel();
  await says("Long files were cut into passages");
  await first(/menu\.txt.*ramen 1 time: idf [\d.]+ × tf [\d.]+ = [\d.]+/);
  assert.deepEqual(await violations(page, ".own-texts"), []);

  await panel.getByRole("button", { name: "ramen", exact: true }).click();
  await first("review-ada.txt");
  await panel.getByLabel("Ranking").selectOption("Plain count");
  await first(/advert\.txt.*ramen 5 times/);

  await ask("tea AND (soup");
  await says("the parenthesis at character 9 is not closed");
  await ask("ramen -soup");
  await says("a minus sign excludes nothing here");
  await ask("warming");
  await says("No hit");
  await panel.getByLabel("Analyzer").selectOption("English stems");
  await first("review-ben.txt");
  assert.deepEqual(await panel.locator("mark").allInnerTexts(), ["warmed"]);
  assert.deepEqual(complaints, []);
  await close();
});

test("files in any encoding and script are found, and their text stays text", async () => {
  const { says, first, ask, choose, complaints, close } = await openPanel();
  await choose({
    "utf16.txt": Buffer.from("\ufeffПривет\r\n我住在北京市", "utf16le"),
    "windows.txt": Buffer.from("Un caf\xe9 \x80 3", "latin1"),
    "<i>mac.txt": "<b>Zu\u0308rich</b> &amp;",
    "paper.pdf": "%PDF-1.7",
    "letter.docx": "PK\x03\x04",
  });
  await says(/Indexed 3 files.*paper\.pdf is left out: it is a PDF.*letter\.docx is left out: it is a zip archive/);
  await ask("привет");
  await first("utf16.txt line 1");
  await ask("北京");
  await first("utf16.txt line 2");
  await ask("CAFE");
  await first("Un café € 3");
  await ask("zürich");
  await first(/<i>mac\.txt.*<b>Zu\u0308rich<\/b> &amp;/);
  assert.deepEqual(complaints, []);
  await close();
});

test("the index stays after a refusal, a file without text and a cancel", async () => {
  const { page, panel, says, first, ask, choose, drop, complaints, close } = await openPanel();
  await drop({ "book.txt": ["A line about nothing.\n", 2000], "note.txt": ["needle", 1] });
  await says("Indexed 2 files");
  await ask("nothing");
  await panel.getByRole("button", { name: "Show more hits" }).click();
  await panel.locator(".hits > li").nth(19).waitFor();
  const workers = page.workers().length;

  await drop({ "a.txt": ["0123456789", 3e6], "b.txt": ["0123456789", 3e6] });
  await says("That is 60 MB, and the limit is 50 MB");
  await choose({ "scan.pdf": "%PDF-1.7" });
  await says("scan.pdf is left out");

  await drop({ "large.txt": ["Ένα δύο τρία. ", 2e6] });
  await panel.getByText(/Indexing… [1-9]/).waitFor();
  const ended = page.workers().at(-1).waitForEvent("close");
  await panel.getByRole("button", { name: "Cancel" }).click();
  await says("Indexing was cancelled.");
  await ended;
  assert.ok(page.workers().length <= workers);
  await ask("needle");
  await first("note.txt");
  assert.deepEqual(complaints, []);
  await close();
});

test("a query is composed in the picture or typed beside it, and the link keeps it", async () => {
  const { page, complaints, close } = await newTab();
  const shows = (summary) => page.getByRole("group", { name: summary }).waitFor();
  await openLab(page, site, "at=16.9600000", "search");
  await page.getByRole("button", { name: /^AND: change the query/ }).click();
  await shows(/The query Thai OR soup finds/);

  await page.getByRole("button", { name: "Type a query" }).click();
  const field = page.locator("#own-field:focus");
  await field.fill("fish AND");
  await field.press("Enter");
  await page.getByRole("alert").filter({ hasText: "needs a word after it" }).waitFor();
  assert.deepEqual(await violations(page, ".own-input"), []);
  await field.fill("fish NOT rice");
  await field.press("Enter");
  await page.waitForURL(/fish%20NOT%20rice/);
  await page.reload();
  await shows(/The query fish NOT rice finds text 1\./);
  assert.deepEqual(complaints, []);
  await close();
});

test("the story ranks by bars, and a press on a hit shows its factors", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  await openLab(page, site, "story=5", "search");
  const shown = (words) => page.locator(".stage text:visible", { hasText: words });
  await shown("BM25 prefers text 3").waitFor();
  assert.equal(await shown("(idf)").count(), 0);
  await page.getByRole("button", { name: /^Text 7: BM25/ }).click();
  await shown("“soup”: 0.37 × 2.08 = 0.78").waitFor();
  assert.equal(await shown("BM25 prefers text 3").count(), 0);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});
