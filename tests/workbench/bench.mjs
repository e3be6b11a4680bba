// Measures the trials of the exercises under Node, and prints the results beside the goals: `cargo xtask bench`.
// Each trial gets code that the engine has not seen, so that no call is cached.
import { exerciseFile, INDEX, verdictOf } from "./engine.mjs";
import { MISTAKES, solution, wrongSolution } from "./mistakes.mjs";

/** Prints the time of a trial, and returns its verdict. */
function measure(what, code, options, goalSeconds) {
  const start = performance.now();
  const verdict = verdictOf(`${code}// ${what}`, options);
  const seconds = (performance.now() - start) / 1000;
  const goal = goalSeconds ? `goal ${goalSeconds} s${seconds > goalSeconds ? ": MISSED" : ""}` : "";
  const effort = `${verdict.runs} runs, ${verdict.states} states`;
  console.log(`${what.padEnd(72)}${seconds.toFixed(2).padStart(7)} s  ${effort.padEnd(38)}${goal}`.trimEnd());
  return verdict;
}

for (const { id, file } of INDEX.exercises) {
  const exercise = exerciseFile(file);
  if (!measure(`${id}: grade of the reference solution`, solution(id), { exercise }, 20).passed) throw new Error("It has failed.");
  for (const mistake of MISTAKES[id]) {
    const { link } = measure(`${id}: ${mistake.name}`, wrongSolution(id, mistake), { exercise }, 3);
    if (!link) throw new Error("It has no counterexample.");
  }
}

const options = { exercise: exerciseFile("paxos.json"), what: "check" };
const { checked } = measure("paxos: all states of the reference solution on three nodes", solution("paxos"), options, 60);
const searches = checked.filter((part) => part.startsWith("Search"));
if (searches.length === 0 || !searches.every((part) => /on 3 nodes.* in all \d+ states/.test(part))) throw new Error(checked.join(" "));
