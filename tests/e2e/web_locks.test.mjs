// With site data blocked, the browser rejects every request for a Web Lock. No panel may wait for one.
import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { LAUNCH_OPTIONS, chromium } from "./support/chromium.mjs";
import { skipWithout } from "./support/skip.mjs";
import { serveFolder } from "./support/static_host.mjs";
import { PATIENCE_MS } from "./support/waits.mjs";

// Chromium's setting "Don't allow sites to save data".
const PREFERENCES = { profile: { default_content_setting_values: { cookies: 2 } } };
// The headless shell has no such settings.
const executablePath = process.env.FULL_CHROMIUM;
const skip = skipWithout("full Chromium", executablePath);
let profile;
let context;

before(async () => {
  profile = await mkdtemp(join(tmpdir(), "faultline-profile-"));
  await mkdir(join(profile, "Default"));
  await writeFile(join(profile, "Default", "Preferences"), JSON.stringify(PREFERENCES));
  if (!skip) {
    const options = { ...LAUNCH_OPTIONS, executablePath, reducedMotion: "reduce" };
    context = await chromium.launchPersistentContext(profile, options);
    context.setDefaultTimeout(PATIENCE_MS);
  }
});

after(async () => {
  await context?.close();
  await rm(profile, { recursive: true, force: true, maxRetries: 5 });
});

async function shows(address, text) {
  const page = await context.newPage();
  const errors = [];
  page.on("pageerror", (error) => errors.push(String(error)));
  await page.goto(address);
  const answer = await page.evaluate(() => navigator.locks.request("probe", () => {}).catch((error) => error.name));
  assert.equal(answer, "SecurityError");
  await page.getByText(text).first().waitFor();
  assert.deepEqual(errors, []);
  await page.close();
}

test("the election says that the browser refuses its locks", { skip }, () =>
  shows(`${process.env.FAULTLINE_URL}#/lab/coordination?real=join`, "site data must be allowed"));

test("the chat connects to the companion without locks", { skip }, () =>
  shows(`${process.env.FAULTLINE_URL}#/lab/chat?real=no-locks`, "✓ Connected."));

test("the chat between tabs says that the browser refuses its locks", { skip }, async (t) => {
  const host = await serveFolder(process.env.FAULTLINE_SITE, "/");
  t.after(() => host.close());
  await shows(`${host.url}#/lab/chat?real=lobby`, "unless site data are blocked");
});
