// Any protocol in any network: the two choosers, what the networks do to a replicated log, and the map.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { IS_QUICK } from "./effort.mjs";
import { clock, pick, playUntil } from "./choosers.mjs";
import { actOn, addFault, assertAccessible, assertQuiet, button, choose, details, drawn, eventually, open, openFile, says, setUp, shareMoment, speed } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

const LOGS = ["raft", "multi-paxos", "zab", "vr"];
const PROTOCOLS = [...LOGS, "paxos", "floodset", "ben-or", "best-effort", "reliable", "fifo", "causal", "sequencer", "lamport", "floodset-log", "ben-or-log", "pbft"];
const MODELS = ["synchronous", "partially synchronous", "asynchronous"];
/** One pair without a note, one with a warning and one with a plain note. */
const SAMPLE_PAIRS = { paxos: "synchronous", floodset: "partially synchronous", raft: "asynchronous" };

/** Returns the commands that were committed at the time `ms`, which the run has passed. */
async function committedAt(page, ms) {
  await page.locator("#scrub").fill(String(ms));
  await drawn(page);
  return (await clock(page)).committed;
}

/** Returns the hash of the run's first events, which does not depend on the moment at which the run opens. */
async function hashOfRun(page) {
  await shareMoment(page);
  const link = await page.getByLabel("The link opens").inputValue();
  await page.keyboard.press("Escape");
  return page.evaluate(async (link) => {
    const run = (await import(new URL("playground.js", document.baseURI).href)).Run.open(link);
    run.seek(2000);
    const { hash } = run;
    run.free();
    return hash;
  }, link);
}

test("each pair is the same run, whichever is chosen first", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await pick(page, "nodes", 4);
  const hashes = new Set();
  for (const [place, protocol] of PROTOCOLS.entries()) {
    for (const [network, model] of MODELS.entries()) {
      // Native tests check all pairs.
      if (IS_QUICK && SAMPLE_PAIRS[protocol] !== model) continue;
      // The second choice replaces another value each time.
      await pick(page, "network", (network + 1) % 3);
      const title = await pick(page, "protocol", protocol);
      await pick(page, "network", network);
      const sentence = new RegExp(`^${title} on 4 nodes over an? ${model} network`);
      await says(page.locator(".run"), sentence);
      const hash = await hashOfRun(page);
      await pick(page, "protocol", PROTOCOLS[(place + 1) % PROTOCOLS.length]);
      await pick(page, "network", network);
      await pick(page, "protocol", protocol);
      await says(page.locator(".run"), sentence);
      // Where no message is late, a newly chosen Paxos has no rival proposer.
      const isPlain = protocol === "paxos" && model === "synchronous";
      assert.equal((await hashOfRun(page)) === hash, !isPlain, `${protocol}, ${model}`);
      hashes.add(hash);
      const outside = protocol.startsWith("floodset") ? network > 0 : [...LOGS, "paxos", "pbft"].includes(protocol) && network === 2;
      assert.equal(await page.locator("#outside").count(), Number(outside), `${protocol}, ${model}`);
      const warns = outside && protocol.startsWith("floodset");
      assert.equal(await page.locator("#outside b").count(), Number(warns), `${protocol}, ${model}`);
    }
  }
  assert.equal(hashes.size, IS_QUICK ? Object.keys(SAMPLE_PAIRS).length : MODELS.length * PROTOCOLS.length);
  assertQuiet(page);
  await page.context().close();
});

// `tests/integration/presentation/networks.rs` checks the other protocols.
test("Raft's log grows, stalls because of the network alone, and recovers", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await pick(page, "protocol", "raft");
  await pick(page, "network", 1);
  await speed(page, "Real time");
  const built = (await clock(page)).committed;
  assert(built > 3, `${built} commands`);
  await playUntil(page, ({ ms, committed }) => ms > 3200 && committed > built + 2);
  await says(page.locator(".story"), /GST/);
  assert.equal(await committedAt(page, 3190), await committedAt(page, 2300), "nothing is committed while it is unstable");
  await says(page.locator("#network-status"), /^unstable/);

  await pick(page, "network", 2);
  await speed(page, "Real time");
  const start = await clock(page);
  await button(page, "Add an adversary").click();
  const held = await playUntil(page, ({ ms }) => ms > start.ms + 1800);
  await button(page, "Stop the adversary").click();
  const resumed = await playUntil(page, ({ committed }) => committed > start.committed + 4);
  assert(resumed.ms > held.ms);
  assert.equal(await committedAt(page, held.ms - 50), await committedAt(page, start.ms + 600), "the adversary holds it up");
  assert.equal(await page.locator(".lane.down, .wall").count(), 0);
  assertQuiet(page);
  await page.context().close();
});

test("a stall offers the replay that ends it, and Undo returns to the stall", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  const cases = [
    ["raft-votes", /At least \d+ terms have begun.*In a copy with/, "Replay with longer timeouts"],
    ["loss-called-lateness", /The network loses 85 % of its packets/, "Replay without loss"],
  ];
  for (const [name, cause, label] of cases) {
    await openFile(page, readFileSync(new URL(`../../tests/integration/simulation/testdata/stalls/${name}.json`, import.meta.url), "utf8"));
    await says(page.locator(".lead"), cause);
    const stalled = await clock(page);
    await button(page, label).click();
    await speed(page, "10 times faster");
    await playUntil(page, ({ committed }) => committed > stalled.committed + 2);
    await button(page, /^Undo/).click();
    await says(page.locator(".lead"), cause);
  }
  assertQuiet(page);
  await page.context().close();
});

test("what a visitor does to the network travels in the link", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await page.locator("#network").click();
  await page.locator(".clocks").waitFor();
  await button(page.getByRole("dialog"), "Make the network unstable").click();
  await says(page.locator("#network-status"), /^unstable/);
  await eventually(() => assert.match(page.url(), /#v2\./));
  await page.reload();
  await button(page, /stabilise$/).click();
  await says(page.locator("#network-status"), /^Δ = 36 ms/);
  await says(page.locator(".story"), /GST/);
  assertQuiet(page);
  await page.context().close();
});

test("the map fills in on a phone, gives the theorem of a square, and plays its run", async () => {
  const page = await open(stage, { viewport: { width: 390, height: 740 } });
  const toMap = async (chooser) => {
    await page.locator(chooser).click();
    await page.locator("#map").click();
  };
  await toMap("#protocol");
  await page.locator(".pairs table[aria-busy=false]").waitFor();
  assert.equal(await page.locator(".pair .rise").count(), await page.locator(".pair").count());
  await says(page.locator("#pair-multi-paxos-2"), /Raft.*grows\s+not promised/s);
  await says(page.locator("#pair-floodset-2"), /diverges/);
  await says(page.locator("#pair-sequencer-0"), /stalls/);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await assertAccessible(page);
  await button(page, "No crash").click();
  await says(page.locator("#pair-sequencer-0"), /grows/);
  await page.locator("#pair-multi-paxos-3").click();
  await says(page.getByRole("dialog"), /FLP theorem/);
  await says(page.locator("#runs-raft"), /20 safe.*20 stalled/s);
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await choose(page, "Playground");
  await page.goBack();
  await says(page.locator(".pairs [aria-pressed=true]"), /No crash/);
  await page.locator("#pair-floodset-1").click();
  await button(page, /^Watch nodes disagree/).click();
  await says(page.locator("#outside"), /Agreement is no longer promised\.\sFloodSet is outside its model/);
  await says(page.locator(".headline"), /A guarantee is broken: Agreement/);
  assertQuiet(page);
  await page.context().close();
});

test("all of total order fits a window of 1280 by 720", async () => {
  const page = await open(stage, { address: "?page=map&crash=on", viewport: { width: 1280, height: 720 } });
  await page.locator(".pairs table[aria-busy=false]").waitFor();
  const { y, height } = await page.locator(".pairs tbody").first().boundingBox();
  assert(y + height <= 720, `it ends at ${y + height}`);
  await page.context().close();
});

test("a cut ends synchrony in the header and in the guarantees, and takes GST back", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await pick(page, "network", 0);
  await actOn(page, 4, "Cut it off");
  await says(page.locator(".run"), /no longer synchronous/);
  await says(page.locator("#outside"), /a link was cut. Raft is still safe/);
  await choose(page, "Guarantees");
  await says(page.locator(".ledger"), /A link was cut/);
  await assertAccessible(page);
  await button(details(page), "Close").click();
  await choose(page, "Undo: partition");
  await says(page.locator(".run"), /over a synchronous network/);

  await pick(page, "network", 1);
  await speed(page, "Real time");
  await playUntil(page, ({ ms }) => ms > 3300);
  await says(page.locator(".story"), /GST/);
  await actOn(page, 4, "Cut it off");
  await says(page.locator(".run"), /network, before GST/);
  assert.doesNotMatch(await page.locator(".story").innerText(), /GST/);
  await button(page, "Heal the network").click();
  await says(page.locator(".story"), /GST/);
  assertQuiet(page);
  await page.context().close();
});

test("cut-offs add up, end one by one, and are where the dialog's partition starts from", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  const groups = async () => {
    await addFault(page, "Choose a partition …");
    const checked = page.getByRole("dialog").locator("label:has(:checked)");
    await checked.first().waitFor();
    const letters = await checked.allInnerTexts();
    await page.keyboard.press("Escape");
    return letters.join("");
  };
  await actOn(page, 0, "Cut it off");
  await actOn(page, 1, "Cut it off");
  assert.equal(await groups(), "BACCC");
  await actOn(page, 0, "Reconnect it");
  assert.equal(await groups(), "BABBB");
  assertQuiet(page);
  await page.context().close();
});

test("one button changes the network, before and after a crash", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  assert.equal(await button(page, /unstable$/).count(), 1);
  await button(page, "Crash the leader").click();
  await button(page, "Start again").waitFor();
  assert.doesNotMatch(await page.locator(".run-line").innerText(), /Δ|clock|GST/);
  await addFault(page, "Make the network unstable");
  await says(page.locator("#network-status"), /^unstable/);
  assert.equal(await button(page, /stabilise$/).count(), 1);
  assertQuiet(page);
  await page.context().close();
});
