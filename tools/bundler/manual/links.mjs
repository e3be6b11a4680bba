// Gives each relative link of `docs/` a target in the site.
import { readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { NOTES } from "../../../www/scripts/loader/names.mjs";
import { attribute, elements, replace, setAttribute } from "../dom.mjs";
import { ROOT } from "../folder.mjs";
import { pageName } from "./summary.mjs";

/** The folders that a screen of the playground lists. */
const SCREENS = new Map([
  ["www/scenarios", "../?page=scenarios"],
  ["www/lessons", "../?page=lessons"],
  ["www/challenges", "../?page=challenges"],
  ["www/exercises", "../?page=exercises"],
]);

/** Tells a browser that a text is in UTF-8, whatever its host says. */
const BYTE_ORDER_MARK = "\uFEFF";

/**
 * Changes the links in the text of a page. Returns the files that they need, by their paths in the manual.
 *
 * A link to a document of `docs/` leads to its page. A scenario, a lesson or a challenge opens in the playground. Any other file
 * becomes a copy as plain text. A link to any other folder becomes its own text.
 * @param {import("../dom.mjs").Fragment} text
 */
export function relink(text) {
  /** @type {Map<string, string>} */
  const copies = new Map();
  for (const link of elements(text, "a")) {
    const href = attribute(link, "href") ?? "";
    if (URL.canParse(href)) continue;
    const [target] = href.split("#");
    if (!target.startsWith("../")) {
      setAttribute(link, "href", pageName(target) + href.slice(target.length));
      continue;
    }
    const path = posix.join("docs", target).replace(/\/$/, "");
    const file = statSync(join(ROOT, path), { throwIfNoEntry: false });
    // The tests report a link to a missing file.
    if (!file) continue;
    const address = file.isDirectory() ? SCREENS.get(path) : addressOf(path);
    if (address) setAttribute(link, "href", address);
    else if (file.isDirectory()) replace(link, ...link.childNodes);
    else {
      // The released addresses of the crates' files have no `crates/`, and have the checker inside the engine.
      const copy = `source/${path.replace(/^(crates|addons)\//, "").replace(/^checker\//, "engine/")}.txt`;
      copies.set(copy, BYTE_ORDER_MARK + read(path));
      setAttribute(link, "href", copy);
    }
  }
  return copies;
}

/** @param {string} path */
const read = (path) => readFileSync(join(ROOT, path), "utf8");

/**
 * Returns the address at which the site has a file of the repository, if it has it.
 * @param {string} path
 */
function addressOf(path) {
  if (path === "examples/mdbook/src/consensus.md") return `../${NOTES}`;
  if (path.startsWith("www/schemas/")) return path.replace("www", "..");
  if (path.startsWith("www/scenarios/")) return `../?scenario=${posix.basename(path, ".json")}`;
  const kind = path.match(/^www\/(lesson|challenge)s\//)?.[1];
  const id = kind && JSON.parse(read(path)).id;
  return id ? `../?${kind}=${id}` : undefined;
}
