// A two-faced leader: one click forks Raft, and does not fork PBFT.
import assert from "node:assert/strict";
import { after } from "node:test";
import { addFault, assertAccessible, button, eventually, playUntil, says, setUp, skipElection } from "./lib.mjs";
import { playUntilPasses, playUntilSays } from "./playing.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const PHONE = { width: 390, height: 844 };

async function makeLeaderLie(page) {
  await addFault(page, /^Make the \w+ lie/);
  await says(page.locator("#status"), /n\d is Byzantine/);
}

describeVisits("a Byzantine leader", stage, {}, (visit) => {
  visit("a lying leader forks Raft, and the visitor can give its second face to one node only", "?protocol=raft", async (page) => {
    await skipElection(page);
    await makeLeaderLie(page);
    await playUntilSays(page, page.locator(".lead"), /A guarantee is broken: State Machine Safety\. n2 is Byzantine/);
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
  });

  visit("Undo takes back a lie, and then the crash before it", "?protocol=zab", async (page) => {
    await skipElection(page);
    await button(page, "Crash the leader").click();
    await page.locator(".down").waitFor();
    await playUntilPasses(page, async () => assert.equal(await page.locator(".leads .node").count(), 1));
    await page.locator(".leads .node").click();
    await button(page, "More actions").click();
    await page.locator("#lie-node").click();
    await page.locator(".second-face").waitFor();
    await button(page, "Undo: Byzantine fault").click();
    await page.locator(".second-face").waitFor({ state: "detached" });
    assert.equal(await page.locator(".down").count(), 1);
    await button(page, /^Undo: crash/).click();
    await page.locator(".down").waitFor({ state: "detached" });
  });

  visit("a phone takes back a lie", { address: OPENING, viewport: PHONE }, async (page) => {
    await addFault(page, /^Make the leader lie/);
    await page.locator(".second-face").waitFor();
    await button(page, "Undo: Byzantine fault").click();
    await page.locator(".second-face").waitFor({ state: "detached" });
  });

  visit("on a phone, the two long suggestions after a fork stay below the clock, beside a notice too", { address: "?scenario=pbft-majority-quorum", viewport: PHONE }, async (page) => {
    await playUntil(page, "a guarantee is broken");
    await says(page.locator(".notice"), /^Stopped/);
    await button(page, "Step through the equivocation").waitFor();
    const clock = await page.locator(".clock").boundingBox();
    for (const id of ["#suggestion", "#second"]) {
      const { y, height } = await page.locator(id).boundingBox();
      assert(y >= clock.y + clock.height && y + height <= PHONE.height, `${id} spans ${y} to ${y + height}`);
    }
  });

  visit("a screen reader gets the votes of each replica", "?scenario=pbft-lying-primary", async (page) => {
    await button(page, /^Next/).click();
    await button(page, /^Next/).click();
    await page.locator(".work-tally").first().waitFor();
    assert.match(await page.locator("main").ariaSnapshot(), /n0, Votes: red has 1 of 4 PREPARE and 0 of 4 COMMIT/);
  });

  visit("PBFT replaces a lying primary", "?protocol=pbft", async (page) => {
    await skipElection(page);
    await makeLeaderLie(page);
    await playUntilSays(page, page.locator(".lead"), /n[1-9] leads view.*Any two quorums of \w+ share an honest node/s);
    await assertAccessible(page);
  });

  visit("the history marks the liar, and its address keeps the logical clocks", "?scenario=raft-lying-leader#screen=history", async (page) => {
    await says(page.locator(".lane").last().locator(".role"), /Byzantine/);
    assert.equal(await page.locator(".lane").count(), 5);
    await page.locator("#logical-clocks").selectOption({ index: 2 });
    await page.waitForURL(/clocks=vector/);
    const { search, hash } = new URL(page.url());
    await go(page, OPENING);
    await go(page, search + hash);
    await says(page.getByRole("heading", { level: 1 }), /vector clock/i);
  });

  visit("a lesson without a Byzantine node does not offer to make one", "?lesson=slow-or-dead&step=4", async (page) => {
    await button(page, "Slow down").waitFor();
    assert.equal(await page.getByRole("button", { name: /Byzantine fault/ }).count(), 0);
  });
});
