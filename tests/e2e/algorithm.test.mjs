// The algorithm beside the run: lit lines with their reasons, running to a line, and striking a line out.
import assert from "node:assert/strict";
import { after } from "node:test";
import { assertAccessible, button, details, moment, press, says, setUp } from "./lib.mjs";
import { describeVisits, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const step = (page) => page.getByRole("region", { name: "The last step" });
const line = (page, text) => page.getByRole("region", { name: "Pseudocode" }).getByRole("listitem").filter({ hasText: text });
const runTo = (page, text) => line(page, text).getByRole("button").first().click();

const ALGORITHM = `${OPENING}#details=algorithm`;
const PHONE = { width: 390, height: 844 };

describeVisits("the algorithm", stage, {}, (visit) => {
  visit("a click on a line runs to it, lights it, and shows the values and what changed", OPENING, async (page) => {
    await button(page, "Algorithm").click();
    const start = await moment(page);
    await runTo(page, "commitIndex ← N");
    await says(step(page), /committed up to index \d+, an entry of term \d+/);
    await says(step(page), /commitIndex\s*\d+ →.*\d+/s);
    await says(line(page, "commitIndex ← N"), /taken in this step/);
    assert((await moment(page)).event > start.event);
    const index = await page.locator(".stage .lane .cell").last().getAttribute("data-index");
    await page.locator(".stage .index").getByText(index, { exact: true }).waitFor();
    await says(page.locator(".stage .lane .cell .epoch").last(), /^t(erm )?\d+$/);

    await page.getByLabel("Node to follow").selectOption("n3");
    await button(page, "Next step").click();
    await says(step(page).getByRole("heading"), /^n3|to n3/);
    await assertAccessible(page);
    await press(page, "Escape");
    await details(page).waitFor({ state: "detached" });
  });

  for (const viewport of [{ width: 1280, height: 720 }, PHONE]) {
    visit(`at ${viewport.width} px, a struck line is skipped, and restored it refuses the vote`, { address: ALGORITHM, viewport }, async (page) => {
      const older = "if lastLogTerm < my last term";
      await line(page, older).getByRole("button", { name: /^Strike out/ }).click();
      await says(line(page, older), /struck out/);
      await runTo(page, older);
      await says(step(page), /skipped: the candidate's last term \d+ is older than mine, \d+, but I go on/);
      await line(page, older).getByRole("button", { name: /^Restore/ }).click();
      await line(page, older).getByRole("button", { name: /^Strike out/ }).waitFor();
      await runTo(page, older);
      await says(step(page), /refused: the candidate's last term \d+ is older than mine, \d+/);
    });
  }

  visit("the last lit line of a long block is in sight on a phone", { address: ALGORITHM, viewport: PHONE }, async (page) => {
    const commit = "commitIndex ← N";
    await runTo(page, commit);
    await says(line(page, commit), /taken in this step/);
    const frame = await page.getByRole("region", { name: "Pseudocode" }).boundingBox();
    const lit = await line(page, commit).boundingBox();
    assert(lit.y >= frame.y - 1 && lit.y + lit.height <= frame.y + frame.height + 1, JSON.stringify({ frame, lit }));
  });

  visit("the state and the messages unfold from the keyboard, and fit a phone", { address: ALGORITHM, viewport: PHONE }, async (page) => {
    const code = page.getByRole("region", { name: "Pseudocode" });
    const term = code.getByRole("term").filter({ hasText: "currentTerm = 0" });
    assert.equal(await term.isVisible(), false);
    await code.getByText("Assumptions, state and messages").press("Enter");
    await term.waitFor();
    await says(code, /AppendEntries\(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit\)/);
    assert(await code.evaluate((element) => element.scrollWidth <= element.clientWidth));
    await assertAccessible(page);
  });

  visit("a challenge that asks for the missing rule shows the correct algorithm, unlit", "?challenge=paxos-second-value", async (page) => {
    await button(page, "Algorithm").click();
    await page.getByText("This is the correct algorithm.").waitFor();
    await line(page, "if report ≠ none").waitFor();
    assert.equal(await page.locator(".algorithm :is(.lit, .struck, .strike, .rule-list)").count(), 0);
  });
});
