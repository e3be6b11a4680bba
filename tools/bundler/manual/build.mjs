// Makes the manual of the site from `docs/`.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { serialize } from "parse5";
import { MANUAL } from "../../../www/scripts/loader/names.mjs";
import { bundle } from "../bundles.mjs";
import { filesIn, ROOT } from "../folder.mjs";
import { render } from "../markdown.mjs";
import { relink } from "./links.mjs";
import { addMovedAnchors, movedPages } from "./moved.mjs";
import { layOut } from "./page.mjs";
import { contributorPages, sections } from "./sections.mjs";
import { readSummary } from "./summary.mjs";

/** The search reads the entries of the glossary from the program. */
const NOT_SEARCHED = ["glossary.html"];

/** @param {string} name */
const readDocument = (name) => readFileSync(join(ROOT, "docs", name), "utf8");

/** Returns the files and the pictures of the manual by their paths in the site, and its sections. */
export async function manual() {
  const files = new Map([
    [`${MANUAL}manual.css`, await bundle("manual/manual.css")],
    [`${MANUAL}manual.js`, await bundle("manual/manual.js", { format: "iife" })],
    ...movedPages().map(([name, html]) => /** @type {const} */ ([MANUAL + name, html])),
  ]);
  const searched = [];
  const summary = readDocument("SUMMARY.md");
  const entries = readSummary(summary);
  const forContributors = contributorPages(summary);
  for (const entry of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    const { name, source } = entry;
    const text = render(readDocument(source));
    if (!NOT_SEARCHED.includes(name)) searched.push(...sections(text, MANUAL + name, forContributors.includes(name)));
    for (const [path, copy] of relink(text)) files.set(MANUAL + path, copy);
    const page = layOut(text, entry, entries);
    addMovedAnchors(page, name);
    files.set(MANUAL + name, serialize(page));
  }
  const pictures = new Map();
  for (const [name, bytes] of filesIn(join(ROOT, "docs/pictures"))) pictures.set(`${MANUAL}pictures/${name}`, bytes);
  return { files, pictures, sections: searched };
}
