// The front page, as a person finds their way on it.

// In the order of their numbers.
export const PROTOTYPES = ["hash-ring", "snowflake", "two-phase-commit", "blocking-queue", "threads", "websocket", "chat", "cdn"];

// Follows a link of the masthead's menu.
export async function fromMenu(page, name) {
  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.getByRole("link", { name, exact: true }).click();
}

// The selector of a lab's card, which leads to its story.
export const cardOf = (slug) => `a.card[href="#/lab/${slug}"]`;
