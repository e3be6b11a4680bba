// The displayed algorithms are safe as they are written: programs that follow their lines pass the random walks.
// By default, they take four of the walks. `RANDOM_TESTS=full` takes all, and
// `WALKS=2000 node --test tests/workbench/from-lines.test.mjs` takes more.
//
// A language model wrote the programs from the pseudocode. For all but PBFT, it saw only the lines, in a longer wording
// of the same rules. For PBFT, it had also read the Rust code. Each program shows no violation of safety in 100 random
// walks of 400 steps on three to five nodes, and fails these walks when its quorum is cut to two nodes. That covers the
// default settings, without snapshots, changes of membership or lost disks. PBFT's program is also walked with a
// primary that gives one number to different commands. No Byzantine node forges a report: the lines would not survive
// that.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, test } from "node:test";
import { IS_QUICK } from "../e2e/effort.mjs";
import { engine, firstFailure, verdictOf } from "./engine.mjs";

const FULL_WALKS = Number(process.env.WALKS ?? 100);
/** The number of walks for a correct program. A broken one gets all, because its first violation ends them. */
const WALKS = IS_QUICK && !process.env.WALKS ? 4 : FULL_WALKS;

/** Returns an exercise with the program's own promises: a run without faults that must get on, and the walks. */
function exerciseFor(code, links, count) {
  const { problem, promises } = engine.describeCode(code);
  const decides = problem === "consensus";
  const goal = decides ? { node: "any", decided: "x" } : { commands_delivered: { at_least: 1 } };
  const requests = decides ? [{ at_ms: 100, do: "propose", node: 0, value: "x" }] : [];
  const clients = decides ? {} : { clients: { count: 2, operations: 3, asks_all: true } };
  const scenario = { nodes: 3, network: { model: "partially-synchronous", links }, ...clients, stop: { at_ms: 7000 } };
  return JSON.stringify({
    ...{ version: 1, id: "from-lines", title: "From the lines", task: "Implement the lines.", starter: "" },
    contract: { problem, promises },
    scenario,
    runs: [{ script: [...requests, { at_ms: 7000, do: "expect", that: goal }] }],
    walks: { count, steps: 400, nodes: [3, 5] },
  });
}

// Zab closes a channel when messages overtake each other, so only ordered links let its walks get far.
for (const [id, links] of [
  ...["paxos", "multi-paxos", "raft", "vr", "zab", "pbft"].map((id) => [id, "any-order"]),
  ["zab", "in-order"],
]) {
  describe(`${id} on links in ${links}`, () => {
    const code = readFileSync(new URL(`from-lines/${id}.js`, import.meta.url), "utf8");

    test("no walk violates safety", () => {
      const { passed, sentence, walks } = verdictOf(code, { exercise: exerciseFor(code, links, WALKS) });
      assert.ok(passed, sentence);
      assert.equal(walks, WALKS, sentence);
    });

    test("the walks get far enough to show that two nodes are too few for a quorum", () => {
      const broken = code.replaceAll(/ctx\.majority|quorum\(ctx\)/g, "2");
      const failure = firstFailure(broken, { exercise: exerciseFor(code, links, FULL_WALKS) });
      assert.ok(failure?.walks > 0, failure ? "it fails before the walks" : "it passes");
    });
  });
}

describe("pbft with a primary that lies", () => {
  // Replica 0 swaps the numbers 1 and 2 in the votes that it sends to odd replicas.
  const lie = `
    function vote(s, type, n, m, ctx) {
      addVote(s, [type, s.view, n, m, ctx.me]);
      for (const to of ctx.others) ctx.send(to, { type, v: s.view, n: ctx.me === 0 && to % 2 && n < 3 ? 3 - n : n, m });
    }`;
  const honest = readFileSync(new URL("from-lines/pbft.js", import.meta.url), "utf8");
  const code = honest.replace(/^function vote\(.*?^}/ms, lie);
  const verdict = (program, count) => {
    const exercise = JSON.parse(exerciseFor(program, "any-order", count));
    exercise.scenario.nodes = 4;
    exercise.walks.nodes = [4, 5];
    return verdictOf(program, { exercise: JSON.stringify(exercise) });
  };

  test("no walk violates safety", () => {
    assert.notEqual(code, honest);
    const { passed, sentence } = verdict(code, WALKS);
    assert.ok(passed, sentence);
  });

  test("the lie forks the logs if a replica executes what the primary proposes", () => {
    const trusting = code.replace(".size >= quorum(ctx)", ".size >= 1");
    const { passed, sentence } = verdict(trusting, FULL_WALKS);
    assert.ok(!passed && /Total order|State Machine Safety/.test(sentence), sentence);
  });
});
