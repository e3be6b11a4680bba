// The ways from a run and from a practice question to the screen of positions.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { anchor, assertQuiet, button, choose, leaders, open, openFile, refused, says, setUp } from "./lib.mjs";

/** @type {Awaited<ReturnType<typeof setUp>>} */
let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

const EDIT = "Edit this state";

/**
 * @param {import("node:test").TestContext} t
 * @param {string} address
 */
async function visit(t, address) {
  const page = await open(stage, { address, reducedMotion: "reduce" });
  t.after(() => page.context().close());
  return page;
}

/** @param {import("playwright-core").Page} page */
const typed = (page) => page.locator("#position-text").inputValue();

test("a moment of Raft opens as a position, and the back button leads to the run", async (t) => {
  const page = await visit(t, "");
  await leaders(page);
  await choose(page, EDIT);
  assert.match(await typed(page), /^raft\nn0:[^]*\nn4:[^]*\nleader n\d in term 1/);
  assert.match(page.url(), /#position=/);
  await page.goBack();
  await leaders(page);
  assertQuiet(page);
});

test("a run beyond the limits of a position says why, and stays", async (t) => {
  const page = await visit(t, "?protocol=raft");
  const scenario = { version: 1, protocol: "raft", nodes: 9, network: { model: "partially-synchronous" }, stop: { at_ms: 5000 } };
  await openFile(page, JSON.stringify(scenario));
  await page.locator("#node-8").waitFor();
  await choose(page, EDIT);
  await refused(page, /up to 7 nodes, and this run has 9/);
  await page.locator("#node-8").waitFor();
});

test("a challenge and another protocol have no such button", async (t) => {
  for (const address of ["?challenge=unseat-a-leader", "?protocol=zab"]) {
    const page = await visit(t, address);
    await page.locator("#more").click();
    await page.locator("#keys").waitFor();
    assert.equal(await button(page, EDIT).count(), 0, address);
  }
});

test("a practice question links to its logs once it is answered", async (t) => {
  const page = await visit(t, "?practice=raft-safe&seed=0");
  await page.locator(".answers").waitFor();
  const rows = await page.locator(".given tbody tr").allInnerTexts();
  assert.equal(await anchor(page, EDIT).count(), 0);
  await button(page, "None").click();
  await says(page.locator(".outcome"), /can still be lost|safe/);
  await anchor(page, EDIT).click();
  const lines = (await typed(page)).split("\n").filter((line) => /^n\d:/.test(line));
  assert.deepEqual(lines.map((line) => line.match(/\w+/g)), rows.map((row) => row.match(/\w+/g)));
  assertQuiet(page);
});
