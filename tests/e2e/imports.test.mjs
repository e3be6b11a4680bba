// Pages that import `playground.js` from a host that has only the engine's three files.
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { open, serve, setUp } from "./lib.mjs";
import { DIST } from "./server.mjs";

const FILES = ["playground.js", "consensus-playground.js", "consensus-playground_bg.wasm"];
const WRONG = readFileSync(new URL("../../www/scenarios/bugs/paxos-any-value.json", import.meta.url), "utf8");

test("one page runs and checks with a copy on its own host, and with one on another origin", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "playground-engine-"));
  for (const name of FILES) cpSync(join(DIST, name), join(folder, name));
  const stage = await setUp({ folder, pages: { "/course.html": `<!doctype html><div id="app">A course</div>` } });
  const other = await serve({ folder });
  t.after(() => Promise.all([stage.tearDown(), other.close()]).then(() => rmSync(folder, { recursive: true })));

  const page = await open(stage, { url: `${stage.host.origin}/course.html` });
  const tour = async ([site, scenario]) => {
    const { Run, check } = await import(`${site}playground.js`);
    const run = new Run(scenario);
    run.runToEnd();
    const verdict = await new Promise((done, fail) =>
      check(scenario, { timeouts: 1 }, ({ answer, error }) => (error ? fail(error) : answer && done(answer.verdict))),
    );
    return { hash: run.hash, verdict };
  };
  const own = await page.evaluate(tour, [stage.host.url, WRONG]);
  assert.match(own.verdict, /is violated/);
  assert.deepEqual(await page.evaluate(tour, [other.url, WRONG]), own);
  assert.equal(await page.locator("#app").textContent(), "A course");
});
