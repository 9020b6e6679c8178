// The pages of a lab, as a person finds their way on them.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFile } from "node:fs/promises";

import { started } from "./chromium.mjs";

export const SLUG = "hash-ring";

// All labs, as the program lists them.
export function labs() {
  const all = JSON.parse(execFileSync(process.env.FAULTLINE_PROGRAM, ["labs", "--json"], { maxBuffer: 2 ** 24 }));
  assert.ok(all.length > 0, "the program lists no lab");
  return all;
}

// The labs that the variable `LABS` names with commas, or else all.
export const chosenLabs = () => labs().filter(({ slug }) => process.env.LABS?.split(",").includes(slug) ?? true);

export const slugs = () => labs().map((lab) => lab.slug);

// Opens a run of a lab, or else its opening preset, and waits for its picture.
export async function openLab(page, site, link = "", slug = SLUG) {
  await page.goto(`${site}#/lab/${slug}?${link || "story=off"}`);
  await started(page);
  await page.locator(".stage .fit svg").first().waitFor();
}

// Shows a route as on a first visit, but in the same document.
export async function follow(page, route) {
  await page.evaluate(() => void (location.hash = "#/nowhere"));
  await page.waitForFunction(() => !document.querySelector(".stage"));
  await page.evaluate((route) => {
    [localStorage, sessionStorage].forEach((storage) => storage.clear());
    location.hash = route;
  }, route);
}

// The first of the lab's questions in a group of the list on Check. By its key, because an answer that comes moves it.
const askFirst = (group) => (page) =>
  page.locator(`.other-questions > :${group}-child button:not(:text("my run from Play")):visible`).first().press("Enter");

// The views that stand within a tab: that tab, the view's mark on `.lab`, and the press that leads on from the tab.
const VIEWS = {
  "Lesson": ["Learn", "[data-reading]", (page) => page.getByRole("button", { name: "Read the lesson" }).click()],
  "For real": ["Play", "[data-tab=real]", (page) => page.locator(".reality-switch").getByRole("button", { name: "For real" }).click()],
  "Model checking": ["Check", "[data-tab=check]", askFirst("first")],
  "Many runs": ["Check", "[data-tab=many]", askFirst("last")],
};

// Opens one of the four tabs, or a view within one. A view of Check gets its first question, unless it is in sight.
export async function tab(page, name) {
  const [own, mark, leadOn] = VIEWS[name] ?? [name];
  await page.getByRole("tab", { name: own, exact: true }).click();
  if (own === "Check" && leadOn) {
    await page.locator(".lab:is([data-tab=check], [data-tab=many])").waitFor();
    if (await page.locator(`.lab${mark}`).count()) return;
  }
  await leadOn?.(page);
}

// Waits until such a view is shown, or the first view of a tab.
export async function isOn(page, name) {
  const [own, mark] = VIEWS[name] ?? [name, `[data-tab=${name.toLowerCase()}]:not([data-reading])`];
  await page.locator(`#app .lab${mark}`).waitFor({ state: "attached" });
  await page.getByRole("tab", { name: own, exact: true, selected: true }).waitFor();
}

// The list of presets, with those under “More”.
export async function allPresets(page) {
  const list = page.locator(".presets select");
  await list.waitFor();
  if (await list.locator("option", { hasText: "More…" }).count()) {
    await list.selectOption({ label: "More…" });
    await list.locator("optgroup").first().waitFor({ state: "attached" });
    // The list has opened itself, and would get the keys.
    await list.page().keyboard.press("Escape");
  }
  return list;
}

// Starts a preset, by its name or by its place in the list.
export const preset = async (page, which) =>
  (await allPresets(page)).selectOption(typeof which === "number" ? { index: which } : { label: which });

// The file that a button of the menu saves.
export async function save(page, name) {
  await page.getByRole("button", { name: "Menu" }).click();
  const coming = page.waitForEvent("download");
  await page.getByRole("button", { name }).click();
  return readFile(await (await coming).path());
}

// Opens a run of two-phase commit, whose stage all labs of servers share.
export async function openServers(page, site, link) {
  await page.goto(`${site}#/lab/two-phase-commit?${link || "story=off"}`);
  await started(page);
  await page.locator(".cluster .server").first().waitFor();
}

// Stops the time, and waits until the address says where.
export async function pause(page) {
  const button = page.getByRole("button", { name: "Pause" });
  if (await button.count()) {
    await button.click();
  }
  await page.getByRole("button", { name: /^Play( again)?$/ }).waitFor();
  await page.waitForFunction(() => {
    const step = document.querySelector(".transport .step")?.textContent.split(" ").at(-1);
    return location.hash.includes(`at=${step}.`) || step === "0";
  });
}

// The number of the step that the player shows.
export const step = async (page) => Number((await page.locator(".transport .step").textContent()).split(" ").at(-1));

// The parts of the link in the address.
export const link = (page) => new URLSearchParams(new URL(page.url()).hash.split("?")[1]);

// The JSON that the program prints, whatever its exit code.
export const natively = (words, input) =>
  JSON.parse(spawnSync(process.env.FAULTLINE_PROGRAM, [...words, "--json"], { input }).stdout);
