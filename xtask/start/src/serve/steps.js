// In a page of `cargo run`: a line that says what is still compiling, or what has failed. A tab reloads by itself only
// while it shows the element `waiting`, and so nothing that anybody uses.
(() => {
  const LOOK_MS = 1000;
  // While the companion takes over the port, a request or two fail.
  const MISSES_MAX = 5;
  const HIDDEN = "faultline.hidden-steps";
  // The step that has built this page. The page that waits for the first step has none.
  const own = document.currentScript?.dataset.step;

  /** @typedef {{ key: string, state: string, words: string }} Step */
  /** @type {Step[]} */
  let steps = [];
  let misses = 0;

  const style = new CSSStyleSheet();
  style.replaceSync(`
    #steps { display: flex; align-items: center; gap: 12px; box-sizing: border-box;
      min-height: 36px; padding: 3px 16px; border-bottom: 1px solid var(--hair); background: var(--well);
      font-size: 13px; line-height: 1.4 }
    #steps[hidden], #steps [hidden] { display: none }
    #steps p { flex: 1; margin: 0 }
    #steps.failed p { color: var(--lost); font-weight: 600 }
    #steps button { height: 28px; min-height: 0; padding: 0 10px; font: inherit }
    /* The link hides above the masthead, where this line is. */
    #steps ~ #app .skip:not(:focus) { transform: translateY(-200px) }
    /* A page that fills the window below its masthead leaves room for the line. */
    :root { --masthead: var(--head) }
    #steps:not([hidden]) ~ #app { --head: calc(var(--masthead) + 36px) }
    #app .masthead { --head: var(--masthead) }`);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, style];
  const line = Object.assign(document.createElement("aside"), { id: "steps", ariaLabel: "The build", hidden: true });
  const status = Object.assign(document.createElement("p"), { role: "status" });
  const reload = Object.assign(document.createElement("button"), { textContent: "Reload" });
  const hide = Object.assign(document.createElement("button"), { textContent: "Hide" });
  line.append(status, reload, hide);
  document.body.prepend(line);
  reload.onclick = () => location.reload();
  hide.onclick = () => {
    sessionStorage.setItem(HIDDEN, status.textContent);
    draw();
  };

  /** @param {string} state */
  const inState = (state) => steps.filter((step) => step.state === state);
  const isOver = () => steps.length > 0 && inState("running").length === 0 && !isFollowed();
  // A failed page ends the steps after it, and a failed companion does not.
  const isFollowed = () => inState("planned").length > 0 && inState("failed").every(({ key }) => key === "companion");

  // The latest step that has brought a newer page than this one.
  function newer() {
    const pages = inState("ready").filter(({ key }) => key !== "companion");
    return pages.slice(pages.findIndex(({ key }) => key === own) + 1).at(-1);
  }

  function sentences() {
    if (misses > MISSES_MAX) {
      return ["The server has stopped. Start it again with “cargo run”."];
    }
    const [running, next] = [inState("running")[0], newer()];
    const planned = isFollowed() ? inState("planned").map(({ words }) => words) : [];
    return [
      ...inState("failed").map(({ words }) => `The build of ${words} failed. The terminal says why.`),
      next && `Reload to get ${next.words}.`,
      running && `Still compiling: ${[running.words, ...planned].join(", then ")}.`,
    ];
  }

  function draw() {
    const waiting = document.getElementById("waiting");
    const isStopped = misses > MISSES_MAX;
    if (waiting && newer() && !isStopped) {
      location.reload();
    }
    if (waiting) {
      // Its promise would be false.
      waiting.hidden = !newer() && isOver();
    }
    const text = sentences().filter(Boolean).join(" ");
    if (status.textContent !== text) {
      status.textContent = text;
    }
    line.classList.toggle("failed", isStopped || inState("failed").length > 0);
    reload.hidden = isStopped || !newer();
    hide.hidden = Boolean(waiting);
    line.hidden = !text || self !== top || (!waiting && sessionStorage.getItem(HIDDEN) === text);
  }

  async function read() {
    const response = await fetch("/steps.txt", { cache: "no-store" }).catch(() => {});
    const text = response?.ok ? await response.text().catch(() => "") : "";
    misses = response ? 0 : misses + 1;
    if (!text) {
      return;
    }
    const hasCompanion = () => inState("ready").some(({ key }) => key === "companion");
    const hadCompanion = hasCompanion();
    steps = text.trim().split("\n").map((row) => {
      const [key, state, ...words] = row.split(" ");
      return { key, state, words: words.join(" ") };
    });
    if (hasCompanion() && !hadCompanion) {
      // For src/tabs/real.rs.
      dispatchEvent(new Event("faultline-companion"));
    }
  }

  async function look() {
    // After a failure, the next `cargo run` may succeed.
    if (steps.length === 0 || inState("ready").length < steps.length) {
      await read();
    }
    draw();
    setTimeout(look, LOOK_MS);
  }
  look();
})();
