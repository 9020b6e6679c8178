// A part of `cargo xtask bench page`: the frames of a live board with ten components, and the time until a change shows.
// The peer is an empty page, which has the screen's own rate.
import { linkTo, onBoard } from "./support/board.mjs";
import { launch, open } from "./support/chromium.mjs";

const SYSTEM = `format = 1
[parts]
lb = { kind = "nginx", cores = 16 }
api = { kind = "service", machines = 8, cores = 16 }
catalog = { kind = "service", machines = 4, cores = 16 }
orders = { kind = "service", machines = 4, cores = 8 }
worker = { kind = "service", machines = 4, cores = 8 }
hot = { kind = "cache", entries = 20000, machines = 4 }
items = { kind = "store", cores = 32, replicas = 1 }
db = { kind = "store", cores = 32 }
jobs = { kind = "queue", ordered = false }
mail = { kind = "outside", work = "20ms" }
[data]
item = { keys = 100000, zipf = 1.0 }
order.keys = "new"
receipt.keys = "new"
[endpoints]
api.show = ["work 1ms", "call catalog.get timeout 1s"]
api.buy = ["work 1ms", "call orders.put timeout 1s"]
catalog.get = ["read item from hot else items"]
orders.put = ["write order to db", "send worker.notify via jobs"]
worker.notify = ["write receipt to mail"]
[flows]
browse = { to = "api.show", via = "lb", rate = 4500, reads = "item" }
buy = { to = "api.buy", via = "lb", rate = 500, writes = "order" }`;

async function frames(seconds) {
  const times = [];
  for (let last = await new Promise(requestAnimationFrame), end = last + seconds * 1000; last < end; last += times.at(-1)) {
    times.push((await new Promise(requestAnimationFrame)) - last);
  }
  const at = (share) => times.toSorted((a, b) => a - b)[Math.floor(share * (times.length - 1))].toFixed(0);
  return `${Math.round(times.length / seconds)} frames a second (median ${at(0.5)} ms, p99 ${at(0.99)} ms)`;
}

// The milliseconds from a change to the frame after the one whose diagram or chart shows its effect.
async function delay(control, [place, pattern, value]) {
  const start = performance.now();
  if (value) {
    control.value = value;
    control.dispatchEvent(new InputEvent("input", { bubbles: true }));
  } else {
    control.click();
  }
  while (!new RegExp(pattern).test(document.querySelector(place).textContent)) {
    if (performance.now() > start + 5000) {
      throw new Error(`${pattern} does not show`);
    }
    await new Promise(requestAnimationFrame);
  }
  await new Promise(requestAnimationFrame);
  return Math.round(performance.now() - start);
}

const browser = await launch();
const { page } = await open(browser, { everyFrame: true, viewport: { width: 1280, height: 800 } });
const [load, button] = [page.getByRole("slider", { name: "Load" }), (name) => page.getByRole("button", { name })];
const report = async (name) => console.log(`${name}: ${await page.evaluate(frames, 10)} ${await page.locator(".own-pace").allTextContents()}`);
await report("an empty page");
await page.goto(`${process.env.FAULTLINE_URL}#/board?${linkTo(SYSTEM)}&at=120000`);
await page.getByRole("timer").filter({ hasText: "2:00" }).waitFor();
await button("Play").click();
await report("5,000 requests a second, with full charts");

const delays = { "load, in the chart's attempts": [], "instances, as a mark": [], "kill, in the diagram": [] };
const [loads, instances, kills] = Object.values(delays);
for (let round = 0; round < 5; round += 1) {
  // Noise stays below 5,500.
  loads.push(await load.evaluate(delay, [".wb-strip", String.raw`/s(5,[5-9]|[6-9],|\d\d,)`, "9"]));
  await load.fill("4");
  await onBoard(page, "api,").click();
  instances.push(await button("Instances: more").evaluate(delay, [".wb-time", `${9 + round} instances`]));
  await onBoard(page, "db,").click();
  kills.push(await button("Kill").evaluate(delay, [".wb-diagram", "dead"]));
  await button("Recover").click();
  await page.locator(".wb-diagram", { hasText: "buy500/s" }).waitFor();
  await page.locator(".wb-strip", { hasText: "/s4," }).waitFor();
}
console.log("milliseconds until a change shows:", delays);

await load.fill("12");
await report("50,000 requests a second");
await (await page.context().newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: 4 });
await report("the same with a quarter of the CPU");
await browser.close();
