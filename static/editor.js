// The element `script-editor` of the lab own-protocol: prism-code-editor, driven by attributes. Only that lab's column
// loads it. The bundler copies the modules that it imports (tools/bundler/src/editor.rs).
//
// `text` is the script. `ran` has the lines that explain the `step`, as in "12 5", `callers` those that led there,
// `wrote` those that changed fields, and `failed` that of a failure.
// With `follows` the editor scrolls to them from the start. Setting `reveal` scrolls to a line.
// `label` is the field's name, and `keys` the id of its description.
// Each edit sends the event `input`.
import { createEditor, languageMap } from "../node_modules/prism-code-editor/dist/index.js";
import { defaultKeymap, editHistory, editorCommands, ignoreTab, setIgnoreTab } from "../node_modules/prism-code-editor/dist/extensions/commands/index.js";
import { cursorPosition } from "../node_modules/prism-code-editor/dist/extensions/cursor/index.js";
import "../node_modules/prism-code-editor/dist/prism/languages/javascript.js";

// The bundler writes the package's layout.css in. A constructed sheet needs no exception from the security policy.
const layout = new CSSStyleSheet();
layout.replaceSync("LAYOUT");
document.adoptedStyleSheets.push(layout);

// The package's own rules for this would load four more modules, for JSX.
languageMap.javascript = {
  comments: { line: "//", block: ["/*", "*/"] },
  autoIndent: [
    ([start], text) => /[([{] *$/.test(text.slice(Math.max(start - 80, 0), start)),
    ([start, end], text) => ["()", "[]", "{}"].includes(text[start - 1] + text[end]),
  ],
};

// A new script plays by itself. It stays at its first line until the reader presses something.
let isFollowing = false;
for (const type of ["click", "keydown"]) {
  document.addEventListener(type, () => (isFollowing = true), { capture: true });
}

class ScriptEditor extends HTMLElement {
  static observedAttributes = ["text", "ran", "callers", "wrote", "failed", "step", "follows", "reveal"];

  /** @type {ReturnType<typeof createEditor> | undefined} */
  #editor;
  // The picture plays each edit at once. Its marks would flicker and scroll under the user's hands.
  #isTyping = false;
  #isSetting = false;

  get value() {
    return this.#editor?.textarea.value;
  }

  connectedCallback() {
    if (this.#editor) {
      return;
    }
    const keys = {
      ...defaultKeymap,
      // The column checks the script, and then its marks are wanted.
      "Mod+Enter": () => (this.#setTyping(false), true),
      // Ctrl+M, on a Mac too.
      "2+m": () => (setIgnoreTab(!ignoreTab), true),
    };
    const options = { language: "javascript", wordWrap: true, value: this.getAttribute("text") ?? "" };
    const editor = createEditor(this, options, editorCommands(keys), editHistory(), cursorPosition());
    this.#editor = editor;
    editor.textarea.addEventListener("focus", () => this.#setTyping(true));
    editor.textarea.addEventListener("blur", () => this.#setTyping(false));
    editor.on("update", () => {
      if (!this.#isSetting) {
        this.#setTyping(true);
        // An undo sends no event of its own.
        this.dispatchEvent(new InputEvent("input", { bubbles: true }));
      }
    });
    // The page sets the attributes after it has put the element in.
    queueMicrotask(() => {
      editor.textarea.setAttribute("aria-label", this.getAttribute("label") ?? "");
      editor.textarea.setAttribute("aria-describedby", this.getAttribute("keys") ?? "");
      this.#mark();
    });
    // The first edit brings the task back above the editor. The line under the caret keeps its place on the screen.
    let top = this.offsetTop;
    new ResizeObserver(() => {
      if (this.#isTyping) {
        editor.container.scrollTop += this.offsetTop - top;
      }
      top = this.offsetTop;
      this.#follow();
    }).observe(this);
  }

  /** @param {string} name @param {string | null} _before @param {string | null} value */
  attributeChangedCallback(name, _before, value) {
    if (name === "text" && value !== this.value) {
      isFollowing = false;
      this.#isSetting = true;
      this.#editor?.setOptions({ value: value ?? "" });
      this.#isSetting = false;
    }
    this.#mark();
    if (name === "reveal") {
      this.#reveal(Number(value));
    } else if (name !== "text") {
      // By then the page has set the other attributes.
      queueMicrotask(() => this.#follow());
    }
  }

  /** @param {boolean} isTyping */
  #setTyping(isTyping) {
    this.#isTyping = isTyping;
    this.toggleAttribute("typing", isTyping);
    this.#mark();
  }

  /** @param {string} attribute */
  #lines(attribute) {
    const count = this.querySelectorAll(".pce-line").length;
    // A script that ends too early fails after its last line.
    return (this.getAttribute(attribute)?.match(/\d+/g) ?? []).map((line) => Math.min(Number(line), count));
  }

  #mark() {
    const [ran, callers, wrote, failed] = ["ran", "callers", "wrote", "failed"].map((attribute) => this.#lines(attribute));
    this.querySelectorAll(".pce-line").forEach((line, index) => {
      line.classList.toggle("ran", !this.#isTyping && ran.includes(index + 1));
      line.classList.toggle("caller", !this.#isTyping && callers.includes(index + 1));
      line.classList.toggle("wrote", !this.#isTyping && wrote.includes(index + 1));
      line.classList.toggle("failed", failed.includes(index + 1));
    });
  }

  // A reader's own scrolling and typing come first.
  #follow() {
    const follows = (isFollowing || this.hasAttribute("follows")) && !this.matches(":hover");
    const [line] = [...this.#lines("failed"), ...(follows ? this.#lines("ran") : [])];
    if (line && !this.#isTyping) {
      this.#reveal(line);
    }
  }

  // Scrolls the editor, and not the page. The conditions that led to a line stand above it, so they get most room.
  /** @param {number} number */
  #reveal(number) {
    const view = this.#editor?.container;
    const line = this.querySelectorAll(".pce-line")[number - 1]?.getBoundingClientRect();
    if (view && line) {
      const { top, bottom, height } = view.getBoundingClientRect();
      if (line.top < top + height / 4 || line.bottom > bottom - 8) {
        view.scrollTop += line.top - top - Math.max(height - line.height, 0) * 0.6;
      }
    }
  }
}

customElements.define("script-editor", ScriptEditor);
