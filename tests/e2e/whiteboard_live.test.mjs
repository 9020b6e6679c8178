// The page of the board: changes to the running system, its charts, its links and its menus.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { design, drag, linkTo, onBoard, runs } from "./support/board.mjs";
import { boxOf } from "./support/chromium.mjs";
import { link } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const STILL = { reducedMotion: "reduce", viewport: { width: 1280, height: 800 } };
const SHOP = `format = 1
title = "A <b>shop</b>"
parts.api = { kind = "service", machines = 2 }
parts.db.kind = "store"
data.item.keys = 1000
endpoints.api.get = ["work 2ms", "read item from db"]
flows.get = { to = "api.get", rate = 40, reads = "item" }
`;

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const shows = (page, place, words) => page.locator(`${place} > svg`, { hasText: words }).waitFor();
const second = async (page) => Number(await page.getByRole("slider", { name: "Moment" }).inputValue());
const choose = (page, name) => page.locator("h1 button").click().then(() => press(page, name));

// Reloads the run at a later moment, so that no test waits for real time.
async function skip(page, seconds) {
  const at = (await second(page)) + seconds;
  await page.goto(page.url().replace(/&at=\d+/, `&at=${at * 1000}`));
  await until(async () => (await second(page)) === at);
}

test("three gestures from the front page start a retry storm, which lasts until the retries are off", async () => {
  const { page, complaints } = await newTab(STILL);
  await page.goto(site);
  await page.getByRole("link", { name: "Review a design" }).click();
  await page.locator(".own-start").waitFor();
  const controls = await page.locator(":is(a, button, input, select, textarea, summary, [role=button]):visible").count();
  assert.ok(controls <= 20, `${controls} controls`);
  assert.deepEqual(await violations(page), []);
  await page.getByRole("button", { name: "Retry storm" }).click();

  const { x, y, width } = await boxOf(page.getByRole("slider", { name: "Load" }));
  await page.mouse.move(x + width / 3, y + 18);
  await page.mouse.down();
  await page.mouse.move(x + width, y + 18);
  await shows(page, ".wb-board", "error rate 100");
  await page.mouse.move(x + width / 3, y + 18);
  await page.mouse.up();
  await shows(page, ".wb-time", /load 10×.*load 1×/);
  await press(page, "Pause");
  await skip(page, 120);
  await shows(page, ".wb-board", /error rate 100.*retries add to its load/);

  await onBoard(page, "Arrow from api to db").click();
  await page.getByRole("checkbox", { name: "Retries", exact: true }).uncheck();
  await shows(page, ".wb-time", /retries off.*db: calls/);
  await skip(page, 240);
  assert.doesNotMatch(await page.locator(".wb-board > svg").textContent(), /error rate 100|keep up|SLO/);
  await press(page, "Whole run");
  await shows(page, ".wb-time", "load 10×");
  assert.deepEqual(complaints, []);
});

test("the drawing is back in its place after Text is closed", async () => {
  const { page } = await newTab(STILL);
  await page.goto(`${site}#/board?${linkTo(SHOP + "places.parts = { api = [200, 0], db = [700, 0] }")}`);
  await onBoard(page, "api,").click();
  await page.keyboard.press("Escape");
  const left = async () => Math.round((await boxOf(onBoard(page, "db,"))).x);
  const before = await left();
  await press(page, "Text");
  await until(async () => (await left()) < before);
  await press(page, "Text");
  await until(async () => (await left()) === before);
});

test("settings and faults reach the run, a chart leads back, a link replays, and only structure restarts", async () => {
  const { page, complaints } = await newTab(STILL);
  await page.goto(`${site}#/board?${linkTo(SHOP)}&at=10000`);
  await until(async () => (await second(page)) === 10);
  await page.getByRole("slider", { name: "Load" }).press("ArrowRight");
  await shows(page, ".wb-board", "get50/s");
  await onBoard(page, "api,").click();
  await press(page, "Instances: more");
  await onBoard(page, "db,").click();
  await press(page, "Kill");
  await shows(page, ".wb-board", /error rate 100.*is dead/);
  await shows(page, ".wb-time", /3 instances.*kill db/);
  await press(page, "Pause");
  assert.deepEqual(await violations(page), []);

  const figures = (tab) => tab.locator(".wb-strip").first().textContent();
  const other = await newTab(STILL);
  await other.page.goto(page.url());
  await shows(other.page, ".wb-time", "kill db");
  await until(async () => (await figures(other.page)) === (await figures(page)));
  await other.close();

  const early = { position: { x: 60, y: 40 } };
  await page.locator(".wb-seek").hover(early);
  assert.match(await page.locator(".wb-values").innerText(), /^0:0\d\s+throughput\s+[1-9]/);
  await page.locator(".wb-seek").click(early);
  await page.locator(".wb-board > svg", { hasNotText: "dead" }).waitFor();
  await onBoard(page, "db,").press("ArrowDown");
  await runs(page, "places");
  assert.match(design(page), /machines = 3/, "a move in the past keeps the later settings");
  await press(page, "Back to now");
  await shows(page, ".wb-board", "is dead");

  await drag(page, "Cache", "Arrow from api to db");
  await page.getByText("the run starts again").waitFor();
  assert.equal(link(page).get("live"), "1~0:125", "only the load stays");

  await press(page, "Review");
  await press(page, "Back to the board");
  await onBoard(page, "api,").click();
  await press(page, "Instances: more");
  await press(page, "Pause");
  await page.reload();
  await onBoard(page, "api,").waitFor();
  await page.goBack();
  await page.locator(".review").waitFor();
  assert.match(design(page), /machines = 4/, "Back undoes no edit, also after a reload");
  assert.deepEqual(complaints, []);
});

test("on a phone, the title's menu leads to text, SLOs, files and designs, and Back to the design before", async () => {
  const { page, complaints } = await newTab({ ...STILL, viewport: { width: 390, height: 844 }, colorScheme: "dark" });
  await page.goto(`${site}#/board?${linkTo(SHOP)}&live=9~x`);
  await page.getByText("changes to its run cannot be read").waitFor();
  await press(page, "Hide this note");
  assert.equal(await page.title(), "A <b>shop</b> · Faultline");
  await choose(page, "Edit as text");
  const text = page.getByRole("textbox", { name: "The design as text" });
  await text.fill(SHOP.replace("from db", "from dbs"));
  await page.locator(".is-wrong u").waitFor();
  assert.deepEqual(await violations(page), []);
  await text.fill(SHOP.replace("40", "50"));
  await runs(page, "rate = 50");
  await choose(page, "SLOs and faults");
  await page.getByRole("checkbox", { name: "Availability" }).check();
  await runs(page, "answered");

  await press(page, "Share");
  const [picture] = await Promise.all([page.waitForEvent("download"), press(page, "Save the picture as SVG")]);
  assert.match(readFileSync(await picture.path(), "utf8"), /&lt;b&gt;shop.*2 instances/s);
  await choose(page, "New design");
  await page.locator(".own-start").getByLabel("Open a file").setInputFiles({ name: "a.toml", mimeType: "", buffer: Buffer.from("[") });
  await page.getByText("a.toml:").waitFor();
  await choose(page, "My designs");
  await page.locator(".library-open").click();
  await runs(page, "answered");
  await page.keyboard.press("?");
  await page.getByRole("dialog", { name: "Keys" }).getByText("Redo").waitFor();
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Escape");
  await choose(page, "Open in the lab");
  await press(page, "Open on board");
  await choose(page, "Compare");
  await page.locator(".compare .wb-time").waitFor();
  await page.goBack();
  await onBoard(page, "api,").waitFor();
  assert.deepEqual([await page.evaluate(() => document.documentElement.scrollWidth), complaints], [390, []]);
});

test("no arrow's words lie under the handle of a service", async () => {
  const { page } = await newTab(STILL);
  const both = SHOP.replace('from db"', 'from db", "write item to db"');
  for (const place of ["160, -100", "180, -60", "200, -50", "200, -100", "170, 0"]) {
    await page.goto(`${site}#/board?${linkTo(`${both}[places]\nflows.get = [0, 0]\nparts.api = [100, 0]\nparts.db = [${place}]\n`)}`);
    await page.reload();
    const handle = await boxOf(page.locator(".wb-plus > .f-outline"));
    const rows = page.locator(".wb-board > svg .wb-diagram text", { hasText: /read|write/ });
    for (const row of await rows.all()) {
      const { x, y, width, height } = await boxOf(row);
      const isApart = x >= handle.x + handle.width || handle.x >= x + width || y >= handle.y + handle.height || handle.y >= y + height;
      assert.ok(isApart, place);
    }
  }
});
