// The three steps of Play: use it, break it, prove it.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { boxOf, keepFolds, started } from "./support/chromium.mjs";
import { PROTOTYPES, cardOf } from "./support/front_page.mjs";
import { follow, labs, link, openLab, tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { reducedMotion: "reduce", viewport: { width: 1280, height: 800 } };

// Each lab's sentence after its first request, its fault, and its sentence after that.
const LABS = {
  "hash-ring": [/^Shard s4 joined, and 28 %/, "Crash the shard that holds “user:42”", /“user:42” failed: s3 has crashed/],
  snowflake: [/^Worker A made your id, \d{18}/, "Give B the worker id of A", /^Worker B made a duplicate/],
  blog: [/^Ada’s post is stored on shard 2/, "Crash the shard with Ada’s posts", /lacks the posts of Ada: shard 2/],
  "two-phase-commit": [/ramen is confirmed/, "Crash the coordinator", /^Both services are blocked.*tacos/],
  "blocking-queue": [/^You put a1.* 1 item\./, "Kill the thread that holds the lock", /A get now waits for ever/],
  threads: [/^One thread took .* Without the GIL/, "Crash a worker during the job", /all four threads died.* 3 of the 4/],
  websocket: [/“hello” reached the page in 120 ms/, "Cut the connections mid-message", /broke with “hello”.*resent/],
  chat: [/^Bob got .*Pizza at 7/, "Crash the server while Ada sends", /crashed while .*resent it\. Bob got it once/],
  cdn: [/^A miss: Ada/, "Crash the edge in Frankfurt", /^Frankfurt is down, but Ada still got/],
};

const button = (page, step) => page.locator(`[data-step=${step}] button:not(.switch *)`).first();
const says = (page, words) => page.locator(".play-outcome [role=status] .result", { hasText: words }).waitFor();
const current = (page) => page.locator("[aria-current=step]").getAttribute("data-step");

async function assertOnFirstScreen(...locators) {
  for (const locator of locators) {
    const { y, height } = await boxOf(locator);
    assert.ok(y >= 0 && y + height <= locator.page().viewportSize().height, `${locator} ends at ${y + height}`);
  }
}

for (const [viewport, colorScheme] of [[STILL.viewport, "light"], [{ width: 390, height: 844 }, "dark"]]) {
  test(`each lab is used, broken and proved on its first screen, ${viewport.width} pixels wide`, async () => {
    const { page, complaints, close } = await newTab({ ...STILL, viewport, colorScheme });
    await keepFolds(page);
    await openLab(page, site);
    for (const [slug, [used, fault, broken]] of Object.entries(LABS)) {
      await follow(page, `#/lab/${slug}?tab=play`);
      for (const [step, sentence] of [["use", used], ["break", broken]]) {
        assert.equal(await current(page), step);
        await assertOnFirstScreen(button(page, step), page.locator(".stage .fit"), page.locator(".play-outcome"));
        assert.ok(step === "use" || (await button(page, step).innerText()) === fault, slug);
        await button(page, step).click();
        await says(page, sentence);
      }
      assert.equal(await page.locator(".transport button.go").count(), 0);
      await assertOnFirstScreen(button(page, "prove"), page.locator(".stage .fit"), page.locator(".play-outcome"));
      assert.deepEqual(await violations(page, ".side"), [], slug);
      const question = await page.locator("[data-step=prove] p").innerText();
      await button(page, "prove").click();
      await page.locator(".check-panel", { hasText: question }).waitFor();
      await page.waitForURL(/question=/);
      await page.locator(".answer[data-done]").waitFor();
      const onward = page.locator(".check-panel a.is-next");
      await assertOnFirstScreen(onward, ...(viewport.width > 900 ? [page.locator(".transport")] : []));
      await onward.click({ trial: true });
      await page.goBack();
      await says(page, broken);
      const progress = await page.evaluate((slug) => localStorage.getItem(`faultline.progress.${slug}`), slug);
      assert.equal(progress, "used broken proved");
      const next = PROTOTYPES[PROTOTYPES.indexOf(slug) + 1];
      if (PROTOTYPES.includes(slug) && next) {
        assert.equal(await page.locator(".side a.is-next").getAttribute("href"), `#/lab/${next}?tab=play`);
      }
    }
    assert.deepEqual(complaints, []);
    await close();
  });
}

// These two labs are editors.
const OTHERS = labs().filter(({ slug }) => !(slug in LABS) && !["whiteboard", "own-protocol"].includes(slug));

// The first step of these labs takes further presses.
const FURTHER_PRESSES = { login: ["Allow", "Exchange the code"] };

for (const { slug } of OTHERS) {
  test(`${slug}: its card leads to the three steps, which fit on a phone`, async () => {
    const { page, complaints, close } = await newTab({ ...STILL, viewport: { width: 390, height: 844 } });
    await keepFolds(page);
    await page.goto(site);
    await page.locator(cardOf(slug)).click();
    const result = page.locator(".play-outcome [role=status] .result");
    let sentence = "";
    const named = (name) => ["use", page.locator("[data-step=use]").getByRole("button", { name })];
    const further = (FURTHER_PRESSES[slug] ?? []).map(named);
    for (const [step, next] of [["use", button(page, "use")], ...further, ["break", button(page, "break")]]) {
      assert.equal(await current(page), step);
      await assertOnFirstScreen(next, page.locator(".stage .fit"), page.locator(".play-outcome"));
      await next.click();
      await result.filter({ hasText: /\.$/, ...(sentence && { hasNotText: sentence }) }).waitFor();
      sentence = await result.innerText();
    }
    const [prove, question] = [page.locator("[data-step=prove] :is(a, button)"), page.locator("[data-step=prove] p")];
    await assertOnFirstScreen(prove, page.locator(".stage .fit"), page.locator(".play-outcome"));
    assert.deepEqual(await violations(page, ".side, .stage"), []);
    const asked = await question.innerText();
    await prove.click();
    await page.locator(".check-panel", { hasText: asked }).waitFor();
    await page.waitForURL(/question=/);
    await page.goBack();
    await says(page, sentence);
    assert.deepEqual(complaints, []);
    await close();
  });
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
  // Both riders are away now.
  assert.equal(await button(page, "break").innerText(), "Crash the coordinator, in a new run");
  await button(page, "break").click();
  await says(page, /blocked.*ramen/);
  await page.getByRole("button", { name: /^Restart/ }).first().click();
  await says(page, /ramen is refused: the restarted coordinator had logged no commit/);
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
  await says(page, `broke with “${text}”`);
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
  for (const name of ["Many runs", "Practice", "Check", "Lesson"]) {
    await tab(page, name);
    await page.getByRole("tab", { name, selected: true }).waitFor();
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
