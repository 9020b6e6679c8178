// A smoke run of the built site in Firefox.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Builder } from "selenium-webdriver";
import firefox from "selenium-webdriver/firefox.js";

import { skipWithout } from "./support/skip.mjs";
import { PATIENCE_MS } from "./support/waits.mjs";

const { FIREFOX, GECKODRIVER, FAULTLINE_URL } = process.env;
const skip = skipWithout("Firefox with geckodriver", FIREFOX && GECKODRIVER);

test("the site starts in Firefox, isolated", { skip }, async () => {
  const driver = await new Builder()
    .forBrowser("firefox")
    .setFirefoxOptions(new firefox.Options().setBinary(FIREFOX).addArguments("-headless"))
    .setFirefoxService(new firefox.ServiceBuilder(GECKODRIVER))
    .build();
  try {
    await driver.get(FAULTLINE_URL);
    const started = () =>
      driver.executeScript(
        "return !document.getElementById('loading') && Boolean(window.wasmBindings)",
      );
    await driver.wait(started, PATIENCE_MS);
    assert.equal(await driver.executeScript("return crossOriginIsolated"), true);
    const heading = await driver.executeScript("return document.querySelector('h1')?.innerText");
    assert.ok(heading, "the page has a heading");
  } finally {
    await driver.quit();
  }
});
