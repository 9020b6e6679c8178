// The whiteboard's editor: the list and its menus by mouse, keyboard and touch, undo, the text, and drafts.
import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "./support/axe.mjs";
import { design, drag, linkTo, onBoard, runs } from "./support/board.mjs";
import { boxOf, loadAnew } from "./support/chromium.mjs";
import { openLab, preset } from "./support/lab.mjs";
import { newTab } from "./support/tabs.mjs";
import { until } from "./support/waits.mjs";

const site = process.env.FAULTLINE_URL;
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const EMPTY = "format = 1\n";
const BUILT = `${EMPTY}parts = { api = { kind = "service" }, db = { kind = "store" }, cache = { kind = "cache" } }
data.item = { keys = 100 }
endpoints.api.visit = ["work 4ms", "read item from cache else db"]
flows.visit = { to = "api.visit", rate = 50 }
`;

const focused = (page, id) => page.locator(`#${id}:focus`).waitFor();

async function openBoard(text, options) {
  const opened = await newTab({ reducedMotion: "reduce", ...options });
  await openLab(opened.page, site, linkTo(text), "whiteboard");
  const editor = opened.page.getByRole("region", { name: "Editor" });
  await editor.waitFor();
  return { ...opened, editor, button: (name) => editor.getByRole("button", { name, exact: true }) };
}

test("a mouse gives an arrow a time-out, sizes a part, and undoes that and a preset", async () => {
  const { page, editor, button, complaints, close } = await openBoard(BUILT);
  await onBoard(page, "Arrow from api to db").click();
  await editor.getByRole("checkbox", { name: "Timeout" }).check();
  await runs(page, "timeout 200ms");
  assert.deepEqual(await violations(page, ".editor"), []);

  await onBoard(page, "db").click();
  await button("Replicas: more").click();
  await runs(page, "replicas = 1");
  await editor.getByLabel("Shards", { exact: true }).fill("0");
  await page.keyboard.press("Enter");
  assert.equal(await editor.getByRole("alert").innerText(), "Enter a number from 1 to 1,000. Manual: Values");
  assert.deepEqual(await violations(page, ".editor"), []);
  await button("Undo").click();
  await until(() => !design(page).includes("replicas"));
  await button("Redo").click();
  await runs(page, "replicas = 1");
  await preset(page, 1);
  await until(() => !design(page).includes("item"));
  await button("Undo").click();
  await runs(page, "read item from cache else db");
  assert.deepEqual(complaints, []);
  await close();
});

test("the keyboard alone moves, removes and restores a step", async () => {
  const { page, editor, complaints, close } = await openBoard(BUILT);
  const { keyboard } = page;
  await until(async () => {
    await keyboard.press("Tab");
    return page.evaluate(() => document.activeElement.id === "editor-step-1");
  });
  await keyboard.press("Alt+ArrowUp");
  await runs(page, 'else db", "work 4ms"]');
  await focused(page, "editor-step-0");
  await keyboard.press("ArrowDown");
  await keyboard.press("Enter");
  await editor.getByLabel("Time", { exact: true }).waitFor();
  await keyboard.press("Escape");
  await keyboard.press("Delete");
  await runs(page, '["read item from cache else db"]');
  await focused(page, "editor-step-0");
  await keyboard.press("Control+z");
  await runs(page, "work 4ms");
  await keyboard.press("Control+Shift+Z");
  await until(() => !design(page).includes("work 4ms"));
  assert.deepEqual(complaints, []);
  await close();
});

test("on a phone the board stays in sight above the steps and a part's panel", async () => {
  const { page, editor, button, complaints, close } = await openBoard(BUILT, PHONE);
  await button("+ step").tap();
  assert.deepEqual(await violations(page, ".editor"), []);
  await button("Read, write or call a component").tap();
  await onBoard(page, "db").tap();
  await onBoard(page, "Write item").tap();
  await runs(page, "write item to db");

  await onBoard(page, "api").tap();
  await button("Instances: more").tap();
  await runs(page, "machines = 2");
  await button("Kill").tap();
  await page.locator(".stage text", { hasText: /^1 (of 2 )?dead/ }).first().waitFor();
  const picture = await boxOf(page.locator(".stage"));
  const panel = await boxOf(editor.locator(".editor-machines"));
  assert.ok(picture.y >= 0 && picture.y + picture.height <= panel.y + 1, JSON.stringify({ picture, panel }));
  assert.ok(panel.y + panel.height <= PHONE.viewport.height + 1);
  assert.deepEqual(complaints, []);
  await close();
});

test("a mistake in the text stands at its line, and the draft outlives the page", async () => {
  const good = `${EMPTY}# Mine.\n[parts]\napi = { kind = "service" }\n`;
  const wrong = `${good}db = { kind = "stor" }\n`;
  const { page, editor, button, complaints, close } = await openBoard(EMPTY);
  const text = editor.getByLabel("The design as text");
  await button("As text").click();
  await text.fill(good);
  await runs(page, "# Mine.");
  await text.fill(wrong);
  await editor.getByText(/^Line 5: .*Did you mean “store”\?/).waitFor();
  assert.equal(await editor.locator(".is-wrong").textContent(), 'db = { kind = "stor" }');
  assert.deepEqual(await editor.locator(".is-wrong u").allTextContents(), ["stor"]);
  assert.equal(design(page), good);
  assert.deepEqual(await violations(page, ".editor"), []);

  await page.reload();
  assert.equal(await text.inputValue(), wrong);
  await loadAnew(page, site, `#/lab/whiteboard?${linkTo(EMPTY)}`);
  await button("Open your last saved design").waitFor();
  assert.equal(design(page), EMPTY);
  await button("Open your last saved design").click();
  await runs(page, "# Mine.");
  assert.equal(await text.inputValue(), wrong);
  await button("Done").click();
  await button("Remove api").waitFor();
  assert.deepEqual(complaints, []);
  await close();
});

// Each line is one gesture. A name needs no Enter, since the next gesture accepts it.
const FOOD_DELIVERY = [
  ["drag", "Load balancer", "Empty ground"],
  ["type", "orders"],
  ["drag", "Service", "lb,"],
  ["type", "menu"],
  ["drag", "Service", "lb,"],
  ["type", "couriers"],
  ["drag", "Database", "orders,"],
  ["press", "Write an item"],
  ["type", "postgres"],
  ["drag", "Cache", "couriers,"],
  ["press", "Write data of its own"],
  ["type", "redis"],
  ["press", "More"],
  ["drag", "Payment provider", "orders,"],
  ["drag", "Queue", "orders,"],
  ["press", "Send a job to a new worker"],
  ["type", "kafka"],
  ["drag", "Service", "kafka,"],
  ["type", "dispatch\n"],
];

test("food delivery takes at most 20 gestures, and a question closes when the user leaves the board", async () => {
  const { page, complaints, close } = await openBoard(EMPTY, { viewport: { width: 1280, height: 800 } });
  const gestures = {
    drag: (name, target) => drag(page, name, target),
    press: (name) => onBoard(page, name).click(),
    type: (text) => page.locator(".wb-name:focus").pressSequentially(text),
  };
  assert.ok(FOOD_DELIVERY.length <= 20);
  for (const [gesture, ...words] of FOOD_DELIVERY) {
    await gestures[gesture](...words);
  }
  await runs(page, 'subscribers = ["worker.process", "dispatch.process"]');
  assert.match(design(page), /kind = "postgres".*kind = "redis".*kind = "kafka"/s);
  assert.match(design(page), /item to postgres.*charge to payments.*publish to kafka.*session to redis/s);
  assert.equal(design(page).match(/"(orders|menu|couriers)\.\w+", via = "lb"/g).length, 3);
  assert.equal(await page.locator(".editor-next").count(), 0);

  await gestures.press("More");
  await page.keyboard.type("mainframe");
  await page.getByText("Nothing has that name").waitFor();
  assert.deepEqual(await violations(page, ".wb-palette"), []);
  await page.getByLabel("Search components").fill("PostgreSQL");
  await page.keyboard.press("Enter");
  await gestures.press("postgres,");
  await onBoard(page, "Add a replica").waitFor();
  await page.getByRole("button", { name: "Run and judge" }).click();
  await page.locator(".wb-question").waitFor({ state: "detached" });
  assert.deepEqual(complaints, []);
  await close();
});
