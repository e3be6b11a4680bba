// Runs side by side. What the lanes contain is tested natively, in `tests/integration/presentation/lanes.rs`.
import assert from "node:assert/strict";
import { after } from "node:test";
import { actions, button, drawn, eventually, headline, press, says, setUp } from "./lib.mjs";
import { recordCanvasTexts, textFaults } from "./text-faults.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 700 };

const names = (page) => page.locator(".lane-head h2").allInnerTexts();
const hashes = (page) => page.locator(".run-lane").evaluateAll((lanes) => lanes.map((lane) => lane.dataset.hash));
const goTo = (page, ms) => page.locator("#scrub").fill(String(ms)).then(() => drawn(page));
const equals = (read, expected) => eventually(async () => assert.deepEqual(await read(), expected));

describeVisits("lanes", stage, { viewport: LAPTOP, first: recordCanvasTexts }, (visit) => {
  visit("an old link to a comparison opens as lanes, and offers its other protocols", "?protocol=zab#compare=protocols&fault=partition", async (page) => {
    await equals(() => names(page), ["Zab", "Raft", "Multi-Paxos", "Viewstamped Replication"]);
    await says(page.locator(".notice"), /PBFT/);
    await page.waitForURL(({ hash }) => !hash.includes("compare"));
  });

  visit("a crash in one lane hits every leader, and Undo, Share, a lane's menu and the back button work", OPENING, async (page) => {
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
    const [{ hash }, shared] = [new URL(await page.getByLabel("Link").inputValue()), await hashes(page)];
    await go(page, OPENING);
    await go(page, hash);
    await equals(() => hashes(page), shared);

    await button(page, "Zab, asynchronous").click();
    await button(page, "Open it alone").click();
    await page.locator(`.page[data-protocol=zab][data-hash="${shared[2]}"]`).waitFor();
    await page.goBack();
    await equals(() => hashes(page), shared);
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await page.locator(".printed svg").getByText(/^Zab, asynchronous: \d+ committed$/).waitFor({ state: "attached" });
    await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  });

  for (const id of ["logs", "orders", "slow", "rule", "networks"]) {
    visit(`the example ${id} fits a laptop and a phone`, `?lanes=${id}`, async (page) => {
      await page.locator(".lanes").waitFor();
      for (const ms of id === "networks" ? [2400, 4800] : [1400, 2400]) {
        await goTo(page, ms);
        // A step beyond its end makes the timeline longer.
        await press(page, ".");
        for (const viewport of [LAPTOP, PHONE]) {
          await page.setViewportSize(viewport);
          await drawn(page);
          assert.deepEqual(await page.evaluate(textFaults, { smallest: 11, fixed: id !== "logs" }), [], `at ${ms} ms and ${viewport.width} px`);
          if (ms !== 4800) continue;
          const ends = await page.locator(".run-lane .line").evaluateAll((lines) => lines.map((line) => line.getBoundingClientRect().x));
          assert(ends[0] > ends[1] && ends[1] > ends[2], `the log that has committed more is longer: ${ends}`);
        }
      }
    });
  }

  visit("a lesson asks about lanes, and keeps them and its verdict after a reload", "?lesson=three-networks&step=2", async (page) => {
    await button(page, "It never commits").click();
    for (const next of [() => page.reload(), () => {}]) {
      await headline(page, /^Right\.$/);
      await equals(() => page.locator(".lane-count").allInnerTexts(), ["2 committed", "2 committed", "1 committed"]);
      await next();
    }
  });
});
