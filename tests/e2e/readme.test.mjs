// The README's example works as it says, on the command line and in a page.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { assertQuiet, goesOn, runCli, open, setUp } from "./lib.mjs";
import { call, elements, frameOf } from "./notes.mjs";

const README = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
const [, SCENARIO] = README.match(/```json(.*?)```/s);
const [, EMBED] = README.match(/```html(.*?)```/s);

test("the README's scenario gives the result that its comment states", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "readme-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "crash.json");
  writeFileSync(file, SCENARIO);
  const commands = [...README.matchAll(/^consensus (\w+) crash\.json ([^#]*?) +# (.*)/gm)];
  const [run, storm] = commands.map(([, name, options, comment]) => ({ output: runCli(name, file, ...options.split(" ")), comment }));
  const { leaders, properties } = JSON.parse(run.output);
  const holding = Object.values(properties).filter((verdict) => verdict === "holds");
  assert.deepEqual(Object.values(properties), holding);
  assert.equal(run.comment, `n${leaders.last.node} takes over, and all ${holding.length} properties hold`);
  assert.match(storm.output, /^\| Raft .*\n\| Zab /m);
});

test("the README's two lines embed that scenario", async (t) => {
  const pages = { "/notes.html": `<!doctype html><link rel="icon" href="data:,">${EMBED}`, "/crash.json": SCENARIO };
  const headers = (path) => (path === "/crash.json" ? { "Content-Type": "application/json" } : {});
  const stage = await setUp({ base: "/playground/", pages, headers });
  t.after(stage.tearDown);
  const page = await open(stage, { url: `${stage.host.origin}/notes.html` });
  const frame = await frameOf(elements(page));
  await goesOn(frame, (await call(elements(page), "play")).event);
  assertQuiet(page);
});
