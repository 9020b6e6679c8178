// OAuth and tokens for real: WebCrypto agrees with the RFCs and with Node, and what is pasted stays in the panel.
import assert from "node:assert/strict";
import { createHash, createHmac } from "node:crypto";
import { after, before, test } from "node:test";

import { violations } from "./support/axe.mjs";
import { launch, open, started } from "./support/chromium.mjs";
import { tab } from "./support/lab.mjs";

const site = process.env.FAULTLINE_URL;
const KEY = "a-made-up-key-of-more-than-32-bytes";
let browser;

before(async () => {
  browser = await launch();
});

after(() => browser?.close());

const panel = (page) => page.locator(".login-real");
const field = (page, name) => panel(page).getByRole("textbox", { name });
const press = (page, name) => panel(page).getByRole("button", { name }).click();
const says = (page, text) => panel(page).getByText(text).first().waitFor();
const encoded = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
const hmac = (text) => createHmac("sha256", KEY).update(text).digest("base64url");

function token(claims, alg = "HS256") {
  const signed = `${encoded({ alg })}.${encoded(claims)}`;
  return `${signed}.${hmac(signed)}`;
}

async function openPanel(page) {
  await page.goto(`${site}#/lab/login?story=off`);
  await started(page);
  await tab(page, "For real");
  await panel(page).waitFor();
}

const useKey = (page) => field(page, /^Key/).fill(KEY);

test("the examples of the RFCs verify, and a changed token is refused until it is signed", async () => {
  const { page, complaints, close } = await open(browser);
  await openPanel(page);
  await says(page, "32 of 32 bytes are equal");
  await says(page, "Refused: the token has expired.");
  await says(page, "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM");
  assert.deepEqual(await violations(page), []);
  await useKey(page);
  await page.clock.setFixedTime(2_000_000_000_000);
  await press(page, "Issue a token");
  await says(page, "Accepted.");
  await press(page, "Change the user");
  await says(page, "Refused: the signature does not fit.");
  await press(page, "Sign with the key");
  await says(page, "Accepted.");
  const [header, payload, signature] = (await field(page, /^Token/).inputValue()).split(".");
  assert.equal(signature, hmac(`${header}.${payload}`));
  await page.clock.setFixedTime(2_000_000_020_000);
  await says(page, "Refused: the token has expired.");
  await press(page, "Remove the signature");
  await says(page, "Refused: the token has no signature.");
  await says(page, "The algorithm is “none”");
  await press(page, "Make a random verifier");
  const verifier = await field(page, "Verifier").inputValue();
  await says(page, createHash("sha256").update(verifier).digest("base64url"));
  assert.deepEqual(complaints, []);
  await close();
});

test("a pasted token is judged, and never enters the link, the storage or a request", async () => {
  const { page, complaints, close } = await open(browser);
  await page.addInitScript(() => {
    navigator.clipboard.writeText = async (text) => void (globalThis.copied = text);
  });
  const sent = [];
  page.context().on("request", (request) => sent.push(request.url(), request.postData(), request.headers()));
  page.on("websocket", (socket) => socket.on("framesent", ({ payload }) => sent.push(String(payload))));
  page.on("framenavigated", (frame) => sent.push(frame.url()));
  await openPanel(page);
  await useKey(page);
  const user = "<img src=x>made-up-user";
  const good = token({ sub: user, aud: ["photos.example"], exp: 1e11 });
  for (const [text, verdict] of [
    [token({ aud: "photos.example" }), "Refused: the token never expires."],
    [token({ aud: [], exp: 1e11 }), "Refused: the token names no site."],
    [token({ aud: "forum.example", exp: 1e11 }), "Refused: the token is for another site."],
    [token({ nbf: 1e11, exp: 2e11 }), "Refused: the token is not valid yet."],
    [token({}, "RS256"), "This page verifies only HS256."],
    [token({}, "nOnE"), "Refused: the signature does not fit."],
    [token({ exp: "soon" }), "must be a number"],
    [`"access_token": "${token({ sub: 42, aud: "photos.example", exp: 1e11 })}",`, "is “42”."],
    [good.slice(0, -3), "It is cut off"],
    ["a.b", "This text has 2."],
    ["a ".repeat(100_000), "the limit of 16,384 bytes"],
    [`Authorization: Bearer ${good.replaceAll(".", "\n.")}\n`, "Accepted."],
  ]) {
    await field(page, /^Token/).fill(text);
    await says(page, verdict);
  }
  await says(page, `is “${user}”.`);
  await field(page, /^Key/).fill(Buffer.from(KEY).toString("hex"));
  await says(page, "The key is read as hex: 35 bytes.");
  await panel(page).getByLabel("Encoding of the key").selectOption("base64");
  await says(page, "The signature fits only if the key is read as hex.");
  assert.match(await field(page, /^Payload/).inputValue(), /<img src=x>/);
  await field(page, "Verifier").fill(hmac("verifier"));
  await says(page, createHash("sha256").update(hmac("verifier")).digest("base64url"));
  await page.getByRole("button", { name: "Copy link" }).click();
  await page.waitForFunction(() => globalThis.copied);
  const kept = await page.evaluate(async () => {
    const cached = [];
    for (const name of await caches.keys()) {
      cached.push(...(await (await caches.open(name)).keys()).map((request) => request.url));
    }
    const links = [...document.querySelectorAll("a, input")].map((element) => element.href ?? element.value);
    const stored = [{ ...localStorage }, { ...sessionStorage }, document.cookie, history.state];
    return { texts: [location.href, globalThis.copied, links, stored, cached], databases: await indexedDB.databases() };
  });
  assert.deepEqual(kept.databases, []);
  const everything = JSON.stringify([kept.texts, sent]);
  for (const secret of [KEY, "made-up-user", hmac("verifier"), ...good.split(".")]) {
    assert.ok(!everything.includes(secret), secret);
  }
  assert.deepEqual(complaints, []);
  await close();
});

test("a browser without WebCrypto is told so, and accepts no token", async () => {
  const { page, complaints, close } = await open(browser, { viewport: { width: 390, height: 844 } });
  await page.addInitScript(() => Object.defineProperty(Crypto.prototype, "subtle", { value: undefined }));
  await openPanel(page);
  await says(page, "This browser offers no WebCrypto here.");
  await says(page, "Not verified");
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(complaints, []);
  await close();
});
