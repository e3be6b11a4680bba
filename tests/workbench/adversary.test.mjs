// The adversary alone, without fixed runs: it finds mistakes for which no run was written, and accuses no
// program of what its task does not demand.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { describe, test } from "node:test";
import { IS_QUICK } from "../e2e/effort.mjs";
import { exerciseFile, firstFailure, verdictOf, withMinimalEffort } from "./engine.mjs";
import { MISTAKES, solution, wrongSolution } from "./mistakes.mjs";

const STUDENTS = new URL("students/", import.meta.url);

/** Returns a shipped exercise without its fixed runs. `changes` replace fields of `random`. */
function randomRuns(id, changes = {}) {
  const exercise = JSON.parse(exerciseFile(`${id}.json`));
  return { ...exercise, runs: [], random: { ...exercise.random, ...changes } };
}

/** Asserts that the random runs of an exercise find a failure. */
const assertCaught = (code, exercise) => assert.ok(firstFailure(code, { exercise: { ...exercise, searches: [] } })?.runs > 0);

const mistake = (id, start) => wrongSolution(id, MISTAKES[id].find(({ name }) => name.startsWith(start)));

describe("a student's program with one mistake fails", () => {
  for (const file of readdirSync(STUDENTS)) {
    test(file, () => {
      const code = readFileSync(new URL(file, STUDENTS), "utf8");
      assertCaught(code, randomRuns(file.split(".")[0]));
    });
  }
});

test("a long absence comes only if the exercise allows it", () => {
  const code = mistake("broadcast", "gives up after five seconds");
  assertCaught(code, randomRuns("broadcast", { seeds: 5 }));
  const { passed, sentence } = verdictOf(code, { exercise: randomRuns("broadcast", { seeds: 5, until_ms: 300 }) });
  assert.ok(passed, sentence);
});

test("the cluster has only the sizes that the exercise allows", () => {
  const code = solution("election").replace("ctx.majority", "2");
  assert.equal(verdictOf(code, { exercise: randomRuns("election", { seeds: 5 }) }).property, "Leaders have a majority");
  const small = randomRuns("election", { seeds: 5, nodes: [3, 3], down: 1 });
  const { passed, sentence } = verdictOf(code, { exercise: { ...small, searches: small.searches.slice(0, 1) } });
  assert.ok(passed, sentence);
});

test("no node crashes unless the exercise names that fault", () => {
  const code = mistake("election", "forgets its vote");
  const seeds = IS_QUICK ? 3 : 15;
  // So many runs are enough if nodes crash.
  assertCaught(code, randomRuns("election", { seeds }));
  const exercise = randomRuns("election", { seeds, faults: ["pause", "drop"] });
  const { passed, sentence } = verdictOf(code, { exercise: { ...exercise, searches: exercise.searches.slice(1) } });
  assert.ok(passed, sentence);
});

/** Asserts that a program passes an exercise, and returns the verdict's sentence. */
function assertPasses(code, exercise) {
  const { passed, sentence } = verdictOf(code, { exercise });
  assert.ok(passed, sentence);
  return sentence;
}

test("an exercise whose searches fire no timer has no untimed runs, unless it asks for them", () => {
  const sentence = (id) => assertPasses(solution(id), withMinimalEffort(JSON.stringify(randomRuns(id, { untimed: undefined }))));
  assert.doesNotMatch(sentence("paxos"), /further runs/);
  assert.match(sentence("election"), /further runs/);
});

test("a timeout that doubles without end is no mistake", () => {
  const backsOff = 'state.wait = 2 * (state.wait ?? 75);\n  ctx.setTimer("Retry", state.wait, 2 * state.wait);\n}';
  const code = solution("paxos").replace('ctx.setTimer("Retry", 300, 600);\n}', backsOff);
  assert.match(code, /state\.wait/);
  assertPasses(code, { ...randomRuns("paxos", { seeds: IS_QUICK ? 8 : 30 }), searches: [] });
});

describe("a lecturer's goal is owed only when it can be met", () => {
  const lab = (script, changes = {}) => ({
    ...randomRuns("election", { seeds: 4, nodes: [3, 3], down: 1, until_ms: 2000, untimed: false, scenario: { script }, ...changes }),
    searches: [],
  });

  test("the faults end before a late expect step", () => {
    assertPasses(solution("election"), lab([{ at_ms: 15000, do: "expect", that: { leaders: 1 } }], { stays: undefined }));
  });

  test("a crash of the script counts against the nodes that stay down", () => {
    assertPasses(solution("election"), lab([{ at_ms: 1500, do: "crash", node: 1 }]));
  });

  test("a majority stays up although nodes do not restart", () => {
    const exercise = lab([], { down: 2 });
    assertPasses(solution("election"), { ...exercise, contract: { ...exercise.contract, restarts: false } });
  });
});

test("without further requests, only the nodes of the script get commands", () => {
  const code = solution("broadcast").replace("ctx.deliver(command);", 'if (ctx.me !== 0) throw new Error("not the sender");\n$&');
  const script = [{ at_ms: 100, do: "propose", node: 0, value: "x" }];
  assertPasses(code, { ...randomRuns("broadcast", { seeds: 3, requests: 0, scenario: { script } }), searches: [] });
});

test("consensus is not owed once restarts have erased every proposal", () => {
  const steps = [{ at_ms: 10, do: "partition", groups: [[0]] }, { at_ms: 100, do: "propose", node: 0, value: "x", retry: false }];
  const restart = [{ at_ms: 200, do: "crash", node: 0 }, { do: "restart", node: 0 }, { do: "heal" }];
  const exercise = { ...randomRuns("paxos"), random: undefined, searches: [], runs: [{}, { script: [...steps, ...restart] }] };
  const { passed, sentence } = verdictOf(solution("paxos"), { exercise });
  assert.ok(passed, sentence);
});

test("a follower whose write a crash cancels does not make the commit of a later leader look wrong", () => {
  const only = (from, to) => ({ do: "deliver", match: { from, to }, count: "all", optional: true });
  const elect = (node, voter) => [{ do: "fire", node, timer: "Election" }, only(node, voter), only(voter, node)];
  const script = [
    { do: "fire", node: 2, timer: "Election" },
    ...[only(2, 0), only(2, 1), only(1, 2)],
    { ...only(2, 0), at_ms: 100 },
    { do: "crash", node: 0, at_ms: 101 },
    { do: "restart", node: 0 },
    only(0, 2),
    { do: "partition", groups: [[2]] },
    ...elect(0, 1),
    { do: "settle" },
    { do: "fire", node: 0, timer: "Heartbeat" },
    { do: "settle" },
  ];
  const manual = { network: { model: "asynchronous", scheduler: "manual" }, disk: { min_us: 4000, max_us: 4000 }, clients: null };
  const exercise = { ...randomRuns("raft-log"), random: undefined, searches: [], runs: [{}, { ...manual, script, stop: { events: 500 } }] };
  const { passed, sentence } = verdictOf(solution("raft-log"), { exercise });
  assert.ok(passed, sentence);
});
