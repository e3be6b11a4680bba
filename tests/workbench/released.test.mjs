// Exercises that a release has shipped still tell a solution from the starter. See tests/released/README.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { verdictOf, withFewSeeds } from "./engine.mjs";
import { solution } from "./mistakes.mjs";

for (const id of ["broadcast", "primary-backup", "election"]) {
  test(`the exercise ${id} of 84d26dc`, () => {
    const exercise = readFileSync(new URL(`../released/84d26dc/exercises/${id}.json`, import.meta.url), "utf8");
    const starter = verdictOf(JSON.parse(exercise).starter.join("\n"), { exercise });
    assert(!starter.passed && starter.stage !== "load", starter.sentence);
    const solved = verdictOf(solution(id), { exercise: withFewSeeds(exercise) });
    assert(solved.passed, solved.sentence);
  });
}
