// The checker for the JavaScript of other pages: in a worker, and in a frame that may not have one.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { eventually, runCli, open, setUp } from "./lib.mjs";
import { describeVisits, OPENING } from "./shared-page.mjs";

const FRAME = `<!doctype html><html lang="en"><title>a course</title><link rel="icon" href="data:,">
<iframe title="playground" sandbox="allow-scripts" width="800" height="580"
  src="/some/sub-path/?view=embed"></iframe></html>`;
const scenario = (name) => readFileSync(new URL(`../../www/scenarios/${name}.json`, import.meta.url), "utf8");
const RIGHT = scenario("paxos-one-value");
// The link to the whole run: a search from another one begins at its event.
const FILE = fileURLToPath(new URL("../../www/scenarios/paxos-one-value.json", import.meta.url));
const LINK = runCli("link", FILE, "--at-ms", "86400000").trim();
const WRONG = scenario("bugs/paxos-any-value");
const QUESTION = { timeouts: 1, states: 30_000 };

/**
 * Starts a search, calls the methods `orders` on it, and returns all calls of its callback. After "stop" it waits until
 * another search is complete.
 */
function ask(frame, source, question, orders = []) {
  return frame.evaluate(
    async ([source, question, orders]) => {
      const { check } = await import(new URL("playground.js", location.href).href);
      const told = [];
      await new Promise((done) => {
        const search = check(source, question, (what) => {
          told.push(what);
          if (!what.progress) done();
        });
        for (const order of orders) search[order]();
        if (orders.at(-1) === "stop") check(source, question, (what) => what.progress || done());
      });
      return { told, last: told.at(-1) };
    },
    [source, question, orders],
  );
}

const stage = await setUp({ pages: { "/course.html": FRAME } });
after(() => stage.tearDown());

describeVisits("the checker of the JavaScript interface", stage, {}, (visit) => {
  visit("a check in a sandboxed frame, without a worker, has the same answer as in a worker", OPENING, async (page) => {
    const course = await open(stage, { url: `${stage.host.origin}/course.html` });
    await course.frameLocator("iframe").locator("main").first().waitFor();
    const frame = course.frames()[1];
    let workers = 0;
    page.on("worker", () => (workers += 1));
    for (const [source, violated] of [[RIGHT, false], [WRONG, true]]) {
      const { last } = await ask(page, source, QUESTION);
      assert.equal(last.answer.violated !== null, violated, JSON.stringify(last));
      assert.equal(last.answer.link !== undefined, violated);
      assert.ok(last.answer.distinct > 100, JSON.stringify(last.answer));
      assert.deepEqual((await ask(frame, source, QUESTION)).last, last);
    }
    await eventually(() => assert.equal(workers, 2));
    assert.equal(course.workers().length, 0);
    await course.context().close();
  });

  visit("a search can be paused, resumed and stopped, and says in a sentence what is wrong with a question", OPENING, async (page) => {
    const through = await ask(page, RIGHT, QUESTION, ["pause", "resume"]);
    assert.ok(through.last.answer.distinct > 100);
    assert.deepEqual((await ask(page, RIGHT, QUESTION, ["stop"])).told, []);
    const refused = (await ask(page, RIGHT, { speed: 1 })).last;
    assert.match(refused.error, /speed: there is no such field/);
    assert.match((await ask(page, "#v2.nonsense", {})).last.error, /./);
    // An address that ends in a link leads to the same answer as its file.
    assert.deepEqual((await ask(page, ` https://example.org/playground/?view=embed${LINK}`, QUESTION)).last, through.last);
  });
});
