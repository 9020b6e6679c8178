// Menus are popovers. Browsers before Safari 17, Chrome 114 and Firefox 125 lack them, and get the little that the
// page uses: `popovertarget`, `hidePopover()` and Escape. style/base.css draws `data-open` there.
(() => {
  const OPEN = "[popover]:is(:popover-open, [data-open])";
  /** @param {Event} event */
  const openerIn = ({ target }) => (target instanceof Element ? target.closest("[popovertarget]") : null);
  /** @param {(popover: HTMLElement) => boolean} stays */
  const closeAll = (stays) =>
    document.querySelectorAll(OPEN).forEach((it) => it instanceof HTMLElement && !stays(it) && it.hidePopover());

  // Before iOS 18.3, a tap outside does not close a native popover either.
  document.addEventListener("pointerdown", (event) => {
    const target = /** @type {Node} */ (event.target);
    closeAll((it) => it.contains(target) || it.id === openerIn(event)?.getAttribute("popovertarget"));
  }, { capture: true });

  if (Object.hasOwn(HTMLElement.prototype, "hidePopover")) {
    return;
  }
  document.documentElement.toggleAttribute("data-no-popover");
  HTMLElement.prototype.hidePopover = function () {
    this.removeAttribute("data-open");
  };
  addEventListener("click", (event) => {
    const opener = openerIn(event);
    const popover = document.getElementById(opener?.getAttribute("popovertarget") ?? "");
    if (opener && popover) {
      event.preventDefault();
      const opens = !popover.hasAttribute("data-open") && opener.getAttribute("popovertargetaction") !== "hide";
      closeAll(() => false);
      popover.toggleAttribute("data-open", opens);
    }
  });
  addEventListener("keydown", ({ key }) => key === "Escape" && closeAll((it) => Boolean(it.querySelector("dialog[open]"))));
})();
