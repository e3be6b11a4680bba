// The pictures and the details of single protocols, as the page renders them.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, assertQuiet, button, choose, details, open, openFile, says, setUp } from "./lib.mjs";

let stage, page;
before(async () => {
  stage = await setUp();
  page = await open(stage, { address: "?page=scenarios", reducedMotion: "reduce" });
});
after(() => stage?.tearDown());

/** Opens a run of five nodes at `ms`, and keeps it there. */
async function openRun(protocol, ms, more) {
  const network = { model: "synchronous", min_ms: 10, delta_ms: 10 };
  const scenario = { version: 1, protocol, nodes: 5, seed: 1, network, opens_at_ms: ms, stop: { at_ms: ms + 1 }, ...more };
  await openFile(page, JSON.stringify(scenario));
}

const propose = (node, value, at_ms = 1) => ({ at_ms, do: "propose", node, value });

test("any text is one value in the sets of FloodSet", async () => {
  await openRun("floodset", 200, { script: [propose(0, "none"), propose(1, "a, b"), propose(2, "late", 30)] });
  await says(page.locator(".notes"), /reached n2 after round 1 had begun/);
  const last = page.locator(".rows .attempts").first().locator(".facts").last();
  assert.deepEqual(await last.locator(".value").allInnerTexts(), ["none", "a, b"]);
  assert.deepEqual(await page.locator(".decision .value").allInnerTexts(), Array(5).fill("none"));
  assertQuiet(page);
});

test("a ballot has the same number in the picture and in its messages", async () => {
  await openRun("paxos", 28, { script: [propose(0, "red")] });
  await says(page.locator(".heads"), /Ballot 5/);
  await says(page.locator(".notes"), /Accepted by one of five; a quorum is three/);
  await choose(page, "Messages in flight");
  await says(details(page), /Proposer n0 tells n1 to accept red in ballot 5/);
  await says(details(page), /Accept · Ballot: 5 · Value: red/);
  await button(details(page), "Close").click();
  assertQuiet(page);
});

test("the row of a node that is cut off from a broadcast says how far it is behind", async () => {
  const messages = Array.from({ length: 40 }, (_, i) => propose(i % 4, `m${i}`, 50 + 5 * i));
  const cut = { at_ms: 30, do: "partition", groups: [[4], [0, 1, 2, 3]] };
  await openRun("reliable", 400, { script: [propose(0, "first"), cut, ...messages] });
  await says(page.locator(".lane:has(#node-4) .role"), /40 behind/);
  await assertAccessible(page);
  assertQuiet(page);
});
