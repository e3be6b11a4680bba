// The ways from a run and from a practice question to the screen of positions.
import assert from "node:assert/strict";
import { after } from "node:test";
import { anchor, button, choose, leaders, refused, says, setUp } from "./lib.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const EDIT = "Edit this state";

/** @param {import("playwright-core").Page} page */
const typed = (page) => page.locator("#position-text").inputValue();

describeVisits("Edit this state", stage, {}, (visit) => {
  visit("a moment of Raft opens as a position, and the back button leads to the run", OPENING, async (page) => {
    await leaders(page);
    await choose(page, EDIT);
    assert.match(await typed(page), /^raft\nn0:[^]*\nn4:[^]*\nleader n\d in term 1/);
    assert.match(page.url(), /#position=/);
    await page.goBack();
    await leaders(page);
  });

  visit("a run beyond the limits of a position says why, and stays", "?protocol=raft&nodes=9", async (page) => {
    await page.locator("#node-8").waitFor();
    await choose(page, EDIT);
    await refused(page, /up to 7 nodes, and this run has 9/);
    await page.locator("#node-8").waitFor();
  });

  visit("a challenge and another protocol have no such button", "?page=challenges", async (page) => {
    for (const address of ["?challenge=unseat-a-leader", "?protocol=zab"]) {
      await go(page, address);
      await page.locator("#more").click();
      await page.locator("#keys").waitFor();
      assert.equal(await button(page, EDIT).count(), 0, address);
    }
  });

  visit("a practice question links to its logs once it is answered", "?practice=raft-safe&seed=0", async (page) => {
    await page.locator(".answers").waitFor();
    const rows = await page.locator(".given tbody tr").allInnerTexts();
    assert.equal(await anchor(page, EDIT).count(), 0);
    await button(page, "None").click();
    await says(page.locator(".outcome"), /can still be lost|safe/);
    await anchor(page, EDIT).click();
    const lines = (await typed(page)).split("\n").filter((line) => /^n\d:/.test(line));
    assert.deepEqual(lines.map((line) => line.match(/\w+/g)), rows.map((row) => row.match(/\w+/g)));
  });
});
