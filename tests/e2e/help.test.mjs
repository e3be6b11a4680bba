// What keeps a learner from staying stuck, and what a lesson ends with.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { assertAccessible, button, choose, eventually, headline, node, says, setUp } from "./lib.mjs";
import { skipUntil, skipUntilSays } from "./playing.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const file = (name) => JSON.parse(readFileSync(new URL(`../../www/${name}.json`, import.meta.url), "utf8"));

/** Opens a lesson or a challenge of the test's own. */
async function openOwn(page, json) {
  await go(page, "?page=lessons");
  await page.locator("[data-lesson]").first().waitFor();
  const buffer = Buffer.from(JSON.stringify(json));
  await page.locator("input[type=file]").setInputFiles({ name: "own.json", mimeType: "application/json", buffer });
}

/** Takes all hints, and checks that each click adds the next one. */
async function takeHints(page, hints) {
  for (const [number, hint] of hints.entries()) {
    await button(page, number === 0 ? "Give me a hint" : "Give me another hint").click();
    assert.equal(await page.locator(".hints li").nth(number).innerText(), hint);
    assert.equal(await page.locator(".hints li").count(), number + 1);
  }
}

describeVisits("help for a learner", stage, {}, (visit) => {
  // This test counts the solved challenges, so it comes first.
  visit("the last hint of a challenge plays its solution, which does not solve it", "?challenge=second-message-first", async (page) => {
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await button(page, "Let all arrive").click();
    await skipUntilSays(page, page.locator(".dead-end"), /^This attempt is over\. No message is left to deliver\.$/);
    await takeHints(page, file("challenges/second-message-first").hints);
    await button(page, "Show me the solution").click();
    await says(page.locator(".moves [aria-current]"), /^Deliver the Data message from n0 to n1/);
    await skipUntil(page, async () => assert.equal(await page.locator("#play").getAttribute("aria-label"), "Play"));
    await page.emulateMedia({ reducedMotion: "reduce" });
    await headline(page, /^The solution$/);
    await assertAccessible(page);
    await choose(page, "Lessons");
    await page.getByText("Going deeper").click();
    await says(page.locator(".deeper"), /, 0 of \d+ challenges solved/);
  });

  visit("a dead end in a lesson says so, and hints lead to the solution", "?lesson=the-answer-came-first&step=3", async (page) => {
    await button(page, /^Deliver .* from n0 to n3/).click();
    await headline(page, /^This attempt is over\.$/);
    await says(page.locator(".lead"), /^n3 has already delivered “2\+2\?” at position 1\.$/);
    const { hints } = file("lessons/the-answer-came-first").steps[4];
    await takeHints(page, hints);
    await assertAccessible(page);
    await button(page, "Try again").click();
    await headline(page, /^Your turn\.$/);
    assert.equal(await page.locator(".hints li").count(), hints.length);
    await button(page, "Show me the solution").click();
    await headline(page, /^The solution$/);
    await page.locator(".moves button").last().click();
    await page.locator(".tasks .done").nth(1).waitFor();
    await button(page, "Now try it yourself").click();
    await headline(page, /^Your turn\.$/);
    assert.equal(await page.locator(".tasks .done").count(), 0);
  });

  visit("a lesson offers practice questions, and goes on after them", "?lesson=electing-a-leader&step=4", async (page) => {
    await page.getByRole("button", { name: /^Practice: / }).first().click();
    await page.waitForURL(/practice=raft-vote/);
    await page.reload();
    await button(page, "Back to the lesson").click();
    await headline(page, /^What to remember$/);
  });

  visit("an author can withhold the solution", "?page=lessons", async (page) => {
    const homework = { ...file("challenges/unseat-a-leader"), withhold_solution: true };
    await openOwn(page, homework);
    await takeHints(page, homework.hints);
    assert.equal(await page.locator("#help").count(), 0);
  });

  visit("a claim that a challenge is impossible needs its reason, and shows the bounds of its search", "?challenge=two-orders-through-a-sequencer", async (page) => {
    const { why, ...withoutReasons } = file("challenges/two-orders-through-a-sequencer");
    await button(page, "Claim that it cannot be done").click();
    await headline(page, /^Why can it not be done\?$/);
    await button(page, why[1].text).click();
    await page.getByRole("main").getByText(why[1].reveal).waitFor();
    await headline(page, /^Why/);
    await assertAccessible(page);
    await button(page, why[0].text).click();
    await headline(page, /^Solved\.$/);
    await says(page.locator("#claim-bounds"), /no counterexample within its bounds \(crashes: 0 · /);

    await openOwn(page, { ...withoutReasons, id: "own-claim" });
    await button(page, "Claim that it cannot be done").click();
    await page.getByRole("textbox").fill("because");
    await page.keyboard.press("Enter");
    await says(page.locator(".lead"), /too short/);
    await page.getByRole("textbox").fill("one node picks the order");
    await page.keyboard.press("Enter");
    await headline(page, /^Solved\.$/);
    await page.getByText("Your reason: one node picks the order").waitFor();
  });

  visit("a challenge says why a vote was refused", "?challenge=winner-of-term-4", async (page) => {
    await node(page, 1).click();
    await button(page, /^Let its Election timer fire/).click();
    await button(page, "Messages in flight").click();
    await page.getByRole("button", { name: /^Deliver it now: RequestVote n1 → n0/ }).click();
    await says(page.locator(".refusal"), /^n0 refused n1: “the candidate's last term 2 is older than mine, 3\.”$/);
  });

  visit("a lesson that was skipped through ends with what to remember, and all of it can be printed", "?lesson=two-leaders", async (page) => {
    const { steps, remember } = file("lessons/two-leaders");
    for (let step = 1; step < steps.length; step += 1) {
      await says(page.locator(".where"), new RegExp(`${step} of`));
      await page.locator("#next-step").click();
    }
    await headline(page, /^What to remember$/);
    for (const text of Object.values(remember[0])) await page.locator(".takeaways").getByText(text).first().waitFor();
    await assertAccessible(page);

    await page.locator("#remember").click();
    await page.getByText("All lessons, with sources").click();
    const lessons = file("lessons/collection").groups.flatMap((group) => group.lessons);
    const terms = lessons.flatMap((id) => file(`lessons/${id}`).remember.map(({ term }) => term));
    await assertAccessible(page);
    await page.emulateMedia({ media: "print" });
    assert.deepEqual(await page.locator(".sheet dt:visible").allInnerTexts(), terms);
    assert.equal(await page.locator("button:visible").count(), 0);
    await page.emulateMedia({ media: "screen" });
  });

  visit("on a phone, the aids, a new hint and the Details switch are above the bars", { address: OPENING, viewport: { width: 390, height: 700 } }, async (page) => {
    const isOnTop = (element) => {
      scrollTo(0, 0);
      const { x, y, width, height } = element.getBoundingClientRect();
      return (element.matches("li") || y + height <= innerHeight) && element.contains(document.elementFromPoint(x + width / 2, y + Math.min(height / 2, 12)));
    };
    const assertOnTop = async (page, selector) => {
      await page.locator(selector).first().waitFor();
      for (const control of await page.locator(selector).all()) {
        await eventually(async () => assert(await control.evaluate(isOnTop), await control.innerText()));
      }
    };
    await page.locator("#show-details").click();
    await assertOnTop(page, "#show-details[aria-pressed=true]");
    await page.locator("#show-details").click();
    for (const address of ["?challenge=twenty-ballots-no-decision", "?lesson=paxos&part=5"]) {
      await go(page, address);
      // A move adds “Start again” to the aids.
      await page.locator(".by-hand .inbox button:not(.idle)").last().click();
      await page.locator("#help").click();
      await button(page, "Give me another hint").click();
      await assertOnTop(page, ".aids > *, .hints li:nth-child(2)");
    }
  });
});
