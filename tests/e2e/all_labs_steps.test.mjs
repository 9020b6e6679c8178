// The four steps of Play: use it, break it, fix it, prove it.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { keepFolds, started } from "./support/chromium.mjs";
import { PROTOTYPES } from "./support/front_page.mjs";
import { chosenLabs, isOn, link, openLab, tab } from "./support/lab.mjs";
import { assertOnFirstScreen, button, choice, current, pinned, prove, says, step } from "./support/steps.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { reducedMotion: "reduce", viewport: { width: 1280, height: 800 } };
const PHONE = { ...STILL, viewport: { width: 390, height: 844 }, colorScheme: "dark" };

// The other two labs are editors.
for (const { slug } of chosenLabs().filter(({ slug }) => !["whiteboard", "own-protocol"].includes(slug))) {
  for (const options of PROTOTYPES.includes(slug) ? [PHONE, STILL] : [PHONE]) {
    test(`${slug}: each choice has its pinned verdict, on a first screen of ${options.viewport.width} pixels`, async () => {
      const { page, complaints, close } = await newTab(options);
      await keepFolds(page);
      await openLab(page, site, "tab=play", slug);
      const [broken, ...choices] = pinned(slug);
      // Where the fault's harm is tolerated, no choice can end it.
      const harmed = broken.standing === "TOLERATED" ? "the harm remains" : "failed in this run";
      const shown = [page.locator(".stage .fit"), page.locator(".play-outcome")];
      assert.equal(await current(page), "use");
      await assertOnFirstScreen(button(page, "use"), ...shown);
      await button(page, "use").click();
      await says(page, /\S/);
      await assertOnFirstScreen(button(page, "break"), ...shown);
      await button(page, "break").click();
      await page.locator(".choices").waitFor();
      assert.equal(await current(page), "fix");
      assert.equal(await page.locator(".play-outcome .remark", { hasText: "survived" }).count(), broken.isHarmful ? 0 : 1);
      assert.deepEqual(await violations(page, ".side, .stage"), []);
      for (const { text, isHarmful, headline, explanation } of choices) {
        await page.evaluate(() => scrollTo(0, 0));
        await assertOnFirstScreen(step(page, "fix"), ...shown);
        await choice(page, text).click();
        await choice(page, text).filter({ hasText: isHarmful ? harmed : "survived this run" }).waitFor();
        await assertOnFirstScreen(button(page, "prove"));
        await prove(page, headline);
        await page.evaluate(() => scrollTo(0, 0));
        await assertOnFirstScreen(page.locator(".verdict", { hasText: explanation }), shown[0]);
        if (text === choices[0].text) assert.deepEqual(await violations(page, ".side"), []);
        await page.getByRole("button", { name: "Try another choice" }).click();
      }
      const progress = await page.evaluate((slug) => localStorage.getItem(`faultline.progress.${slug}`), slug);
      assert.match(progress, /broken fixed$/);
      const next = PROTOTYPES[PROTOTYPES.indexOf(slug) + 1];
      if (PROTOTYPES.includes(slug) && next) {
        await tab(page, "Practice");
        assert.equal(await page.locator("a.next-lab").getAttribute("href"), `#/lab/${next}`);
      }
      assert.deepEqual(complaints, []);
      await close();
    });
  }
}

test("a request from the picture counts as the first step, and has its result at once", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "tab=play", "one-seat");
  await page.locator(".stage").getByRole("button", { name: /seat 3\b/i }).first().click();
  await says(page, "Seat 3 is sold to A");
  assert.equal(await current(page), "break");
  await close();
});

test("a screen reader hears each result once and no clock, and the picture marks the request", async () => {
  const { page, close } = await newTab();
  await openLab(page, site, "tab=play", "two-phase-commit");
  await page.evaluate(() => {
    const heard = (globalThis.heard = []);
    for (const region of document.querySelectorAll(":is([aria-live], [role=status], output):not([aria-live=off])")) {
      const note = () => region.innerText.trim() && heard.push(region.innerText.trim());
      new MutationObserver(note).observe(region, { subtree: true, childList: true, characterData: true });
    }
  });
  await button(page, "use").click();
  await page.locator(".play-outcome .pending", { hasText: "under way" }).waitFor();
  await page.locator(".yours").waitFor();
  // A press during a request keeps that request.
  await page.getByRole("button", { name: "Order pizza" }).click();
  await says(page, /pizza is confirmed/);
  await page.getByRole("button", { name: "Play again" }).waitFor();
  const heard = await page.evaluate(() => globalThis.heard);
  assert.ok(heard.length === 1 && heard[0].includes("pizza is confirmed"), heard.join("\n"));
  await button(page, "break").click();
  await says(page, /blocked/);
  await page.getByRole("button", { name: /^Restart/ }).first().click();
  await says(page, /is refused: the restarted coordinator had logged no commit/);
  await close();
});

test("the user's own value stays text, has a limit, and is in the link that Share this copies", async () => {
  const { page, close } = await newTab({ ...STILL, permissions: ["clipboard-read", "clipboard-write"] });
  await openLab(page, site, "tab=play", "websocket");
  const [field, text] = [page.getByLabel("Your message"), "<b>ä</b> & a=`1` %41 🙂"];
  await field.fill("x".repeat(41));
  await field.press("Enter");
  await page.getByRole("alert").filter({ hasText: "1 to 40 characters" }).waitFor();
  await field.fill(text);
  await button(page, "break").click();
  await says(page, `“${text}” is lost`);
  const sentence = await page.locator(".play-outcome .result").innerText();
  await page.getByRole("button", { name: "Share this" }).click();
  await page.getByText("Link copied").first().waitFor();
  const reader = await newTab();
  await reader.page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await started(reader.page);
  await says(reader.page, sentence);
  await Promise.all([reader.close(), close()]);
});

test("the switch runs the job again, and the other tabs leave that run alone", async () => {
  const { page, complaints, close } = await newTab(STILL);
  await openLab(page, site, "tab=play", "threads");
  await button(page, "use").click();
  await says(page, "only one of them computes at a time");
  await page.getByRole("button", { name: "Waiting for I/O" }).click();
  await says(page, "a thread that waits releases the GIL");
  for (const name of ["Many runs", "Practice", "Model checking", "Lesson"]) {
    await tab(page, name);
    await isOn(page, name);
    await tab(page, "Play");
    await says(page, "releases the GIL");
  }
  await page.getByRole("button", { name: "Read the code" }).click();
  await page.waitForURL(/tab=lesson/);
  await page.goBack();
  await says(page, "releases the GIL");
  assert.equal(link(page).get("job"), "wait");
  assert.deepEqual(complaints, []);
  await close();
});

test("the real room is in the copied link, and one press leads on to Break it", async () => {
  const { page, close } = await newTab({ ...STILL, permissions: ["clipboard-read", "clipboard-write"] });
  await page.goto(`${site}#/lab/chat?real=team`);
  await started(page);
  await page.getByRole("button", { name: "Copy link", exact: true }).click();
  await page.getByText("Link copied").first().waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /real=team/);
  await page.getByRole("button", { name: /^Next: break it/ }).click();
  assert.equal(await current(page), "break");
  await button(page, "break").click();
  await says(page, "Server 1 crashed");
  await close();
});

test("zoom makes no picture smaller", async () => {
  const { page, close } = await newTab(STILL);
  await openLab(page, site, "tab=play", "two-phase-commit");
  const scale = async (zoom, [width, height]) => {
    await page.setViewportSize({ width: Math.round(width / zoom), height: Math.round(height / zoom) });
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    return zoom * (await page.locator(".stage .fit svg").first().evaluate((svg) => svg.getScreenCTM().a));
  };
  for (const screen of [[1280, 800], [1920, 1080], [390, 844]]) {
    const [plain, zoomed] = [await scale(1, screen), await scale(2, screen)];
    assert.ok(zoomed >= plain, `${screen}: ${zoomed} at 200 %, ${plain} at 100 %`);
  }
  await close();
});
