// The built site in Firefox: it starts, and runs a script as Chromium and the program do.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { Builder } from "selenium-webdriver";
import firefox from "selenium-webdriver/firefox.js";

import { launch, open } from "./support/chromium.mjs";
import { natively } from "./support/lab.mjs";
import { skipWithout } from "./support/skip.mjs";
import { PATIENCE_MS } from "./support/waits.mjs";

const { FIREFOX, GECKODRIVER, FAULTLINE_URL } = process.env;
const skip = skipWithout("Firefox with geckodriver", FIREFOX && GECKODRIVER);
let driver;

before(async () => {
  if (!skip) {
    driver = await new Builder()
      .forBrowser("firefox")
      .setFirefoxOptions(new firefox.Options().setBinary(FIREFOX).addArguments("-headless"))
      .setFirefoxService(new firefox.ServiceBuilder(GECKODRIVER))
      .build();
  }
});

after(() => driver?.quit());

test("the site starts in Firefox, isolated", { skip }, async () => {
  await driver.get(FAULTLINE_URL);
  const started = () =>
    driver.executeScript("return !document.getElementById('loading') && Boolean(window.wasmBindings)");
  await driver.wait(started, PATIENCE_MS);
  assert.equal(await driver.executeScript("return crossOriginIsolated"), true);
  const heading = await driver.executeScript("return document.querySelector('h1')?.innerText");
  assert.ok(heading, "the page has a heading");
});

// Its ids come from what JavaScript engines compute differently, and its third request never ends.
const SCRIPT = `function request(node, req) {
  const count = (node.disk.count = (node.disk.count ?? 0) + 1);
  const nest = (depth) => { try { return nest(depth + 1); } catch { return depth; } };
  const numbers = [Math.sin(1e22 * count), Math.pow(1.1, 77.7), Math.exp(count), Math.cbrt(count), nest(0)];
  node.state = [numbers, (7n ** 90n).toString(36), "ßİ".toUpperCase().replace(/(?<=S)./u, "$&!")];
  while (count === 3) node.peers.sort();
  node.reply(req, { id: [node.id, node.state] });
}`;

// Once the page has written its own fingerprint into the address: that, the fuel that it shows, and its headline.
function ending() {
  const term = [...document.querySelectorAll(".figures dt")].find((it) => it.textContent.startsWith("Fuel"));
  const headline = [...document.querySelectorAll(".op-ending span")].map((part) => part.textContent).join("");
  const fingerprint = new URLSearchParams(location.hash).get("fp");
  const fuel = Number(term?.nextSibling.textContent.replace(/\D/g, ""));
  return fingerprint && headline && fuel && { fingerprint, fuel, headline };
}

test("a script has the same fingerprint, fuel and failure natively, in Chromium and in Firefox", { skip }, async () => {
  const { link } = natively(["check", "own-protocol", "--knob", "exercise=unique-ids", "--script", "-"], SCRIPT).laws[0].way;
  const { figures, laws } = natively(["replay", link]);
  const [unsealed, fingerprint] = link.split("&fp=");
  const expected = { fingerprint, fuel: figures.find((it) => it.key === "fuel").value, headline: `${laws[0].why}.` };
  assert.match(expected.headline, /^Line 6: The code ran too long/);

  await driver.get(FAULTLINE_URL + unsealed);
  assert.deepEqual(await driver.wait(() => driver.executeScript(ending), PATIENCE_MS), expected);
  const browser = await launch();
  try {
    const { page } = await open(browser);
    await page.goto(FAULTLINE_URL + unsealed);
    assert.deepEqual(await (await page.waitForFunction(ending)).jsonValue(), expected);
  } finally {
    await browser.close();
  }
});
