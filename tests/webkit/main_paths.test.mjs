// The main paths in Safari's engine: six of the prototypes with For real, the board with a review, and an interview.
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";

import { Key } from "selenium-webdriver";

import { launch } from "./driver.mjs";

const site = process.env.FAULTLINE_URL;
let [driver, see, press, type, close] = [];

before(async () => ({ driver, see, press, type, close } = await launch()));
afterEach(async () => assert.deepEqual(await driver.executeScript("return globalThis.errors"), []));
after(() => close?.());

async function frontPage() {
  await driver.get("about:blank");
  await driver.get(site);
  await driver.executeScript(() => {
    globalThis.errors = [];
    const note = (event) => globalThis.errors.push(String(event.message ?? event.reason ?? event.blockedURI));
    ["error", "unhandledrejection", "securitypolicyviolation"].forEach((type) => addEventListener(type, note));
  });
  await see("input[type=search]");
}

const tab = (name) => press(new RegExp(`^${name}$`), "[role=tab]");

// What a reader does in For real. Snowflake and the ring have none.
const LABS = {
  "hash-ring": null,
  snowflake: null,
  // The servers' logs need synchronous file handles. WebKit has those only on Apple's systems, and in no private window.
  "two-phase-commit": () => see(".commit-real", /cannot keep their logs/),
  async "blocking-queue"() {
    await press(/^Start the threads$/);
    await see(".queue-real [role=status]", /^Running/);
    await see(".queue-figures div", /^Total items\s*[1-9][\d,]+/);
  },
  async chat() {
    await see(".chat-seat [role=status]", /Connected/);
    await type(".chat-seat textarea", "Hello from WebKit", Key.ENTER);
    await see(".chat-log .chat-text", /Hello from WebKit/);
  },
  async cdn() {
    for (const edge of ["companion", "worker"]) {
      const panel = `.cdn-edge[data-edge=${edge}]`;
      if (edge === "worker") {
        await press(/^Use it from a terminal$/, "summary");
        await press(/^Use an edge in this browser instead$/);
      }
      for (const result of [/miss/, /hit/]) {
        await press(/^Fetch$/, `${panel} button`);
        await see(`${panel} .cdn-answers > li:first-child`, result);
      }
    }
  },
};

for (const [slug, useForReal] of Object.entries(LABS)) {
  test(`${slug}: story, play and check${useForReal ? ", and For real" : ""}`, async () => {
    await frontPage();
    await press(/^/, `a[href^="#/lab/${slug}"]`);
    await see(".stage .fit svg");
    await press(/^Next/);
    await tab("Play");
    await see(".transport .step", /\d/);
    await tab("Check");
    await see(".check-answer .answer", /\./);
    if (useForReal) {
      await tab("Play");
      await press(/^For real$/, ".reality-switch button");
      await useForReal();
    }
  });
}

test("a lab's menu is as high as its content, and the colours are the theme's", async () => {
  await frontPage();
  await press(/^/, 'a[href^="#/lab/hash-ring"]');
  await see(".stage .fit svg");
  await press(/^Menu$/);
  await see(".share-sheet");
  const [height, paper] = await driver.executeScript(() => [
    document.querySelector(".share-sheet").offsetHeight,
    getComputedStyle(document.body).backgroundColor,
  ]);
  assert.ok(height < 500, `${height} px`);
  assert.equal(paper, "rgb(251, 250, 246)");
});

test("a design on the board is reviewed and fixed", async () => {
  await frontPage();
  await press(/^Review a design/);
  await press(/^Retry storm/);
  await press(/^Review$/);
  await see(".review[data-done] h3", /^\d+ weakness/);
  await press(/^/, ".review-finding > button");
  await press(/^Apply fix/);
  await see(".review-changes", /since the original/);
});

test("an interview runs from its questions to its report", async () => {
  await frontPage();
  await press(/^/, 'a[href="#/interview"]');
  await press(/^Mock interview$/, '[aria-label="Mock interview: Payment service"]');
  await press(/worse/);
  await press(/^Next: Estimate$/);
  for (const nth of [1, 2, 3]) {
    await type(".mock-line input:not([readonly], :disabled)", `${nth}00`, Key.ENTER);
  }
  await press(/^Next: Entities/);
  await press(/^Payment record/);
  await press(/^Check the entities$/);
  await press(/^Next: Design$/);
  await press(/^Stuck\?$/);
  await press(/^Start from a first design$/);
  await press(/^Size it$/);
  await see(".size-verdict:not([data-pending])");
  await press(/^Start the deep dive$/);
  for (let phase = "waiting"; phase !== "over"; ) {
    await see(`.dive:not([data-phase=waiting], [data-phase=${phase}])`);
    phase = await driver.executeScript("return document.querySelector('.dive').dataset.phase");
    if (phase === "predict") {
      await press(/^/, ".dive [type=radio]");
    }
    await press(/^(Lock in and watch|Show the answer|Skip|Fix it|Continue|See the report)$/);
  }
  await see(".mock-report", /Design: \d+ of 20 points/);
});
