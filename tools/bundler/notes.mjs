// Publishes the chapter of `examples/mdbook` as the site's course notes.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse, serialize } from "parse5";
import { NOTES } from "../../www/scripts/loader/names.mjs";
import { bundle, WWW } from "./bundles.mjs";
import { append, attribute, elements, find, setAttribute, textOf } from "./dom.mjs";
import { ROOT } from "./folder.mjs";
import { nameBuild, template } from "./html.mjs";
import { sections } from "./manual/sections.mjs";
import { render } from "./markdown.mjs";

const BOOK = join(ROOT, "examples/mdbook");

/** Returns the files of the notes by their paths in the site, and their sections. */
export async function notes() {
  const chapter = render(readFileSync(join(BOOK, "src/consensus.md"), "utf8"), { curlyQuotes: true });
  const searched = sections(chapter, NOTES).map((section) => ({ ...section, chapter: /** @type {const} */ (true) }));
  const page = parse(readFileSync(join(WWW, "notes/index.html"), "utf8"));
  const text = find(page, "main");
  append(text, ...chapter.childNodes);
  elements(text, "consensus-playground").forEach(inlineScenario);
  const stills = elements(text, "img").map((image) => attribute(image, "src") ?? "");
  append(find(page, "title"), textOf(find(text, "h1")));
  append(find(page, "head"), find(template(), "link", { rel: "icon" }));
  nameBuild(page);
  const files = new Map([
    ...stills.map((path) => /** @type {const} */ ([NOTES + path, readFileSync(join(BOOK, "src", path), "utf8")])),
    [`${NOTES}index.html`, serialize(page)],
    [`${NOTES}notes.css`, await bundle("notes/notes.css")],
    [`${NOTES}notes.js`, await bundle("notes/notes.js", { format: "iife" })],
  ]);
  return { files, sections: searched };
}

/**
 * Replaces a figure's `src` by the text of that file, so that the page works offline without it.
 * @param {import("./dom.mjs").Element} figure
 */
function inlineScenario(figure) {
  const path = attribute(figure, "src");
  if (!path) return;
  figure.attrs = figure.attrs.filter(({ name }) => name !== "src");
  const text = readFileSync(join(BOOK, "src", path), "utf8");
  if (path.endsWith(".link")) setAttribute(figure, "link", text.trim());
  else setAttribute(figure, "json", JSON.stringify(JSON.parse(text)));
}
