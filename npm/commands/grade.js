// `consensus-playground grade`.
import process from "node:process";
import { parseArgs } from "node:util";
import { engine, read } from "../files.js";
import { readHomework } from "../homework.js";

export const about = "Mark the links of a class against a challenge, a practice set or a collection";

export const usage = `Usage: consensus-playground grade <FILE> --submissions <TABLE> [--json] [--challenge <ID>]

Prints the marks as CSV for a spreadsheet, or as JSON. --challenge names the challenge of a collection.`;

/** @param {string[]} words */
export async function run(words) {
  const { positionals, values } = parseArgs({
    args: words,
    allowPositionals: true,
    options: { submissions: { type: "string" }, challenge: { type: "string" }, json: { type: "boolean" } },
  });
  if (positionals.length !== 1 || !values.submissions) {
    throw new Error("grade expects a file and a table, as in: consensus-playground grade unseat.json --submissions class.csv");
  }
  const [{ gradeClass }, { file, files }] = [await engine(), await readHomework(positionals[0])];
  const { marks, notices, csv } = gradeClass(file, read(values.submissions), { files, challenge: values.challenge });
  for (const notice of notices) console.error(`${values.submissions}: ${notice}`);
  process.stdout.write(values.json ? `${JSON.stringify(marks, null, 2)}\n` : csv);
  return 0;
}
