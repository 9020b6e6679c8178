// Starts the service worker (static/coi.js), and tells it what to keep.
(() => {
  const RELOADS = "faultline.isolation-reloads";
  let workers;
  try {
    workers = navigator.serviceWorker;
  } catch {
    // A sandbox forbids them.
  }
  // A frame is isolated only when its embedder is. The copy of the site in the CDN lab has its own worker.
  if (!workers || self !== top || workers.controller?.scriptURL.endsWith("/edge.js")) {
    return;
  }
  const container = workers;
  const script = new URL("coi.js", document.baseURI);

  // A registration's worker, once the newest one has installed or failed to.
  /** @param {ServiceWorkerRegistration} registration */
  async function active(registration) {
    for (let next; (next = registration.installing ?? registration.waiting); ) {
      await new Promise((resolve) => next.addEventListener("statechange", resolve, { once: true }));
    }
    if (!registration.active) {
      throw new Error("the service worker did not start");
    }
    return registration.active;
  }

  async function worker() {
    const found = await container.getRegistration(script);
    return active(found?.active?.scriptURL === script.href ? found : await container.register(script));
  }

  /** @param {Order} order @returns {Promise<Kept>} */
  async function ask(order) {
    const { port1, port2 } = new MessageChannel();
    (await worker()).postMessage(order, [port2]);
    return new Promise((resolve, reject) => {
      port1.onmessage = ({ data }) => (data.failure ? reject(new Error(data.failure)) : resolve(data));
    });
  }

  // On a host without the headers, the worker answers the next load with them.
  async function isolate() {
    const reloads = Number(sessionStorage.getItem(RELOADS));
    if (crossOriginIsolated) {
      sessionStorage.removeItem(RELOADS);
    } else if (reloads < 2) {
      await worker();
      sessionStorage.setItem(RELOADS, String(reloads + 1));
      faultlineLoading.reload();
    }
  }
  // Workers or storage may be forbidden; the page then runs without shared memory.
  isolate().catch(() => {});

  if (!document.querySelector('meta[name="faultline"][content~="offline"]')) {
    return;
  }

  // What a visit has loaded is kept when the line has become quiet.
  let timer = 0;
  const labs = new Set();
  const keepVisit = () => {
    labs.add(/^#\/(?:lab|compare)\/([\w-]+)/.exec(location.hash)?.[1]);
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      const addresses = performance.getEntriesByType("resource").map(({ name }) => name);
      labs.forEach((lab) => ask({ group: lab ? `lab/${lab}` : "shell", addresses }).catch(() => {}));
      labs.clear();
    }, 1000);
  };
  addEventListener("TrunkApplicationStarted", () => {
    addEventListener("hashchange", keepVisit);
    container.addEventListener("controllerchange", keepVisit);
    new PerformanceObserver((list) => {
      if (list.getEntries().some(({ name }) => name.endsWith(".wasm"))) {
        keepVisit();
      }
    }).observe({ type: "resource" });
    keepVisit();
  });

  // A browser loads a service worker's script only from the host, never from a store. So the CDN lab's edge
  // (static/edge.js) must be installed while there is a connection.
  async function keepEdge() {
    const edge = await container.register(new URL("edge.js", script), { scope: new URL("cached/", script).href });
    await edge.update().catch(() => {});
    await active(edge);
  }

  // For src/shell/offline.rs.
  globalThis.faultlineOffline = {
    async hasAll() {
      const { kept, total } = await ask({ group: "all", most: 0 });
      return kept === total && keepEdge().then(() => true, () => false);
    },
    async keepAll(tell) {
      navigator.storage?.persist?.().catch(() => {});
      // The host has the files of its newest release only.
      await (await container.getRegistration(script))?.update().catch(() => {});
      for (let kept = 0, total = 1; kept < total; ) {
        ({ kept, total } = await ask({ group: "all", most: 12 }));
        tell(kept, total);
      }
      await keepEdge();
    },
  };
})();
