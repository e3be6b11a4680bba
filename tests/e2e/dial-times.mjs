// Measures how soon a dial takes effect after a virtual minute, and how long the delay chart takes: `node tests/e2e/dial-times.mjs`.
import { quantile } from "./frames.mjs";
import { open, openFile, setUp } from "./lib.mjs";

/** Runs in the page. Moves a slider by one stop, and returns the time until a frame with the new value is drawn. */
async function turn(slider) {
  const before = slider.ariaValueText;
  const started = performance.now();
  slider.stepUp();
  slider.dispatchEvent(new Event("input", { bubbles: true }));
  do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  while (slider.ariaValueText === before || document.querySelector(".network-outcome[aria-busy=true]"));
  return Math.round(performance.now() - started);
}

/** Runs in the page. Opens the chart, and returns the time until it is complete. */
async function sweep() {
  const started = performance.now();
  document.querySelector("#how-slow").click();
  while (!document.querySelector(".delay-chart[aria-busy=false]")) await new Promise(requestAnimationFrame);
  return Math.round(performance.now() - started);
}

/** Opens a run after one virtual minute, with its dials. */
async function openRun(page, protocol, nodes) {
  const network = { model: "partially-synchronous", min_ms: 12, delta_ms: 36, links: "in-order" };
  const clients = { count: 3, operations: 2000, think_ms: 500, timeout_ms: 300, asks_all: true };
  await openFile(page, JSON.stringify({ version: 1, protocol, nodes, network, clients, opens_at_ms: 60_000, stop: { at_ms: 600_000 } }));
  await page.waitForTimeout(1000);
  if (!(await page.locator("#dial-loss").isVisible())) await page.locator("#dials").click();
}

/** Describes the time that `measure` returns, and the page's longest task meanwhile. */
async function withLongestTask(page, measure) {
  const tasks = await page.evaluateHandle(() => {
    const durations = [0];
    new PerformanceObserver((list) => durations.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: "longtask" });
    return durations;
  });
  const ms = await measure();
  return `${ms} ms, longest task ${Math.max(...(await tasks.jsonValue())) || "under 50"} ms`;
}

const stage = await setUp();
const page = await open(stage, { reducedMotion: "reduce" });
const times = { loss: [], timeout: [], delay: [] };
for (const protocol of ["raft", "multi-paxos", "zab", "vr", "pbft"]) {
  await openRun(page, protocol, 5);
  for (const [name, list] of Object.entries(times)) {
    for (let stop = 0; stop < 3; stop += 1) list.push(await page.locator(`#dial-${name}`).evaluate(turn));
  }
}
for (const [name, list] of Object.entries(times)) console.log(`${name}: median ${quantile(list, 0.5)} ms (${list})`);
console.log(`chart: ${await withLongestTask(page, () => page.evaluate(sweep))}`);

const large = await open(stage, { reducedMotion: "reduce" });
await openRun(large, "pbft", 25);
console.log(`timeout, PBFT on 25 nodes: ${await withLongestTask(large, () => large.locator("#dial-timeout").evaluate(turn))}`);
await stage.tearDown();
