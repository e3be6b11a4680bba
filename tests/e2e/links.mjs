// Reads the manual and the course notes of the built site, and resolves addresses against its files.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "parse5";
import { attribute, elements } from "../../tools/bundler/dom.mjs";
import { filesIn } from "../../tools/bundler/folder.mjs";
import { DIST } from "./server.mjs";

/** The files of the manual. The names here and in `HTML` and `PAGES` are relative to its folder. */
export const FILES = filesIn(join(DIST, "manual"));
export const HTML = new Map(FILES.filter(([name]) => name.endsWith(".html")).map(([name, bytes]) => [name, parse(bytes.toString())]));
/** The pages with a text. The others only lead on from an old address. */
export const PAGES = new Map([...HTML].filter(([, page]) => elements(page, "main").length > 0));
export const SECTIONS = JSON.parse(readFileSync(join(DIST, "manual/sections.json"), "utf8"));

/** The pages of the manual and the course notes, by their paths in the site. */
export const DOCUMENTS = new Map([
  ...[...PAGES].map(([name, page]) => [`manual/${name}`, page]),
  ["notes/index.html", parse(readFileSync(join(DIST, "notes/index.html"), "utf8"))],
]);

/** Returns the anchors of a page, without those that only lead on. */
const anchorsOf = (page) => new Set(elements(page).filter((element) => !attribute(element, "data-moved")).map((element) => attribute(element, "id")));
const ANCHORS = new Map([...DOCUMENTS].map(([path, page]) => [path, anchorsOf(page)]));

/** Returns whether an address in the page at the path `from` names a file of the site, and an element if it has an anchor. */
export function leadsSomewhere(address, from) {
  const site = "https://host.invalid/site/";
  const url = new URL(address, site + from);
  if (!url.href.startsWith(site)) return false;
  const path = url.pathname.slice("/site/".length).replace(/(?<=^|\/)$/, "index.html");
  if (ANCHORS.has(path)) return !url.hash || ANCHORS.get(path).has(decodeURIComponent(url.hash.slice(1)));
  const onlyLeadsOn = /^manual\/.*\.html$/.test(path);
  return !onlyLeadsOn && existsSync(join(DIST, path));
}
