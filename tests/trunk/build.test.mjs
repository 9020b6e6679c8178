// `trunk build --release`, and its site on a stock nginx.
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { test } from "node:test";

import { skip, visitOnNginx } from "../e2e/support/nginx.mjs";

test("trunk build --release makes a site that works on nginx, under a sub-path", { skip }, (t) => {
  execFileSync("trunk", ["build", "--release"], { stdio: ["ignore", "inherit", "inherit"] });
  return visitOnNginx(t, resolve("dist"));
});
