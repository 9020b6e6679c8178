// The page “Learn it step by step”.
export const inPhase = (page, phase) => page.locator(`.walk[data-phase=${phase}]`).waitFor();

export const option = (page, label) => page.locator(".walk-options").getByRole("button", { name: label });

// Tries a change by the keyboard, which has no double taps. Says whether the change works.
export async function choose(page, label) {
  await page.locator(".walk-options button", { has: page.getByText(label, { exact: true }) }).press("Enter");
  const verdict = page.locator(".walk[data-phase=result] .walk-outcome h3", { hasText: `${label}:` });
  return (await verdict.innerText()).startsWith("✓");
}
