// The text of the manual and of the chapter, for the playground's search.
import { attribute, elements, textOf } from "../dom.mjs";
import { readSummary } from "./summary.mjs";

/** @import { Element, Fragment, Node } from "../dom.mjs" */

/**
 * A heading and the text up to the next one.
 * @typedef {object} Section
 * @property {string} page The title of the page.
 * @property {string} heading
 * @property {string} address Relative to the site.
 * @property {string} text One line for each paragraph, item, row of a table and line of code.
 * @property {true} [contributors] Set on the pages for contributors, which the search ranks last.
 * @property {true} [chapter] Set on the sections of the chapter, which the search ranks before the manual's.
 */

/**
 * Returns the names of the pages for contributors: Contributing, and those under the heading "Extend".
 * @param {string} summary The text of `docs/SUMMARY.md`.
 */
export function contributorPages(summary) {
  const entries = readSummary(summary);
  if (!entries.some(({ part }) => part === "Extend")) {
    throw new Error("docs/SUMMARY.md has no heading “Extend”, by which the search knows the pages for contributors.");
  }
  return entries.filter(({ part, name }) => part === "Extend" || /^contributing\./i.test(name)).map(({ name }) => name);
}

/**
 * Returns the sections of a page.
 * @param {Fragment} text
 * @param {string} address Relative to the site.
 * @param {boolean} [forContributors]
 * @returns {Section[]}
 */
export function sections(text, address, forContributors) {
  /** @type {{heading: Element, blocks: Node[]}[]} */
  const parts = [];
  for (const node of text.childNodes) {
    if ("tagName" in node && /^h\d$/.test(node.tagName)) parts.push({ heading: node, blocks: [] });
    else parts.at(-1)?.blocks.push(node);
  }
  return parts.map(({ heading, blocks }) => ({
    page: oneLine(textOf(parts[0].heading)),
    heading: oneLine(textOf(heading)),
    address: `${address}#${attribute(heading, "id")}`,
    text: blocks.map(plain).join("\n").split("\n").map(oneLine).filter(Boolean).join("\n"),
    ...(forContributors && { contributors: true }),
  }));
}

/** @param {string} text */
const oneLine = (text) => text.replace(/\s+/g, " ").trim();

/**
 * Returns the text of a node with line breaks around its blocks.
 * @param {Node} node
 * @returns {string}
 */
function plain(node) {
  if (!("tagName" in node)) return textOf(node).replaceAll("\n", " ");
  if (node.tagName === "nav") return "";
  if (node.tagName === "consensus-playground") return elements(node, "p").map(plain).join("");
  if (node.tagName === "pre") return `\n${textOf(node)}\n`;
  if (node.tagName === "tr") return `${elements(node, "th", "td").map((cell) => oneLine(textOf(cell))).filter(Boolean).join(" · ")}\n`;
  const inside = node.childNodes.map(plain).join("");
  return ["p", "li", "table"].includes(node.tagName) ? `\n${inside}\n` : inside;
}
