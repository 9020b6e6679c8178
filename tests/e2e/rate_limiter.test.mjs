// Rate limiting: a reader sends requests, and replays an access log in the tab.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { violations } from "./support/axe.mjs";
import { openLab, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const line = (client, time) => `${client} - - [03/Mar/2025:${time}] "POST /login HTTP/1.1" 401 5\n`;

test("the first buttons send the same requests to all five algorithms", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "traffic=none&window=60&seed=1&story=off", "rate-limiter");
  await page.getByRole("button", { name: "Send 8 at once", exact: true }).click();
  await page.getByRole("button", { name: "Send a request", exact: true }).press("Enter");
  const picture = page.locator('.stage svg[aria-label*="Requests sent: 9."]');
  assert.equal((await picture.getAttribute("aria-label")).match(/: 4 refused/g).length, 5);
  assert.deepEqual(complaints, []);
  await close();
});

test("a log is replayed under each algorithm, and a log without times or clients says so", async () => {
  const { page, complaints, close } = await newTab();
  await openLab(page, site, "", "rate-limiter");
  await tab(page, "For real");
  const panel = page.locator(".limited-log");
  const says = (hasText) => panel.getByRole("status").filter({ hasText }).waitFor();
  const choose = (name, content) =>
    panel.locator("input[type=file]").setInputFiles({ name, mimeType: "", buffer: Buffer.from(content) });

  await panel.getByRole("button", { name: "Try a sample" }).click();
  await says(/The token bucket would have refused .* of 204 clients\./);
  assert.deepEqual(await violations(page, ".limited-log"), []);

  // One client in two spellings and two zones, out of order, on both sides of an edge.
  const late = line("2001:db8::1", "09:00:10 +0100").repeat(20);
  const early = line("2001:DB8:0::1", "08:00:09 +0000").repeat(20);
  await choose("access.log.gz", Buffer.concat([gzipSync(late), gzipSync(early)]));
  await says("refused 18 of 40 requests, from 1 of 1 client.");
  assert.match(await panel.getByRole("row").last().innerText(), /2001:db8::1\s+40\s+18\s+18\s+0\s+20\s+20/);
  await panel.getByRole("button", { name: /Fixed window/ }).click();
  await says("The fixed window would have refused none of 40 requests");
  await panel.getByLabel("Requests for each client").fill("0");
  await page.keyboard.press("Enter");
  await says("must be a whole number from 1 to 100,000");
  await panel.getByLabel("Requests for each client").fill("1");
  await page.keyboard.press("Enter");
  await says("refused 38 of 40 requests");

  await choose("names.csv", "client,time\n" + "<i>eve</i>,1740988800\n".repeat(2));
  await says("refused 1 of 2 requests");
  assert.equal(await panel.getByRole("rowheader").innerText(), "<i>eve</i>");
  await choose("days.csv", "who,node,when\n" + "ann,a,12/03/2025 8:00\nbob,a,13/03/2025 8:00\n".repeat(5));
  await says("This log names no clients.");
  await panel.getByLabel("Client field").selectOption("who: ann");
  await says("from 2 of 2 clients");
  await panel.getByText("ann on 12 Mar 2025 08:00:00").waitFor();
  await panel.getByLabel("Client field").selectOption("node: a");
  await panel.getByRole("alert").filter({ hasText: "It may be a proxy" }).waitFor();
  await choose("a.log", '192.0.2.7 "GET / HTTP/1.1" 200 5\n');
  await says("This log has no times");
  await choose("b.log", line("-", "08:00:00 +0000"));
  await says("This log names no clients.");
  await choose("cut.gz", gzipSync(late).subarray(0, 40));
  await says("damaged or incomplete");
  assert.deepEqual(complaints, []);
  await close();
});
