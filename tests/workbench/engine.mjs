// The engine and the interpreter of the built site, in Node.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { DIST } from "../e2e/server.mjs";

const read = (name) => readFileSync(join(DIST, name));
const load = (name) => import(pathToFileURL(join(DIST, name)));

export const engine = await load("consensus-playground.js");
await engine.default({ module_or_path: read("consensus-playground_bg.wasm") });
const { createInterpreter } = await load("interpreter.js");
engine.useInterpreter(await createInterpreter(read("interpreter.wasm")));

/** Returns the text of a file in the site's folder of exercises. */
export const exerciseFile = (name) => read(`exercises/${name}`).toString();
export const INDEX = JSON.parse(exerciseFile("index.json"));

/** Returns an exercise with a tenth of its random runs, for tests that are not about how much they find. */
export function withFewSeeds(text) {
  const exercise = JSON.parse(text);
  return { ...exercise, random: { ...exercise.random, seeds: Math.ceil(exercise.random.seeds / 10) } };
}

/** Returns an exercise with one seed and searches of at most `states` states, for tests that only need some verdict. */
export function withMinimalEffort(text, states = 5) {
  const exercise = JSON.parse(text);
  const searches = exercise.searches.map((search) => ({ ...search, bounds: { ...search.bounds, states } }));
  return { ...exercise, random: { ...exercise.random, seeds: 1 }, searches };
}

/** Runs a trial to its end, and returns the verdict. */
export function verdictOf(code, options) {
  const trial = new engine.Trial(code, options);
  try {
    return trial.advance(Infinity);
  } finally {
    trial.free();
  }
}

/**
 * Runs a trial up to its first failure, and returns the numbers of `runs` and `walks` up to there, or `undefined` if the program
 * passes. Unlike `verdictOf`, it does not wait for the failing run to be shrunk, which can take longer than finding it.
 */
export function firstFailure(code, options) {
  const trial = new engine.Trial(code, options);
  try {
    for (;;) {
      const verdict = trial.advance(5);
      if (verdict?.passed) return undefined;
      const { stage, runs, walks } = trial.progress;
      if (verdict || stage === "minimize") return { runs, walks };
    }
  } finally {
    trial.free();
  }
}
