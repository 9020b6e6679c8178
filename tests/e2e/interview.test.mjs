// One whole mock interview: five steps, a reload, the report on paper, and its link in another browser.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const STORED = "faultline.interview.payments";

const press = (within, name) => within.getByRole("button", { name, exact: true }).click();
const see = (page, text) => page.getByText(text).first().waitFor();
const results = (page) => page.locator(".mock-report section").allTextContents();
const store = (page, text) => page.evaluate(([key, value]) => localStorage.setItem(key, value), [STORED, text]);

async function assertAccessible(page) {
  assert.deepEqual(await violations(page), []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
}

async function clarify(page) {
  await page.getByRole("button", { name: /currencies/ }).click();
  await see(page, "it does not use up a question");
  for (const name of [/How long/, /language/, /worse/, /receipt/, /server is down/]) {
    await page.getByRole("button", { name }).click();
  }
  await see(page, "No questions left.");
  assert.ok(await page.getByRole("button", { name: /moves the money/ }).isDisabled());
  const notes = await page.getByRole("region", { name: "Your requirements and SLOs" }).innerText();
  assert.match(notes, /99\.5/);
  assert.doesNotMatch(notes, /bank/);
  await assertAccessible(page);
  await press(page, "Next: Estimate");
}

async function estimate(page) {
  await see(page, "You did not ask about the scale.");
  await page.getByLabel("Requests a second").fill("3M * 3 / 100k");
  await page.keyboard.press("Enter");
  await see(page, "90 req/s is within a factor of two");
  await page.getByLabel("Storage").fill("1,2 T");
  await page.getByRole("timer").filter({ hasNotText: "45:00" }).waitFor();
  await page.reload();
  assert.equal(await page.getByLabel("Storage").inputValue(), "1,2 T");
  assert.doesNotMatch(await page.getByRole("timer").innerText(), /45:00/);
  await page.getByLabel("Storage").press("Enter");
  await see(page, "1.2 TB is 9.1 times too low");
  await page.getByLabel("Bandwidth").fill("4 ms");
  await page.getByLabel("Bandwidth").press("Enter");
  await see(page, "“ms” is not a unit of this field.");
  await assertAccessible(page);
  await page.getByLabel("Bandwidth").fill("4 Mbps");
  await see(page, "Read as 500 kB/s (4 Mbit/s)");
  await press(page, "Check");
  await press(page, "Next: Entities and API");
}

async function nameEntities(page) {
  await page.getByRole("button", { name: /^Charge/ }).click();
  await page.getByRole("button", { name: /^Payment record/ }).click();
  await press(page, "Check the entities");
  await see(page, "POST /payments");
  await assertAccessible(page);
  await press(page, "Next: Design");
}

// Takes the first choice of each question. The first weakness gets the shown fix, and the others stay.
async function diveDeep(page) {
  let hasFix = false;
  for (let phase = "waiting"; phase !== "over"; ) {
    const dive = page.locator(`.dive:not([data-phase=waiting], [data-phase=${phase}])`);
    phase = await dive.getAttribute("data-phase");
    if (phase === "predict") await page.locator(".dive").getByRole("radio").first().check();
    const fix = hasFix ? "Skip" : "Show a fix";
    hasFix ||= phase === "fix";
    if (phase === "watch") {
      // The end of the replay shows the answer too, and then the button is gone.
      await page.getByRole("button", { name: "Show the answer" }).evaluateAll(([button]) => button?.click());
      continue;
    }
    const buttons = { predict: "Lock in and watch", fix, over: "See the report" };
    await press(page, buttons[phase] ?? /^(Fix it|Continue)$/);
  }
}

async function readElsewhere(link, expected) {
  const { page, complaints, close } = await newTab({ viewport: { width: 390, height: 844 }, colorScheme: "dark" });
  await page.goto(link.slice(0, -40));
  await see(page, "damaged or cut short");
  await store(page, '{"format":1,"step":"estimate","clock":{"seconds":[["estimate",2760]]}}');
  await page.goto(link);
  await see(page, "as the sender recorded them");
  assert.deepEqual(await results(page), expected);
  await assertAccessible(page);
  await page.getByRole("link", { name: "Try this problem yourself" }).click();
  await see(page, "How big is it?");
  assert.match(await page.getByRole("timer").innerText(), /over/);

  await store(page, "{");
  await see(page, "its text is damaged");
  page.once("dialog", (dialog) => dialog.accept());
  await press(page, "Start over");
  await see(page, "5 questions left.");
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("", "QuotaExceededError");
    };
  });
  await page.getByRole("switch", { name: "Clock" }).uncheck();
  await see(page, "Clock off");
  await see(page, "storage is full or blocked");
  assert.deepEqual(complaints, []);
  await close();
}

test("an interview survives a reload, and ends on a report that a link carries", async () => {
  const { page, complaints, close } = await newTab({ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" });
  await page.goto(`${site}#/interview`);
  await page.getByRole("link", { name: "Mock interview: Payment service" }).click();
  await clarify(page);
  assert.equal(await page.title(), "Mock interview: Payment service · Faultline");
  await estimate(page);
  await nameEntities(page);
  await page.getByText("Stuck?", { exact: true }).click();
  await press(page, "Start from a first design");
  await press(page, "Size it");
  await see(page, "104 calls a second × 5 ms");
  await see(page, "At full size it misses “p99 of pay");
  await assertAccessible(page);
  await press(page, "Start the deep dive");
  await see(page, "A retried charge");
  await diveDeep(page);

  page.once("dialog", (dialog) => dialog.dismiss());
  await press(page, "Start over");
  await see(page, "may delete this interview");
  await press(page, "Copy link");
  const link = await page.getByLabel("Link to this report").inputValue();
  const sections = await results(page);
  assert.match(sections.join(), /The model answer.*3 of 5 found.*2 of 3 right.*Design: 4 of 20 points.*A fix was shown.*follow-ups.*Trade-offs.*Labs/);
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, "Save as Markdown")]);
  assert.match(await readFile(await file.path(), "utf8"), /```mermaid.*## 2\. Estimate: 2 of 3 right/s);
  for (const format of ["A4", "Letter"]) {
    const pdf = await page.pdf({ format, margin: { top: "1cm", right: "1cm", bottom: "1cm", left: "1cm" } });
    assert.ok(pdf.toString("latin1").match(/\/Type \/Page\b/g).length <= 2, format);
  }
  await page.goBack();
  await see(page, "That was the last question");
  await page.getByRole("button", { name: /^Estimate/ }).click();
  await see(page, "9.1 times too low");
  await page.getByRole("link", { name: "Mock interview" }).click();
  await page.getByRole("listitem").filter({ hasText: /^Payment service.*Design: 4 of 20 · Deep dive: \d+ of \d+/ }).waitFor();
  assert.deepEqual(complaints, []);
  await close();
  await readElsewhere(link, sections);
});
