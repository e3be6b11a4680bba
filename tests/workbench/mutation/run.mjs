// Mutation testing of the exercises, with the built site: `node tests/workbench/mutation/run.mjs [EXERCISE …]`.
// It grades every mutant of each reference solution, and fails unless exactly those in harmless.json pass, as do all styles.
// Verdicts are kept in target/mutants/ for as long as site, exercise and mutant stay the same, so a run can be resumed.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { DIST } from "../../e2e/server.mjs";
import { exerciseFile, INDEX, verdictOf } from "../engine.mjs";
import { solution, wrongSolution } from "../mistakes.mjs";
import { STYLES } from "../styles.mjs";
import { harmless } from "./harmless.mjs";
import { mutantsOf } from "./mutants.mjs";

const KEPT = fileURLToPath(new URL("../../../target/mutants/", import.meta.url));
const GRADER = ["consensus-playground_bg.wasm", "interpreter.js", "interpreter.wasm"].reduce(
  (hash, name) => hash.update(readFileSync(join(DIST, name))),
  createHash("sha256"),
);

/**
 * Grades a program, unless an earlier run has done so.
 * @param {string} code
 * @param {string} exercise
 * @returns {{passed: boolean, stage?: string, sentence: string}}
 */
function grade(code, exercise) {
  const file = join(KEPT, `${GRADER.copy().update(JSON.stringify([exercise, code])).digest("hex")}.json`);
  if (!existsSync(file)) {
    const { passed, stage, sentence } = verdictOf(code, { exercise });
    // An interrupted run must not leave half a file.
    writeFileSync(`${file}.${process.pid}`, JSON.stringify({ passed, stage, sentence }));
    renameSync(`${file}.${process.pid}`, file);
  }
  return JSON.parse(readFileSync(file, "utf8"));
}

/**
 * Grades the mutants of one exercise, prints its score, and returns what is wrong.
 * @param {{id: string, file: string}} entry
 */
function measure({ id, file }) {
  const [exercise, mutants, listed] = [exerciseFile(file), mutantsOf(solution(id)), harmless(id)];
  // If the solution failed, every mutant would seem to be caught.
  if (!grade(solution(id), exercise).passed) return [`${id}: the reference solution fails`];
  const faults = listed.filter((name) => !mutants.some((mutant) => mutant.name === name)).map((name) => `${id}: is listed, but is no mutant: ${name}`);
  for (const style of STYLES[id] ?? []) {
    const { passed, sentence } = grade(wrongSolution(id, style), exercise);
    if (!passed) faults.push(`${id}: a correct solution fails that ${style.name}\n  ${sentence}`);
  }
  /** @type {Record<string, number>} */
  const stages = {};
  let passes = 0;
  mutants.forEach(({ name, code }, done) => {
    if (process.stderr.isTTY) process.stderr.write(`${id}: ${done} of ${mutants.length}\r`);
    const { passed, stage = "", sentence } = grade(code, exercise);
    if (passed) passes += 1;
    else stages[stage] = (stages[stage] ?? 0) + 1;
    if (passed && !listed.includes(name)) faults.push(`${id}: passes, but is not listed as harmless: ${name}`);
    if (!passed && listed.includes(name)) faults.push(`${id}: is listed as harmless, but fails: ${name}\n  ${sentence}`);
    if (stage === "load") faults.push(`${id}: does not load: ${name}\n  ${sentence}`);
  });
  const byStage = Object.entries(stages).map(([stage, count]) => `${stage}: ${count}`).join(", ");
  console.log(`${id}: ${mutants.length} mutants, ${mutants.length - passes} fail (${byStage}), ${passes} pass, ${listed.length} are listed as harmless`);
  return faults;
}

const ids = process.argv.slice(2);
const unknown = ids.find((id) => !INDEX.exercises.some((entry) => entry.id === id));
if (unknown !== undefined) {
  console.error(`There is no exercise “${unknown}”; the exercises are ${INDEX.exercises.map(({ id }) => id).join(", ")}.`);
  process.exit(2);
}
mkdirSync(KEPT, { recursive: true });
for (const entry of INDEX.exercises.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
  for (const fault of measure(entry)) {
    console.error(fault);
    process.exitCode = 1;
  }
}
