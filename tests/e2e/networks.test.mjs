// Any protocol in any network: the notes on a pair, what the networks do to a replicated log, and the map.
// `tests/integration/presentation/networks.rs` checks the runs of all pairs.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { clock, pick } from "./choosers.mjs";
import { upload } from "./homework.mjs";
import { actOn, addFault, addressed, assertAccessible, button, choose, details, drawn, says, setUp } from "./lib.mjs";
import { playUntilClock, playUntilSays } from "./playing.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

/** Returns the commands that were committed at the time `ms`, which the run has passed. */
async function committedAt(page, ms) {
  await page.locator("#scrub").fill(String(ms));
  await drawn(page);
  return (await clock(page)).committed;
}

describeVisits("networks", stage, {}, (visit) => {
  visit("a protocol outside its model has a note, and a warning if it is unsafe there", OPENING, async (page) => {
    const notes = async () => [await page.locator("#outside").count(), await page.locator("#outside b").count()];
    assert.deepEqual(await notes(), [0, 0]);
    await pick(page, "network", 2);
    await says(page.locator(".run"), /^Raft on 5 nodes over an asynchronous network/);
    assert.deepEqual(await notes(), [1, 0]);
    await pick(page, "protocol", "floodset");
    await says(page.locator(".run"), /^FloodSet on 5 nodes over an asynchronous network/);
    assert.deepEqual(await notes(), [1, 1]);
  });

  visit("a partially synchronous network stalls the log until GST, and a cut takes GST back", OPENING, async (page) => {
    await pick(page, "network", 1);
    const built = (await clock(page)).committed;
    assert(built > 3, `${built} commands`);
    const { ms } = await playUntilClock(page, ({ ms, committed }) => ms > 3300 && committed > built + 2);
    await says(page.locator(".story"), /GST/);
    assert.equal(await committedAt(page, 3190), await committedAt(page, 2300), "nothing is committed while it is unstable");
    await says(page.locator("#network-status"), /^unstable/);

    await committedAt(page, ms);
    await actOn(page, 4, "Cut it off");
    await says(page.locator(".run"), /network, before GST/);
    assert.doesNotMatch(await page.locator(".story").innerText(), /GST/);
    await button(page, "Heal the network").click();
    await says(page.locator(".story"), /GST/);
  });

  visit("an adversary stalls the log without a crash or a cut, until it is stopped", OPENING, async (page) => {
    await pick(page, "network", 2);
    const start = await clock(page);
    await button(page, "Add an adversary").click();
    const held = await playUntilClock(page, ({ ms }) => ms > start.ms + 1800);
    await button(page, "Stop the adversary").click();
    await playUntilClock(page, ({ committed }) => committed > held.committed + 2);
    assert.equal(await committedAt(page, held.ms - 50), await committedAt(page, start.ms + 600), "the adversary holds it up");
    assert.equal(await page.locator(".lane.down, .wall").count(), 0);
  });

  visit("a stall offers the replay that ends it, and Undo returns to the stall", "?page=scenarios", async (page) => {
    // `tests/integration/simulation/simulation/stall_experiments.rs` checks the other repairs.
    await upload(page, readFileSync(new URL("../integration/simulation/testdata/stalls/loss-called-lateness.json", import.meta.url)));
    const cause = /The network loses 85 % of its packets/;
    await says(page.locator(".lead"), cause);
    const stalled = await clock(page);
    await button(page, "Replay without loss").click();
    await playUntilClock(page, ({ committed }) => committed > stalled.committed + 2, "10 times faster");
    await button(page, /^Undo/).click();
    await says(page.locator(".lead"), cause);
  });

  visit("a cut ends synchrony in the header and in the guarantees", OPENING, async (page) => {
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
  });

  visit("cut-offs add up, end one by one, and are where the dialog's partition starts from", OPENING, async (page) => {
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
  });

  visit("one button changes the network, before and after a crash", OPENING, async (page) => {
    assert.equal(await button(page, /unstable$/).count(), 1);
    await button(page, "Crash the leader").click();
    await button(page, "Start again").waitFor();
    assert.doesNotMatch(await page.locator(".run-line").innerText(), /Δ|clock|GST/);
    await addFault(page, "Make the network unstable");
    await says(page.locator("#network-status"), /^unstable/);
    assert.equal(await button(page, /stabilise$/).count(), 1);
  });

  visit("what a visitor does to the network travels in the link", OPENING, async (page) => {
    await page.locator("#network").click();
    await page.locator(".clocks").waitFor();
    await button(page.getByRole("dialog"), "Make the network unstable").click();
    await says(page.locator("#network-status"), /^unstable/);
    await addressed(page);
    const { hash } = new URL(page.url());
    await go(page, "?protocol=paxos");
    await go(page, hash);
    await button(page, /stabilise$/).click();
    await says(page.locator("#network-status"), /^Δ = 36 ms/);
    await says(page.locator(".story"), /GST/);
  });

  visit("the map fills in on a phone, fits a laptop, gives the theorem of a square, and plays its run", { address: OPENING, viewport: { width: 390, height: 740 } }, async (page) => {
    await page.locator("#protocol").click();
    await page.locator("#map").click();
    await page.locator(".pairs table[aria-busy=false]").waitFor();
    assert.equal(await page.locator(".pair .rise").count(), await page.locator(".pair").count());
    await says(page.locator("#pair-multi-paxos-2"), /Raft.*grows\s+not promised/s);
    await says(page.locator("#pair-floodset-2"), /diverges/);
    await says(page.locator("#pair-sequencer-0"), /stalls/);
    await says(page.locator("#pair-pbft-4"), /grows/);
    await says(page.locator("#pair-multi-paxos-4"), /diverges/);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
    await assertAccessible(page);

    await page.setViewportSize({ width: 1280, height: 720 });
    await page.evaluate(() => scrollTo(0, 0));
    await drawn(page);
    const { y, height } = await page.locator(".pairs tbody").first().boundingBox();
    assert(y + height <= 720, `total order ends at ${y + height}, below a window of 1280 by 720`);
    await page.setViewportSize({ width: 390, height: 740 });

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
    await playUntilSays(page, page.locator(".headline"), /A guarantee is broken: Agreement/);
  });
});
