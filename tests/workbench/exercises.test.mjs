// The exercises and templates of the built site: the right solutions pass, and each wrong one fails for its own reason.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { describe, test } from "node:test";
import { engine, exerciseFile, INDEX, verdictOf } from "./engine.mjs";
import { MISTAKES, solution, wrongSolution } from "./mistakes.mjs";

/** Asserts that a verdict is a failure, and that its link replays it. */
function assertFails(verdict, code, reason) {
  assert.equal(verdict.passed, false);
  assert.match(verdict.sentence, reason);
  assert.equal(engine.codeOf(verdict.link), code);
  const run = engine.Run.open(verdict.link);
  const { properties, ended } = run.report();
  if (verdict.property === "Goal") assert.equal(ended.because, "expectation");
  else if (verdict.property === "No failure") assert.equal(run.activity().failure.line, verdict.line);
  else assert.equal(properties.find(({ name }) => name === verdict.property).status, "violated");
  run.free();
}

const STARTERS = {
  broadcast: /No duplication/,
  "fifo-broadcast": /FIFO order/,
  "primary-backup": /must wait for/,
  election: /Election Safety/,
  paxos: /Termination/,
  "raft-log": /Validity/,
};

test("the index lists every exercise of the folder", () => {
  const files = readdirSync(new URL("../../www/exercises", import.meta.url)).filter((name) => name.endsWith(".json"));
  assert.deepEqual(["index.json", ...INDEX.exercises.map(({ file }) => file)].sort(), files.sort());
});

for (const { id, title, file } of INDEX.exercises) {
  describe(id, () => {
    const exercise = exerciseFile(file);
    const { starter, problem, ...read } = engine.readExercise(exercise);

    test("the reference solution passes, and each search sees all its states", () => {
      assert.deepEqual([read.id, read.title], [id, title]);
      const { passed, sentence, checked } = verdictOf(solution(id), { exercise });
      assert.ok(passed, sentence);
      assert.match(sentence, /seeds 1 to \d+/);
      const exhausted = checked.filter((part) => /^Search.* in all \d+ states/.test(part) && !/No node delivered/.test(part));
      assert.equal(exhausted.length, JSON.parse(exercise).searches.length, sentence);
      assert.deepEqual(engine.describeCode(solution(id), exercise).warnings, []);
    });

    test("the starting point fails", () => assertFails(verdictOf(starter, { exercise }), starter, STARTERS[id]));

    test("a program that does nothing fails for lack of progress, whatever it promises", () => {
      const code = `protocol({ problem: "${problem}", promises: [], timers: ["Election", "Heartbeat"], onRequest() {} });`;
      assertFails(verdictOf(code, { exercise }), code, /Validity|Termination|goal is not met/);
    });

    assert.ok(MISTAKES[id].length >= 2);
    for (const mistake of MISTAKES[id]) {
      test(`a solution that ${mistake.name} fails`, () => {
        const code = wrongSolution(id, mistake);
        assertFails(verdictOf(code, { exercise }), code, mistake.reason);
      });
    }
  });
}

test("a broadcast that falls silent with its last acknowledgement passes", () => {
  const code = solution("broadcast").replace(/^ +return;$/m, 'if (state.unacknowledged.length === 0) ctx.cancelTimer("Resend");\n$&');
  assert.match(code, /cancelTimer/);
  const { passed, sentence } = verdictOf(code, { exercise: exerciseFile("broadcast.json") });
  assert.ok(passed, sentence);
});

describe("templates", () => {
  const [buggy, correct, empty] = INDEX.templates.map(({ file }) => exerciseFile(file));

  test("the first has a short counterexample", () => {
    const verdict = verdictOf(buggy, { what: "check" });
    assertFails(verdict, buggy, /Agreement/);
    assert.ok(verdict.shortest && verdict.steps.length <= 6, verdict.steps.join("\n"));
  });

  test("the coordinator passes, but not if a majority must be enough", () => {
    const { passed, sentence } = verdictOf(correct);
    assert.ok(passed, sentence);
    const bolder = correct.replace('needs: "all"', 'needs: "majority"');
    assertFails(verdictOf(bolder), bolder, /Termination/);
  });

  test("the empty one runs, and delivers nothing", () => assertFails(verdictOf(empty), empty, /Validity/));
});

describe("an invalid effect ends the run with its line", () => {
  const EFFECTS = [
    ['ctx.send(7, { type: "A" });', /7/],
    ['ctx.send(1, { type: "B" });', /"B"/],
    ["ctx.send(1, {});", /type/],
    ['ctx.setTimer("U", 10);', /"U"/],
    ['ctx.setTimer("T", 0);', /0/],
    ['ctx.deliver("x");', /command/],
    ['ctx.send(1, { type: "A", text: "x".repeat(20000) });', /bytes|kB/],
  ];
  for (const [effect, reason] of EFFECTS) {
    test(effect, () => {
      const code = `protocol({ problem: "broadcast", messages: { A: "store" }, timers: ["T"],\nonRequest(state, command, ctx) {\n${effect}\n} });`;
      const verdict = verdictOf(code);
      assertFails(verdict, code, reason);
      assert.equal(verdict.line, 3);
    });
  }
});
