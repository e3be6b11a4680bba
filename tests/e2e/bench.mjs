// Measures the built page in headless Chromium and prints the results beside the goals: `cargo xtask bench`. The engine runs
// the same scenario natively for comparison.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { firstLessons, firstMovingFrame, frames, hidden, load, quantile, stopwatch } from "./frames.mjs";
import { button, choose, counts, details, moment, open, openFile, setUp, speed } from "./lib.mjs";

const ROOT = new URL("../../", import.meta.url);
const BUSY = readFileSync(new URL("crates/engine/benches/busy.json", ROOT), "utf8");
const busy = (events) => BUSY.replace("PROTOCOL", "raft").replace("999999", String(events));
const rows = [];
const row = (what, value, goal = "") => rows.push([what, value, goal]);

/** Returns the events per second of native Raft, with and without trace and properties. */
function native() {
  const arguments_ = ["bench", "--quiet", "--package", "consensus-engine", "--bench", "engine", "--", "rates"];
  const { stdout } = spawnSync("cargo", arguments_, { cwd: fileURLToPath(ROOT), encoding: "utf8" });
  const rate = (name) => Number(new RegExp(`raft, ${name} +(\\d+) events/s`).exec(stdout)?.[1]);
  return { all: rate("trace and properties"), bare: rate("neither") };
}

/** Measures the engine in the page: events per second, and the time for seeks. */
async function engine(page, text, { bare = false, runs = 1, seeks = 0 } = {}) {
  return page.evaluate(
    async ({ text, bare, runs, seeks }) => {
      const { Run } = await import(new URL("playground.js", location.href).href);
      let best = 0;
      let times = [];
      for (let i = 0; i < runs; i += 1) {
        const run = new Run(text, bare);
        const start = performance.now();
        run.runToEnd();
        best = Math.max(best, (run.events / (performance.now() - start)) * 1000);
        for (let seek = 0; seek < seeks; seek += 1) {
          const event = Math.floor((((seek + 1) * 0.618034) % 1) * run.events);
          const before = performance.now();
          run.seek(event);
          times.push(performance.now() - before);
        }
        run.free();
      }
      return { best, times };
    },
    { text, bare, runs, seeks },
  );
}

/** Returns the best events per second of the same run in the page and natively, with and without trace and properties. They
 * take turns, since a busy machine changes its speed from minute to minute. */
async function engineRates(page) {
  const best = { all: [0, 0], bare: [0, 0] };
  for (let turn = 0; turn < 5; turn += 1) {
    const there = native();
    for (const [kind, rates] of Object.entries(best)) {
      const here = await engine(page, busy(500_000), { bare: kind === "bare", runs: 3 });
      best[kind] = [Math.max(rates[0], here.best), Math.max(rates[1], there[kind])];
    }
  }
  return best;
}

/** Returns the states per second of the same search on one thread, in the page and natively: the best of five runs, in turns. */
async function searchRates(page) {
  const states = 1_000_000;
  const native = () => {
    const options = [`--max-states=${states}`, "--timeouts=2", "--crashes=1", "--threads=1", "--json"];
    const start = performance.now();
    const { stdout } = spawnSync("target/release/consensus", ["check", "crates/engine/benches/search.json", ...options], {
      cwd: fileURLToPath(ROOT),
      encoding: "utf8",
    });
    return (JSON.parse(stdout).generated / (performance.now() - start)) * 1000;
  };
  const inPage = ([source, question]) =>
    page.evaluate(
      async ([source, question]) => {
        const { check } = await import(new URL("playground.js", location.href).href);
        const start = performance.now();
        const { answer } = await new Promise((done) => check(source, question, (what) => what.progress || done(what)));
        return (answer.generated / (performance.now() - start)) * 1000;
      },
      [source, question],
    );
  const source = readFileSync(new URL("crates/engine/benches/search.json", ROOT), "utf8");
  let [here, there] = [0, 0];
  for (let turn = 0; turn < 5; turn += 1) {
    here = Math.max(here, await inPage([source, { states, timeouts: 2, crashes: 1 }]));
    there = Math.max(there, native());
  }
  return [here, there];
}

/** Prints the frame times beside the goals: a screen shows a frame each 16.7 ms. */
function frameRows(what, { gaps, scripts }, [gap, script] = ["≤ 16 ms (a beat is 16.7)", "≤ 6 ms"]) {
  const text = (values) => `${[0.5, 0.95].map((q) => quantile(values, q).toFixed(1)).join(", ")} ms`;
  row(`frame, ${what}: median, 95th percentile`, text(gaps), gap);
  row(`script per frame, ${what}: median, 95th percentile`, text(scripts), script);
}

/** Returns the number of messages in flight, as the list of messages says. */
async function inFlight(page) {
  await choose(page, "Messages in flight");
  const list = details(page);
  const more = /and (\d+) more/.exec(await list.innerText())?.[1] ?? 0;
  const count = (await list.getByRole("button", { name: /^Drop/ }).count()) + Number(more);
  await button(list, "Close").click();
  return count;
}

/** Opens the scenario `crates/engine/benches/crowd.json`, with `changes` to its fields. */
async function openCrowd(changes = {}) {
  const page = await open(stage, { first: stopwatch, reducedMotion: "reduce" });
  const scenario = JSON.parse(readFileSync(new URL("crates/engine/benches/crowd.json", ROOT), "utf8"));
  await openFile(page, JSON.stringify({ ...scenario, ...changes }));
  await page.waitForFunction(() => document.querySelectorAll("[id^=node-]").length === 25);
  return page;
}

/** Plays that scenario up to event `events`. */
async function crowd(events) {
  const page = await openCrowd();
  await speed(page, "Real time");
  await button(page, "Play").click();
  const reached = (events) => Number(document.querySelector("[data-event]").dataset.event) >= events;
  await page.waitForFunction(reached, events, { timeout: 240_000 });
  await button(page, "Pause").click();
  return page;
}

/** Measures frames with 25 nodes at the opening speed. */
async function crowded(page, messages) {
  const before = await inFlight(page);
  await speed(page, "50 times slower");
  await button(page, "Play").click();
  await page.waitForTimeout(1000);
  const seen = await frames(page, 4000);
  await button(page, "Pause").click();
  row("in flight meanwhile, 25 nodes: before, after", [before, await inFlight(page)].join(", "), `about ${messages}`);
  frameRows(`25 nodes, ${messages} messages`, seen);
  await page.context().close();
}

/** Measures frames while the present is dragged along the curve of a run with 100,000 events. */
async function scrubbing() {
  const page = await crowd(100_000);
  const { event: before } = await moment(page);
  const box = await page.getByRole("slider").boundingBox();
  const y = box.y + box.height / 2;
  await page.mouse.move(box.x + box.width * 0.5, y);
  await page.mouse.down();
  const seen = frames(page, 4000);
  let done = false;
  seen.then(() => (done = true));
  let least = before;
  for (let i = 0; !done; i += 1) {
    await page.mouse.move(box.x + box.width * (0.1 + 0.4 * Math.abs(Math.sin(i / 40))), y);
    if (i % 30 === 0) least = Math.min(least, Number(await page.locator("[data-event]").getAttribute("data-event")));
  }
  await page.mouse.up();
  row("events of the run that is scrubbed, least event shown", `${before}, ${least}`, "about 100000");
  // Each of these frames shows another part of the run, as after a seek.
  frameRows("25 nodes, scrubbing", await seen, ["≤ 50 ms", "≤ 50 ms"]);
  await page.context().close();
}

/** Measures frames while four lanes of five nodes play. */
async function lanes() {
  const page = await open(stage, { first: stopwatch, address: "#compare=protocols&fault=crash" });
  await page.locator("#lane-3-node-4").waitFor();
  await button(page, "Play").click();
  frameRows("four lanes of 5 nodes", await frames(page, 8000));
  await page.context().close();
}

/** Measures the time until the map is complete, and the longest time for which the page did not draw meanwhile. */
async function map() {
  const page = await open(stage, { reducedMotion: "reduce" });
  await page.locator("#network").click();
  const { ms, gap } = await page.locator("#map").evaluate(async (button) => {
    const start = performance.now();
    let [last, gap] = [start, 0];
    button.click();
    while (!document.querySelector(".pairs table[aria-busy=false]")) {
      await new Promise(requestAnimationFrame);
      [last, gap] = [performance.now(), Math.max(gap, performance.now() - last)];
    }
    return { ms: last - start, gap };
  });
  row("the whole map: complete, longest frame", `${Math.round(ms)} ms, ${Math.round(gap)} ms`, "≤ 2000 ms");
  await page.context().close();
}

const percent = (share) => `${(share * 100).toFixed(1)} %`;

const stage = await setUp({ compress: true });
try {
  const { bytes, ms, pictureMs, wholeMs, wholeBytes } = await firstMovingFrame(stage);
  row("transferred before the first moving frame, gzip", `${(bytes / 1000).toFixed(1)} kB`);
  row("first picture at 10 Mbit/s and 40 ms", `${Math.round(pictureMs)} ms`, "≤ 300 ms");
  row("first moving frame at 10 Mbit/s and 40 ms", `${Math.round(ms)} ms`, "≤ 1200 ms");
  row("the whole program has arrived", `${Math.round(wholeMs)} ms, ${(wholeBytes / 1000).toFixed(1)} kB`);

  const lessons = await firstLessons(stage);
  row("Learn lists its lessons after the program's start", `${Math.round(lessons.ms)} ms, ${lessons.requests} requests`, "≤ 300 ms");

  const moving = await open(stage, { first: stopwatch });
  const opening = await counts(moving);
  row("opening screen: controls besides the nodes", String(opening.controls.length), "about 20");
  row("opening screen: words besides the names in the picture", String(opening.words.length), "about 90");
  row("opening screen: smallest text", `${opening.smallest} px`, "≥ 13.5 px");
  await moving.waitForFunction(() => window.movedAt);
  row("first moving frame, local", `${Math.round(await moving.evaluate(() => window.movedAt))} ms`);
  frameRows("5 nodes", await frames(moving, 3000));
  await moving.keyboard.press("Space");
  const session = await moving.context().newCDPSession(moving);
  row("CPU while paused", percent(await load((...call) => session.send(...call))), "near 0");
  await moving.context().close();
  const away = await hidden(stage.host.url);
  row(`CPU in motion, ${away.state} behind another tab`, [away.front, away.behind].map(percent).join(", "), "near 0");
  await crowded(await crowd(20_000), 1000);
  const slowNetwork = { model: "partially-synchronous", min_ms: 1800, delta_ms: 4800 };
  await crowded(await openCrowd({ network: slowNetwork, opens_at_ms: 5150 }), 60_000);
  await scrubbing();
  await lanes();
  await map();

  const page = await open(stage, { reducedMotion: "reduce" });
  const ofNative = (what, [here, there], unit, goal) =>
    row(`${what} in the browser`, `${(here / 1e6).toFixed(2)} M ${unit}/s, ${(here / there).toFixed(2)} of native`, goal);
  const { all, bare } = await engineRates(page);
  ofNative("engine, trace and properties,", all, "events", "≥ 2.5 M events/s");
  ofNative("engine, neither,", bare, "events", "");
  ofNative("search", await searchRates(page), "states", "");
  for (const events of [200_000, 1_000_000]) {
    const { times } = await engine(page, busy(events), { seeks: 100 });
    const text = [0.5, 0.95, 1].map((q) => quantile(times, q).toFixed(1)).join(", ");
    row(`seek in ${events} events: median, 95th percentile, worst`, `${text} ms`, "≤ 50 ms");
  }
  await page.context().close();

  const long = await open(stage, { reducedMotion: "reduce" });
  const memory = await long.evaluate(async (text) => {
    // The page loads the program under a stamped address, so this is an instance of its own. The run must be made in it.
    const { default: start, Run } = await import(new URL("consensus-playground.js", location.href).href);
    const { memory } = await start();
    const run = new Run(text, false);
    run.runToEnd();
    return { bytes: memory.buffer.byteLength, events: run.events };
  }, busy(2_000_000));
  row(`memory of a run of ${memory.events} events`, `${Math.round(memory.bytes / 2 ** 20)} MB`, "≤ 512 MB");
} finally {
  await stage.tearDown();
}
const width = [0, 1].map((column) => Math.max(...rows.map((cells) => cells[column].length)));
for (const [what, value, goal] of rows) console.log(`${what.padEnd(width[0])}  ${value.padEnd(width[1])}  ${goal}`);
