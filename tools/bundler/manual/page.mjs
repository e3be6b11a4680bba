// Makes a page of the manual from its text and `www/manual/index.html`.
import highlighter from "highlight.js";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "parse5";
import { WWW } from "../bundles.mjs";
import { append, attribute, create, elements, find, remove, setAttribute, setContent, textOf } from "../dom.mjs";
import { nameBuild, template } from "../html.mjs";

/** @import { Element, Fragment } from "../dom.mjs" */
/** @import { Entry } from "./summary.mjs" */

/** The numbers of characters from which code may break across lines, and from which a cell needs a wide column. */
const LONG = { code: 24, td: 80 };

/**
 * Returns the document of a page: its text, with the header, the links to its neighbours and the contents.
 * @param {Fragment} text
 * @param {Entry} entry
 * @param {Entry[]} entries All pages, in order.
 */
export function layOut(text, entry, entries) {
  const page = parse(readFileSync(join(WWW, "manual/index.html"), "utf8"));
  const main = find(page, "main");
  append(main, ...text.childNodes);
  formatCodeAndTables(main);
  append(find(page, "title"), `${entry.title} · Consensus playground`);
  append(find(page, "nav", { class: "manual-neighbours" }), ...neighbourLinks(entry, entries));
  append(find(page, "nav", { id: "manual-contents" }), contents(entry, entries, elements(main, "h2")));
  if (elements(main, "consensus-playground").length === 0) remove(find(page, "script", { src: "../embed.js" }));
  append(find(page, "head"), find(template(), "link", { rel: "icon" }));
  nameBuild(page);
  return page;
}

/** @param {Element} text */
function formatCodeAndTables(text) {
  for (const block of elements(text, "pre")) highlight(find(block, "code"));
  for (const [tag, length] of Object.entries(LONG)) {
    for (const element of elements(text, tag)) if (textOf(element).length >= length) setAttribute(element, "data-long", "");
  }
  for (const element of elements(text, "pre", "div")) {
    // A keyboard must be able to scroll code and tables that are wider than the window.
    if (element.tagName === "pre" || attribute(element, "class") === "table-wrapper") setAttribute(element, "tabindex", "0");
  }
  // Markdown needs a header for each column, and screen readers would announce the empty ones.
  for (const header of elements(text, "th")) if (!textOf(header).trim()) header.tagName = header.nodeName = "td";
}

/**
 * Colours a block of code now, so that the site needs no script for that.
 * @param {Element} code
 */
function highlight(code) {
  const language = attribute(code, "class")?.match(/language-(\w+)/)?.[1];
  if (language && highlighter.getLanguage(language)) setContent(code, highlighter.highlight(textOf(code), { language }).value);
}

/**
 * Returns the links to the previous and the next page, where they exist.
 * @param {Entry} current
 * @param {Entry[]} entries
 */
function neighbourLinks(current, entries) {
  const index = entries.indexOf(current);
  const neighbours = [
    { rel: "prev", label: "Previous", entry: entries[index - 1] },
    { rel: "next", label: "Next", entry: entries[index + 1] },
  ];
  return neighbours
    .filter(({ entry }) => entry)
    .map(({ rel, label, entry }) => create("a", { rel, href: entry.name }, create("small", {}, label), ` ${entry.title}`));
}

/**
 * Returns the list of all pages, in which the current page is marked and has links to its headings.
 * @param {Entry} current
 * @param {Entry[]} entries
 * @param {Element[]} headings
 */
function contents(current, entries, headings) {
  const list = create("ol", {});
  for (const [index, entry] of entries.entries()) {
    if (entry.part && entry.part !== entries[index - 1]?.part) append(list, create("li", { class: "part-title" }, entry.part));
    const link = create("a", { href: entry.name }, entry.title);
    const item = create("li", {}, link);
    append(list, item);
    if (entry !== current) continue;
    setAttribute(link, "aria-current", "page");
    if (headings.length > 1) append(item, create("ol", { class: "headings" }, ...headings.map(headingItem)));
  }
  return list;
}

/** @param {Element} heading */
const headingItem = (heading) => create("li", {}, create("a", { href: `#${attribute(heading, "id")}` }, textOf(heading)));
