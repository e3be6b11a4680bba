// Keeps where the reader has left each element, for as long as the tab is open.
import { checksum } from "../loader/checksum.mjs";

/** @import { Place } from "../frame/messages.js" */
/** @import { Content } from "./source.js" */

/** @typedef {{place?: Place, width: number, height: number}} Kept */

/** @type {Map<string, Kept>} It also serves where the browser refuses to store anything. */
const kept = new Map();
/** @type {WeakMap<Element, number>} The number of each element on its page. It stays when the element moves. */
const numbers = new WeakMap();

/** What is kept of one element with one content. When the author changes the content, the reader begins again. */
export class Memory {
  #key;
  #stored;

  /**
   * @param {Element} element
   * @param {Content} content
   */
  constructor(element, { address, source, sandbox }) {
    if (!numbers.has(element)) numbers.set(element, [...document.querySelectorAll(element.localName)].indexOf(element));
    const page = location.pathname.replace(/(index)?\.html$/, "");
    const file = source.file instanceof ArrayBuffer ? checksum(new Uint8Array(source.file)) : source.file;
    const content = checksum(new TextEncoder().encode(JSON.stringify([address, { ...source, file }])));
    this.#key = `consensus-playground ${page} ${numbers.get(element)} ${content}`;
    this.#stored = !sandbox;
  }

  /** @returns {Kept | undefined} */
  read() {
    try {
      return kept.get(this.#key) ?? JSON.parse(sessionStorage.getItem(this.#key) ?? "null") ?? undefined;
    } catch {
      return undefined;
    }
  }

  /** @param {Kept} value */
  write(value) {
    kept.set(this.#key, value);
    try {
      if (this.#stored) sessionStorage.setItem(this.#key, JSON.stringify(value));
    } catch {
      // It lasts until the reader loads another page.
    }
  }
}
