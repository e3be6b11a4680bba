// Measures how soon the page explains a stall, and its longest task meanwhile: `node tests/e2e/stall-times.mjs`.
import { quantile } from "./frames.mjs";
import { open, openFile, setUp } from "./lib.mjs";

const STALLED_AT_MS = 2600;
const crashes = (count) => Array.from({ length: count }, (_, node) => ({ do: "crash", node }));
const late = { do: "destabilize", min_ms: 1000, max_ms: 1600 };
const slow = (node) => ({ do: "slow", node, by_ms: 2000 });

/** Runs in the page. Moves the timeline from before the faults into the stall, and waits until the headline gives the cause. */
async function measure(stalledAtMs) {
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const lead = () => document.querySelector(".headline .lead").textContent;
  // In every run below, the cause is a round trip that is longer than the timeout.
  const isExplained = () => lead().includes("In a copy");
  const scrub = (ms) => Object.assign(document.querySelector("#scrub"), { value: ms }).dispatchEvent(new Event("input", { bubbles: true }));
  scrub(2000);
  do await frame();
  while (isExplained());
  const tasks = [0];
  const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration)));
  observer.observe({ type: "longtask" });
  const started = performance.now();
  scrub(stalledAtMs);
  while (!isExplained()) {
    if (performance.now() > started + 30_000) throw new Error(`The stall is not explained after 30 s: ${lead()}`);
    await frame();
  }
  const answerMs = performance.now() - started;
  await frame();
  observer.disconnect();
  return { answerMs, taskMs: Math.max(...tasks) };
}

const stage = await setUp();
const page = await open(stage, { reducedMotion: "reduce" });
for (const nodes of [5, 25]) {
  const results = [];
  for (const protocol of ["raft", "multi-paxos", "zab", "vr", "pbft"]) {
    const spare = Math.floor((nodes - 1) / (protocol === "pbft" ? 3 : 2));
    const scripts = [[late], [...crashes(spare), slow(nodes - 1)], [...crashes(1), late], [slow(0), late]];
    for (const script of nodes === 5 ? scripts : scripts.slice(0, 1)) {
      const network = { model: "partially-synchronous", min_ms: 12, delta_ms: 36, links: "in-order" };
      const clients = { count: 3, operations: 2000, think_ms: 500, timeout_ms: 300, asks_all: true };
      const steps = script.map((step) => ({ at_ms: 2200, ...step }));
      await openFile(page, JSON.stringify({ version: 1, protocol, nodes, network, clients, script: steps, opens_at_ms: STALLED_AT_MS, stop: { at_ms: 9000 } }));
      await page.waitForTimeout(300);
      results.push(await page.evaluate(measure, STALLED_AT_MS));
    }
  }
  const answers = results.map(({ answerMs }) => Math.round(answerMs));
  const longestTask = Math.max(...results.map(({ taskMs }) => taskMs)) || "under 50";
  console.log(`${nodes} nodes: median ${quantile(answers, 0.5)} ms, slowest ${Math.max(...answers)} ms, longest task ${longestTask} ms (${answers})`);
}
await stage.tearDown();
