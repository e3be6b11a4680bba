// Where the keyboard focus goes, and what a reload keeps.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, assertQuiet, button, details, drawn, eventually, headline, moment, node, nodes, open, press, says, setUp } from "./lib.mjs";

/** @import { Locator, Page } from "playwright-core" */

const TASK = "?lesson=why-consensus&step=3";

/** @type {Awaited<ReturnType<typeof setUp>>} */
let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

/**
 * Opens the page for the time of a test.
 * @param {import("node:test").TestContext} t
 * @param {object} options
 */
async function visit(t, options) {
  const page = await open(stage, { reducedMotion: "reduce", ...options });
  t.after(() => page.context().close());
  return page;
}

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

for (const reducedMotion of ["reduce", "no-preference"]) {
  test(`each action of a lesson is at or next to the focus (motion: ${reducedMotion})`, async (t) => {
    const page = await visit(t, { address: "?lesson=why-consensus", reducedMotion });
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
    assertQuiet(page);
  });
}

test("a menu or a panel takes the focus under its name, and gives it back when it closes", async (t) => {
  const page = await visit(t, {});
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
  assertQuiet(page);
});

test("a reload keeps the progress of a task, and its address alone opens the task afresh", async (t) => {
  const page = await visit(t, { address: TASK });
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

  await page.goto(stage.host.url + "?lesson=why-consensus&step=2");
  await headline(page, /^Who gets the seat now/);
  await page.goto(stage.host.url + TASK);
  await headline(page, /^Your turn/);
  assert.equal(await nodes(page, /crashed/).count(), 0);
  assertQuiet(page);
});

test("a reload keeps a jump that was just made", async (t) => {
  const page = await visit(t, {});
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

test("a reload keeps the beat, and Next goes on from it", async (t) => {
  const [page, other] = [await visit(t, {}), await visit(t, {})];
  const shown = (/** @type {Page} */ own) => own.locator(".headline > :is(h1, .lead), .trail").allInnerTexts();
  for (const own of [page, other]) {
    await button(own, "Crash the leader").click();
    await press(own, "ArrowRight", 3);
    await drawn(own, 30);
  }
  await page.reload();
  await page.locator("[data-event]").waitFor();
  await drawn(page);
  assert.deepEqual(await shown(page), await shown(other));
  for (const own of [page, other]) await press(own, "ArrowRight");
  assert.deepEqual(await shown(page), await shown(other));
  assertQuiet(page);
});
