// Where the visitor is the network, tasks can be done in the picture alone: with a finger on a phone, or with keys.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { assertAccessible, assertQuiet, button, choose, details, drawn, headline, node, open, press, setUp, until } from "./lib.mjs";
import { textFaults } from "./text-faults.mjs";
import { describeVisits } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
const LESSON = "?lesson=the-answer-came-first&step=3";

const inbox = (page, to) => page.locator(`.lane:has(#node-${to})`);
const delivered = (page, to) => inbox(page, to).locator(".list .name").allInnerTexts();

/** Taps the card of a message. If it is one of many, their count is tapped first. */
async function deliver(page, { kind = "", from, to, skip = 0 }) {
  const name = new RegExp(`^Deliver ${kind}\\b.* from n${from} to n${to}`);
  await inbox(page, to).locator(".inbox button").first().waitFor();
  await drawn(page);
  const isOpen = (await inbox(page, to).locator(".tray").count()) > 0;
  const folded = !isOpen && (await button(inbox(page, to), name).count()) <= skip;
  if (folded) await inbox(page, to).locator(".letters").tap();
  const card = button(inbox(page, to).locator(folded || isOpen ? ".tray" : ".inbox"), name).nth(skip);
  const { width, height } = await card.boundingBox();
  assert(Math.min(width, height) >= 44, `${width} by ${height} px`);
  assert.deepEqual(await page.evaluate(textFaults, { smallest: 13.5 }), []);
  const before = await page.locator(".page").getAttribute("data-event");
  await card.tap();
  await until(page, (before) => document.querySelector(".page").dataset.event !== before, before);
  await drawn(page);
}

/** Delivers messages until none is left. A script clicks all but the first, because a finger would only repeat that tap. */
async function deliverAll(page) {
  const left = page.locator(".inbox .letter");
  if ((await left.count()) === 0) return;
  const [, from, to] = (await left.first().getAttribute("title")).match(/from n(\d) to n(\d)/);
  await deliver(page, { from, to });
  while ((await left.count()) > 0) {
    const before = await page.locator(".page").getAttribute("data-event");
    // The next card moves under the finger, so the browser counts a quick tap on it as a double click.
    await left.first().dispatchEvent("click", { detail: 2 });
    await until(page, (before) => document.querySelector(".page").dataset.event !== before, before);
  }
}

describeVisits("with a finger", stage, PHONE, (visit) => {
  visit("the first lesson is done with three taps", LESSON, async (page) => {
    await inbox(page, 3).locator(".letter").nth(2).waitFor();
    await assertAccessible(page);
    for (const from of [2, 1, 0]) await deliver(page, { kind: "Data", from, to: 3 });
    assert.deepEqual(await delivered(page, 3), ["OK", "4", "2+2?"]);
    assert.equal(await page.locator(".tasks .done").count(), 2);
  });

  for (const id of ["two-nodes-two-orders", "second-message-first", "red-first-blue-chosen"]) {
    visit(`the challenge ${id} is solved in the picture alone`, `?challenge=${id}`, async (page) => {
      const { solution } = JSON.parse(readFileSync(new URL(`../../www/challenges/${id}.json`, import.meta.url), "utf8"));
      for (const step of solution) {
        if (step.do === "deliver") await deliver(page, step.match);
        if (step.do === "settle") await deliverAll(page);
      }
      await headline(page, /Solved/);
      assert.equal(await details(page).count(), 0);
    });
  }

  for (const viewport of [PHONE.viewport, { width: 800, height: 580 }, { width: 1000, height: 700 }]) {
    visit(`at ${viewport.width} px, details never cover the rows, and an empty list of messages closes`, { address: LESSON, viewport }, async (page) => {
      await inbox(page, 3).locator(".letter").first().waitFor();
      await choose(page, "Messages in flight");
      await until(page, () => {
        const [rows, panel] = [".board", ".details"].map((it) => document.querySelector(it)?.getBoundingClientRect());
        return panel && rows.top >= -1 && (rows.bottom <= panel.top || rows.right <= panel.left);
      });
      for (let left = 3; left > 0; left -= 1) {
        await button(details(page), /^Deliver it now/).nth(left - 1).click();
      }
      await details(page).waitFor({ state: "detached" });
    });
  }
});

test("keys deliver and drop messages, and the focus stays in the row", async () => {
  const page = await open(stage, { reducedMotion: "reduce", address: LESSON });
  const focused = () => page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.title);
  await inbox(page, 3).locator(".letter").nth(2).waitFor();
  await node(page, 3).focus();
  await press(page, "Tab");
  assert.equal(await focused(), "Deliver Data “2+2?” from n0 to n3");
  await press(page, "Enter");
  // After this delivery, the task cannot be done any more.
  assert.equal(await page.locator(":focus").innerText(), "Try again");
  await node(page, 3).focus();
  await press(page, "Tab");
  assert.equal(await focused(), "Deliver Data “4” from n1 to n3");
  await press(page, "Tab", 2);
  await press(page, "Enter");
  await assertAccessible(page);
  await press(page, "Tab");
  assert.equal(await focused(), "Drop it: Data n1 → n3");
  await press(page, "Enter");
  await press(page, "Escape");
  assert.equal(await page.locator(".tray").count(), 0);
  await press(page, "Tab");
  await press(page, "Space");
  assert.deepEqual(await delivered(page, 3), ["2+2?", "OK"]);
  assert.match(await focused(), /^n3/);
  assertQuiet(page);
  await page.context().close();
});
