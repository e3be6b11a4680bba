// The engine with its interpreter, and the programs and exercises that a command line names.
import { existsSync, readFileSync } from "node:fs";
import process from "node:process";
import { engine, load, read, SITE } from "../files.js";

/**
 * The result of a trial; see `TrialVerdict` in the package's types.
 * @typedef {object} Verdict
 * @property {boolean} passed
 * @property {string} sentence
 * @property {string[]} checked
 * @property {string} [stage]
 * @property {number} [line]
 * @property {string} [link]
 * @property {string[]} [steps]
 * @property {number} [wrongStep]
 * @property {boolean} [incomplete]
 */

/** Starts the engine and the interpreter, and returns the engine's functions. */
export async function startWorkbench() {
  const [functions, { createInterpreter }] = await Promise.all([engine(), load("interpreter.js")]);
  functions.useInterpreter(await createInterpreter(readFileSync(new URL("interpreter.wasm", SITE))));
  return functions;
}

/** @returns {{id: string, title: string, file: string}[]} */
export function shippedExercises() {
  return JSON.parse(readFileSync(new URL("exercises/index.json", SITE), "utf8")).exercises;
}

/**
 * Returns the bytes of the shipped exercise with this id, or else of this file.
 * @param {string} name
 */
export function exerciseFile(name) {
  const exercises = shippedExercises();
  const shipped = exercises.find(({ id }) => id === name);
  if (shipped) return readFileSync(new URL(`exercises/${shipped.file}`, SITE));
  if (existsSync(name)) return read(name);
  throw new Error(`${name}: there is no such file, and the exercises are ${exercises.map(({ id }) => id).join(", ")}`);
}

/**
 * Reads a file or a link with `reader`. An error names the file.
 * @template T
 * @param {string} name
 * @param {(content: string | Uint8Array) => T} reader
 */
export function readWith(name, reader) {
  const isLink = /(#|%23)v\d\./.test(name) && !existsSync(name);
  const content = isLink ? name : read(name);
  return isLink ? reader(content) : naming(name, () => reader(content));
}

/**
 * Calls `work`, and puts `name` before the sentence of its error.
 * @template T
 * @param {string} name
 * @param {() => T} work
 */
export function naming(name, work) {
  try {
    return work();
  } catch (error) {
    throw new Error(`${name}: ${/** @type {Error} */ (error).message}`, { cause: error });
  }
}

/** The time between two lines of progress, ms. */
const PROGRESS_MS = 200;

/**
 * Runs a trial to its end.
 * @param {any} workbench
 * @param {string} code
 * @param {object} options
 * @param {(sentence: string) => void} [tell] Is told how far the trial has come.
 * @returns {Verdict}
 */
export function verdictOf(workbench, code, options, tell) {
  const trial = new workbench.Trial(code, options);
  let verdict;
  while (!(verdict = trial.advance(PROGRESS_MS))) tell?.(trial.progress.sentence);
  trial.free();
  return verdict;
}

/**
 * Runs a trial to its end, with a line of progress if a terminal shows the errors.
 * @param {any} workbench
 * @param {string} code
 * @param {object} options
 */
export function watchedVerdictOf(workbench, code, options) {
  const tell = (/** @type {string} */ sentence) => {
    if (!process.stderr.isTTY) return;
    process.stderr.clearLine(0);
    process.stderr.write(`${sentence}\r`);
  };
  const verdict = verdictOf(workbench, code, options, tell);
  tell("");
  return verdict;
}
