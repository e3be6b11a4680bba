// The exercises and templates of the built site: the right solutions pass, and each wrong one fails for its own reason.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { describe, test } from "node:test";
import { IS_QUICK, sample } from "../e2e/effort.mjs";
import { engine, exerciseFile, firstFailure, INDEX, verdictOf, withFewSeeds, withMinimalEffort } from "./engine.mjs";
import { MISTAKES, solution, wrongSolution } from "./mistakes.mjs";
import { harmless } from "./mutation/harmless.mjs";
import { mutantsOf } from "./mutation/mutants.mjs";
import { STYLES } from "./styles.mjs";

/** The quick part of mutation testing grades one mutant in this many. `mutation/run.mjs` grades all. */
const SAMPLE = 8;

/** Returns the exercise that a further correct solution has to pass. The reference solution gets more. */
const forVariant = (exercise) => (IS_QUICK ? withMinimalEffort(exercise, 500) : withFewSeeds(exercise));

/** Asserts that a verdict is a failure, and that its link replays it. */
function assertFails(verdict, code, reason) {
  assert.equal(verdict.passed, false);
  assert.match(verdict.sentence, reason);
  assert.equal(engine.codeOf(verdict.link), code);
  const run = engine.Run.open(verdict.link);
  const { properties, ended } = run.report();
  if (verdict.property === "Goal") assert.equal(ended.because, "expectation");
  else if (verdict.property === "No failure") assert.equal(run.activity().failure.line, verdict.line);
  else if (verdict.sentence.includes("The rule")) assert.equal(run.activity().brokenRule.name, verdict.property);
  else assert.equal(properties.find(({ name }) => name === verdict.property).status, "violated");
  run.free();
}

const STARTERS = {
  broadcast: /No duplication/,
  "fifo-broadcast": /FIFO order|No duplication/,
  "primary-backup": /Backups keep what the primary delivers/,
  election: /Leaders have a majority/,
  paxos: /Chosen values stay/,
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
      const { passed, sentence, checked } = verdictOf(solution(id), { exercise: IS_QUICK ? withFewSeeds(exercise) : exercise });
      assert.ok(passed, sentence);
      assert.match(sentence, /^Passed\. .* does not prove .* Fixed runs.* Random runs: \d+ on 3 to 5 nodes.* In \d+ further runs/);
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
        const verdict = verdictOf(code, { exercise });
        assertFails(verdict, code, mistake.reason);
        assert.ok(verdict.steps.length > 0);
      });
    }

    for (const style of sample(STYLES[id] ?? [])) {
      test(`a solution that ${style.name} passes`, () => {
        const { passed, sentence } = verdictOf(wrongSolution(id, style), { exercise: forVariant(exercise) });
        assert.ok(passed, sentence);
      });
    }

    test("a sample of the harmful mutants fails, and the list of the harmless ones is up to date", () => {
      const [mutants, listed] = [mutantsOf(solution(id)), harmless(id)];
      assert.deepEqual(listed.filter((name) => !mutants.some((mutant) => mutant.name === name)), []);
      const tried = mutants.filter(({ name }) => !listed.includes(name)).filter((_, i) => i % SAMPLE === 0);
      assert.ok(tried.length >= 2);
      assert.deepEqual(tried.filter(({ code }) => !firstFailure(code, { exercise })).map(({ name }) => name), []);
    });
  });
}

test("a broadcast that falls silent with its last acknowledgement passes", () => {
  const code = solution("broadcast").replace(/^ +return;$/m, 'if (state.unacknowledged.length === 0) ctx.cancelTimer("Resend");\n$&');
  assert.match(code, /cancelTimer/);
  const { passed, sentence } = verdictOf(code, { exercise: forVariant(exerciseFile("broadcast.json")) });
  assert.ok(passed, sentence);
});

describe("the explanation of a failure", () => {
  /** Grades the mistake whose name begins with `name`. `changes` replace fields of the exercise. */
  function explained(id, name, changes = {}) {
    const mistake = MISTAKES[id].find((mistake) => mistake.name.startsWith(name));
    return verdictOf(wrongSolution(id, mistake), { exercise: { ...JSON.parse(exerciseFile(`${id}.json`)), ...changes } });
  }

  test("is short, and marks the step at which an entry leaves a log", () => {
    const { stage, steps, wrongStep, timesMs } = explained("raft-log", "lets a late message", { runs: [] });
    assert.deepEqual([stage, timesMs], ["random", undefined]);
    assert.ok(steps.length <= 19, steps.join("\n"));
    assert.match(steps[wrongStep - 1], /receives Append from n\d \{.*previous: \d.*\}; n\d removes .* from its log/);
  });

  test("is short, and shows the entry that leaves a log, if a walk finds it", () => {
    const plain = { title: "One request", clients: null, script: [{ at_ms: 2000, do: "propose", node: 0, value: "x" }], stop: { at_ms: 8000 } };
    const walks = { count: 300, steps: 120, nodes: [3, 5] };
    const { stage, steps, wrongStep } = explained("raft-log", "truncates its log", { runs: [plain], random: undefined, searches: [], walks });
    assert.deepEqual([stage, wrongStep], ["walks", steps.length]);
    assert.ok(steps.length <= 30 && steps.some((step) => /removes .* from its log/.test(step)), steps.join("\n"));
  });

  test("shows the ballots and the accepted values of Paxos", () => {
    const steps = explained("paxos", "takes the first reported value").steps.join("\n");
    assert.match(steps, /receives Promise from n\d \{accepted: \{ballot: \d+, command: \w+\}, ballot: \d+\}/);
    assert.match(steps, /n\d accepts \w+ in ballot \d+/);
  });

  test("says when a goal was lost, ends there, and gives the times", () => {
    const { sentence, steps, wrongStep, timesMs } = explained("broadcast", "acknowledges only the first");
    assert.match(sentence, new RegExp(`at \\d+ ms, after step ${wrongStep}, .* in flight\\. At every moment`));
    assert.ok(steps.length - wrongStep < 3);
    assert.equal(timesMs.length, steps.length);
    assert.ok(timesMs.at(-1) > 6000 && timesMs.every((time, at) => at === 0 || timesMs[at - 1] <= time));
  });

  test("ends a run without progress soon after its deadline", () => {
    const { sentence, timesMs } = explained("raft-log", "never commits", { runs: [] });
    const good = Number(sentence.match(/good since ([\d.]+) ms/)[1]);
    assert.ok(timesMs.at(-1) > good + 4000 && timesMs.at(-1) < good + 9000, sentence);
  });

  test("shows the answer that a client has read", () => {
    const { contract } = JSON.parse(exerciseFile("raft-log.json"));
    const { sentence, steps } = explained("raft-log", "answers reads from", { contract: { ...contract, rules: [] } });
    const [, client, value] = sentence.match(/(client \w+) read (\w+)/);
    assert.match(steps.at(-1), new RegExp(`answers the read of ${client} with ${value}`));
  });

  test("does not place the loss of a goal before its period", () => {
    assert.match(explained("election", "has no random").sentence, /at 5000 ms, after step \d+, no node leads\. At every moment from 5000 ms/);
  });

  test("marks no step for a lack of progress", () => {
    assert.equal(explained("raft-log", "never commits").wrongStep, undefined);
  });
});

describe("templates", () => {
  const [buggy, correct, empty] = INDEX.templates.map(({ file }) => exerciseFile(file));

  test("the first has a short counterexample", () => {
    const verdict = verdictOf(buggy, { what: "check" });
    assertFails(verdict, buggy, /Agreement/);
    assert.ok(verdict.shortest && verdict.steps.length <= 8, verdict.steps.join("\n"));
  });

  test("the coordinator passes, but not if a majority must be enough", () => {
    const { passed, sentence } = verdictOf(correct);
    assert.ok(passed, sentence);
    const bolder = correct.replace('needs: "all"', 'needs: "majority"');
    assertFails(verdictOf(bolder), bolder, /Termination/);
  });

  test("the empty one runs, and delivers nothing", () => assertFails(verdictOf(empty), empty, /Validity/));
});

test("a search finds a violation while the nodes first start", () => {
  const start = 'if (!disk.started) ctx.deliver("noop"); ctx.persist({ started: true }); return {};';
  const { property, stage } = verdictOf(`protocol({ problem: "consensus", restarts: false, start(disk, ctx) { ${start} } });`, { what: "check" });
  assert.deepEqual([property, stage], ["Validity", "search"]);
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
