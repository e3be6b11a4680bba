// Reads `docs/SUMMARY.md`, which lists the pages of the manual in order.
import { attribute, elements, textOf } from "../dom.mjs";
import { render } from "../markdown.mjs";

/**
 * A page of the manual.
 * @typedef {object} Entry
 * @property {string} title
 * @property {string} source The name of its Markdown file in `docs/`.
 * @property {string} name The name of its HTML file in the manual.
 * @property {string} [part] The heading under which it is listed.
 */

/**
 * Returns the name of the HTML file for a Markdown file of `docs/`.
 * @param {string} source
 */
export const pageName = (source) => source.replace(/^README\.md$/, "index.md").replace(/\.md$/, ".html");

/**
 * Returns an entry for each link of the summary. The first heading is the summary's own title, and each later one starts a part.
 * @param {string} summary The text of `docs/SUMMARY.md`.
 * @returns {Entry[]}
 */
export function readSummary(summary) {
  const entries = [];
  let part;
  for (const element of elements(render(summary), "h1", "a")) {
    const source = attribute(element, "href");
    if (element.tagName === "h1" && entries.length > 0) part = textOf(element);
    else if (source?.endsWith(".md")) entries.push({ title: textOf(element), source, name: pageName(source), part });
  }
  return entries;
}
