// `consensus-playground handout`.
import process from "node:process";
import { parseArgs } from "node:util";
import { handoutOf } from "../homework.js";

export const about = "Print the file that students get: a challenge or a collection without its solutions";

export const usage = `Usage: consensus-playground handout <FILE> [--hints]

--hints keeps the hints.`;

/** @param {string[]} words */
export async function run(words) {
  const { positionals, values } = parseArgs({ args: words, allowPositionals: true, options: { hints: { type: "boolean" } } });
  if (positionals.length !== 1) throw new Error("handout expects one file, as in: consensus-playground handout unseat.json");
  process.stdout.write(await handoutOf(positionals[0], values.hints));
  return 0;
}
