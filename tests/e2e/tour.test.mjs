// A short tour of the page. It also runs on the quick build, which has no manual and is not split.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { clock, pick, playUntil } from "./choosers.mjs";
import { anchor, assertQuiet, button, choose, eventually, goesOn, headline, leaders, loaded, moment, open, openScenario, setUp, speed } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

const LOGS = ["raft", "multi-paxos", "zab", "vr", "floodset-log", "ben-or-log", "pbft"];

/** Opens the page for one test, after which the browser must have reported no error. */
async function visit(t, options = { reducedMotion: "reduce" }) {
  const page = await open(stage, options);
  t.after(() => page.context().close());
  t.after(() => assertQuiet(page));
  return page;
}

test("the opening run plays, and another node leads after a crash", async (t) => {
  const page = await visit(t, {});
  await goesOn(page, (await moment(page)).event);
  const [first] = await leaders(page);
  await button(page, "Crash the leader").click();
  await speed(page, "Real time");
  await page.locator(`[id^=node-]:not(#node-${first})`).and(page.getByRole("button", { name: /^n\d+, leader/ })).waitFor();
});

for (const protocol of LOGS) {
  test(`${protocol} runs in each network`, async (t) => {
    const page = await visit(t);
    await pick(page, "protocol", protocol);
    for (const network of [0, 1, 2]) {
      await pick(page, "network", network);
      await speed(page, "Real time");
      const before = await clock(page);
      // FloodSet needs synchrony. In the other networks, its run shows what goes wrong, and may stop there.
      if (protocol === "floodset-log" && network > 0) {
        await button(page, "Play").click();
        await eventually(async () => assert((await clock(page)).ms > before.ms));
      } else {
        await playUntil(page, ({ committed }) => committed > before.committed);
      }
    }
  });
}

test("a lesson opens from its list, and each other place has loaded", async (t) => {
  const page = await visit(t);
  await choose(page, "Lessons");
  await page.locator("[data-lesson]").first().click();
  await page.locator("#next-step").waitFor();
  for (const place of ["Explore", "Build", "Teach"]) {
    await anchor(page.getByRole("banner"), place).click();
    await loaded(page);
    assert.equal(await page.getByRole("alert").count(), 0, place);
  }
  await headline(page, /^Teach with/);
});

test("a search in the worker finds the counterexample of a broken Paxos", async (t) => {
  const page = await visit(t);
  await openScenario(page, "paxos-own-value");
  await choose(page, "Check");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(/^Timeouts/).fill("1");
  await Promise.all([page.waitForEvent("worker"), button(dialog, "Check").click()]);
  await button(dialog, "Show the counterexample").waitFor();
});
