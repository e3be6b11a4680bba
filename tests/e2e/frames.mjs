// Measures the time for frames, in the page and through the debugger.
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FLAGS, browserPath } from "./lib.mjs";
import { slowLine } from "./line.mjs";

/**
 * Opens the page over an emulated connection of 10 Mbit/s and 40 ms. Returns the bytes that were transferred before time
 * began to run on the page, and how long that took; and the same for the whole program. The host must compress.
 */
export async function firstMovingFrame({ host, browser }, address = "") {
  // The first visit makes the host compress its files.
  const warm = await browser.newPage();
  await warm.goto(host.url, { waitUntil: "networkidle" });
  await warm.close();
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  await context.addInitScript(stopwatch);
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send("Network.enable");
  const line = await slowLine(host.url, (10 * 1_000_000) / 8, 40);
  let bytes = 0;
  session.on("Network.loadingFinished", ({ encodedDataLength }) => (bytes += encodedDataLength));
  await page.goto(line.url + address);
  await page.waitForFunction(() => window.movedAt);
  const transferred = bytes;
  const ms = await page.evaluate(() => window.movedAt);
  await page.locator("[data-loading]").waitFor({ state: "detached" });
  const [pictureMs, wholeMs] = await page.evaluate(() => [
    performance.getEntriesByName("first-contentful-paint")[0].startTime,
    performance.now(),
  ]);
  await context.close();
  line.close();
  return { bytes: transferred, ms, pictureMs, wholeMs, wholeBytes: bytes };
}

/** Opens *Learn* over the same connection. Returns the time from the program's first screen to the list, and the files for it. */
export async function firstLessons({ host, browser }) {
  const page = await browser.newPage();
  await page.addInitScript(() => {
    const note = () => {
      if (document.querySelector("[data-event]")) window.startedAt ??= performance.now();
      if (document.querySelector("[data-lesson]")) window.listedAt ??= performance.now();
    };
    new MutationObserver(note).observe(document, { subtree: true, childList: true });
  });
  const line = await slowLine(host.url, (10 * 1_000_000) / 8, 40);
  let requests = 0;
  page.on("request", (request) => (requests += Number(request.url().includes(".json"))));
  await page.goto(`${line.url}?page=lessons`);
  const ms = await (await page.waitForFunction(() => window.listedAt - window.startedAt)).jsonValue();
  await page.close();
  line.close();
  return { ms, requests };
}

/** Returns a quantile: the part `q` of the values is not greater. */
export function quantile(values, q) {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(q * sorted.length))];
}

/**
 * Runs in the page before its scripts. `window.spentMs` is the total time of its frames, with their microtasks, and of its
 * listeners; `window.movedAt` is the time of the first frame in which the messages in flight have moved.
 */
export function stopwatch() {
  window.spentMs = 0;
  // The canvas is empty at first, then it shows the messages, then it shows them at other places. To look must take much less
  // time than a frame: a checksum does, a picture as PNG does not.
  const pictures = new Set();
  const look = () => {
    const canvas = document.querySelector("canvas");
    if (!canvas?.width || !canvas.height) return;
    const now = performance.now();
    const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
    const pixels = new Uint32Array(data.buffer);
    let sum = 0;
    for (let at = 0; at < pixels.length; at += 3) sum = (Math.imul(sum, 31) + pixels[at]) | 0;
    pictures.add(sum);
    if (pictures.size === 3) window.movedAt = now;
  };
  const request = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (act) => {
    let began;
    const id = request((now) => {
      began = performance.now();
      act(now);
    });
    // The next task begins after the microtasks.
    request(() => {
      if (began !== undefined) window.spentMs += performance.now() - began;
      if (!window.movedAt) look();
    });
    return id;
  };
  window.plainFrame = request;
  const { addEventListener, removeEventListener } = EventTarget.prototype;
  const timed = new WeakMap();
  const wrap = (listener) => {
    if (typeof listener !== "function") return listener;
    if (!timed.has(listener)) {
      timed.set(listener, function (event) {
        const began = performance.now();
        const result = listener.call(this, event);
        window.spentMs += performance.now() - began;
        return result;
      });
    }
    return timed.get(listener);
  };
  EventTarget.prototype.addEventListener = function (kind, listener, options) {
    return addEventListener.call(this, kind, wrap(listener), options);
  };
  EventTarget.prototype.removeEventListener = function (kind, listener, options) {
    return removeEventListener.call(this, kind, wrap(listener), options);
  };
}

async function metrics(send) {
  const { metrics: list } = await send("Performance.getMetrics");
  return Object.fromEntries(list.map(({ name, value }) => [name, value]));
}

/** Measures for `ms` the time between frames and the script time in each, ms. The page needs `first: stopwatch`. */
export async function frames(page, ms) {
  return page.evaluate(
    (ms) =>
      new Promise((done) => {
        const gaps = [];
        const scripts = [];
        const start = performance.now();
        let last = start;
        const tick = (now) => {
          gaps.push(now - last);
          scripts.push(window.spentMs);
          [last, window.spentMs] = [now, 0];
          if (now - start < ms) window.plainFrame(tick);
          else done({ gaps: gaps.slice(1), scripts: scripts.slice(1) });
        };
        window.plainFrame(tick);
      }),
    ms,
  );
}

/** Measures for `seconds` the load of the page's main thread, as a part of one core. */
export async function load(send, seconds = 3) {
  await send("Performance.enable");
  const before = await metrics(send);
  await new Promise((done) => setTimeout(done, seconds * 1000));
  return ((await metrics(send)).TaskDuration - before.TaskDuration) / seconds;
}

/**
 * Measures the load of a page with a playing run, in front and behind another tab. Playwright keeps every page visible,
 * hence this function speaks to the browser directly.
 */
export async function hidden(url) {
  const profile = mkdtempSync(join(tmpdir(), "bench-"));
  const own = ["--headless", "--remote-debugging-pipe", `--user-data-dir=${profile}`, "about:blank"];
  const browser = spawn(browserPath(), [...FLAGS, ...own], { stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"] });
  const ended = new Promise((done) => browser.once("exit", done));
  const [, , , to, from] = browser.stdio;
  const answers = new Map();
  let rest = "";
  from.setEncoding("utf8").on("data", (text) => {
    const whole = (rest + text).split("\0");
    rest = whole.pop();
    for (const message of whole.map(JSON.parse)) answers.get(message.id)?.(message.result ?? {});
  });
  const call = (method, params = {}, sessionId) =>
    new Promise((done) => {
      const id = answers.size + 1;
      answers.set(id, done);
      to.write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    });
  try {
    const { targetId } = await call("Target.createTarget", { url });
    const { sessionId } = await call("Target.attachToTarget", { targetId, flatten: true });
    const send = (method, params) => call(method, params, sessionId);
    const read = async (expression) => (await send("Runtime.evaluate", { expression })).result?.value;
    await new Promise((done) => setTimeout(done, 1500));
    const front = await load(send);
    const other = await call("Target.createTarget", { url: "about:blank" });
    await call("Target.activateTarget", other);
    await new Promise((done) => setTimeout(done, 300));
    const state = await read("document.visibilityState");
    const behind = await load(send);
    return { front, behind, state };
  } finally {
    // A signal would end only the script through which Debian starts the browser.
    call("Browser.close");
    await ended;
    // Child processes of the browser may still write into the folder: then it stays among the temporary files.
    await new Promise((done) => setTimeout(done, 1000));
    try {
      rmSync(profile, { recursive: true, force: true, maxRetries: 10, retryDelay: 200 });
    } catch {
      console.error(`left behind: ${profile}`);
    }
  }
}
