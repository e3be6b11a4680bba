// Checks that the recorded profile is fresh: each part of the release site has the code that its screens and controls need.
// A stale profile only slows the page, so these tests are a slow stage: `cargo xtask test start-up-profile`.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { anchor, assertQuiet, button, goesOn, headline, nodes, open, setUp, until } from "../lib.mjs";
import { call, elements, frameOf } from "../notes.mjs";
import { EMBEDDING_PAGES, event, isStopped, partsAfter, without } from "../parts.mjs";
import { OPENING_CLICKS, PROTOCOLS } from "./shared-page.mjs";

const STALE = "the page had to stop for missing code; run `cargo xtask profile`";

let stage;
before(async () => (stage = await setUp({ pages: EMBEDDING_PAGES })));
after(() => stage?.tearDown());

test("the first part plays the opening run, and a click waits for the rest", async (t) => {
  for (const viewport of [{ width: 1440, height: 900 }, { width: 390, height: 740 }]) {
    const page = await without(t, stage, partsAfter("first"), "", { viewport });
    await goesOn(page, (await event(page)) + 60);
    assert.equal(await isStopped(page), false, STALE);
    const hasMenu = await page.locator("#site-menu").isVisible();
    await (hasMenu ? page.locator("#site-menu") : anchor(page, "Teach")).click();
    await page.getByText("Still loading").waitFor();
    assert.doesNotMatch(page.url(), /teach/);
    page.release();
    if (hasMenu) await anchor(page, "Teach").click();
    await headline(page, /^Teach with/);
    assertQuiet(page);
  }
});

test("a link to a run plays without the later parts, and another screen waits for the rest", async (t) => {
  const linkTo = async (address) => {
    const source = await open(stage, { address, reducedMotion: "reduce" });
    await until(source, () => location.hash.startsWith("#v2."));
    const { hash } = new URL(source.url());
    await source.context().close();
    return hash;
  };
  const [hash, variant] = [await linkTo("?scenario=zab-epochs"), await linkTo("?scenario=raft-no-pre-vote")];
  for (const address of [hash, variant, `?view=embed${hash}`, "?scenario=paxos-duel"]) {
    const page = await without(t, stage, partsAfter("runs"), address);
    const first = await event(page);
    if (address.includes("#")) await button(page, "Play").click();
    await goesOn(page, first + 20);
    assert.equal(await isStopped(page), false, `${address}: ${STALE}`);
    await page.context().close();
  }
  for (const [address, title] of [["?challenge=nobody-leads", /./], ["?page=teach", /^Teach with/]]) {
    const page = await without(t, stage, "rest.wasm", address);
    await page.waitForRequest(/rest\.wasm/);
    assert.equal(await page.locator("[data-event]").count(), 0, address);
    page.release();
    await event(page);
    await headline(page, title);
    assert.equal(await isStopped(page), false, `${address}: ${STALE}`);
  }
});

test("each protocol, a lesson and a slide play without the later parts", async (t) => {
  for (const address of [...PROTOCOLS.map((id) => `?protocol=${id}`), "?lesson=two-leaders", "?deck=decks/consensus.json"]) {
    const part = { protocol: "runs", lesson: "lessons", deck: "embeds" }[address.match(/\w+/)[0]];
    const page = await without(t, stage, partsAfter(part), address);
    if (address.includes("lesson")) await page.locator(".choices .card").first().click();
    await page.locator("#play").waitFor();
    const first = await event(page);
    await page.evaluate(() => document.querySelector("#play[aria-label=Play]")?.click());
    await goesOn(page, first);
    assert.equal(await isStopped(page), false, `${address}: ${STALE}`);
    await page.context().close();
  }
});

test("the second part plays an election and another protocol", async (t) => {
  const page = await without(t, stage, partsAfter("runs"));
  await button(page, "Crash the leader").click();
  await headline(page, /asks for votes/);
  await page.locator("#protocol").click();
  await page.locator("#protocol-vr").click();
  await nodes(page, /, primary/).first().waitFor();
  assert.equal(await isStopped(page), false, STALE);
});

test("the controls of the opening run need only the part that loads next, and the notice names a click that waits", async (t) => {
  const page = await without(t, stage, partsAfter("runs"), "", { reducedMotion: "reduce" });
  await event(page);
  for (const [control, result] of OPENING_CLICKS) {
    await page.locator(control).click();
    await page.locator(result).waitFor();
    assert.equal(await isStopped(page), false, `${control}: ${STALE}`);
  }
  await anchor(page, "Teach").click();
  await page.locator("#play").click();
  await page.getByText("Still loading “Teach”").waitFor();
});

test("an embed plays without the later parts", async (t) => {
  const page = await without(t, stage, partsAfter("runs"), "run.html");
  const frame = await frameOf(elements(page));
  await goesOn(frame, (await call(elements(page), "play")).event);
  assert.equal(await isStopped(frame), false, STALE);
});
