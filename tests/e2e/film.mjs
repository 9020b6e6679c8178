// Lays the frames of each stop of a story on one sheet, with its sentence. `cargo xtask film SLUG…` serves the site
// and runs this. `SLUG:3` films one stop.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";

import { launch } from "./support/chromium.mjs";
import { filmStop, openStudio } from "./support/studio.mjs";

const WIDE = { viewport: { width: 1280, height: 800 }, columns: 3, frames: 9 };
const PHONE = { viewport: { width: 390, height: 844 }, columns: 5, frames: 10 };

// Runs in the page of the sheet.
function laySheet({ title, sentence, frames, remarks, columns }) {
  const part = (name, style, ...children) => {
    const element = Object.assign(document.createElement(name), { style });
    element.append(...children);
    return element;
  };
  const figures = frames.map(({ ms, source }) => {
    const picture = Object.assign(part("img", "width: 100%; border: 1px solid #bbb"), { src: source });
    return part("div", "", picture, `${(ms / 1000).toFixed(1)} s`);
  });
  document.body.style = "margin: 12px; font: 18px system-ui";
  document.body.replaceChildren(
    part("p", "margin: 0 0 12px; font-size: 24px", part("b", "", `${title} `), sentence),
    part("div", `display: grid; grid-template-columns: repeat(${columns}, 1fr); gap: 8px`, ...figures),
    ...remarks.map((remark) => part("div", "color: #a00", remark)),
  );
  return Promise.all([...document.images].map((image) => image.decode()));
}

const options = { into: { type: "string" }, phone: { type: "boolean" } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const format = values.phone ? PHONE : WIDE;
mkdirSync(values.into, { recursive: true });
const browser = await launch();
try {
  const sheet = await browser.newPage({ viewport: { width: 1800, height: 600 } });
  const page = await openStudio(browser, process.env.FAULTLINE_URL, format.viewport);
  for (const [slug, only] of positionals.map((word) => word.split(":"))) {
    for (let stop = Number(only ?? 1), last = stop; stop <= last; stop += 1) {
      const film = await filmStop(page, slug, stop, format.frames);
      last = only ? stop : film.stops;
      const title = `${slug} ${stop}`;
      const path = join(values.into, `${slug}-${stop}${values.phone ? "-phone" : ""}.png`);
      await sheet.evaluate(laySheet, { ...film, title, columns: format.columns });
      await sheet.screenshot({ path, fullPage: true });
      console.log([`${path}: ${(film.frames.at(-1).ms / 1000).toFixed(1)} s`, ...film.remarks].join("\n  "));
    }
  }
} finally {
  await browser.close();
}
