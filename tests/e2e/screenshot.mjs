// Takes pictures of routes, such as `lab/whiteboard?tab=play`, on both screens and in both themes.
// `cargo xtask screenshot ROUTE…` serves the site and runs this.
import { join } from "node:path";
import { parseArgs } from "node:util";

import { launch, loadAnew, open, resize } from "./support/chromium.mjs";
import { loaded } from "./support/waits.mjs";

const SCREENS = [{ width: 1280, height: 800 }, { width: 390, height: 844 }];

const { values, positionals } = parseArgs({ options: { into: { type: "string" } }, allowPositionals: true });
const browser = await launch();
try {
  const { page, complaints } = await open(browser, { reducedMotion: "reduce", everyFrame: true });
  for (const [nth, route] of positionals.entries()) {
    await loadAnew(page, process.env.FAULTLINE_URL, `#/${route.replace(/^(.*#)?\/?/, "")}`);
    await page.waitForFunction(() => !document.querySelector(".page-loading, .travelling:not([hidden]), [data-working]"));
    await loaded(page);
    for (const screen of SCREENS) {
      await resize(page, screen);
      for (const colorScheme of ["light", "dark"]) {
        const path = join(values.into, `${nth + 1}-${screen.width}-${colorScheme}.png`);
        await page.emulateMedia({ colorScheme });
        await page.screenshot({ path });
        console.log(path);
      }
    }
  }
  complaints.forEach((complaint) => console.error(complaint));
} finally {
  await browser.close();
}
