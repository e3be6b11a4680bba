// The room that an element takes before its frame is measured.

/** The height for each kind of element, by its selector. The last match applies. styles/embed.css has those of runs too. */
const USUAL_HEIGHTS = [
  ["*", "560px"],
  ["[controls], [protocol], [nodes], [network]", "620px"],
  ["[lesson], [challenge], [practice]", "clamp(620px, 980px - 49vw, 804px)"],
];

/** @param {Element} element */
export const usualHeight = (element) => USUAL_HEIGHTS.findLast(([selector]) => element.matches(selector))?.[1];

/** The text of `embed.css`, for notes that are painted before they load `embed.js`. */
export const PLACEHOLDER_STYLES = [
  "consensus-playground:not(:defined) { display: block; margin-block: 1em; overflow: auto; }\n",
  ...USUAL_HEIGHTS.map(([selector, height]) => `consensus-playground:not(:defined):where(${selector}) { height: ${height}; }\n`),
].join("");
