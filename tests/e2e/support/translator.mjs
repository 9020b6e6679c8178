// Stand-ins for the translators of browsers, which need the internet. Each puts a text into capitals, also a later one.

// Runs in the page.
function translate(manner) {
  const SPARED = "script, style, svg, code, pre, textarea, select, [translate=no]";
  const done = new WeakMap();
  const put = (node, text) => done.set(Object.assign(node, { data: text }), text) && node;
  const manners = {
    // As Chrome and Edge: two elements take the place of each text.
    wrap(node) {
      const [outer, inner] = [document.createElement("font"), document.createElement("font")];
      inner.append(put(new Text(), node.data.toUpperCase()));
      outer.append(inner);
      node.replaceWith(outer);
    },
    // As Firefox may: neighbouring texts become one, which stays in the first node.
    merge(node) {
      let text = node.data;
      for (let next; (next = node.nextSibling) instanceof Text; next.remove()) text += next.data;
      put(node, text.toUpperCase());
    },
  };
  globalThis.translateNow = () => {
    const [walker, texts] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), []];
    while (walker.nextNode()) texts.push(walker.currentNode);
    for (const node of texts) {
      if (node.isConnected && node.data.trim() && done.get(node) !== node.data && !node.parentElement.closest(SPARED)) {
        manners[manner](node);
      }
    }
  };
  setInterval(globalThis.translateNow, 100);
}

export const MANNERS = ["wrap", "merge"];

export const startTranslator = (page, manner) => page.evaluate(translate, manner);

// The text of the elements, once the translator has seen it.
export const translatedText = (page, selector) =>
  page.evaluate((selector) => {
    globalThis.translateNow?.();
    const text = (element) => {
      const copy = element.cloneNode(true);
      copy.querySelectorAll("svg, code, pre, textarea, select").forEach((spared) => spared.remove());
      return copy.textContent;
    };
    return [...document.querySelectorAll(selector)].map(text).join("\n");
  }, selector);
