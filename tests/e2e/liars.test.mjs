// A two-faced leader: one click forks Raft, and does not fork PBFT.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { addFault, assertAccessible, assertQuiet, button, eventually, open, playUntil, says, setUp, skipElection, speed } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

const PHONE = { viewport: { width: 390, height: 844 } };

async function visit(t, query, options = {}) {
  const page = await open(stage, { url: `${stage.host.url}?${query}`, reducedMotion: "reduce", ...options });
  t.after(() => page.context().close());
  return page;
}

async function lie(t, protocol) {
  const page = await visit(t, `protocol=${protocol}`);
  await skipElection(page);
  await speed(page, "Real time");
  await addFault(page, /^Make the \w+ lie/);
  await says(page.locator("#status"), /n\d is Byzantine/);
  await button(page, /^Play/).first().click();
  return page;
}

test("a lying leader forks Raft, and the visitor can give its second face to one node only", async (t) => {
  const page = await lie(t, "raft");
  await says(page.locator(".lead"), /A guarantee is broken: State Machine Safety\. n2 is Byzantine/);
  // At the fork, each face stands with the nodes that hear it, and has their command.
  await page.locator(".unequal").waitFor();
  const rows = await page.locator(".lane").evaluateAll((lanes) =>
    lanes.map((lane) => [lane.querySelector(".role").innerText.match(/copy \d/)[0], [...lane.querySelectorAll(".name")].at(-1)?.innerText]),
  );
  assert.deepEqual(rows.map(([face]) => face), ["copy 1", "copy 1", "copy 1", "copy 2", "copy 2", "copy 2"]);
  assert(rows[2][1] && rows[3][1] && rows[2][1] !== rows[3][1], `${rows}`);
  await assertAccessible(page);
  await button(page, "Choose who hears each copy").click();
  await assertAccessible(page);
  await page.getByRole("radio", { name: "Copy 1" }).nth(2).check();
  await button(page, "Equivocate like this").click();
  await eventually(async () => assert.equal(await page.locator(".role", { hasText: "copy 2" }).count(), 2));
  assertQuiet(page);
});

test("Undo takes back a lie, and then the crash before it", async (t) => {
  const page = await visit(t, "protocol=zab");
  await skipElection(page);
  await speed(page, "Real time");
  await button(page, "Crash the leader").click();
  await page.locator(".down").waitFor();
  await page.locator("#play").click();
  await page.locator(".leads .node").click();
  await button(page, "More actions").click();
  await page.locator("#lie-node").click();
  await page.locator(".second-face").waitFor();
  await button(page, "Undo: Byzantine fault").click();
  await page.locator(".second-face").waitFor({ state: "detached" });
  assert.equal(await page.locator(".down").count(), 1);
  await button(page, /^Undo: crash/).click();
  await page.locator(".down").waitFor({ state: "detached" });
  assertQuiet(page);
});

test("a phone takes back a lie", async (t) => {
  const page = await visit(t, "", PHONE);
  await addFault(page, /^Make the leader lie/);
  await page.locator(".second-face").waitFor();
  await button(page, "Undo: Byzantine fault").click();
  await page.locator(".second-face").waitFor({ state: "detached" });
  assertQuiet(page);
});

test("on a phone, the two long suggestions after a fork stay below the clock, beside a notice too", async (t) => {
  const page = await visit(t, "scenario=pbft-majority-quorum", PHONE);
  await playUntil(page, "a guarantee is broken");
  await says(page.locator(".notice"), /^Stopped/);
  await button(page, "Step through the equivocation").waitFor();
  const clock = await page.locator(".clock").boundingBox();
  for (const id of ["#suggestion", "#second"]) {
    const { y, height } = await page.locator(id).boundingBox();
    assert(y >= clock.y + clock.height && y + height <= PHONE.viewport.height, `${id} spans ${y} to ${y + height}`);
  }
  assertQuiet(page);
});

test("a screen reader gets the votes of each replica", async (t) => {
  const page = await visit(t, "scenario=pbft-lying-primary");
  await button(page, /^Next/).click();
  await button(page, /^Next/).click();
  await page.locator(".work-tally").first().waitFor();
  assert.match(await page.locator("main").ariaSnapshot(), /n0, Votes: red has 1 of 4 PREPARE and 0 of 4 COMMIT/);
});

test("PBFT replaces a lying primary", async (t) => {
  const page = await lie(t, "pbft");
  await says(page.locator(".lead"), /n[1-9] leads view.*Any two quorums of \w+ share an honest node/s);
  await assertAccessible(page);
  assertQuiet(page);
});

test("on the map, a lying leader forks every log with a leader but PBFT", async (t) => {
  const page = await visit(t, "page=map&liar=on");
  await says(page.locator("#pair-pbft-4"), /grows/);
  await says(page.locator("#pair-multi-paxos-4"), /diverges/);
  await page.locator("#pair-multi-paxos-4").click();
  await says(page.getByRole("dialog"), /Not safe.*Raft.*violated/s);
  assertQuiet(page);
});

test("the history marks the liar, and its address keeps the logical clocks", async (t) => {
  const page = await visit(t, "scenario=raft-lying-leader#screen=history");
  await says(page.locator(".lane").last().locator(".role"), /Byzantine/);
  assert.equal(await page.locator(".lane").count(), 5);
  await page.locator("#logical-clocks").selectOption({ index: 2 });
  await page.waitForURL(/clocks=vector/);
  await page.reload();
  await says(page.getByRole("heading", { level: 1 }), /vector clock/i);
  assertQuiet(page);
});

test("a lesson without a Byzantine node does not offer to make one", async (t) => {
  const page = await visit(t, "lesson=slow-or-dead&step=4");
  await button(page, "Slow down").waitFor();
  assert.equal(await page.getByRole("button", { name: /Byzantine fault/ }).count(), 0);
});
