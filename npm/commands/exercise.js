// `consensus-playground exercise`.
import process from "node:process";
import { parseArgs } from "node:util";
import { COLUMN_FLAGS, chosenColumns, withFlags } from "../columns.js";
import { mark, readClass } from "../programs/class.js";
import { csv, printable, printVerdict } from "../programs/output.js";
import { exerciseFile, naming, readWith, shippedExercises, startWorkbench, watchedVerdictOf } from "../programs/workbench.js";

export const about = "Grade a programming exercise, for one program or for a class";

export const usage = `Usage: consensus-playground exercise                                  list the exercises
       consensus-playground exercise <EXERCISE> --starter             print the task and the starting point
       consensus-playground exercise <EXERCISE> <PROGRAM> [--json]    grade one program
       consensus-playground exercise <EXERCISE> --submissions <CLASS> [--json | --csv]
         [--name-column <COLUMN>]... [--answer-column <COLUMN>]...

EXERCISE is the id of an exercise of the playground, or a file. PROGRAM is a JavaScript file or a link.
CLASS is a table of links, or a folder with a file or a folder for each student.
A COLUMN of a table is a heading, or a number from 1. Standard error says which columns were taken.
For one program, the exit code is 0 if it passes and 3 if it fails. For a class, it is 0 whatever the marks are.`;

const FLAG = /** @type {const} */ ({ type: "boolean" });

/** @param {string[]} words */
export async function run(words) {
  const { values, positionals } = parseArgs({
    args: words,
    allowPositionals: true,
    options: { submissions: { type: "string" }, starter: FLAG, json: FLAG, csv: FLAG, ...COLUMN_FLAGS },
  });
  if (words.length === 0) {
    for (const { id, title } of shippedExercises()) console.log(`${id.padEnd(16)}${title}`);
    return 0;
  }
  const [name, ...programs] = positionals;
  const tasks = [...programs, values.submissions, values.starter].filter((task) => task !== undefined);
  if (name === undefined || tasks.length !== 1) {
    throw new Error("exercise expects an exercise and then one program, --submissions or --starter, as in: exercise paxos mine.js");
  }
  if (values.csv && (values.json || values.submissions === undefined)) {
    throw new Error("--csv needs --submissions, and excludes --json");
  }

  const exercise = exerciseFile(name);
  const workbench = await startWorkbench();
  const { task, starter } = naming(name, () => workbench.readExercise(exercise));
  if (values.starter) {
    console.log(`${comment(task)}\n\n${starter.trimEnd()}`);
    return 0;
  }
  if (values.submissions === undefined) {
    return printVerdict(watchedVerdictOf(workbench, readWith(programs[0], workbench.readSubmission), { exercise }), values.json);
  }
  const path = values.submissions;
  gradeClass(workbench, exercise, withFlags(() => readClass(workbench, path, chosenColumns(values))), values);
  return 0;
}

/**
 * Returns text as a comment with short lines.
 * @param {string} text
 */
function comment(text) {
  const lines = text.split(/\r\n|[\r\n\u2028\u2029]/).flatMap((line) => line.match(/\S.{0,99}(?= |$)|\S+/g) ?? [""]);
  return lines.map((line) => `// ${line}`.trimEnd()).join("\n");
}

/** @param {import("../programs/class.js").Mark} marked */
function remarksOn({ passed, reason, notes, verdict }) {
  if (!passed) return [reason, ...notes];
  return verdict?.incomplete ? ["not every test ran to its end", ...notes] : notes;
}

/**
 * Prints the marks of a class. As text, each row appears as soon as it is marked.
 * @param {any} workbench
 * @param {Uint8Array} exercise
 * @param {ReturnType<typeof readClass>} submissions
 * @param {{json?: boolean, csv?: boolean}} format
 */
function gradeClass(workbench, exercise, { rows, notices }, format) {
  for (const notice of notices) console.error(printable(notice));
  const asText = !format.json && !format.csv;
  const width = Math.min(40, Math.max(4, ...rows.map(({ name }) => name.length)));
  const print = (/** @type {string[]} */ [name, status, ...remarks]) =>
    console.log(printable(`${name.padEnd(width)}  ${status.padEnd(10)}  ${remarks.join("; ")}`).trimEnd());

  if (asText) print(["name", "passed", "reason"]);
  const marks = rows.map((row, done) => {
    if (!asText && process.stderr.isTTY) process.stderr.write(`${done} of ${rows.length} marked\r`);
    const marked = mark(workbench, exercise, row);
    if (asText) print([marked.name, marked.status, ...remarksOn(marked)]);
    return marked;
  });
  if (!asText && process.stderr.isTTY) process.stderr.clearLine(0);

  if (format.csv) process.stdout.write(csv(marks));
  if (format.json) console.log(JSON.stringify(marks, null, 2));
  if (asText) {
    const count = (/** @type {string} */ status) => marks.filter((marked) => marked.status === status).length;
    console.log(`${count("yes")} of ${marks.length} passed, ${count("unreadable")} unreadable`);
    if (count("yes") > 0) console.log("--json and --csv give the seeds and bounds of each pass.");
  }
}
