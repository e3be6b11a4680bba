// The FLP scheduler needs milliseconds per event, so the page plans between frames.
import assert from "node:assert/strict";
import { after } from "node:test";
import * as lib from "./lib.mjs";
import { describeVisits, OPENING } from "./shared-page.mjs";

const { button, moment, says } = lib;

const stage = await lib.setUp();
after(() => stage.tearDown());

const scenario = (opens_at_ms) =>
  JSON.stringify({
    version: 1,
    protocol: "multi-paxos",
    nodes: 5,
    network: { model: "asynchronous", scheduler: "adversary" },
    clients: { count: 2, operations: 100 },
    opens_at_ms,
    stop: { at_ms: 600_000 },
  });

describeVisits("planning between frames", stage, {}, (visit) => {
  visit("planning shows its progress, and can be cancelled", OPENING, async (page) => {
    const original = await moment(page);
    await lib.openFile(page, scenario(500_000));
    const progress = page.locator(".planning");
    await says(progress, /Simulating the run: event [\d,]{3}/);
    await button(progress, "Cancel").click();
    await progress.waitFor({ state: "detached" });
    await lib.choose(page, "Playground");
    assert.deepEqual(await moment(page), original);
  });

  visit("a run that is planned between frames is that of the command line, also after Next and a reload", OPENING, async (page) => {
    await lib.openFile(page, scenario(100));
    await lib.node(page, 0).waitFor();
    const opened = await moment(page);
    await page.locator("#next-beat").click();
    await lib.goesOn(page, opened.event);
    await lib.addressed(page);
    const { event, hash } = await moment(page);
    const title = await lib.headline(page, /./);
    assert.equal(JSON.parse(lib.runCli("run", page.url(), "--brief")).trace_hash, hash);
    await page.reload();
    await lib.reaches(page, event);
    await page.getByRole("heading", { name: title }).waitFor();
  });
});
