// `consensus-playground handout`.
import { dirname, join } from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { engine, read } from "../files.js";

export const about = "Print the file that students get: a challenge or a collection without its solutions";

export const usage = `Usage: consensus-playground handout <FILE> [--hints]

--hints keeps the hints.`;

/**
 * Returns the text of a file's handout, and prints its notices.
 * @param {string} path
 * @param {boolean | undefined} hints
 * @returns {Promise<string>}
 */
export async function handoutOf(path, hints) {
  const { handout, namedFiles } = await engine();
  const file = read(path);
  try {
    const files = namedFiles(file).map((/** @type {string} */ name) => [name, read(join(dirname(path), name))]);
    const { text, notices } = handout(file, { files: Object.fromEntries(files), hints });
    for (const notice of notices) console.error(notice);
    return text;
  } catch (error) {
    throw new Error(`${path}: ${/** @type {Error} */ (error).message}`, { cause: error });
  }
}

/** @param {string[]} words */
export async function run(words) {
  const { positionals, values } = parseArgs({ args: words, allowPositionals: true, options: { hints: { type: "boolean" } } });
  if (positionals.length !== 1) throw new Error("handout expects one file, as in: consensus-playground handout unseat.json");
  process.stdout.write(await handoutOf(positionals[0], values.hints));
  return 0;
}
