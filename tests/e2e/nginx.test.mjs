// The built site on a stock nginx.
import { test } from "node:test";

import { skip, visitOnNginx } from "./support/nginx.mjs";

test("the site works on nginx with its own settings, under a sub-path", { skip }, (t) => visitOnNginx(t, process.env.FAULTLINE_SITE));
