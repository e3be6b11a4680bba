// The lines that name the messages on the stage, and the stage at a high speed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fastForward } from "./clock.mjs";
import { sample } from "./effort.mjs";
import { actOn, assertAccessible, assertQuiet, button, drawn, eventually, goesOn, runCli, inspect, moment, says, speed } from "./lib.mjs";
import { setUpPages } from "./shared-page.mjs";

const { visit } = setUpPages();

const PHONE = { width: 390, height: 844 };

test("each protocol names its messages in a fixed place on a phone, with Details", async (t) => {
  for (const { id, messages } of sample(JSON.parse(runCli("list")).protocols)) {
    const page = await visit(t, { address: `?protocol=${id}`, viewport: PHONE, reducedMotion: "no-preference" });
    await page.evaluate(() => (window.widths = []));
    await page.locator("#show-details").dispatchEvent("click");
    const shown = await page.waitForFunction(() => {
      const wave = document.querySelector(".wave");
      if (!wave?.textContent.includes("→")) return null;
      const [lines, text] = [wave.closest(".waves"), wave.lastElementChild].map((element) => element.getBoundingClientRect());
      // The text is fitted to a new width once that width has been measured, which takes the following frames.
      window.widths = [lines.width, ...window.widths].slice(0, 4);
      if (window.widths.length < 4 || new Set(window.widths).size > 1) return null;
      return { name: wave.querySelector("b").textContent, isInside: text.right <= lines.right + 1, top: lines.top };
    });
    const { name, isInside, top } = await shown.jsonValue();
    assert(messages.includes(name), `${id}: ${name}`);
    assert(isInside && top < PHONE.height - 128, `${id}: the lines begin at ${top} px`);
    assertQuiet(page);
  }
});

test("pointing at a message shows all its fields, and moves nothing", async (t) => {
  const page = await visit(t, { address: "?protocol=paxos" });
  await button(page, "Next beat").click();
  await says(page.locator(".waves"), /Prepare n0 → all · ballot 5/);
  await assertAccessible(page);
  const board = await page.locator(".board").boundingBox();
  const [from, to] = await Promise.all(["#node-0", "#node-1"].map((id) => page.locator(id).boundingBox()));
  const pointed = page.locator(".wave.pointed");
  await eventually(async () => {
    await page.mouse.move((from.x + to.x + to.width) / 2, (from.y + to.y + to.height) / 2);
    await drawn(page);
    assert.equal(await pointed.count(), 1);
  });
  await says(pointed, /^Prepare n0 → n\d · bal = 5$/);
  assert.deepEqual(await page.locator(".board").boundingBox(), board);
  await page.mouse.move(0, 0);
  await says(page.locator(".waves"), /Prepare n0 → all · ballot 5/);
  assertQuiet(page);
});

test("on a phone, the headline is in sight again after the panel of a node was closed", async (t) => {
  const page = await visit(t, { address: "?protocol=lamport", viewport: PHONE });
  await inspect(page, 1);
  await page.waitForFunction(() => scrollY > 0);
  await page.locator("#close-details").click();
  await actOn(page, 1, "Crash it");
  await says(page.locator("h1"), /^n1 has crashed/);
  await page.waitForFunction(() => scrollY === 0);
  assertQuiet(page);
});

/** Watches some frames. Returns how far any entry was from its column, px, and whether any was animated. */
const watchEntries = (page, frames) =>
  page.evaluate(async (frames) => {
    const seen = { offset: 0, isAnimated: false };
    for (let frame = 0; frame < frames; frame += 1) {
      await new Promise(requestAnimationFrame);
      for (const cell of document.querySelectorAll(".rows .cell")) {
        const { left, width } = cell.getBoundingClientRect();
        const column = cell.parentElement.getBoundingClientRect().left + cell.offsetLeft + cell.offsetWidth / 2;
        seen.offset = Math.max(seen.offset, Math.abs(left + width / 2 - column));
        seen.isAnimated ||= cell.getAnimations().length > 0;
      }
    }
    return seen;
  }, frames);

test("an entry appears in its column, and at a high speed without an animation", async (t) => {
  const page = await visit(t, { address: "?protocol=zab", reducedMotion: "no-preference" });
  await speed(page, "10 times slower");
  let seen;
  do {
    seen = await watchEntries(page, 30);
    assert(seen.offset < 2, `an entry is ${seen.offset} px from its column`);
  } while (!seen.isAnimated);
  await speed(page, "Real time");
  await fastForward(page, goesOn(page, (await moment(page)).event + 500));
  assert.deepEqual((await watchEntries(page, 30)).isAnimated, false);
  assertQuiet(page);
});
