// The second, fourth, sixth lab and so on, at both widths.
import { visitLabs } from "./support/every_lab.mjs";

visitLabs(1);
