// A page of the manual hands its search to the front page. The policy lets no form be sent.
addEventListener("submit", (event) => {
  event.preventDefault();
  const words = new FormData(/** @type {HTMLFormElement} */ (event.target)).get("words");
  location.href = `../#/?manual=${encodeURIComponent(String(words))}`;
});

// The navigation scrolls by itself, and begins with this page in sight.
addEventListener("load", () => {
  const nav = document.querySelector("nav");
  const own = nav?.querySelector("[aria-current]")?.parentElement;
  if (nav && own) {
    nav.scrollTop = Math.min(own.offsetTop, own.offsetTop + own.offsetHeight + 24 - nav.clientHeight);
  }
});
