// Runs side by side. What the lanes contain is tested natively, in `tests/integration/presentation/lanes.rs`.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { actions, assertQuiet, button, drawn, eventually, headline, loaded, open, press, says, setUp } from "./lib.mjs";
import { recordCanvasTexts, textFaults } from "./text-faults.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

async function openPaused(t, options) {
  const page = await open(stage, { reducedMotion: "reduce", first: recordCanvasTexts, ...options });
  t.after(() => page.context().close());
  return page;
}

const names = (page) => page.locator(".lane-head h2").allInnerTexts();
const hashes = (page) => page.locator(".run-lane").evaluateAll((lanes) => lanes.map((lane) => lane.dataset.hash));
const goTo = (page, ms) => page.locator("#scrub").fill(String(ms)).then(() => drawn(page));
const equals = (read, expected) => eventually(async () => assert.deepEqual(await read(), expected));

test("a crash in one lane hits every leader, and Undo, Share, a lane's menu and the back button work", async (t) => {
  const page = await openPaused(t, { viewport: { width: 1280, height: 720 } });
  await page.locator("#network").click();
  await button(page, "all three networks").click();
  await equals(() => names(page), ["Synchronous", "Partially synchronous", "Asynchronous"]);
  const unchanged = await hashes(page);
  await page.locator(".run-lane").nth(1).locator(".leads .node").click();
  await actions(page).getByRole("button", { name: /^Crash/ }).click();
  await equals(() => page.locator(".run-lane:has(.down):not(:has(.leads))").count(), 3);
  await says(page.locator("#announcements"), /Partially synchronous: \d+ committed\. .*crash/);
  await button(page, "Undo").click();
  await equals(() => hashes(page), unchanged);

  await button(page, "Cut off the leader").click();
  await button(page, "Asynchronous").click();
  await page.locator("#lane-protocol").selectOption({ label: "Zab" });
  await page.keyboard.press("Escape");
  await goTo(page, 2000);
  await button(page, "Share").click();
  const other = await openPaused(t, { address: new URL(await page.getByLabel("Link").inputValue()).hash });
  const shared = await hashes(page);
  await equals(() => hashes(other), shared);

  await button(other, "Zab, asynchronous").click();
  await button(other, "Open it alone").click();
  await other.locator(`.page[data-protocol=zab][data-hash="${shared[2]}"]`).waitFor();
  await other.goBack();
  await equals(() => hashes(other), shared);
  await other.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await other.locator(".printed svg").getByText(/^Zab, asynchronous: \d+ committed$/).waitFor({ state: "attached" });
  [page, other].forEach(assertQuiet);
});

test("an old link to a comparison opens as lanes, and offers its other protocols", async (t) => {
  const page = await openPaused(t, { address: "?protocol=zab#compare=protocols&fault=partition" });
  await equals(() => names(page), ["Zab", "Raft", "Multi-Paxos", "Viewstamped Replication"]);
  await says(page.locator(".notice"), /PBFT/);
  await page.waitForURL(({ hash }) => !hash.includes("compare"));
});

test("each example fits a laptop and a phone, and the longer log has committed more", async (t) => {
  for (const viewport of [{ width: 1280, height: 720 }, { width: 390, height: 700 }]) {
    const page = await openPaused(t, { viewport });
    await loaded(page);
    for (const id of ["logs", "orders", "slow", "rule", "networks"]) {
      await page.goto(`${stage.host.url}?lanes=${id}`);
      await page.locator(".lanes").waitFor();
      for (const ms of id === "networks" ? [2400, 4800] : [1400, 2400]) {
        await goTo(page, ms);
        // A step beyond its end makes the timeline longer.
        await press(page, ".");
        assert.deepEqual(await page.evaluate(textFaults, { smallest: 11, fixed: id !== "logs" }), [], `${id} at ${ms} ms`);
      }
    }
    const ends = await page.locator(".run-lane .line").evaluateAll((lines) => lines.map((line) => line.getBoundingClientRect().x));
    assert(ends[0] > ends[1] && ends[1] > ends[2], String(ends));
    assertQuiet(page);
  }
});

test("a lesson asks about lanes, and keeps them and its verdict after a reload", async (t) => {
  const page = await openPaused(t, { address: "?lesson=three-networks&step=2" });
  await button(page, "It never commits").click();
  for (const next of [() => page.reload(), () => {}]) {
    await headline(page, /^Right\.$/);
    await equals(() => page.locator(".lane-count").allInnerTexts(), ["2 committed", "2 committed", "1 committed"]);
    await next();
  }
  assertQuiet(page);
});
