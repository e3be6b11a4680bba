// A course inside the single file: elements in the head that carry the attribute `data-course`.
import { checksum } from "./checksum.mjs";
import { HOME } from "./names.mjs";

/** The path of the course's collection among the packed files. `src/browser/library/courses.rs` has it, too. */
export const COURSE = "lessons/course.json";

/** The name of the `meta` element that names the service worker of a course's folder. */
export const OFFLINE = "playground-offline";

/** The name of the `meta` element that names the script with which a course's folder starts a worker. */
export const WORKER_SCRIPT = "playground-worker";

const ELEMENTS = /<script data-course=""[^>]*>[^<]*<\/script>|<(meta|link) data-course=""[^>]*>/g;

/** The attribute that keeps a browser from running a script. */
const INERT = ' type="text/x-inert"';
const BOOT = '<script id="boot"';

/**
 * Returns the single file with a course. It opens on the course's front page, and its links lead to itself.
 * @param {string} html the single file without a course
 * @param {{title: string, files: Map<string, string>, worker?: string}} course its texts by their paths in the site, and the
 *   name of the service worker beside it
 */
export function withCourse(html, { title, files, worker }) {
  const elements = [...files].map(
    ([path, text]) => `<script data-course="" type="text/plain" data-file="${escaped(path)}">${encode(text)}</script>`,
  );
  if (worker) elements.push(`<meta data-course="" name="${OFFLINE}" content="${escaped(worker)}">`);
  return inHead(html, (head) =>
    head
      .replace(new RegExp(`<meta name="${HOME}"[^>]*>`, "g"), "")
      // The picture of the opening run is not what this page opens on.
      .replace("<html", '<html data-elsewhere=""')
      .replace(/<title>([^<]*)</, (_, site) => `<title data-site="${site}">${escaped(title)}<`)
      .concat(...elements),
  );
}

/**
 * Returns the page of a course's folder, and the files beside it by their names. The policy of a host may forbid inline scripts
 * and styles, so the page loads them from those files. It keeps their text, to save itself as one file again.
 * @param {string} html the single file with a course
 */
export function withOwnFiles(html) {
  /** @type {Map<string, string>} */
  const files = new Map();
  /** @type {(name: string, text: string) => string} Adds a file, and returns an address that changes with its text. */
  const add = (name, text) => (files.set(name, text), `${name}?${checksum(new TextEncoder().encode(text))}`);
  const start = html.indexOf(BOOT) + BOOT.length;
  const boot = add("boot.js", html.slice(start + 1, html.indexOf("</script>", start)));
  // The first message has the packed files.
  const worker = `addEventListener("message", ({ data }) => { self.packedFiles = data; importScripts("${boot}"); }, { once: true });\n`;
  const page = inHead(html.slice(0, start) + INERT + html.slice(start), (head) =>
    head
      .replace(/(script|style)-src /g, "$&'self' ")
      .replace(/<script>(.*?)<\/script>/s, (_, text) => `<script${INERT}>${text}</script><script data-course="" src="${add("head.js", text)}"></script>`)
      .replace(/<style>(.*?)<\/style>/s, (_, text) => `<template><style>${text}</style></template><link data-course="" rel="stylesheet" href="${add("style.css", text)}">`)
      .concat(`<meta data-course="" name="${WORKER_SCRIPT}" content="${add("worker.js", worker)}">`)
      .concat(`<script data-course="" src="${boot}" defer=""></script>`),
  );
  return { page, files };
}

/**
 * Returns the single file without the course that it may hold.
 * @param {string} html
 */
export const withoutCourse = (html) =>
  inHead(html.replace(BOOT + INERT, BOOT), (head) =>
    head
      .replace(ELEMENTS, "")
      .replace(INERT, "")
      .replace(/<template>(<style>.*?<\/style>)<\/template>/s, "$1")
      .replace(/((?:script|style)-src )'self' /g, "$1")
      .replace(' data-elsewhere=""', "")
      .replace(/<title data-site="([^"]*)">[^<]*</, "<title>$1<"),
  );

/**
 * Returns the text of the collection in a single file, if it holds a course.
 * @param {string} html
 */
export function courseOf(html) {
  const base64 = html.match(`<script data-course="" type="text/plain" data-file="${COURSE}">([A-Za-z0-9+/]*={0,2})</script>`)?.[1];
  return base64 && decodeText(base64);
}

/**
 * Changes all that comes before the end of the head. The script in the body has the text of this module.
 * @param {string} html
 * @param {(head: string) => string} change
 */
function inHead(html, change) {
  const end = html.indexOf("</head>");
  return change(html.slice(0, end)) + html.slice(end);
}

/** @param {string} text */
const escaped = (text) => text.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/** @param {string} text */
const encode = (text) => btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(""));

/**
 * Returns the text of a file that a page holds in Base64.
 * @param {string} base64
 */
export const decodeText = (base64) => new TextDecoder().decode(Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)));
