// The Network panel, the chart "How slow is too slow?", and the controls of an embedded run.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { pick } from "./choosers.mjs";
import {
  addressed, assertAccessible, assertQuiet, button, drawn, eventually, headline, moment, open, press, says, setUp, shareMoment,
} from "./lib.mjs";
import { playUntilSays } from "./playing.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const notes = (body) => `<!doctype html><html lang="en"><title>Notes</title><link rel="icon" href="data:,"><body style="margin: 0">${body}`;
const pages = {};
const stage = await setUp({ pages });
after(() => stage.tearDown());

const dial = (page, name) => page.getByRole("slider", { name });
const reads = (slider, text) => eventually(async () => assert.equal(await slider.getAttribute("aria-valuetext"), text));

/** Drags a slider from its left end to a fraction of its length. */
async function drag(page, slider, fraction) {
  await slider.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await slider.boundingBox();
  await page.mouse.move(x + 8, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + 8 + (width - 16) * fraction, y + height / 2, { steps: 4 });
  await page.mouse.up();
}

describeVisits("the network's dials", stage, {}, (visit) => {
  visit("a slow network stalls the log, growing timeouts revive it, and the next failover is slow", OPENING, async (page) => {
    await button(page, "Network").click();
    await drag(page, dial(page, "Delay"), 9 / 13);
    await reads(dial(page, "Delay"), "200 to 600 ms");
    await says(page.locator("#dial-delay-note"), /time before GST/);
    await playUntilSays(page, page.locator(".headline"), /In a copy with .*progress resumed/);
    await button(page, "Let timeouts grow").click();
    await eventually(async () => assert.ok(await page.locator("#dial-growth").isChecked()));
    await playUntilSays(page, page.locator(".of-timeout"), /typical node, now .* s$/);
    await playUntilSays(page, page.locator("#dial-crash[aria-disabled=false]"), /Crash/);
    await page.locator("#dial-crash").click();
    await playUntilSays(page, page.locator("#failover"), /took [\d.]+ s/);
    assert.equal(await page.locator(".earlier-rise").count(), 1);
    await assertAccessible(page);
  });

  visit("a drag or a series of keys is one step of Undo, and the address reproduces the dials", "?protocol=zab#details=network", async (page) => {
    const first = await moment(page);
    await drag(page, dial(page, "Messages lost"), 0.5);
    await dial(page, "Timeout").focus();
    await press(page, "ArrowRight", 3);
    await reads(dial(page, "Timeout"), "600 ms to 1.2 s");
    await drawn(page);
    await addressed(page);
    const [{ hash }, changed] = [new URL(page.url()), await moment(page)];

    await button(page, "Undo: timeout").click();
    await reads(dial(page, "Timeout"), "250 to 500 ms");
    await button(page, "Undo: loss").click();
    await eventually(async () => assert.deepEqual(await moment(page), first));
    await pick(page, "protocol", "floodset-log");
    await reads(dial(page, "Round"), "72 ms");
    await says(page.locator("#dial-loss"), /synchronous model loses no messages/);

    await go(page, hash);
    await reads(dial(page, "Messages lost"), "30 %");
    assert.deepEqual(await moment(page), changed);
  });

  visit("a point of the delay chart opens its run", `${OPENING}#compare=delays`, async (page) => {
    await says(page.locator(".delay-chart[aria-busy=false]"), /virtual time, not the throughput/);
    await assertAccessible(page);
    const name = "Zab with growing timeouts, up to 600 ms";
    const commands = await page.getByRole("button", { name }).textContent();
    assert.equal(await page.locator("g.series").count(), 5);
    await page.getByRole("button", { name: "growing timeouts", exact: true }).click();
    await page.locator("g.series path", { hasText: name }).click();
    await reads(dial(page, "Delay"), "200 to 600 ms");
    assert.match(await page.locator("#scrub").getAttribute("aria-valuetext"), new RegExp(`, ${commands} commands`));
  });

  visit("both snippets of Share name the run, and can give it controls", OPENING, async (page) => {
    await shareMoment(page);
    const snippets = () => page.locator(".copy :is(input, textarea)").evaluateAll((fields) => fields.slice(1).map(({ value }) => value));
    const [plain] = await snippets();
    await page.locator("#embed-controls").check();
    await eventually(async () => assert.match((await snippets())[0], / controls>/));
    const [element, frame] = await snippets();

    for (const [snippet, width] of [[plain, 700], [element, 390], [frame, 700]]) {
      const path = `/notes-${Object.keys(pages).length}.html`;
      pages[path] = notes(snippet);
      const reader = await open(stage, { url: stage.host.origin + path, reducedMotion: "reduce", viewport: { width, height: 700 } });
      const inside = reader.frameLocator("iframe:visible");
      await says(inside.locator("[data-event] :is(.run, .run-caption)"), /^Raft.* partially synchronous/);
      assert.equal(await inside.locator("#dials").count(), snippet === plain ? 0 : 1);
      if (snippet === element) {
        await inside.locator("#protocol").click();
        await inside.locator("#protocol-zab").click();
        await button(inside, "Network").click();
        await eventually(async () => assert.ok((await dial(inside, "Messages lost").boundingBox()).y < 640));
        await dial(inside, "Timeout").press("ArrowRight");
        await reads(dial(inside, "Timeout"), "300 to 600 ms");
      }
      // These notes share the playground's origin, so Chromium warns that the frame is not sandboxed, as Share does.
      assert.deepEqual(reader.complaints.filter((complaint) => !complaint.includes("can escape its sandboxing")), []);
      await reader.context().close();
    }
  });
});

test("on a phone, the sheet leaves all logs in view, and a dial follows a finger", async () => {
  const page = await open(stage, { reducedMotion: "reduce", viewport: { width: 390, height: 700 }, hasTouch: true });
  await button(page, "Network").tap();
  await dial(page, "Messages lost").tap();
  await reads(dial(page, "Messages lost"), "30 %");
  await dial(page, "Delay").tap({ position: { x: 350, y: 12 } });
  await headline(page, /unstable/);
  await eventually(async () => {
    const [first, last, sheet] = await Promise.all(["#node-0", "#node-4", ".details"].map((selector) => page.locator(selector).boundingBox()));
    assert.ok(first.y >= 0 && last.y + last.height <= sheet.y, JSON.stringify([first, last, sheet]));
  });
  assertQuiet(page);
  await page.context().close();
});
