// A lab on a wide screen and on a phone: its story, its picture, its layout, and axe.
import assert from "node:assert/strict";

import { violations } from "./axe.mjs";
import { boxOf } from "./chromium.mjs";
import { follow } from "./lab.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true });
// A search by role looks at the whole page, which costs more than most of what is checked here.
const playerButton = (page, name) => page.locator(`.transport button[aria-label="${name}"]`);

// Where the controls and the picture begin, and what the buttons say.
async function places(page, more = "") {
  const found = await page.locator(`.presets select, .transport button, .stage .fit${more}`).evaluateAll((all) =>
    all.map((element) => {
      const { x, y } = element.getBoundingClientRect();
      // An ordinary button names the next key or order, so its words may change.
      return `${element.matches("button:not(.ordinary *)") ? element.textContent : ""} ${Math.round(x)} ${Math.round(y)}`;
    }),
  );
  assert.ok(found.length >= 5, `the presets, three buttons and the picture: ${found}`);
  return found;
}

// What the first screen of a stop shows: its controls, the picture's share of it, and its labels.
function firstScreen() {
  const edges = (element) => element.getBoundingClientRect();
  const isWithin = (inner, outer) =>
    inner.left >= outer.left - 2 && inner.right <= outer.right + 2 && inner.top >= outer.top - 2 && inner.bottom <= outer.bottom + 2;
  const screen = new DOMRect(0, 0, innerWidth, innerHeight);
  const svg = document.querySelector(".stage .fit svg");
  const [{ width, height }, scale] = [svg.viewBox.baseVal, svg.getScreenCTM().a];
  const labels = [...svg.querySelectorAll("text")].filter((text) => text.textContent.trim() && edges(text).width > 0);
  const size = (text) => parseFloat(getComputedStyle(text).fontSize) * Math.hypot(text.getScreenCTM().a, text.getScreenCTM().b);
  const controls = [...document.querySelectorAll("a[href], button, input, select, summary, [role=button]")];
  const next = edges(document.querySelector(".guide-keys .go"));
  return {
    controls: controls.filter((it) => !svg.contains(it) && edges(it).width > 0 && isWithin(edges(it), screen)).length,
    share: (width * height * scale ** 2) / (innerWidth * innerHeight),
    smallest: labels.length > 0 ? Math.min(...labels.map(size)) : 0,
    outside: labels.filter((text) => !isWithin(edges(text), edges(svg))).map((text) => text.textContent),
    unseen: [".tabs", ".said", ".guide-keys", ".stage .fit"].filter((it) => !isWithin(edges(document.querySelector(it)), screen)),
    layout: [next.x, next.y, edges(svg).y].map(Math.round).join(),
  };
}

// At every stop, sentence, picture and Next are in view, in the same places. Returns the worst of each measure.
async function followStory(page, slug, { share, label }) {
  const at = (stop) => page.locator(".guide[data-look] > h2", { hasText: `${stop} of` });
  const stops = Number((await at(1).textContent()).match(/\d+$/));
  assert.ok(stops >= 3, `${stops} stops, and axe runs at the third`);
  const question = page.locator(".guide[data-kind=ask]");
  const screens = [];
  let gestures = 0;
  for (let stop = 1; stop <= stops; stop += 1) {
    const guide = page.locator(".guide", { has: page.locator("> h2", { hasText: `${stop} of` }) });
    await guide.or(question).waitFor();
    if (await question.count()) {
      await question.locator(".choices button").first().waitFor();
      await button(page, "Skip").press("Enter");
    }
    if ((await guide.getAttribute("data-waiting")) !== null) {
      screens.push(await page.evaluate(firstScreen));
      await page.locator(".guide-touch:visible, .drag-handle").click();
      gestures += 1;
    }
    await at(stop).waitFor();
    if ((await page.locator(".guide").getAttribute("data-look")) === "part") {
      await page.locator(".guide-ring").waitFor();
    }
    const seen = await page.evaluate(firstScreen);
    const isClear = seen.controls <= 20 && seen.share >= share && seen.smallest >= label;
    assert.ok(isClear && seen.outside.length + seen.unseen.length === 0, `stop ${stop}: ${JSON.stringify(seen)}`);
    assert.equal(await page.locator(".guide-keys .go").textContent(), stop < stops ? "Next" : "Finish");
    screens.push(seen);
    if (stop === 3) {
      assert.deepEqual(await violations(page), []);
    }
    await page.keyboard.press("ArrowRight");
  }
  await page.locator(".guide[data-kind=end]", { hasText: "Next: Play" }).waitFor();
  assert.equal(gestures, 1);
  assert.equal(new Set(screens.map((seen) => seen.layout)).size, 1, JSON.stringify(screens));
  const worst = (key, of) => of(...screens.map((seen) => seen[key]));
  const percent = Math.round(100 * worst("share", Math.min));
  return `${slug}: ${worst("controls", Math.max)} controls, picture ${percent} %, labels ${worst("smallest", Math.min).toFixed(1)} px`;
}

// Opens the first preset. Under reduced motion it waits at its start.
async function openRun(page, slug) {
  await follow(page, `#/lab/${slug}?story=off`);
  await page.locator(".stage .fit svg").first().waitFor();
  await playerButton(page, "Play").waitFor();
}

// Runs in the page: presses Step so many times, and returns what the player and the stage show then.
async function pressStep(button, presses) {
  for (let press = 0; press < presses; press += 1) {
    button.click();
  }
  await new Promise((resolve) => setTimeout(resolve));
  return {
    step: Number(document.querySelector(".transport .step").textContent.split(" ").at(-1)),
    hasEnded: button.disabled,
    drawings: [...document.querySelectorAll(".stage .fit svg:not(svg svg, button svg)")].map((svg) => svg.getAttribute("viewBox")),
    isBoard: document.querySelector(".wb-time") !== null,
  };
}

// Each press is one step, until the run ends. Throughout, the stage is one drawing, of the size of its canvas.
// A board to draw on has the size of its room.
async function stepThrough(page, slug, canvas) {
  await openRun(page, slug);
  let [pressed, reached] = [0, 0];
  for (const presses of [0, 5, 15, 40, 60, 100]) {
    const { step, hasEnded, drawings, isBoard } = await playerButton(page, "Step").evaluate(pressStep, presses);
    pressed += presses;
    const isRight = hasEnded ? step > 0 && step >= reached && step <= pressed : step === pressed;
    assert.ok(isRight, `step ${step} after ${pressed} presses, and the run ${hasEnded ? "has ended" : "goes on"}`);
    assert.deepEqual(drawings, [isBoard ? drawings[0] : canvas]);
    reached = step;
  }
}

// No control moves once the run plays.
async function playWide(page) {
  await page.setViewportSize({ width: 1366, height: 1600 });
  await page.locator("[data-fold=parameters] > summary").hover();
  // An empty row of ordinary actions can get its first button, as a crash brings “Restart”.
  const hasOrdinary = (await page.locator(".ordinary button").count()) > 0;
  const more = `${hasOrdinary ? ", .ordinary button" : ""}, .actions > .row button, .settings button`;
  const before = await places(page, more);
  for (const key of ["]", "]", "]", "]", "Space"]) {
    await page.keyboard.press(key);
  }
  const far = page.locator(".transport .step", { hasText: /step ([2-9]\d|\d{3})/ });
  await far.or(playerButton(page, "Play again")).first().waitFor();
  assert.deepEqual(await places(page, more), before);
}

// The picture and its player are in view together, and Break it says what it did.
async function breakOnPhone(page) {
  // A board stays in sight, and has its player below the sheet of steps.
  await page.locator(".wb-time + .transport").evaluateAll((players) => players[0]?.scrollIntoView({ block: "end" }));
  // With the four steps, the player stands below them.
  const hasSteps = (await page.locator(".play-step").count()) > 0;
  const controls = ["Copy link", "Menu", ...(hasSteps ? [] : ["Play"])].map((name) => button(page, name));
  const fault = page.getByRole("button", { name: /^Break it($|:)/ });
  for (const part of [...controls, fault, page.locator(".stage .fit")]) {
    const { x, y, width, height } = await boxOf(part);
    assert.ok(x + width <= 390 && y + height <= 844, `${part}`);
  }
  // What stands below the caption moves when that grows.
  const steady = () => (hasSteps ? boxOf(page.locator(".stage .fit")) : places(page));
  const before = await steady();
  await fault.click();
  await page.locator(".run-caption", { hasText: /Step \d+: \S/ }).waitFor();
  assert.deepEqual(await steady(), before);
}

// A picture has the `canvas`, and at least a `share` of the window and a size of `label`.
// `play` gets the page at the start of the first preset.
export const SCREENS = [
  { width: 1280, height: 800, colorScheme: "light", canvas: "0 0 700 520", share: 0.55, label: 14, play: playWide },
  { width: 390, height: 844, colorScheme: "dark", canvas: "0 0 340 420", share: 0.5, label: 12, play: breakOnPhone },
];

// Gets the page at the first stop of the story. Returns a line of measures.
export async function checkScreen(page, slug, screen) {
  const measures = await followStory(page, slug, screen);
  await stepThrough(page, slug, screen.canvas);
  await openRun(page, slug);
  await screen.play(page);
  return measures;
}
