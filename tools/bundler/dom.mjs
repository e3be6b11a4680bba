// Finds and changes the elements of a document that parse5 has read.
import { defaultTreeAdapter as tree, html, parseFragment } from "parse5";

/** @typedef {import("parse5").DefaultTreeAdapterTypes.Element} Element */
/** @typedef {import("parse5").DefaultTreeAdapterTypes.ChildNode} Child */
/** @typedef {import("parse5").DefaultTreeAdapterTypes.Node} Node */
/** @typedef {import("parse5").DefaultTreeAdapterTypes.DocumentFragment} Fragment */

/**
 * Returns all nodes below `node`, in the order of the document.
 * @param {Node} node
 * @returns {Child[]}
 */
export const descendants = (node) => ("childNodes" in node ? node.childNodes.flatMap((child) => [child, ...descendants(child)]) : []);

/**
 * Returns the elements below `node` that have one of these tag names, or all of them if there is no name.
 * @param {Node} node
 * @param {string[]} names
 */
export const elements = (node, ...names) =>
  descendants(node)
    .filter((child) => tree.isElementNode(child))
    .filter(({ tagName }) => names.length === 0 || names.includes(tagName));

/**
 * Returns the first element below `node` with this tag name and these attributes. Throws if there is none.
 * @param {Node} node
 * @param {string} name
 * @param {Record<string, string>} attributes
 */
export function find(node, name, attributes = {}) {
  const wanted = Object.entries(attributes);
  const found = elements(node, name).find((element) => wanted.every(([key, value]) => attribute(element, key) === value));
  if (!found) throw new Error(`The page has no <${[name, ...wanted.map(([key, value]) => `${key}="${value}"`)].join(" ")}>.`);
  return found;
}

/**
 * @param {Element} element
 * @param {string} name
 */
export const attribute = (element, name) => element.attrs.find((it) => it.name === name)?.value;

/**
 * @param {Element} element
 * @param {string} name
 * @param {string} value
 */
export function setAttribute(element, name, value) {
  const present = element.attrs.find((it) => it.name === name);
  if (present) present.value = value;
  else element.attrs.push({ name, value });
}

/**
 * Returns the text in a node.
 * @param {Node} node
 */
export const textOf = (node) => [node, ...descendants(node)].map((it) => (tree.isTextNode(it) ? it.value : "")).join("");

/**
 * Returns a new element.
 * @param {string} name
 * @param {Record<string, string>} attributes
 * @param {(Child | string)[]} content
 */
export function create(name, attributes, ...content) {
  const element = tree.createElement(name, html.NS.HTML, Object.entries(attributes).map(([name, value]) => ({ name, value })));
  append(element, ...content);
  return element;
}

/**
 * @param {Element} parent
 * @param {(Child | string)[]} content
 */
export function append(parent, ...content) {
  for (const part of content) {
    if (typeof part === "string") tree.insertText(parent, part);
    else tree.appendChild(parent, part);
  }
}

/**
 * Puts `others` in the place of `node`, which may be one of them.
 * @param {Child} node
 * @param {Child[]} others
 */
export function replace(node, ...others) {
  const parent = node.parentNode;
  if (!parent) return;
  parent.childNodes.splice(parent.childNodes.indexOf(node), 1, ...others);
  for (const other of others) other.parentNode = parent;
}

/** @param {Child} node */
export const remove = (node) => tree.detachNode(node);

/**
 * Replaces the content of an element.
 * @param {Element} element
 * @param {string} markup
 */
export function setContent(element, markup) {
  element.childNodes = [];
  append(element, ...parseFragment(markup).childNodes);
}
