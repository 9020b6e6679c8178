// Says how far the app has come, or why it does not start. This script stands in the page, so it works when no other
// file loads. A browser that is too old must still be able to parse it: the linter holds it to ES2017.
(() => {
  const SLOW_MS = 8000;
  const TOO_OLD = "This browser is too old for Faultline, which needs Safari 16.4, Chrome 111 or Firefox 121.";
  const NOT_LOADED = "One of its files could not be loaded.";
  // Firefox got the first of these last, Chrome the second, and Safari the third.
  const isNewEnough = () =>
    CSS.supports("selector(:has(a))") &&
    CSS.supports("color", "color-mix(in srgb, red, red)") &&
    "adoptedStyleSheets" in document;

  let [failure, isSlow, isOver] = ["", false, false];
  /** @param {string} name */
  const part = (name) => document.getElementById(`loading-${name}`);

  // The status comes with words for a reader whose scripts do not run. Returns whether the page has its parts yet.
  function draw() {
    const [status, alert, bar] = ["status", "failure", "bar"].map(part);
    if (!status || !alert || !bar) {
      return false;
    }
    const words = isSlow ? "Still loading. The connection or the host is slow." : status.dataset.loading;
    status.textContent = failure ? "" : words || "";
    status.hidden = !status.textContent;
    alert.textContent = failure;
    alert.hidden = !failure;
    bar.hidden = Boolean(failure);
    return true;
  }

  /** @param {string} cause */
  const say = (cause) => {
    failure = `Faultline did not start. ${cause}`;
    draw();
  };

  // What is wrong with a file that the page names. The browser tells a script only that it has failed.
  /** @param {HTMLLinkElement} link */
  async function faultOf({ href, rel, integrity, dataset }) {
    const name = href.split("/").pop();
    const response = await fetch(href).catch(() => {});
    if (!response) {
      return `The download of ${name} failed. Check the connection, and reload.`;
    }
    if (!response.ok) {
      return `The host answers ${response.status} for ${name}. Reload. If this is your site, upload all its files.`;
    }
    const type = (response.headers.get("content-type") || "no type").split(";")[0];
    const right = rel === "stylesheet" ? "text/css" : "text/javascript";
    if (type === "text/html") {
      return `The host sends a web page in the place of ${name}. Reload. If this is your site, upload all its files.`;
    }
    if (rel !== "preload" && type !== right && !(rel === "modulepreload" && /(java|ecma)script$/.test(type))) {
      return `The host sends ${name} as ${type}, and browsers accept it only as ${right}.`;
    }
    const isIntact = await fetch(href, { integrity: dataset.integrity || integrity }).then(() => true, () => false);
    return isIntact ? "" : `${name} is not the file that was built. Reload. If this is your site, upload it again in binary mode, and turn off any minifier.`;
  }

  /** @param {unknown} reason */
  async function fail(reason) {
    if (failure || isOver) {
      return;
    }
    say(`${reason} Reload to try again.`);
    const links = document.querySelectorAll('link[integrity]:not([rel="icon"]), link[data-integrity]');
    for (const link of /** @type {NodeListOf<HTMLLinkElement>} */ (links)) {
      const fault = await faultOf(link);
      if (fault) {
        return say(fault);
      }
    }
  }

  // Chrome may run the app's module before it reports a failed style sheet. That sheet has no rules.
  /** @param {Element} link */
  function hasFailed(link) {
    try {
      return link instanceof HTMLLinkElement && link.sheet !== null && link.sheet.cssRules.length === 0;
      // eslint-disable-next-line no-unused-vars -- ES2017 needs a name for the error.
    } catch (error) {
      // The sheet is still loading.
      return false;
    }
  }

  if (location.protocol === "file:") {
    say("Browsers run it only from a web server, and not from a file. In this folder, run “python3 -m http.server” or “faultline serve --site .”.");
  } else if (!window.CSS || !isNewEnough()) {
    failure = TOO_OLD;
  } else if (!window.WebAssembly) {
    say("It needs WebAssembly, which this browser has turned off, as in Safari’s Lockdown Mode.");
  }

  // This runs before the first paint of the status.
  const parser = new MutationObserver(() => draw() && parser.disconnect());
  parser.observe(document.documentElement, { childList: true, subtree: true });

  setTimeout(() => {
    isSlow = true;
    draw();
  }, SLOW_MS);

  addEventListener("TrunkApplicationStarted", () => (isOver = true));
  addEventListener("error", (event) => {
    const { target, filename, message } = event;
    if (target instanceof HTMLScriptElement ? target.type === "module" : target instanceof HTMLLinkElement && target.rel === "stylesheet") {
      fail(NOT_LOADED);
    } else if (filename && filename.startsWith(location.origin) && /\/[^/]*app-[^/]*\.js$/.test(filename)) {
      fail(`The browser said: ${message}.`);
    }
  }, { capture: true });

  window.faultlineLoading = {
    // A browser may fail all downloads as soon as a reload begins, and that is no failure to report.
    reload() {
      isOver = true;
      location.reload();
    },
    // The others are the hooks of Trunk's initializer.
    onStart() {
      if ([...document.querySelectorAll('link[integrity][rel="stylesheet"]')].some(hasFailed)) {
        fail(NOT_LOADED);
      }
      // The app would replace the message, and may be unreadable.
      if (failure) {
        throw new Error(failure);
      }
    },
    onProgress({ current, total }) {
      const bar = part("bar");
      if (bar instanceof HTMLProgressElement && total > 0) {
        bar.max = total;
        bar.value = current;
      }
    },
    onFailure(reason) {
      console.error(reason);
      fail(`The browser said: ${reason}.`);
    },
  };
})();
