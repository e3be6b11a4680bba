// Released exercises still tell a solution from the starter, and links to programs keep their runs. See tests/released/README.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { engine, verdictOf, withMinimalEffort } from "./engine.mjs";
import { solution } from "./mistakes.mjs";

for (const id of ["broadcast", "primary-backup", "election"]) {
  test(`the exercise ${id} of 84d26dc`, () => {
    const exercise = readFileSync(new URL(`../released/84d26dc/exercises/${id}.json`, import.meta.url), "utf8");
    const starter = verdictOf(JSON.parse(exercise).starter.join("\n"), { exercise });
    assert(!starter.passed && starter.stage !== "load", starter.sentence);
    const solved = verdictOf(solution(id), { exercise: withMinimalEffort(exercise, 500) });
    assert(solved.passed, solved.sentence);
  });
}

test("links of babd9741 to programs give the same runs", () => {
  const lines = readFileSync(new URL("../released/babd9741/programs.jsonl", import.meta.url), "utf8").trim().split("\n");
  assert.equal(lines.length, 6);
  for (const { name, link, hash } of lines.map((line) => JSON.parse(line))) {
    engine.allowCode(engine.codeOf(link));
    const run = engine.Run.open(link);
    assert.equal(run.hash, hash, name);
    run.free();
  }
});
