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

/** Runs a trial to its end, and returns the verdict. */
export function verdictOf(code, options) {
  const trial = new engine.Trial(code, options);
  try {
    return trial.advance(Infinity);
  } finally {
    trial.free();
  }
}
