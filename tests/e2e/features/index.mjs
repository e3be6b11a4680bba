// Times each feature through the page, the JavaScript API and the command line, on an input and on one ten times as large:
// `node tests/e2e/features/index.mjs`. It needs the release builds. `SEED` chooses the inputs, and `ONLY` is a pattern for the
// rows. A "!" marks a task over 200 ms, or more than 500 MB.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { moment, setUp } from "../lib.mjs";
import { DIST } from "../server.mjs";
import { backlog, history, linkOf, messageLog, position, RUNS, SEED } from "./inputs.mjs";
import { inScript, onCommandLine, onPage, openPage } from "./measure.mjs";

const ONLY = new RegExp(process.env.ONLY ?? "");
const [MAX_TASK_MS, MAX_MEGABYTES] = [200, 500];
const api = await import(pathToFileURL(join(DIST, "playground.js")));
const stage = await setUp();
const folder = mkdtempSync(join(tmpdir(), "features-"));

/** Prints one measurement, or why it has failed. */
async function report(name, measure) {
  if (!ONLY.test(name)) return;
  const describe = ({ ms, taskMs, megabytes }) => {
    const cell = (value, unit) => (value === undefined ? "" : `${Math.round(value)} ${unit}`).padStart(10);
    return cell(ms, "ms") + cell(taskMs, "ms") + cell(megabytes, "MB") + (taskMs > MAX_TASK_MS || megabytes > MAX_MEGABYTES ? "  !" : "");
  };
  console.log(name.padEnd(56) + (await measure().then(describe, (error) => `  failed: ${error.message.split("\n")[0]}`)));
}

/** Returns an action that clicks controls one after another, without Playwright's own waits. Each is a selector or a button's text. */
const click = (...controls) => (page) =>
  page.evaluate(async (controls) => {
    const byText = (text) => [...document.querySelectorAll("button, a, label")].find(({ textContent }) => textContent.trim().startsWith(text));
    for (const control of controls) {
      const element = /^[#.]/.test(control) ? document.querySelector(control) : byText(control);
      if (!element) throw new Error(`no ${control}`);
      element.click();
      do await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      while (document.querySelector(".planning"));
    }
  }, controls);

const slide = (selector, share) => (page) =>
  page.locator(selector).evaluate((slider, share) => {
    slider.value = Math.ceil(slider.max * share);
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  }, share);

const goTo = (hash) => (page) => page.evaluate((hash) => new Promise((done) => ((onhashchange = () => done()), (location.hash = hash))), hash);

/** Playwright would decode a buffer in the page, in a long task of its own. */
function upload(text) {
  const path = join(folder, "input.txt");
  writeFileSync(path, text);
  return (page) => page.locator("input[type=file]").first().setInputFiles(path);
}

const inTurn = (...actions) => async (page) => {
  for (const act of actions) await act(page);
};
const playFor = (ms) => inTurn((page) => page.locator("#speed").selectOption({ label: "10 times faster" }), click("#play"), (page) => page.waitForTimeout(ms), (page) => page.evaluate(() => document.querySelector("#play[aria-label=Pause]")?.click()));

/** What a visitor can do with a long run, and then undo with Escape or the next action. */
const VIEWS = {
  "seek": inTurn(slide("#scrub", 0.37), (page) => page.keyboard.press("End")),
  "step back": (page) => page.keyboard.press(","),
  "next beat": click("#next-beat"),
  "previous beat": click("#previous-beat"),
  "look inside a node": click("#node-1", "Look inside"),
  "algorithm": click("#algorithm"),
  "guarantees": click("#more", "Guarantees"),
  "events": click("#more", "Events"),
  "messages in flight": click("#more", "#messages", "#close-details"),
  "diagram": click("#history", "#history"),
  "clients": click("#more", "#clients", "Show the nodes"),
  "share": click("Share"),
  "story": click("Share", "As a story"),
  "figure": click("Share", "Make a figure"),
  "check": click("#more", "#check"),
  "lessons and back": click("Learn", "Lessons", "Play"),
  "play at top speed for 1 s": playFor(1000),
};
/** What changes the run. Each action starts from the link. */
const CHANGES = {
  "crash and undo": click("#node-1", "Crash", ".undo"),
  "take over": inTurn((page) => page.keyboard.press(","), click("#take-over", "#deliver-round")),
  "dial and undo": inTurn(click("#dials"), slide("input:is(#dial-delay, #dial-timeout) >> nth=-1", 0.7), (page) => page.locator(".undo:not([aria-busy=true] *)").first().waitFor(), click(".undo")),
  "delay chart": click("#dials", "#how-slow"),
  "lanes": inTurn(click("#more", "#compare"), playFor(1000)),
  "replay in another protocol": click("#node-1", "Crash", "#protocol", "#protocol-raft", "#replay-faults"),
};

async function timeRunOnPage(name, link) {
  for (const actions of [VIEWS, ...Object.entries(CHANGES).map((change) => Object.fromEntries([change]))]) {
    const wanted = Object.entries(actions).filter(([feature]) => ONLY.test(`page: ${feature}, ${name}`));
    if (wanted.length === 0 && !(actions === VIEWS && ONLY.test(`page: open, ${name}`))) continue;
    const page = await openPage(stage);
    const opening = await onPage(page, goTo(link));
    if ((await moment(page)).event < 10_000) throw new Error(`The link of “${name}” has not opened.`);
    if (actions === VIEWS) await report(`page: open, ${name}`, async () => opening);
    for (const [feature, act] of wanted) {
      await report(`page: ${feature}, ${name}`, () => onPage(page, act));
      await onPage(page, (page) => page.keyboard.press("Escape"));
    }
    await page.context().close();
  }
}

async function timeRunInScript(name, link) {
  let run;
  const opened = () => (run ??= api.Run.open(link));
  await report(`script: open, ${name}`, () => inScript(opened));
  const calls = { report: () => run.report(), figure: () => run.export({ figure: "spacetime" }), seek: () => run.seek(Math.floor(run.events * 0.37)) };
  for (const [feature, call] of Object.entries(calls)) await report(`script: ${feature}, ${name}`, async () => (opened(), inScript(call)));
  run?.free();
}

/** Times a feature on a page of its own. */
const onOwnPage = (address, act) => async () => {
  const page = await openPage(stage, address);
  await onPage(page, () => {});
  return onPage(page, act).finally(() => page.context().close());
};

const search = JSON.stringify({ version: 1, protocol: "raft", nodes: 3, network: { model: "asynchronous" }, script: [{ do: "propose", node: 0, value: "x" }], stop: { quiescent: true } });

console.log(`${`seed ${SEED}`.padEnd(56)}      time      task    memory`);
for (const scale of [1, 10]) {
  for (const [kind, run] of Object.entries(RUNS)) {
    const [name, link] = [`${kind} × ${scale}`, linkOf(run, scale)];
    await timeRunOnPage(name, link);
    await report(`page: embed, ${name}`, onOwnPage("?view=embed", goTo(link)));
    await timeRunInScript(name, link);
    await report(`command: run, ${name}`, () => onCommandLine(["run", link, "--brief"]));
    await report(`command: figure, ${name}`, () => onCommandLine(["export", link, "--figure", "spacetime"]));
  }
  const states = 100_000 * scale;
  const features = {
    "backlog": [backlog, "?page=scenarios", (text) => new api.Run(text).runToEnd(), ["run", "-", "--brief"]],
    "history": [history, "?page=histories", api.linearize, ["linearize", "-"]],
    "message log": [messageLog, "?page=logs", api.audit, ["audit", "-"]],
    "position": [position, undefined, api.position, ["position", "-"]],
    "search": [() => search, undefined, (text) => new Promise((done) => api.check(text, { states, timeouts: 3 }, ({ progress }) => progress || done())), ["check", "-", `--max-states=${states}`, "--timeouts=3"]],
  };
  for (const [feature, [generate, address, call, words]] of Object.entries(features)) {
    const [name, text] = [`${feature} × ${scale}`, generate(scale)];
    if (address) await report(`page: ${name}`, onOwnPage(address, upload(text)));
    await report(`script: ${name}`, () => inScript(() => call(text)));
    await report(`command: ${name}`, () => onCommandLine(words, text));
  }
  await report(`page: position × ${scale}`, onOwnPage("", goTo(`#position=${encodeURIComponent(position(scale))}`)));
  await report(`command: swarm × ${scale}`, () => onCommandLine(["swarm", "--protocol", RUNS.steady.protocol, "--runs", `${20 * scale}`]));
}
for (const protocol of ["Wait for everyone", "Paxos", "Ben-Or"]) await report(`page: FLP, ${protocol}`, onOwnPage("?page=flp&protocol=always-red", click(protocol)));
await report("page: map", onOwnPage("", click("#network", "#map")));
await stage.tearDown();
rmSync(folder, { recursive: true });
