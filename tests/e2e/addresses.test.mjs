// Addresses in use: Back, and links that are wrong, mistyped or pasted.
import assert from "node:assert/strict";
import { test } from "node:test";

import { boxOf } from "./support/chromium.mjs";
import { SLUG, isOn, openLab, preset, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;

const written = (page, part) => page.waitForFunction((part) => location.hash.includes(part), part);

test("Back leads to one's own run that a preset replaced, and then to the gallery", async () => {
  const { page, close } = await newTab({ reducedMotion: "reduce" });
  await page.goto(site);
  await page.locator(`a[href="#/lab/${SLUG}"]`).first().click();
  await page.getByRole("link", { name: "Skip to the content" }).press("Enter");
  await tab(page, "Play");
  await preset(page, "Three servers and a fourth");
  await written(page, "shards=3");
  await page.locator("select#param-strategy").selectOption("jump");
  await written(page, "strategy=jump");
  await preset(page, "Eight on a ring");
  await page.waitForFunction(() => !location.hash.includes("jump"));
  await page.goBack();
  await page.locator(".run-caption", { hasText: "Your own run" }).waitFor();
  assert.equal(await page.locator("select#param-strategy").inputValue(), "jump");
  await page.goBack();
  await page.locator(".gallery").waitFor();
  await close();
});

test("a link that cannot be opened says so above the picture, and names what plays", async () => {
  for (const link of ["shards=99999", "embed&data=ff"]) {
    const { page, close } = await newTab({ viewport: { width: 640, height: 400 } });
    await openLab(page, site, link);
    const notice = page.locator(".stage").getByRole("alert");
    assert.match(await notice.innerText(), /shows the preset “Eight on a ring” instead/);
    const { y, height } = await boxOf(notice);
    assert.ok(y + height < 400 && y < (await boxOf(page.locator(".stage .fit"))).y, link);
    await close();
  }
});

test("a mistyped lab suggests the nearest, and what sticks to the link is ignored", async () => {
  const { page, close } = await newTab();
  await page.goto(`${site}#/lab/hash-rng?shards=5&amp;utm_source=mail&amp;seed=2a>).`);
  await page.getByRole("link", { name: "Consistent hashing" }).click();
  await page.waitForFunction(() => document.querySelector(".seed input")?.value === "2a");
  assert.equal(await page.locator(".notice").count(), 0);
  await close();
});

test("the address keeps the tab, with the stop of the story or with the run", async () => {
  const { page, complaints, close } = await newTab({ reducedMotion: "reduce" });
  const keeps = async (name, address) => {
    await tab(page, name);
    await page.waitForURL(address);
    await page.reload();
    await isOn(page, name);
  };
  await openLab(page, site, "story=3", "two-phase-commit");
  await keeps("Lesson", /\?tab=lesson&story=3$/);
  await keeps("Learn", /\?story=3$/);
  await keeps("Check", /\?question=[a-z-]+$/);
  await keeps("Practice", /\?tab=practice&.*seed=/);
  await keeps("Play", /\?(?!tab).*seed=/);
  await keeps("For real", /\?tab=real&.*seed=/);
  await page.goto(`${site}#/lab/two-phase-commit?tab=real&story=3`);
  await isOn(page, "For real");
  await keeps("Learn", /\?story=3$/);
  await keeps("Many runs", /\?many=question:[a-z-]+$/);
  await page.goto(`${site}#/lab/failover?tab=real`);
  await isOn(page, "Learn");
  assert.deepEqual(complaints, []);
  await close();
});
