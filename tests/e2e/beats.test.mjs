// A visitor follows a run beat by beat, with the buttons and with the keys.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fastForward } from "./clock.mjs";
import * as lib from "./lib.mjs";
import { skipUntil } from "./playing.mjs";
import { setUpPages } from "./shared-page.mjs";

const { assertAccessible, assertQuiet, button, headline, moment, press, record, says } = lib;

const { visit } = setUpPages();

const title = (page) => page.locator("h1").innerText();
const comesToRest = (page) => skipUntil(page, async () => assert(await page.locator("#play[aria-label=Play]").isVisible()));

/** Presses a key until the title matches, and returns the titles and moments on the way, the present ones first. */
async function walk(page, key, pattern) {
  const way = [];
  for (;;) {
    way.push({ title: await title(page), ...(await moment(page)) });
    if (pattern.test(way.at(-1).title)) return way;
    assert(way.length < 40, JSON.stringify(way));
    await press(page, key);
  }
}

test("after a crash, Next tells the election until the log grows, and Back returns the same way", async (t) => {
  const page = await visit(t);
  await button(page, "Crash the leader").click();
  await headline(page, /^n\d has crashed/);
  await button(page, "Next beat").click();
  await lib.drawn(page);
  const way = await walk(page, "ArrowRight", /^n\d commits/);
  const told = way.map((beat) => beat.title).join(" ");
  assert.match(told, /times out\. .*asks for votes\. .*votes? for n\d\. .*leads\. .*commits/);
  await says(page.getByRole("list", { name: "Key moments so far" }), /leads/);
  await says(page.getByRole("log").getByRole("paragraph").last(), /^n\d commits .* A quorum has stored/);
  await assertAccessible(page);
  assert.deepEqual((await walk(page, "ArrowLeft", /has crashed/)).slice(0, -1).reverse(), way);
  assertQuiet(page);
});

test("Next plays the events on its way, and then rests", async (t) => {
  const page = await visit(t, { reducedMotion: "no-preference" });
  await lib.openScenario(page, "vr-view-change");
  while (!/^n0 has crashed/.test(await title(page))) {
    await press(page, "ArrowRight");
    await comesToRest(page);
  }
  const [crash, shown] = [await moment(page), await record(page)];
  await button(page, "Next beat").click();
  await comesToRest(page);
  const timeout = await shown(({ title }) => /times out/.test(title));
  assert(timeout.event > crash.event);
  assert.equal((await moment(page)).event, timeout.event);
  await press(page, ".");
  assert.equal((await moment(page)).event, timeout.event + 1);
  assert.doesNotMatch(await title(page), /times out/);
  assertQuiet(page);
});

test("the election tells itself after a crash of the leader", async (t) => {
  const page = await visit(t);
  await button(page, "Crash the leader").click();
  const shown = await record(page);
  await button(page, "Play").click();
  const beats = [];
  for (const pattern of [/times out/, /asks for/, /votes? for n\d/]) {
    beats.push(await fastForward(page, shown(({ title }) => pattern.test(title))));
  }
  assert.deepEqual(beats, beats.toSorted((a, b) => a.frame - b.frame));
  assertQuiet(page);
});
