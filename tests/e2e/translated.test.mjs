// A page that the browser translates goes on, and says what the page beside it says in English.
import assert from "node:assert/strict";
import { test } from "node:test";

import { loadAnew } from "./support/chromium.mjs";
import { tab } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { MANNERS, startTranslator, translatedText } from "./support/translator.mjs";
import { loaded } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const LABS = ["hash-ring", "blog", "two-phase-commit", "blocking-queue", "chat", "cdn"];
const ROUNDS = 100;

// Two tabs in which the same is done. `same` waits until one has the translation of the other's text.
async function pair(manner) {
  const [english, other] = [await newTab({ reducedMotion: "reduce" }), await newTab({ reducedMotion: "reduce" })];
  const both = (act) => Promise.all([english.page, other.page].map(act));
  const same = async (selector) => {
    let texts;
    for (let round = 0; round < ROUNDS; round += 1) {
      texts = await both((page) => translatedText(page, selector));
      if (texts[0] && texts[0].toUpperCase() === texts[1]) break;
      await english.page.waitForTimeout(100);
    }
    assert.match(texts[0], /[a-z]/, selector);
    assert.equal(texts[1], texts[0].toUpperCase());
    assert.deepEqual(other.complaints, []);
  };
  const open = async (route) => {
    await both((page) => loadAnew(page, site, route));
    await startTranslator(other.page, manner);
  };
  return { both, same, open };
}

const press = (name) => (page) => page.getByRole("button", { name }).first().click();

for (const [nth, slug] of LABS.entries()) {
  const manner = MANNERS[nth % MANNERS.length];
  test(`${slug}: story, Play and lesson are translated and current (${manner})`, async () => {
    const { both, same, open } = await pair(manner);
    await open(`#/lab/${slug}`);
    for (let stop = 0; stop < 4; stop += 1) {
      await same(".side");
      await both(press(/^(Next|Skip)$/i));
    }
    await both((page) => tab(page, /^Play$/i));
    for (let action = 0; action < 3; action += 1) {
      await both((page) => page.locator(".side :is(.ordinary, .own-input) button:enabled").first().click());
      await same(".side, .transport");
    }
    await both((page) => tab(page, /^Learn$/i));
    await both((page) => press(/^Read the lesson/i)(page).then(() => loaded(page)));
    await same(".lesson :is(h2, h3, p, li)");
  });
}

test("the front page's search and the manual are translated and current", async () => {
  const { both, same, open } = await pair("wrap");
  await open("#/");
  for (const words of ["raft", "deadlock", "weather", "cache"]) {
    await both((page) => page.getByRole("searchbox").fill(words));
    await same("main");
  }
  await both((page) => page.goto(`${site}docs/edge.html`));
  await both((page, nth) => nth === 1 && startTranslator(page, "wrap"));
  await same("main");
});
