// Every lab on a phone, in the dark theme.
import { breakOnPhone, visitEveryLab } from "./support/every_lab.mjs";

visitEveryLab(
  { viewport: { width: 390, height: 844 }, colorScheme: "dark" },
  { canvas: "0 0 340 420", share: 0.5, label: 12 },
  breakOnPhone,
);
