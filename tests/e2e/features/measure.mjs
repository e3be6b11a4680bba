// Times one use of a feature through the page, the JavaScript API or the command line.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { open } from "../lib.mjs";

/** @typedef {{ms: number, taskMs?: number, megabytes?: number}} Result */

const CLI = process.env.CONSENSUS ?? fileURLToPath(new URL("../../../target/release/consensus", import.meta.url));
const PATIENCE_MS = 120_000;

/** Runs in the page before its scripts, and records the long tasks and the program's memory. */
function watch() {
  window.tasks = [];
  new PerformanceObserver((list) => window.tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: "longtask" });
  const { instantiate } = WebAssembly;
  WebAssembly.instantiate = async (...parameters) => {
    const instance = await instantiate(...parameters);
    window.memory ??= instance.exports?.memory;
    return instance;
  };
}

/** Runs in the page, and resolves once it has shown no work in progress for some frames. Returns when that began. */
async function rest() {
  let restsSince;
  for (let quietFrames = 0; quietFrames < 6; ) {
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    const isBusy = document.querySelector(".planning, .working, .flp-progress, [aria-busy=true]") || /^One moment/.test(document.querySelector("h1")?.textContent);
    quietFrames = isBusy ? 0 : quietFrames + 1;
    if (quietFrames === 1) restsSince = performance.now();
  }
  return restsSince;
}

/** Opens a paused page that has its whole program. */
export async function openPage(stage, address = "") {
  const page = await open(stage, { address, first: watch, reducedMotion: "reduce" });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.evaluate(() => window.playgroundParts.load(4));
  return page;
}

/** @returns {Promise<Result>} */
export async function onPage(page, act) {
  const started = await page.evaluate(() => ((window.tasks.length = 0), performance.now()));
  await act(page);
  const ms = (await page.evaluate(rest)) - started;
  return { ms, ...(await page.evaluate(() => ({ taskMs: Math.max(0, ...window.tasks), megabytes: window.memory.buffer.byteLength / 2 ** 20 }))) };
}

/** @returns {Promise<Result>} */
export async function inScript(call) {
  const started = performance.now();
  await call();
  return { ms: performance.now() - started };
}

/**
 * The memory is measured only on Linux.
 * @returns {Promise<Result>}
 */
export async function onCommandLine(words, input = "") {
  const started = performance.now();
  const child = spawn(CLI, words, { stdio: ["pipe", "ignore", "pipe"], timeout: PATIENCE_MS });
  child.stdin.on("error", () => {}).end(input);
  let [megabytes, complaint] = [undefined, ""];
  child.stderr.on("data", (text) => (complaint += text));
  const readPeak = () => (megabytes = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))?.[1] / 1024 || megabytes);
  const timer = process.platform === "linux" && setInterval(readPeak, 10);
  const [code] = await once(child, "exit");
  clearInterval(timer);
  // These codes report a violation and an inconclusive result.
  if (![0, 1, 5].includes(code)) throw new Error(complaint || `exit code ${code}`);
  return { ms: performance.now() - started, megabytes };
}
