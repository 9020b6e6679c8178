// The ways in, each reached by pressing from the front page.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, started } from "./support/chromium.mjs";
import { PROTOTYPES, fromMenu } from "./support/front_page.mjs";
import { tab } from "./support/lab.mjs";
import { button, choice, pinned, prove } from "./support/steps.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const WIDE = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };
const INTERVIEW = "Prepare for an interview";
// The links in the head, and those in its menu. A phone has the manual in the menu.
const WIDE_WAYS = [[INTERVIEW, "Review a design", "Manual"], ["On call", "Protocols", "Teach"]];
const NARROW_WAYS = [[INTERVIEW, "Review a design"], ["On call", "Protocols", "Manual", "Teach"]];

const link = (page, name) => page.getByRole("link", { name, exact: true });
const title = (page, name) => page.getByRole("heading", { level: 1, name, exact: true }).waitFor();
const faultline = (...args) => spawnSync(process.env.FAULTLINE_PROGRAM, args, { encoding: "utf8" }).stdout;

async function front(options = {}) {
  const opened = await newTab({ reducedMotion: "reduce", viewport: WIDE, ...options });
  await opened.page.goto(site);
  await started(opened.page);
  return opened;
}

async function isInView(locator) {
  const { y, height } = await boxOf(locator);
  return y >= 0 && y + height <= locator.page().viewportSize().height;
}

async function assertAccessible(page) {
  assert.deepEqual(await violations(page), []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
}

// The prototypes come first, no lab comes twice, and each card says how long its story takes.
async function assertLabs(page) {
  const cards = page.locator("a.card");
  const slugs = await cards.evaluateAll((links) => links.map((link) => link.hash.split(/[/?]/)[2]));
  assert.deepEqual(slugs.slice(0, PROTOTYPES.length), PROTOTYPES);
  assert.equal(new Set(slugs).size, slugs.length);
  assert.equal(await cards.filter({ hasText: /[1-9] min story/ }).count(), slugs.length);
}

for (const [viewport, colorScheme] of [[WIDE, "light"], [PHONE, "dark"]]) {
  test(`the first screen has the ring, the search, the prototypes and the other ways in, and axe finds nothing behind them, ${viewport.width} pixels wide`, async () => {
    const { page, complaints, close } = await front({ viewport, colorScheme });
    assert.ok(await isInView(page.locator(".drag-handle")));
    assert.ok(await isInView(page.getByLabel("Search the labs")));
    const inView = (links) => links.filter((link) => link.getBoundingClientRect().bottom <= innerHeight).map((link) => link.text);
    const [ways, menu] = viewport === WIDE ? WIDE_WAYS : NARROW_WAYS;
    assert.deepEqual(await page.locator("nav[aria-label=Site] a:visible").evaluateAll(inView), ways);
    const shortcuts = await page.locator(".featured .use").evaluateAll(inView);
    assert.ok(shortcuts.length >= (viewport === WIDE ? PROTOTYPES.length : 4), shortcuts.join());
    await assertAccessible(page);
    await page.getByRole("button", { name: "More", exact: true }).click();
    assert.deepEqual(await page.locator("nav[aria-label=Site] a:visible").evaluateAll(inView), [...ways, ...menu]);
    await assertAccessible(page);
    assert.equal(await link(page, "Protocols").getAttribute("href"), "#/lab/own-protocol?tab=play");
    await page.keyboard.press("Escape");
    await assertLabs(page);
    await link(page, INTERVIEW).click();
    await title(page, "Prepare for an interview");
    await assertAccessible(page);
    await link(page, "All interview cards").click();
    await page.locator(".interview-cards summary").first().click();
    await assertAccessible(page);
    await page.locator(".brand").click();
    await fromMenu(page, "Teach");
    await page.frameLocator("iframe").locator(".fit svg").first().waitFor();
    await assertAccessible(page);
    assert.equal(await page.title(), "Teach with Faultline · Faultline");
    assert.deepEqual(complaints, []);
    await close();
  });
}

test("the plan counts labs and briefs, leads to the first that is not done, and goes along", async () => {
  const { page, complaints, close } = await front();
  await page.evaluate(() => ["chat", "retry-storm"].forEach((lab) => localStorage.setItem(`faultline.progress.${lab}`, "fixed")));
  await page.evaluate(() => localStorage.setItem("faultline.progress.whiteboard", "task-chat task-webhooks"));
  await link(page, INTERVIEW).click();
  await page.getByText("4 of 30 labs and design problems done").waitFor();
  const days = await page.locator(".plan h2").allTextContents();
  assert.deepEqual(days.map((day) => day.endsWith("✓ Done")), [false, false, false, false, false, true, false, false]);
  await page.getByRole("link", { name: "Go on: CDN" }).click();
  const place = (hasText) => page.locator(".plan-place", { hasText });
  await place("Day 1, 1 of 3. Next: Load balancing").waitFor();
  await tab(page, "Play");
  await button(page, "break").click();
  await choice(page, pinned("cdn").find((it) => it.standing === "PROVED").text).click();
  await prove(page, "Proved");
  await tab(page, "Practice");
  await page.locator("a.next-lab").click();
  await link(page, "Day 1, 2 of 3").click();
  await link(page, "Go on: Load balancing").click();
  await link(page, "Next: Upload and stream videos").click();
  await place("Day 1, 3 of 3").getByRole("button", { name: "Leave the plan" }).click();
  await place("Day").waitFor({ state: "detached" });
  assert.match(page.url(), /task=video/);
  assert.deepEqual(complaints, []);
  await close();
});

test("each lab has an interview card, whose answer waits for a press and is always printed", async () => {
  const { page, close } = await front({ colorScheme: "dark" });
  const labs = await page.locator(".gallery a.card > b").allTextContents();
  await link(page, INTERVIEW).click();
  await link(page, "All interview cards").click();
  await title(page, "Interview cards");
  assert.deepEqual((await page.locator("summary small").allTextContents()).sort(), labs.sort());
  const answers = page.locator("article > div:visible");
  assert.equal(await answers.count(), 0);
  await page.getByText("How do you spread keys over servers").click();
  assert.match(await answers.innerText(), /I would use consistent hashing/);
  await page.evaluate(() => addEventListener("beforeprint", () => (globalThis.isPrinted = true)));
  await page.getByRole("button", { name: "Print with all answers" }).click();
  await page.waitForFunction(() => globalThis.isPrinted);
  await page.emulateMedia({ media: "print" });
  assert.equal(await answers.count(), labs.length);
  assert.equal(await page.locator(":is(button, a):visible").count(), 0);
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).colorScheme), "light");
  await close();
});

test("the teacher's examples work: the frame, the task, the solution, and the table of a class", async () => {
  const { page, complaints, close } = await front();
  // A frame that is left while it loads its chunks would complain.
  const teach = async () => {
    await fromMenu(page, "Teach");
    await started(await (await page.locator("iframe").elementHandle()).contentFrame());
  };
  await teach();
  const frame = page.frameLocator("iframe");
  await frame.getByRole("button", { name: /^Next/ }).click();
  await until(() => frame.locator("html").evaluate((root) => Math.abs(root.offsetHeight - innerHeight) <= 1));
  assert.ok((await boxOf(page.locator("iframe"))).height > 300);
  const framed = (await page.locator("iframe").getAttribute("src")).split("#")[1];
  assert.ok((await page.getByLabel("The code of the frame").innerText()).includes(framed.replace("&", "&amp;")));
  const [, solution] = (await page.getByLabel("The command").textContent()).split("'");
  assert.equal(faultline("judge", solution), await page.getByLabel("The output").textContent());
  await link(page, "Open an example").click();
  await page.getByRole("button", { name: "Judge", exact: true }).click();
  await page.locator(".guide", { hasText: "Not yet." }).waitFor();
  await page.goto(solution);
  await page.getByRole("button", { name: "Copy your solution" }).waitFor();
  await page.locator(".brand").click();
  await teach();

  const judge = async (task, links, summary) => {
    await page.getByLabel("The link of your task").fill(task);
    await page.getByLabel("Names and links").fill(links);
    await page.getByRole("button", { name: "Judge the links" }).click();
    await page.locator(".class [role=status]", { hasText: summary }).waitFor();
  };
  const [design, script] = ["whiteboard?task=payments", "own-protocol?task=unique-ids"].map((task) => `${site}#/lab/${task}`);
  await judge("", solution, "Paste the whole link of your task");
  await judge(solution, `Name;Link\n=1+1;${solution}\n<i>B</i>;${script}`, "1 solved, 0 not solved, 1 not judged");
  const saving = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save as CSV" }).click();
  assert.match(readFileSync(await (await saving).path(), "utf8"), /'=1\+1"?,solved,.*\r\n<i>B<\/i>,other task,/);
  await judge(solution, `Name,Seat,Link\nAda,B7,${solution}`, "1 solved, 0 not solved, 0 not judged");
  await page.getByText("Names are from column 1 “Name”. Links are from column 3 “Link”.").waitFor();
  await page.getByLabel("Name column").selectOption("column 2 “Seat”");
  await page.getByRole("rowheader", { name: "B7" }).waitFor();
  // The judges of texts are chunks of their own.
  await judge(design, design, "0 solved, 1 not solved, 0 not judged");
  await judge(script, `${script}\n${script}`, "0 solved, 2 not solved, 0 not judged");
  assert.deepEqual(complaints, []);
  await close();
});
