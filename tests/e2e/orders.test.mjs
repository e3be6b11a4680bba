// The total order broadcasts without a leader: what each one survives, and its open work beside the lists.
import assert from "node:assert/strict";
import { after } from "node:test";
import { clock } from "./choosers.mjs";
import { assertAccessible, setUp } from "./lib.mjs";
import { playUntilPasses } from "./playing.mjs";
import { describeVisits } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

describeVisits("total order without a leader", stage, {}, (visit) => {
  visit("after one crash, each queue of Lamport's total order has an empty seat for the node that it waits for", "?scenario=lamport-one-crash#show=details", async (page) => {
    await playUntilPasses(page, async () => {
      assert.deepEqual(await page.locator(".seats i:not(.heard)").allTextContents(), ["3", "3", "3"]);
    });
    assert.match(await page.locator("main").ariaSnapshot(), /n0, Queue: .*waits for n3/);
    await assertAccessible(page);
  });

  for (const [name, scenario, fault] of [
    ["the FloodSet log goes on with one node", "floodset-log-last-survivor", /n3 are down/],
    ["the randomised log goes on under the adversary", "ben-or-log-adversary", /adversary/],
  ]) {
    visit(name, `?scenario=${scenario}#show=details`, async (page) => {
      await page.locator(".work").first().waitFor();
      let committedAtFault;
      // The run may end soon after its fault, so it plays without a pause.
      await playUntilPasses(page, async () => {
        if (committedAtFault === undefined) assert.match(await page.locator(".lead").innerText(), fault);
        const { committed } = await clock(page);
        committedAtFault ??= committed;
        assert(committed > committedAtFault);
      });
    });
  }
});
