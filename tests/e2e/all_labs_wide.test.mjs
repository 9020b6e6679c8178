// Every lab on a wide screen, in the light theme.
import { playWide, visitEveryLab } from "./support/every_lab.mjs";

visitEveryLab(
  { viewport: { width: 1280, height: 800 }, colorScheme: "light" },
  { canvas: "0 0 700 520", share: 0.55, label: 14 },
  playWide,
);
