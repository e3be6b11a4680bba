// Where the keyboard focus goes, and what a reload keeps.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import {
  assertAccessible, assertQuiet, button, details, drawn, eventually, headline, moment, node, nodes, open, press, says, setUp,
} from "./lib.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

/** @import { Locator } from "playwright-core" */

const TASK = "?lesson=why-consensus&step=3";

const stage = await setUp();
after(() => stage.tearDown());

/**
 * Waits until an element has the focus.
 * @param {Locator} locator
 */
const hasFocus = (locator) =>
  eventually(async () => {
    const focused = await locator.page().evaluate(() => document.activeElement?.outerHTML.slice(0, 200));
    assert.equal(await locator.and(locator.page().locator(":focus")).count(), 1, focused);
  });

/**
 * Activates a control with the keyboard.
 * @param {Locator} locator
 */
async function enter(locator) {
  await locator.focus();
  await press(locator.page(), "Enter");
}

/**
 * Asserts that one press of Tab leads to a control.
 * @param {Locator} locator
 */
async function tabTo(locator) {
  await locator.waitFor();
  await press(locator.page(), "Tab");
  await hasFocus(locator);
}

/** @param {import("playwright-core").Page} page */
async function doLessonByKeyboard(page) {
  await enter(button(page, "Both"));
  await hasFocus(button(page, "Next"));
  await press(page, "Enter");
  await tabTo(button(page, "Ann"));
  await press(page, "Enter");
  await hasFocus(button(page, "Next"));
  await press(page, "Enter");
  await headline(page, /^Your turn/);
  await tabTo(node(page, 0));
  await press(page, "Enter");
  await tabTo(button(page, "Crash it"));
  await press(page, "Enter");
  const heard = page.locator("#announcements");
  for (const [message, result] of /** @type {const} */ ([
    [/^Deliver AppendEntries .* to n1/, /n1 .*“Bob”/],
    [/^Deliver AppendEntriesResponse .* to n2/, /commit/],
  ])) {
    await hasFocus(button(page, message));
    await press(page, "Enter");
    await eventually(async () => assert.match((await heard.textContent()) ?? "", result));
  }
  await hasFocus(button(page, "Next"));
}

describeVisits("the focus and a reload", stage, {}, (visit) => {
  visit("each action of a lesson is at or next to the focus", "?lesson=why-consensus", doLessonByKeyboard);

  visit("a menu or a panel takes the focus under its name, and gives it back when it closes", OPENING, async (page) => {
    await enter(node(page, 0));
    await hasFocus(page.getByRole("dialog", { name: "n0", exact: true }));
    await assertAccessible(page);
    await tabTo(button(page, "Crash it"));
    await press(page, "Enter");
    await hasFocus(node(page, 0));
    await press(page, "Enter");
    await tabTo(button(page, "Restart it"));
    await press(page, "Escape");
    await hasFocus(node(page, 0));
    await press(page, "Enter");
    await enter(button(page, "Look inside"));
    await hasFocus(page.getByRole("region", { name: "n0", exact: true }));
    await press(page, "Escape");
    await hasFocus(node(page, 0));

    await enter(button(page, "Algorithm"));
    await hasFocus(details(page).getByRole("region").first());
    await enter(button(details(page), "Close"));
    await hasFocus(button(page, "Algorithm"));
  });

  visit("a reload keeps the progress of a task, and its address alone opens the task afresh", TASK, async (page) => {
    await enter(node(page, 0));
    await enter(button(page, "Crash it"));
    await enter(button(page, "Give me a hint"));
    await enter(button(page, /^Deliver AppendEntries .* to n1/));
    const left = await moment(page);
    await drawn(page, 30);
    await page.reload();
    await nodes(page, /^n0, crashed/).waitFor();
    assert.deepEqual(await moment(page), left);
    assert.equal(await page.locator(".tasks .done").count(), 1);
    assert.equal(await page.locator(".hints li").count(), 1);
    await button(page, "Let all arrive").click();
    await says(page.locator(".lead"), /^Two of three nodes, a majority, were enough/);

    await go(page, "?lesson=why-consensus&step=2");
    await headline(page, /^Who gets the seat now/);
    await page.goto(stage.host.url + TASK);
    await headline(page, /^Your turn/);
    assert.equal(await nodes(page, /crashed/).count(), 0);
  });

  visit("a reload keeps the beat, and Next goes on from it", OPENING, async (page) => {
    const shown = () => page.locator(".headline > :is(h1, .lead), .trail").allInnerTexts();
    const goToBeat = async () => {
      await button(page, "Crash the leader").click();
      await press(page, "ArrowRight", 3);
      await drawn(page, 30);
    };
    await goToBeat();
    const beat = await shown();
    await press(page, "ArrowRight");
    const next = await shown();
    assert.notDeepEqual(next, beat);

    await go(page, OPENING);
    await goToBeat();
    await page.reload();
    await page.locator("[data-event]").waitFor();
    await drawn(page);
    assert.deepEqual(await shown(), beat);
    await press(page, "ArrowRight");
    assert.deepEqual(await shown(), next);
  });
});

test("each action of a lesson is at or next to the focus, also with motion", async (t) => {
  const page = await open(stage, { address: "?lesson=why-consensus" });
  t.after(() => page.context().close());
  await doLessonByKeyboard(page);
  assertQuiet(page);
});

test("a reload keeps a jump that was just made", async (t) => {
  const page = await open(stage, { reducedMotion: "reduce" });
  t.after(() => page.context().close());
  await drawn(page, 30);
  // The reload comes before any timer with a delay.
  await page.evaluate(() => {
    const start = window.setTimeout;
    Object.assign(window, { setTimeout: (/** @type {() => void} */ run, ms = 0) => (ms > 0 ? 0 : start(run, 0)) });
  });
  await press(page, "Home");
  const jumped = await moment(page);
  await page.reload();
  assert.deepEqual(await moment(page), jumped);
});
