// The five steps of a design: the estimation sheet's fields and numbers, the other steps, and the Markdown file.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { link, openLab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const EXAMPLE = "users=250000000&balancers=2&servers=32&cores=8&caches=9&shards=8&replicas=1&database-cores=8&seed=1";
const STEPS = ["Requirements", "Entities", "API", "Structure", "Deep dives"];

async function openSteps(design, options) {
  const opened = await newTab(options);
  await openLab(opened.page, site, design, "architecture");
  const steps = opened.page.getByRole("region", { name: "The design in five steps" });
  await steps.waitFor();
  return { ...opened, steps };
}

const choose = (steps, name) => steps.getByRole("button", { name: `${STEPS.indexOf(name) + 1} ${name}` }).click();
const row = (steps, name) => steps.locator("tbody tr").filter({ hasText: new RegExp(`^${name} `) });
const cells = (steps, name) => row(steps, name).locator("td").allInnerTexts();

async function enter(steps, label, text) {
  const field = steps.getByLabel(label);
  await field.fill(text);
  await field.press("Enter");
  return field;
}

test("the sheet has the example on paper, exact and measured", async () => {
  const { steps, complaints, close } = await openSteps(EXAMPLE);
  await row(steps, "Requests a second").locator("td").nth(2).filter({ hasText: /\d/ }).waitFor();
  const [paper, exact, measured] = await cells(steps, "Requests a second");
  assert.deepEqual([paper, exact], ["17,500", "20,255"]);
  assert.ok(Math.abs(measured.replace(",", "") / 20_255 - 1) < 0.05, measured);
  assert.deepEqual((await cells(steps, "Busy cores")).slice(0, 2), ["175", "202.5"]);
  assert.deepEqual((await cells(steps, "Records a day")).slice(0, 2), ["250 GB", "250 GB"]);
  assert.deepEqual(await cells(steps, "Pictures a day"), ["7.5 TB", "7.5 TB", "not simulated"]);
  assert.deepEqual(await cells(steps, "Cache users"), ["750 GB", "625 GB", "not simulated"]);
  assert.deepEqual(await cells(steps, "Cache machines of 75 GB"), ["10", "9", "not simulated"]);
  assert.deepEqual(complaints, []);
  await close();
});

test("a field turns its knob, keeps the focus, and is in the link", async () => {
  const { page, steps, complaints, close } = await openSteps("seed=1");
  const users = await enter(steps, "Daily users", "2.5 MILLION");
  await page.waitForURL(/users=2500000&/);
  assert.equal(await users.inputValue(), "2.5 million");
  assert.ok(await users.evaluate((field) => field === document.activeElement));
  assert.equal((await cells(steps, "Requests a second"))[1], "202.5");

  // New readings leave a text alone that is being typed.
  const size = steps.getByLabel("Size of a picture");
  await size.fill("1,000 k");
  await row(steps, "Requests a second").locator("td").nth(2).filter({ hasText: /\d/ }).waitFor();
  await size.press("b");
  assert.equal(await size.inputValue(), "1,000 kb");
  await size.press("Tab");
  await page.waitForURL(/picture-size=/);
  assert.equal(link(page).get("picture-size"), "1000000");
  assert.ok(await steps.getByLabel("Retention in years").evaluate((field) => field === document.activeElement));
  await page.reload();
  assert.equal(await size.inputValue(), "1 MB");

  const writes = await enter(steps, "Daily writes per user", "1/10");
  await page.waitForURL(/writes=0&.*writes-fraction=1000/);
  assert.equal(await writes.inputValue(), "0.1");
  const memory = await enter(steps, "Memory of a cache machine", "64 GiB");
  await steps.getByText("Rounded from 64 GiB.").waitFor();
  assert.equal(await memory.inputValue(), "69 GB");
  assert.deepEqual(complaints, []);
  await close();
});

test("the sheet computes a size that the run cannot have, and gives the run one that it can", async () => {
  const { page, steps, complaints, close } = await openSteps("seed=1", { reducedMotion: "reduce" });
  await enter(steps, "Daily reads per user", "100");
  await page.waitForURL(/reads=100/);
  await enter(steps, "Daily users", "100M");
  await steps.getByText("This lab simulates at most 100,000 requests a second.").waitFor();
  assert.deepEqual(await cells(steps, "Reads a second"), ["100,000", "115,741", "not simulated"]);
  await enter(steps, "Daily reads per user", "0.5");
  await page.waitForURL(/users=100000000&.*reads-fraction=5000/);
  await steps.getByText("not simulated. ").waitFor({ state: "detached" });
  assert.deepEqual((await cells(steps, "Reads a second")).slice(0, 2), ["500", "578.7"]);
  assert.deepEqual(complaints, []);
  await close();
});

test("the sheet is one press from a brief, and leaves the brief’s workload alone", async () => {
  const { page, steps, complaints, close } = await openSteps("task=social-feed", { reducedMotion: "reduce" });
  await page.getByRole("link", { name: "Open the estimation sheet" }).click();
  await page.waitForFunction(() => document.querySelector(".design-field").getBoundingClientRect().top < 500);
  await enter(steps, "Daily users", "20M");
  await steps.getByText("A task keeps its own workload.").waitFor();
  assert.equal((await cells(steps, "Requests a second"))[1], "2,083");
  await page.locator(".guide", { hasText: "Moves 0/" }).waitFor();
  await steps.getByRole("button", { name: "Use the values of the run" }).click();
  assert.equal(await steps.getByLabel("Daily users").inputValue(), "10 million");
  assert.deepEqual(complaints, []);
  await close();
});

test("a wrong text gets a message at its field, and changes nothing", async () => {
  const { page, steps, complaints, close } = await openSteps("seed=1", { reducedMotion: "reduce" });
  const texts = [
    ["Daily users", "1,5", /“1,5” is ambiguous\. Write thousands as in 1,500/],
    ["Daily users", "3 trillion", /too large\. The most is 2 trillion\./],
    ["Size of a record", "5 ms", /“ms” is not a unit of this field\. Write a size/],
    ["Users with a picture", "101 %", /too large\. The most is 100 %\./],
    ["Daily reads per user", "<b>x</b>", /“<b>x<\/b>” does not begin with a number/],
  ];
  for (const [label, text, message] of texts) {
    const shown = await steps.getByLabel(label).inputValue();
    const field = await enter(steps, label, text);
    const alert = steps.getByRole("alert");
    assert.match(await alert.innerText(), message);
    assert.equal(await field.getAttribute("aria-describedby"), await alert.getAttribute("id"));
    assert.equal(await field.getAttribute("aria-invalid"), "true");
    assert.equal((await cells(steps, "Requests a second"))[1], "810.2");
    assert.deepEqual(await violations(page, ".design-steps"), []);
    await field.press("Escape");
    await alert.waitFor({ state: "detached" });
    assert.equal(await field.inputValue(), shown);
  }
  assert.deepEqual(complaints, []);
  await close();
});

test("Next leads through a shortener to the lab about its bottleneck", async () => {
  const { page, steps, complaints, close } = await openSteps("code-length=7&seed=1");
  const next = () => steps.getByRole("button", { name: /^Next/ }).click();
  await next();
  await steps.locator("h3:focus", { hasText: "What does the system store?" }).waitFor();
  assert.deepEqual(await cells(steps, "Birthday bound"), ["2,209,524"]);
  await enter(steps, "Length of codes", "6");
  await steps.getByText("The codes run out. These links need at least 7 characters.").waitFor();
  assert.deepEqual(await cells(steps, "Birthday bound"), ["280,611"]);
  await enter(steps, "Length of codes", "8");
  await next();
  await steps.getByRole("button", { name: "301" }).click();
  await page.waitForURL(/redirect=301/);
  assert.equal((await cells(steps, "No request"))[0], "173.6");
  await next();
  await row(steps, "Servers").waitFor();
  assert.deepEqual(await cells(steps, "Sum"), ["6", "", "$435"]);
  await next();
  await steps.getByText(/^The bottleneck is the servers/).waitFor();
  await steps.getByRole("link", { name: "Lab: Load balancing" }).click();
  await page.getByRole("heading", { level: 1, name: "Load balancing" }).waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

test("the Markdown file has the steps, the diagram, and a link to the design", async () => {
  const { page, steps, complaints, close } = await openSteps("users=20000000&queues=1&job=20&years=3&seed=1");
  const coming = page.waitForEvent("download");
  await steps.getByRole("button", { name: "Download as Markdown" }).click();
  const download = await coming;
  assert.equal(download.suggestedFilename(), "design.md");
  const file = await readFile(await download.path(), "utf8");
  assert.deepEqual(
    file.match(/^## .*/gm),
    STEPS.map((name, nth) => `## ${nth + 1}. ${name}`),
  );
  assert.match(file, /```mermaid\nflowchart LR\n[^`]*Queue --> Workers\n```/);
  await page.goto("about:blank");
  await page.goto(file.match(/\(<(.*?)>\)/)[1]);
  assert.equal(await steps.getByLabel("Daily users").inputValue(), "20 million");
  assert.equal(await steps.getByLabel("Retention in years").inputValue(), "3");
  assert.deepEqual(complaints, []);
  await close();
});

for (const [width, colorScheme] of [
  [1280, "light"],
  [390, "dark"],
]) {
  test(`each step fits ${width} pixels, and axe finds nothing`, async () => {
    const design = "code-length=10&job=20&hot=20&cdn=on&limit=900&queues=1&retries=1&seed=1";
    const { page, steps, complaints, close } = await openSteps(design, { viewport: { width, height: 844 }, colorScheme });
    await steps.getByText(/^Measured numbers cover/).waitFor();
    for (const name of STEPS) {
      await choose(steps, name);
      await steps.locator("[aria-current=step]", { hasText: name }).waitFor();
      assert.ok(await steps.evaluate((it) => it.scrollWidth <= it.clientWidth), name);
      assert.deepEqual(await violations(page, ".design-steps"), [], name);
    }
    assert.deepEqual(complaints, []);
    await close();
  });
}

test("a button carries the design to the whiteboard, and says what stays behind", async () => {
  const { page, complaints, close } = await openSteps("users=2000000&spike=2&queues=1&job=10&seed=1");
  const carry = page.getByRole("region", { name: "Your own design" });
  await carry.getByText(/^Not carried over: .*the spike/).waitFor();
  await carry.getByRole("link", { name: "Open this design on the whiteboard" }).click();
  await page.waitForURL(/#\/lab\/whiteboard\?.*design=/);
  await page.locator(".stage svg").getByText("worker", { exact: true }).first().waitFor();
  assert.deepEqual(complaints, []);
  await close();
});
