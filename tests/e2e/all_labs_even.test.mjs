// The first, third, fifth lab and so on, at both widths.
import { visitLabs } from "./support/every_lab.mjs";

visitLabs(0);
