// A phone and a screen reader get what a question rests on. `tests/integration/teaching/evidence.rs` checks every step and slide.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertQuiet, eventually, node, nodes, open, press, says, setUp } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

const PHONE = { viewport: { width: 390, height: 750 }, hasTouch: true, reducedMotion: "reduce" };

test("a phone shows the timers and the lease that decide a question, and the nodes' names have them", async () => {
  for (const [address, shown, name] of [
    ["?lesson=electing-a-leader&step=1", /time left on a timer/, /^n0, term 1, times out first, in \d+ ms$/],
    ["?lesson=three-networks&step=4", /lease ends in \d+ ms/, /^n0, leader, term 1, lease ends in \d+ ms, .*cut off from n1 and n2$/],
  ]) {
    const page = await open(stage, { address, ...PHONE });
    await nodes(page, name).waitFor();
    await says(page.locator(".stage"), shown);
    assertQuiet(page);
    await page.context().close();
  }
});

test("on a phone, a solved challenge has all its nodes above the player", async () => {
  const page = await open(stage, { address: "?challenge=two-leaders-at-once", ...PHONE });
  // The dialog proposes to leave the leader in the minority.
  await page.locator("#partition-tool").click();
  await page.locator("dialog .foot .button").click();
  await eventually(async () => {
    await press(page, "ArrowRight");
    assert.match(await page.locator("h1").first().innerText(), /Solved/);
  });
  await eventually(async () => {
    const player = await page.locator(".clock").boundingBox();
    for (const number of [0, 1, 2, 3, 4]) {
      const { y, height } = await node(page, number).boundingBox();
      assert(y >= 0 && y + height <= player.y, `n${number} ends at ${y + height} px, and the player begins at ${player.y} px`);
    }
  });
  await page.context().close();
});
