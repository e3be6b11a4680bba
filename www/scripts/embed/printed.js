// The words and the figure of an element on paper.

/** @import { Words } from "../frame/messages.js" */

const KEPT = ["p", "ul", "ol", "li", "b", "small", "code", "div", "dl", "dt", "dd", "table", "thead", "tbody", "tr", "th", "td"];

/** The room for a figure on a page: 160 by 220 mm, px. */
const [COLUMN, PAGE] = [605, 830];
/** The least scale of an upright figure. Its smallest letters then have nearly 6 pt. */
const LEAST_SCALE = 0.7;

/**
 * Keeps the heading and the paragraph before each element on the page of its figure. The rules have no specificity, so the
 * notes can override them.
 * @param {string} name The element's tag name.
 */
export function keepWithIntroductions(name) {
  const heading = ":is(h1, h2, h3, h4, h5, h6)";
  // Markdown wraps the element in a paragraph or a div.
  const introductions = [name, `* > ${name}:first-child`].flatMap((element) => [
    `:is(p, ${heading}):not(:has(${name})):has(+ ${element})`,
    `${heading}:has(+ p + ${element})`,
  ]);
  const style = new CSSStyleSheet({ media: "print" });
  style.replaceSync(`:where(${introductions.join()}) { break-after: avoid; break-inside: avoid; }`);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, style];
}

/**
 * Has a figure printed sideways if it would be illegible in a column, and larger that way.
 * @param {HTMLImageElement} figure
 */
export function turnIfWide(figure) {
  const { naturalWidth: width, naturalHeight: height } = figure;
  const [upright, sideways] = [COLUMN / width, Math.min(PAGE / width, COLUMN / height)];
  figure.classList.toggle("sideways", upright < LEAST_SCALE && sideways > upright);
  figure.style.setProperty("--length", `${width * sideways}px`);
  figure.style.setProperty("--breadth", `${height * sideways}px`);
}

/**
 * Returns the nodes of words. A frame may be of another origin, so only plain elements are made.
 * @param {Words} words
 * @returns {(Node | string)[]}
 */
export function nodesOf(words) {
  return words.flatMap((part) => {
    if (typeof part === "string") return [part];
    const isHeading = /^h\d$/.test(part.tag);
    if (!isHeading && !KEPT.includes(part.tag)) return nodesOf(part.words);
    // A heading of the frame is none of the notes.
    const element = isHeading ? Object.assign(document.createElement("p"), { className: "heading" }) : document.createElement(part.tag);
    if (element instanceof HTMLTableCellElement) element.colSpan = part.columns;
    element.append(...nodesOf(part.words));
    return [element];
  });
}
