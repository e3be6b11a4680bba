// Verdicts on the page: the histories of other systems, a search that is inconclusive, and the bounds of a claim.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { assertQuiet, button, cancelAtProgress, choose, headline, open, openScenario, refused, says, setUp } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const sample = (name) => read(`engine/tests/testdata/histories/${name}`);
const chooser = (page) => page.locator(".headline input[type=file]");
const openHistory = (page, name, text = sample(name)) =>
  chooser(page).setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

async function clients() {
  const page = await open(stage, { reducedMotion: "reduce" });
  await choose(page, "Clients");
  return page;
}

test("a history of another tool is judged, and its conflict names lines and processes", async () => {
  const page = await clients();
  assert.match(await chooser(page).getAttribute("accept"), /\.edn,.*\.log/);
  await openHistory(page, "logger.log");
  await headline(page, /^Process 0 read 10 after process 1 had replaced 10 with 20\./);
  await says(page.locator(".lead"), /Line 8: process 0 read 10, but process 1 replaced 10 with 20 \(line 4\)/);
  await openHistory(page, "lone-conflict.jsonl");
  await says(page.locator(".lead"), /^Line 2: process 5 read 12, which nobody had written\.$/);
  await openHistory(page, "slow.jsonl");
  await says(page.locator(".lead"), /Line 402: process 999 read null/);
  await openHistory(page, "keys.edn");
  await says(page.locator(".lead"), /^The history is linearizable/);
  await openHistory(page, "notes.txt", "hello");
  await refused(page, /^This file cannot be read as a history: line 1/);
  assertQuiet(page);
});

test("a long search shows its progress and can be cancelled", async () => {
  // Two swaps of one value cannot both succeed, but only a search through all earlier orders shows that.
  const entry = (process, type, f, value) => JSON.stringify({ process, type, f, value });
  const writes = ["invoke", "ok"].map((type) => entry(900, type, "write", 7));
  const swaps = ["invoke", "ok"].flatMap((type) => [901, 902].map((process) => entry(process, type, "cas", [7, process])));
  const reads = [0, 1, 2, 3, 4].flatMap((value) => ["invoke", "ok"].map((type) => entry(903, type, "read", value)));
  const hard = [...sample("slow.jsonl").split("\n").slice(0, 400), ...writes, ...swaps, ...reads].join("\n");
  const page = await clients();
  const cancelled = await cancelAtProgress(page);
  await openHistory(page, "hard.jsonl", hard);
  assert.match(await cancelled(), /at operation \d+ of 208/);
  await page.locator("#judging").waitFor({ state: "detached" });
  await openHistory(page, "maps.edn");
  await says(page.locator(".run").first(), /^A history of four operations/);
  assertQuiet(page);
});

test("a check that reaches its bound is inconclusive", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await openScenario(page, "raft-split-brain");
  await choose(page, "Check");
  await page.getByLabel("States at most").fill("200");
  await page.locator("#check-start").click();
  await says(page.locator("#check-verdict"), /^Inconclusive: the bound on states was reached/);
  await says(page.locator("#check-limits"), /may hold a counterexample/);
  assertQuiet(page);
});

test("a claim that is met shows the bounds of its search", async () => {
  const id = "two-orders-through-a-sequencer";
  const page = await open(stage, { reducedMotion: "reduce", address: `?challenge=${id}` });
  await button(page, "Claim that it cannot be done").click();
  await button(page, JSON.parse(read(`www/challenges/${id}.json`)).why[0].text).click();
  await says(page.locator("#claim-bounds"), /no counterexample within its bounds \(crashes: 0 · /);
  assertQuiet(page);
});
