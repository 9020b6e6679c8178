// The page `lab/SLUG/`. Its base is the site, so the app finds all files as it does on the front page.
(() => {
  const base = /** @type {HTMLBaseElement} */ (document.querySelector("base"));
  const site = base.href;
  // A relative base would move with the address.
  base.href = site;
  const own = `#/${new URL(".", location.href).href.slice(site.length, -1)}`;
  const isOwn = () => location.hash.split("?")[0] === own;
  /** @param {string} address */
  const rename = (address) => history.replaceState(history.state, "", address);
  /** @param {string} route */
  const stayAt = (route) => rename(location.pathname + location.search + route);
  const isFirstStop = () => [own, `${own}?story=1`].includes(location.hash);

  if (!location.hash.startsWith("#/")) {
    stayAt(own);
  }
  document.documentElement.toggleAttribute("data-other-moment", !isFirstStop());

  // The path names this lab only while the route does.
  const leave = () => rename(site + location.hash);
  const follow = () => isOwn() || !location.hash || leave();
  follow();
  addEventListener("hashchange", follow);
  // A route in a link is resolved against the base. From another path, it would load the front page.
  addEventListener("click", ({ target, ctrlKey, metaKey, shiftKey }) => {
    const isRoute = target instanceof Element && target.closest('a[href^="#/"]');
    if (isRoute && !ctrlKey && !metaKey && !shiftKey) {
      leave();
    }
  }, { capture: true });

  // The static page stays until the app has more to show than that it is loading.
  addEventListener("DOMContentLoaded", () => {
    const app = /** @type {Element} */ (document.getElementById("app"));
    const page = /** @type {Element} */ (document.getElementById("static-page"));
    let isReading = false;
    const note = () => (isReading = scrollY > innerHeight / 2);
    note();
    addEventListener("scroll", note);
    const giveWay = () => {
      if (!app.firstElementChild || app.querySelector('.arriving [role="status"], .page-loading')) {
        return;
      }
      observer.disconnect();
      removeEventListener("scroll", note);
      page.remove();
      scrollTo(0, 0);
      if (isReading && isFirstStop() && page.querySelector("article")) {
        location.hash = `${own}?tab=lesson`;
      }
    };
    const observer = new MutationObserver(giveWay);
    observer.observe(app, { childList: true, subtree: true });
    giveWay();
  });
})();
