// Reads a lecturer's file for the commands that hand out and mark homework.
import { dirname, join } from "node:path";
import { engine, read } from "./files.js";

/**
 * Returns what `work` returns, and puts the name of a file before its error.
 * @template T
 * @param {string} path
 * @param {() => T} work
 */
function inFile(path, work) {
  try {
    return work();
  } catch (error) {
    throw new Error(`${path}: ${/** @type {Error} */ (error).message}`, { cause: error });
  }
}

/**
 * Returns the bytes of a file, and those of the files that it names.
 * @param {string} path
 */
export async function readHomework(path) {
  const { namedFiles } = await engine();
  const file = read(path);
  /** @type {string[]} */
  const names = inFile(path, () => namedFiles(file));
  return { file, files: Object.fromEntries(names.map((name) => [name, read(join(dirname(path), name))])) };
}

/**
 * Returns the text of a file's handout, and prints its notices.
 * @param {string} path
 * @param {boolean | undefined} hints
 * @returns {Promise<string>}
 */
export async function handoutOf(path, hints) {
  const [{ handout }, { file, files }] = [await engine(), await readHomework(path)];
  const { text, notices } = inFile(path, () => handout(file, { files, hints }));
  for (const notice of notices) console.error(notice);
  return text;
}
