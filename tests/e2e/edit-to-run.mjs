// Measures the time from an edit in the workbench to a moving run: part of `cargo xtask bench`, or after `cargo xtask build`,
// `node tests/e2e/edit-to-run.mjs`.
import { readFileSync } from "node:fs";
import { solution } from "../workbench/mistakes.mjs";
import { setUp } from "./lib.mjs";
import { openWorkbench, write } from "./workbench.mjs";

const TARGET_MS = 1000;
const EDITS = 5;

const { exercises } = JSON.parse(readFileSync(new URL("../../www/exercises/index.json", import.meta.url), "utf8"));

/** Runs in the page: presses *Run*, and returns the time until the run has begun again and has shown a further event, ms. */
async function run() {
  const frame = () => new Promise(requestAnimationFrame);
  const event = () => Number(document.querySelector("[data-event]").dataset.event);
  const [started, address] = [performance.now(), location.hash];
  document.querySelector(".tests button").click();
  while (location.hash === address) await frame();
  await frame().then(frame);
  const first = event();
  // Messages move between events, too, so this is an upper bound.
  while (event() === first) await frame();
  return performance.now() - started;
}

const stage = await setUp();
console.log(`from an edit to a moving run   median   slowest   (of ${EDITS} edits; the target is ${TARGET_MS} ms)`);
for (const { id } of exercises) {
  const page = await openWorkbench(stage, { address: `?workbench=${id}` });
  const times = [];
  for (let edit = 0; edit < EDITS; edit += 1) {
    await write(page, `${solution(id)}// edit ${edit}`);
    times.push(await page.evaluate(run));
  }
  const [median, slowest] = [EDITS >> 1, EDITS - 1].map((place) => times.toSorted((a, b) => a - b)[place]);
  const ms = (time) => `${time.toFixed(0)} ms`.padStart(9);
  console.log(`${id.padEnd(28)}${ms(median)} ${ms(slowest)}${slowest > TARGET_MS ? "   misses the target" : ""}`);
  await page.context().close();
}
await stage.tearDown();
