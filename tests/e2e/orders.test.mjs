// The total order broadcasts without a leader: what each one survives, and its open work beside the lists.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { clock } from "./choosers.mjs";
import { assertAccessible, assertQuiet, button, eventually, open, says, setUp, speed } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

async function play(t, scenario, options = {}) {
  const page = await open(stage, { url: `${stage.host.url}?scenario=${scenario}`, reducedMotion: "reduce", ...options });
  t.after(() => page.context().close());
  await page.locator("#show-details").click();
  await page.locator(".work").first().waitFor();
  await speed(page, "Real time");
  await button(page, /^Play/).first().click();
  return page;
}

test("after one crash, each queue of Lamport's total order has an empty seat for the node that it waits for", async (t) => {
  const page = await play(t, "lamport-one-crash");
  await eventually(async () => {
    assert.deepEqual(await page.locator(".seats i:not(.heard)").allTextContents(), ["3", "3", "3"]);
  });
  assert.match(await page.locator("main").ariaSnapshot(), /n0, Queue: .*waits for n3/);
  await assertAccessible(page);
  assertQuiet(page);
});

test("the FloodSet log goes on with one node, and the randomised log under the adversary", async (t) => {
  for (const [name, fault] of [["floodset-log-last-survivor", /n3 are down/], ["ben-or-log-adversary", /adversary/]]) {
    const page = await play(t, name);
    await says(page.locator(".lead"), fault);
    const { committed } = await clock(page);
    await eventually(async () => assert((await clock(page)).committed > committed, name));
    assertQuiet(page);
  }
});
