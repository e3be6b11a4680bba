// `consensus-playground grade`.
import process from "node:process";
import { parseArgs } from "node:util";
import { COLUMN_FLAGS, chosenColumns, withFlags } from "../columns.js";
import { engine, read } from "../files.js";
import { readHomework } from "../homework.js";

export const about = "Mark the links of a class against a challenge, a practice set or a collection";

export const usage = `Usage: consensus-playground grade <FILE> --submissions <TABLE> [--json] [--challenge <ID>]
         [--id-column <COLUMN>] [--name-column <COLUMN>]... [--answer-column <COLUMN>]...

Prints the marks as CSV for a spreadsheet, or as JSON. --challenge names the challenge of a collection.
A COLUMN is a heading, or a number from 1. Standard error says which columns were taken.`;

const TEXT = /** @type {const} */ ({ type: "string" });

/** @param {string[]} words */
export async function run(words) {
  const { positionals, values } = parseArgs({
    args: words,
    allowPositionals: true,
    options: {
      submissions: TEXT,
      challenge: TEXT,
      json: { type: "boolean" },
      "id-column": TEXT,
      ...COLUMN_FLAGS,
    },
  });
  if (positionals.length !== 1 || !values.submissions) {
    throw new Error("grade expects a file and a table, as in: consensus-playground grade unseat.json --submissions class.csv");
  }
  const [{ gradeClass }, { file, files }] = [await engine(), await readHomework(positionals[0])];
  const options = { files, challenge: values.challenge, idColumn: values["id-column"], ...chosenColumns(values) };
  const table = read(values.submissions);
  const { marks, notices, csv } = withFlags(() => gradeClass(file, table, options));
  for (const notice of notices) console.error(`${values.submissions}: ${notice}`);
  process.stdout.write(values.json ? `${JSON.stringify(marks, null, 2)}\n` : csv);
  return 0;
}
