// A teacher's task from its form to the table of the class. Its learner keeps it on every tab.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { loadAnew } from "./support/chromium.mjs";
import { isOn, natively, openLab, preset, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const OPTIONS = { reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"] };

const button = (page, name) => page.getByRole("button", { name, exact: true });
const press = (page, name) => button(page, name).last().click();
const says = (page, hasText) => page.locator(".guide", { hasText }).waitFor();

async function copied(page, name) {
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await press(page, name);
  return (await page.waitForFunction(() => navigator.clipboard.readText())).jsonValue();
}

// The example of the page for teachers: its task, and a link that solves it.
async function example(page) {
  await page.goto(`${site}#/teach`);
  await press(page, "Try an example");
  const [, solution] = (await page.getByLabel("Names and links").inputValue()).split(/[\t\n]/);
  return { task: await page.getByLabel("The link of your task").inputValue(), solution };
}

async function solve(page, task) {
  await page.goto(task);
  await page.getByLabel("Protocol", { exact: true }).selectOption({ label: "two-phase commit" });
  await says(page, "Moves 1/1");
}

test("each tab keeps the task and its solution: in the copied link, after a reload, and after Back", async () => {
  const { page, complaints } = await newTab(OPTIONS);
  const { task } = await example(page);
  await solve(page, task);
  for (const [name, part] of Object.entries({
    "Play": "tab=play",
    "Learn": "story=",
    "Check": "question=",
    "Many runs": "many=question:",
    "For real": "tab=real",
    "Lesson": "tab=lesson",
  })) {
    await tab(page, name);
    await isOn(page, name);
    const link = await copied(page, "Copy link");
    assert.equal(natively(["judge", link, "--task", task]).solved, true, `${name}: ${link}`);
    await page.waitForURL((url) => url.hash.includes(part) && url.hash.includes("task="));
    await page.reload();
    await isOn(page, name);
    await tab(page, "Practice");
    await says(page, "Moves 1/1");
    await page.waitForURL(/\?(many=[^&]*&)?(tab=practice&.*)?task=/);
  }
  for (const name of ["Play", "Learn", "Check"]) {
    await solve(page, task);
    await tab(page, name);
    await page.waitForURL(/tab=play|story=|question=/);
    await page.goBack();
    await isOn(page, "Practice");
    await says(page, "Moves 1/1");
  }
  assert.deepEqual(complaints, []);
});

test("an allowed change in Play is a move, another run leaves the solution, and Leave ends the task", async () => {
  const { page, complaints } = await newTab(OPTIONS);
  const { task } = await example(page);
  const line = (hasText) => page.getByRole("navigation", { name: "Your task" }).filter({ hasText }).waitFor();
  await page.goto(task);
  await tab(page, "Play");
  await page.getByLabel("Protocol", { exact: true }).selectOption({ label: "two-phase commit" });
  await line("This run is your solution.");
  assert.deepEqual(await violations(page), []);
  await preset(page, 1);
  await line("Your solution is kept.");
  await page.waitForURL(/play=.*&task=/);
  await page.reload();
  await line("Your solution is kept.");
  await press(page, "Back to the task");
  await says(page, "Solved.");

  await tab(page, "Lesson");
  await page.locator(".lesson .example").first().scrollIntoViewIfNeeded();
  await page.getByRole("link", { name: "Open in Play" }).first().click();
  await line("Your solution is kept.");
  await press(page, "Leave the task");
  await page.waitForURL((url) => !url.hash.includes("task="));
  await tab(page, "Practice");
  await button(page, "Set a task for others").waitFor();
  assert.deepEqual(complaints, []);
});

test("a wrong solution can be copied, also that of a design", async () => {
  const { page } = await newTab(OPTIONS);
  const { task } = await example(page);
  await page.goto(task);
  await press(page, "Judge");
  await says(page, "Not yet.");
  assert.equal(natively(["judge", await copied(page, "Copy your solution")]).solved, false);
  await loadAnew(page, site, "#/lab/whiteboard?task=payments");
  assert.match(await copied(page, "Copy your solution"), /task=payments/);
});

test("the form proposes the property that the run will violate, and offers no link of an older task", async () => {
  const { page, complaints } = await newTab(OPTIONS);
  await openLab(page, site, "mistake=early-ack&lifetime=0&seed=1&cues=9.3opsScrash%201&v=1&fp=9197", "failover");
  await tab(page, "Practice");
  await press(page, "Set a task for others");
  await page.locator("#task-law option:checked", { hasText: /acknowledged/ }).waitFor({ state: "attached" });
  const make = async () => {
    await press(page, "Make the task");
    return copied(page, "Copy the task");
  };
  const tasks = [await make()];
  await page.locator(".task-made", { hasText: "Change parameters so that this property holds" }).waitFor();
  for (const change of [
    () => page.getByLabel("Title").fill("Week 4"),
    () => page.getByLabel("Moves").selectOption("2"),
    () => page.locator("#task-params").getByLabel("Servers").uncheck(),
    async () => {
      await press(page, "Close");
      await tab(page, "Play");
      await preset(page, 1);
      await tab(page, "Practice");
      await press(page, "Set a task for others");
    },
  ]) {
    await change();
    await button(page, "Copy the task").waitFor({ state: "detached" });
    tasks.push(await make());
  }
  assert.equal(new Set(tasks).size, 5);
  assert.deepEqual(complaints, []);
});

test("a list with two readings gets a question, and the example does not replace it unasked", async () => {
  const { page, complaints } = await newTab(OPTIONS);
  const { task, solution } = await example(page);
  const list = ["Class 7b", solution, "Maria", task, "Tom"].join("\n");
  await page.getByLabel("Names and links").fill(list);
  await press(page, "Judge the links");
  await page.getByText("The link in line 2 can be that of “Class 7b” or of “Maria”.").waitFor();
  assert.equal(await page.locator(".class table").count(), 0);
  for (const [answer, row] of [["Names stand above", /^Maria not solved/], ["Names stand below", /^Maria solved/]]) {
    await press(page, answer);
    await page.getByRole("row", { name: row }).waitFor();
  }
  const asked = page.waitForEvent("dialog").then((dialog) => dialog.dismiss());
  await Promise.all([asked, press(page, "Try an example")]);
  assert.equal(await page.getByLabel("Names and links").inputValue(), list);
  assert.deepEqual(complaints, []);
});
