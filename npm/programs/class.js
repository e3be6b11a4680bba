// Marks the programs of a class: a folder with a file or a folder for each student, or a table of links.
import { readdirSync, statSync } from "node:fs";
import { extname, join } from "node:path";
import { read } from "../files.js";
import { naming, readWith, verdictOf } from "./workbench.js";

/**
 * What a student has handed in.
 * @typedef {{name: string, codes: string[], error?: string}} Submission
 */

/**
 * @typedef {object} Mark
 * @property {string} name
 * @property {"yes" | "no" | "unreadable"} status
 * @property {boolean} passed
 * @property {string} reason The failure, or the seeds and bounds of a pass.
 * @property {string[]} notes
 * @property {import("./workbench.js").Verdict} [verdict]
 */

/** Code, a scenario file, or text with a link. */
const EXTENSIONS = [".js", ".mjs", ".json", ".txt", ".html"];
const MOST_FILES = 10;
/** The parts of a trial, in their order. */
const STAGES = ["load", "runs", "random", "search", "walks"];

/**
 * Reads the submissions without running them. Returns them, and the notices about a table.
 * @param {any} workbench
 * @param {string} path
 * @param {{nameColumn?: string[], answerColumn?: string[]}} columns
 * @returns {{rows: Submission[], notices: string[]}}
 */
export function readClass(workbench, path, columns) {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) {
    return readWith(path, (table) => workbench.readSubmissions(table, columns));
  }
  if (columns.nameColumn || columns.answerColumn) throw new Error(`${path}: a folder has no columns to choose`);
  const rows = entries(path).map((entry) => readStudent(workbench, path, entry));
  if (rows.length === 0) throw new Error(`${path}: the folder has no submissions`);
  return { rows, notices: [] };
}

/**
 * Returns the entries of a folder by name, without those that operating systems and tools add.
 * @param {string} folder
 */
function entries(folder) {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !/^(\.|__MACOSX$|node_modules$|Thumbs\.db$|desktop\.ini$)/i.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/**
 * Returns the files in or at `entry`, relative to `folder`. A symbolic link is left out, because it can lead anywhere.
 * @param {string} folder
 * @param {import("node:fs").Dirent} entry
 * @returns {string[]}
 */
function files(folder, entry) {
  if (!entry.isDirectory()) return entry.isFile() ? [entry.name] : [];
  const inner = join(folder, entry.name);
  return entries(inner).flatMap((child) => files(inner, child).map((path) => join(entry.name, path)));
}

/**
 * @param {any} workbench
 * @param {string} folder
 * @param {import("node:fs").Dirent} entry
 * @returns {Submission}
 */
function readStudent(workbench, folder, entry) {
  const paths = files(folder, entry).filter((path) => EXTENSIONS.includes(extname(path).toLowerCase()));
  const { name } = entry;
  if (paths.length === 0) return { name, codes: [], error: `there is no file that ends in ${EXTENSIONS.join(", ")}` };
  if (paths.length > MOST_FILES) return { name, codes: [], error: `there are more than ${MOST_FILES} files` };
  const codes = new Set();
  let error;
  for (const path of paths) {
    try {
      codes.add(naming(path, () => workbench.readSubmission(read(join(folder, path)))));
    } catch (unreadable) {
      error = /** @type {Error} */ (unreadable).message;
    }
  }
  return { name, codes: [...codes], error };
}

/**
 * Marks a submission. Of several programs, the one that gets furthest counts.
 * @param {any} workbench
 * @param {Uint8Array} exercise
 * @param {Submission} submission
 * @returns {Mark}
 */
export function mark(workbench, exercise, { name, codes, error = "" }) {
  if (codes.length === 0) return { name, status: "unreadable", passed: false, reason: error, notes: [] };
  const verdicts = codes.map((code) => naming(name, () => verdictOf(workbench, code, { exercise })));
  const rank = (/** @type {typeof verdicts[0]} */ { passed, stage = "" }) => (passed ? STAGES.length : STAGES.indexOf(stage));
  const verdict = verdicts.reduce((best, next) => (rank(next) > rank(best) ? next : best));
  const notes = [codes.length > 1 ? `the best of ${codes.length} programs counts` : "", error].filter(Boolean);
  const { passed } = verdict;
  return { name, status: passed ? "yes" : "no", passed, reason: verdict.sentence, notes, verdict };
}
