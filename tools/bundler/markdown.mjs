// Renders the Markdown of the manual and the course notes: CommonMark with GitHub's tables, and inline HTML.
import MarkdownIt from "markdown-it";
import { parseFragment } from "parse5";
import { append, create, elements, replace, setAttribute, textOf } from "./dom.mjs";

/** @import { Element } from "./dom.mjs" */

/**
 * Returns a Markdown document as a fragment. Each heading links to its own anchor, and each table has a wrapper that can scroll.
 * @param {string} markdown
 * @param {{curlyQuotes?: boolean}} options `curlyQuotes` replaces straight quotation marks and apostrophes outside code.
 */
export function render(markdown, { curlyQuotes = false } = {}) {
  // The rule `replacements` would also turn "(c)" and "+-" into symbols.
  const renderer = new MarkdownIt({ html: true, typographer: curlyQuotes }).disable("replacements");
  const fragment = parseFragment(renderer.render(markdown));
  addAnchors(elements(fragment, "h1", "h2", "h3", "h4", "h5", "h6"));
  for (const table of elements(fragment, "table")) {
    const wrapper = create("div", { class: "table-wrapper" });
    replace(table, wrapper);
    append(wrapper, table);
  }
  return fragment;
}

/**
 * Gives each heading an id, and makes its text a link to that id. A repeated id gets the suffix `-1`, `-2` and so on.
 * @param {Element[]} headings
 */
function addAnchors(headings) {
  const used = new Set();
  for (const heading of headings) {
    const base = slug(textOf(heading));
    let id = base;
    for (let suffix = 1; used.has(id); suffix += 1) id = `${base}-${suffix}`;
    used.add(id);
    setAttribute(heading, "id", id);
    const content = heading.childNodes.splice(0);
    append(heading, create("a", { class: "header", href: `#${id}` }, ...content));
  }
}

/**
 * Returns the anchor for the text of a heading. Published links depend on this rule, which is also mdBook's.
 * @param {string} text
 */
const slug = (text) => text.trim().toLowerCase().replace(/\s/g, "-").replace(/[^\p{Alphabetic}\p{N}_-]/gu, "");
