// Runs several files of tests in one process, which loads Playwright once and shares a browser among them.
import { after, afterEach, describe } from "node:test";

import { closeBrowser, closeTabs } from "./tabs.mjs";

export function runBatch(files) {
  describe("batch", async () => {
    after(closeBrowser);
    for (const file of files) {
      // Tests and hooks belong to the suite that imports them, so the files are imported one at a time.
      await new Promise((imported) => {
        describe(file, () => {
          afterEach(closeTabs);
          return import(`../${file}`).finally(imported);
        });
      });
    }
  });
}
