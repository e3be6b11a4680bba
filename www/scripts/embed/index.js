// Defines `<consensus-playground>` for other people's pages; see docs/embedding.md.
import { followClicker } from "./clicker.js";
import { NAME, PlaygroundElement } from "./element.js";
import { keepWithIntroductions } from "./printed.js";

// Notes may load this script once for each run.
if (!customElements.get(NAME)) {
  customElements.define(NAME, PlaygroundElement);
  followClicker();
  keepWithIntroductions(NAME);
}
