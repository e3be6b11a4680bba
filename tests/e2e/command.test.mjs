// The visitor's own command: the field, the states, the cost, and the chart of all protocols.
import assert from "node:assert/strict";
import { after } from "node:test";
import { assertAccessible, button, headline, node, refused, says, setUp } from "./lib.mjs";
import { skipUntilSays } from "./playing.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

describeVisits("the visitor's command", stage, {}, (visit) => {
  visit("the stage still draws messages after a protocol with open work is chosen", OPENING, async (page) => {
    for (const protocol of ["pbft", "raft", "lamport"]) {
      await page.locator(".stage canvas").evaluate((canvas) => (window.painted = canvas));
      await go(page, `?protocol=${protocol}`);
      await says(page.locator(".run"), new RegExp(protocol, "i"));
      assert.ok(await page.locator(".stage canvas").evaluate((canvas) => canvas === window.painted), protocol);
    }
  });

  visit("a typed command becomes the state of every node, and has a cost", OPENING, async (page) => {
    const field = page.getByLabel("Your command", { exact: true });
    await field.fill("x".repeat(25));
    await field.press("Enter");
    await refused(page, /up to 24/);
    await field.fill("y = 7");
    await field.press("Enter");
    await headline(page, /^You have sent “.+” to n2/);
    await button(page, "Play").click();
    await skipUntilSays(page, page.locator("h1"), /^Every running node has applied “.+”/);
    assert.deepEqual(await page.locator(".node-state p").allInnerTexts(), Array(5).fill("y: 7"));
    await page.locator("#show-details").click();
    await says(page.locator(".command-cost"), /2 message delays until the reply/);
    await assertAccessible(page);
    await node(page, 4).click();
    await button(page, "Send to n4").click();
    await headline(page, /^You have sent “.+” to n4/);
    await button(page, "Compare the cost").click();
    await says(page.locator(".cost-chart tr[aria-current]"), /Raft\s*2\s*8\s*5/);
    await page.waitForURL(/compare=costs/);
    const { y } = await page.locator("#cost-chart").boundingBox();
    assert.ok(y > 0 && y < 400, `the chart begins at ${y}`);
  });
});
