// The live figures of a lesson.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, started } from "./support/chromium.mjs";
import { isOn, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;

const STILL = { reducedMotion: "reduce" };

// The example is the lesson's first, or the first that has these words.
async function openLesson(options, slug = "index-pages", hasText = "") {
  const opened = await newTab(options);
  const { page } = opened;
  await page.goto(`${site}#/lab/${slug}?tab=play`);
  await started(page);
  await tab(page, "Lesson");
  await page.waitForURL(/tab=lesson/);
  const example = page.locator("#app .example", { hasText }).first();
  await example.locator(".figure-picture").scrollIntoViewIfNeeded();
  await example.locator("svg.picture").waitFor();
  return { ...opened, example };
}

const atRest = (example, step) => example.locator(`.figure[data-step="${step}"]:not([data-moving])`).waitFor({ state: "attached" });
const shown = (place) => place.locator("svg.picture").first().getAttribute("aria-label");
const drawn = (example) => example.locator(".figure-picture svg.picture").first().innerHTML();
const number = (example, step) => example.getByRole("button", { name: `Play step ${step}` });
const points = (line) => line.evaluate((it) => it.points.length);

async function play(example, step) {
  await number(example, step).click();
  await atRest(example, step);
}

test("the first step plays by itself and any other when it is pressed, arrows and keys do the same, and nothing else changes", async () => {
  const { page, example, complaints, close } = await openLesson({ reducedMotion: "no-preference" });
  // Only the section follows the scroll position.
  const address = () => page.url().replace(/&section=[^&]*/, "");
  const before = address();
  await atRest(example, 1);
  await example.getByRole("button", { name: "Step before" }).click();
  await atRest(example, 0);
  const start = await shown(example);
  await example.locator(".steps > li strong").nth(1).click();
  await example.locator(".figure[data-moving]").waitFor({ state: "attached" });
  await atRest(example, 2);
  await page.keyboard.press("ArrowRight");
  await atRest(example, 3);
  assert.equal(await example.locator("[aria-current=step] > button").textContent(), "3");
  for (const step of [2, 1, 0]) {
    await page.keyboard.press("ArrowLeft");
    await atRest(example, step);
  }
  assert.equal(await shown(example), start);
  await example.getByRole("button", { name: "Start" }).click();
  await atRest(example, 1);
  assert.equal(address(), before);
  await page.getByRole("tab", { name: "Play" }).click();
  assert.equal(await page.locator(".play-outcome .result").textContent(), "");
  assert.deepEqual(complaints, []);
  await close();
});

test("a reader goes on with an own key, in this figure alone, and opens that moment in Play", async () => {
  const { page, example, complaints, close } = await openLesson({ reducedMotion: "reduce" });
  await example.getByRole("button", { name: "Play step 1" }).click();
  await example.getByLabel("Your key").fill("777");
  await page.keyboard.press("Enter");
  await example.getByRole("status").filter({ hasText: "Key 777 is inserted" }).waitFor();
  await example.locator(".figure-mark[style]").waitFor();
  const tree = await shown(example);
  assert.match(tree, /777/);
  const other = page.locator("#app .example").last();
  await other.scrollIntoViewIfNeeded();
  assert.doesNotMatch(await shown(other), /777/);
  await example.getByRole("link", { name: "Open in Play" }).click();
  await page.locator(".play-outcome .result", { hasText: "Key 777 is inserted" }).waitFor();
  assert.equal(await shown(page.locator(".stage")), tree);
  assert.deepEqual(complaints, []);
  await close();
});

test("the figure checks a guess, and exactly one option is right", async () => {
  const { page, close } = await openLesson({ reducedMotion: "reduce" });
  const options = page.locator("#app .exercise .options > li");
  await options.first().scrollIntoViewIfNeeded();
  assert.equal((await options.getByRole("status").allTextContents()).join(""), "");
  const verdicts = [];
  for (const option of await options.all()) {
    await option.getByRole("button", { name: /^Guess/ }).click();
    verdicts.push(await option.getByRole("status").filter({ hasText: /✓ Right|✕/ }).textContent());
  }
  assert.equal(verdicts.filter((it) => it === "✓ Right").length, 1, `${verdicts}`);
  assert.ok(await page.locator("#app .exercise details p").first().isVisible());
  assert.deepEqual(await violations(page, ".exercise"), []);
  await close();
});

for (const [name, options] of [
  ["beside", { viewport: { width: 1280, height: 800 } }],
  ["above", { viewport: { width: 390, height: 844 }, colorScheme: "dark" }],
]) {
  test(`after the arrows, the last step is in sight with the picture ${name} it`, async () => {
    const { page, example, close } = await openLesson({ ...options, reducedMotion: "reduce" });
    const last = example.locator(".steps > li").last();
    await example.evaluate((it) => it.scrollIntoView());
    for (let step = await example.locator(".steps > li").count(); step > 0; step -= 1) {
      // Quick clicks would count as a double tap, and Playwright scrolls while it waits for a held button.
      await example.getByRole("button", { name: /^(Start|Next)$/ }).press("Enter");
    }
    const [picture, step] = [await boxOf(example.locator(".figure-picture")), await boxOf(last)];
    assert.ok(picture.y >= 50 && picture.y + picture.height <= options.viewport.height, JSON.stringify(picture));
    assert.ok(step.y + step.height <= options.viewport.height, JSON.stringify(step));
    assert.ok(name === "beside" ? picture.x >= step.x + step.width : picture.y + picture.height <= step.y);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    assert.deepEqual(await violations(page, ".example"), []);
    await close();
  });
}

test("a slider reruns the picture below its curve, and a press on the step returns to the text's setting", async () => {
  const { page, example, complaints, close } = await openLesson(STILL, "load-balancing");
  await play(example, 3);
  const [slider, reading] = [example.getByRole("slider"), example.locator(".figure-chart > p b")];
  await until(async () => (await points(example.locator(".plot-area polyline"))) === 7);
  const [picture, value] = [await drawn(example), await slider.inputValue()];
  assert.match(await reading.textContent(), /^10\.3\ss$/);
  await slider.hover();
  const { x, y, width, height } = await boxOf(slider);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2, { steps: 5 });
  await page.mouse.up();
  await atRest(example, 3);
  assert.equal(await slider.inputValue(), "6");
  assert.notEqual(await drawn(example), picture);
  assert.ok(parseFloat(await reading.textContent()) < 10.3);
  assert.match(await example.locator("[aria-current=step] .original").textContent(), /^This text describes “.*100/);
  await example.getByText("Waiting is latency too.").click();
  await example.locator(".original").waitFor({ state: "detached" });
  assert.deepEqual([await slider.inputValue(), await drawn(example)], [value, picture]);
  assert.deepEqual(complaints, []);
  await close();
});

test("a switch has the result of each choice, and plays the chosen one", async () => {
  const { page, complaints, close } = await openLesson(STILL, "load-balancing");
  const example = page.locator("#app .example").nth(3);
  await play(example, 2);
  const [choices, chosen] = [example.locator(".figure-switch button"), example.locator(".figure-switch [aria-pressed=true]")];
  await until(async () => (await choices.locator("small").allTextContents()).filter(Boolean).length === 3);
  const picture = await drawn(example);
  assert.match(await chosen.textContent(), /^Least connections/);
  await choices.first().click();
  await example.locator(".original").waitFor();
  assert.match(await chosen.textContent(), /^Round robin/);
  assert.notEqual(await drawn(example), picture);
  assert.deepEqual(complaints, []);
  await close();
});

test("the run before stays in the chart, with its name", async () => {
  const { page, close } = await openLesson(STILL, "load-balancing");
  const example = page.locator("#app .example").nth(2);
  const names = (selector) => example.locator(`.line-names ${selector}`).allTextContents();
  await play(example, 1);
  await until(async () => `${await names("span")}` === "round robin");
  await play(example, 2);
  await until(async () => (await names("span")).length === 2);
  assert.deepEqual([await names("[data-earlier]"), await names(":not([data-earlier])")], [["round robin"], ["weighted"]]);
  assert.ok((await points(example.locator("polyline[data-earlier]"))) > 1);
  await close();
});

const ASKED = ["bloom-filter", "What do 16 hashes give"];

for (const [answer, verdict] of [["About 3 %", /^✓ Right\.$/], ["About 0.5 %", /^✕ Not this one\. The run says: About 3\s%\.$/]]) {
  test(`a question hides its step's text and curve, until the run judges the guess “${answer}”`, async () => {
    const { page, example, complaints, close } = await openLesson(STILL, ...ASKED);
    const [question, curve] = [example.locator(".step-question"), example.locator(".plot-area polyline")];
    const text = question.locator("details strong").first();
    await play(example, 2);
    await example.getByRole("button", { name: "Next" }).click();
    await example.getByRole("button", { name: "Skip" }).waitFor();
    assert.deepEqual([await text.isVisible(), await question.getByRole("status").textContent()], [false, ""]);
    assert.equal(await example.locator("polyline:not([points=''])").count(), 0);
    assert.deepEqual(await violations(page, ".example:has(.step-question):has([type=range])"), []);
    await question.getByRole("button", { name: answer }).click();
    await atRest(example, 3);
    assert.match(await question.getByRole("status").textContent(), verdict);
    assert.ok(await text.isVisible());
    await until(async () => (await points(curve)) === 10);
    assert.deepEqual(await violations(page, ".example:has([data-settled])"), []);
    assert.deepEqual(complaints, []);
    await close();
  });
}

test("a reader reads on without a guess", async () => {
  const { example, close } = await openLesson(STILL, ...ASKED);
  const question = example.locator(".step-question");
  const text = question.locator("details strong").first();
  assert.equal(await text.isVisible(), false);
  await question.getByText("Read on without a guess").click();
  await text.waitFor();
  await play(example, 3);
  assert.match(await question.getByRole("status").textContent(), /^The run says: About 3\s%\.$/);
  await close();
});

for (const viewport of [{ width: 1280, height: 800 }, { width: 390, height: 844 }]) {
  test(`a double tap on Next neither skips nor answers a question, ${viewport.width} wide`, async () => {
    const { example, close } = await openLesson({ ...STILL, viewport }, "hash-ring");
    await play(example, 1);
    await example.getByRole("button", { name: "Next", exact: true }).dblclick({ delay: 60 });
    await example.getByRole("button", { name: "Skip" }).waitFor();
    assert.equal(await example.locator("div.figure").getAttribute("data-step"), "1");
    assert.equal(await example.locator(".guesses [aria-pressed=true]").count(), 0);
    await close();
  });
}

test("a word has the colour of its thing, and pointing at it outlines the thing", async () => {
  const { page, example, close } = await openLesson(STILL, "hash-ring");
  await play(example, 1);
  const word = example.locator(".steps [data-label][class]").first();
  const label = example.locator(".figure-picture text").getByText(await word.getAttribute("data-label"), { exact: true }).first();
  const [colour, plain] = await word.evaluate((it) => [it, it.closest("li")].map((part) => getComputedStyle(part).color));
  assert.notEqual(colour, plain);
  const paints = await label.evaluate((it) =>
    [it, ...it.parentElement.children].map((part) => getComputedStyle(part)).flatMap(({ fill, stroke }) => [fill, stroke]));
  assert.ok(paints.includes(colour), `${colour} is not among ${paints}`);
  const isOutlined = async () => {
    const { x, y, width, height } = await boxOf(label);
    const marks = await example.locator(".figure-mark[style]").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
    return marks.some((it) => it.left <= x + width / 2 && x + width / 2 <= it.right && it.top <= y + height / 2 && y + height / 2 <= it.bottom);
  };
  await word.hover();
  await until(isOutlined);
  await page.mouse.move(0, 0);
  await until(async () => !(await isOutlined()));
  await close();
});

test("a label appears with the step that introduces it", async () => {
  const { example, close } = await openLesson(STILL, "isolation");
  const label = example.locator(".figure-picture text", { hasText: /^read committed$/ });
  for (const step of [2, 3, 1]) {
    await play(example, step);
    assert.deepEqual([await label.count(), await label.isVisible()], [1, step === 3]);
  }
  await close();
});

test("the Bloom filter's figure follows each letter that is typed into it, and no other figure does", async () => {
  const { page, example, close } = await openLesson(STILL, "bloom-filter");
  const other = page.locator("#app .example").nth(1);
  await play(other, 1);
  await play(example, 1);
  const untouched = await drawn(other);
  const field = example.getByLabel("A name that signs up");
  await field.clear();
  const bits = async () => `${await example.locator(".figure-picture svg.picture :is(rect, path, line)").evaluateAll((all) => all.map((it) => it.outerHTML))}`;
  for (const letter of "priya") {
    const before = await bits();
    await field.press(letter);
    await until(async () => (await bits()) !== before);
  }
  await example.getByText("priya is free, for sure").first().waitFor();
  assert.equal(await drawn(other), untouched);
  await close();
});

test("after “Start again” a figure comes to rest, and “Open in Play” keeps an address", async () => {
  const { page, example, complaints, close } = await openLesson({ reducedMotion: "no-preference" }, "isolation", /cook/);
  const [again, link] = [example.getByRole("button", { name: "Start again" }), example.getByText("Open in Play")];
  await play(example, 1);
  await example.locator(".figure-own .ordinary button").first().click();
  await again.click();
  await again.waitFor({ state: "hidden" });
  await atRest(example, 1);
  assert.match(await link.getAttribute("href"), /^#\/lab\/isolation\?(?!.*cues=).*by-hand=on/);
  await link.click();
  await isOn(page, "Play");
  assert.deepEqual(complaints, []);
  await close();
});

for (const [way, leave, comeBack] of [
  ["Back from “Open in Play”", (link) => link.click(), (page) => page.goBack()],
  // Playwright would scroll to the tab first.
  ["Learn after Play", (link) => link.page().getByRole("tab", { name: "Play" }).dispatchEvent("click"), (page) => tab(page, "Learn")],
]) {
  test(`${way} returns to the reader's place, and the figure still has the reader's key`, async () => {
    const { page, complaints, close } = await openLesson(STILL);
    const example = page.locator("#app .example").nth(1);
    const link = example.getByRole("link", { name: "Open in Play" });
    await play(example, 1);
    await example.getByLabel("Your key").fill("777");
    await page.keyboard.press("Enter");
    await example.getByRole("status").filter({ hasText: "Key 777 is inserted" }).waitFor();
    await link.scrollIntoViewIfNeeded();
    await page.waitForURL(/section=/);
    const [tree, { y }] = [await shown(example), await boxOf(link)];
    await leave(link);
    await isOn(page, "Play");
    await comeBack(page);
    await until(async () => Math.abs((await boxOf(link)).y - y) < 20);
    assert.match(tree, /777/);
    assert.equal(await shown(example), tree);
    assert.deepEqual(complaints, []);
    await close();
  });
}

test("in a window of 640 by 360 pixels, the picture is in sight beside each step", async () => {
  const { page, example, close } = await openLesson({ ...STILL, viewport: { width: 640, height: 360 } });
  await example.getByRole("button", { name: "Start", exact: true }).focus();
  for (const step of [1, 2, 3]) {
    await page.keyboard.press("ArrowRight");
    await atRest(example, step);
    const [picture, text] = [await boxOf(example.locator("svg.picture")), await boxOf(example.locator("[aria-current=step]"))];
    assert.ok(picture.y >= 0 && picture.y + picture.height <= 360 && picture.x >= text.x + text.width, JSON.stringify([step, picture, text]));
  }
  await close();
});

test("on a phone, the picture does not cover the focus that goes back through the steps", async () => {
  const { page, example, close } = await openLesson({ ...STILL, viewport: { width: 390, height: 700 } });
  await number(example, 3).focus();
  await number(example, 3).evaluate((it) => it.scrollIntoView({ block: "end" }));
  while (!(await number(example, 1).evaluate((it) => it.matches(":focus")))) {
    await page.keyboard.press("Shift+Tab");
    await page.waitForFunction(() => {
      const { x, y, width, height } = document.activeElement.getClientRects()[0];
      return document.activeElement.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    });
  }
  await close();
});

test("the figures are drawn before the event of printing ends, because the browser runs nothing after it", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await page.goto(`${site}#/lab/index-pages?tab=lesson`);
  await started(page);
  const figures = page.locator("#app .lesson .figure");
  await figures.last().waitFor();
  const undrawn = await figures.evaluateAll((all) => {
    const count = () => all.filter((it) => !it.querySelector(".fit svg.picture")).length;
    const before = count();
    dispatchEvent(new Event("beforeprint"));
    return [before > 0, count()];
  });
  assert.deepEqual([undrawn, complaints], [[true, 0], []]);
  await close();
});

test("a PDF from a slow computer has each figure as a still, although none was seen", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await page.goto(`${site}#/lab/index-pages?tab=lesson`);
  await started(page);
  const figures = page.locator("#app .lesson .figure");
  await figures.last().waitFor();
  assert.equal(await figures.last().locator("svg.picture").count(), 0);
  // This listener comes after the lesson's own, so it sees what is printed.
  await figures.evaluateAll((all) => addEventListener("beforeprint", () => {
    globalThis.printed = all.map((it) => [Boolean(it.querySelector(".fit svg.picture")), Number(it.dataset.step)]);
  }));
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  const unseen = (await page.pdf()).length;
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  const lastSteps = await page.locator("#app .example:has(.figure)").evaluateAll((all) => all.map((it) => it.querySelectorAll(".steps > li").length));
  assert.deepEqual(await page.evaluate(() => globalThis.printed), lastSteps.map((step) => [true, step]));
  for (const picture of await figures.locator(".figure-picture").all()) {
    await picture.scrollIntoViewIfNeeded();
    await picture.locator("svg.picture").first().waitFor();
  }
  const seen = (await page.pdf()).length;
  assert.ok(Math.abs(unseen / seen - 1) < 0.02, `${unseen} and ${seen} bytes`);
  await page.emulateMedia({ media: "print" });
  // A slider is the axis of its curve, and a switch has the results.
  assert.equal(await figures.locator(":is(button, input):not(.comparison *):visible").count(), 0);
  assert.deepEqual(complaints, []);
  await close();
});
