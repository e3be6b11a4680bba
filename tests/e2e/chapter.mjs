// Measures what a chapter of fifteen runs costs its reader: `node tests/e2e/chapter.mjs`, on Linux, with the release build.
//
// No debugger is attached. It would keep a copy of each file that a frame loads, which adds about 10 MB for each frame.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { browserPath, FLAGS, serve } from "./lib.mjs";

const RUNS = `raft-first-run raft-election raft-replication raft-two-leaders raft-split-brain raft-figure-7 raft-figure-8
  paxos-two-phases paxos-duel zab-epochs vr-view-change fifo-two-orders floodset-rounds ben-or-coin pbft-normal-case`.split(/\s+/);
const TEXT = `<p>${"A replicated log keeps the same commands in the same order on each node, whatever the network does. ".repeat(6)}`;
/** The time that a reader spends at each run, ms. */
const READING_MS = 2000;

/** Runs in the page: reads it from top to bottom, and asks for a measurement at each run. */
async function scroll(readingMs) {
  for (const [index, heading] of document.querySelectorAll("h2").entries()) {
    heading.scrollIntoView();
    await document.querySelectorAll("consensus-playground")[index]?.load();
    await new Promise((resolve) => setTimeout(resolve, readingMs));
    await fetch(`/measure?${index}`);
  }
}

const chapter = (head, run, readingMs) => `<!doctype html><html lang="en"><meta charset="utf-8"><title>A chapter</title>
<link rel="icon" href="data:,">${head}<body style="max-width: 688px; margin: auto; font: 16px/1.6 sans-serif">
${RUNS.map((name) => `<h2>${name}</h2>${TEXT}${run(name)}`).join("")}<script>(${scroll})(${readingMs})</script>`;
let onMeasure;
const pages = { "/measure": "" };
const headers = (path) => void (path === "/measure" && onMeasure());
const [host, other] = await Promise.all([serve({ base: "/playground/", pages, cache: true, headers }), serve({ pages, headers })]);
pages["/text.html"] = chapter("", () => '<div style="height: 600px"></div>', 300);
pages["/runs.html"] = chapter(`<script src="${host.url}embed.js"></script>`, (name) => `<consensus-playground scenario="${name}"></consensus-playground>`, READING_MS);

/** Returns the memory of all processes of a browser that no file backs, MB. */
function memory({ pid }) {
  const processes = execFileSync("pgrep", ["--session", pid], { encoding: "utf8" }).trim().split("\n");
  const kilobytes = (id) => Number(readFileSync(`/proc/${id}/status`, "utf8").match(/RssAnon:\s*(\d+)/)?.[1] ?? 0);
  return (processes.map(kilobytes).reduce((sum, own) => sum + own) * 1024) / 1e6;
}

/** Opens a page in a new browser. Returns the memory at each heading. */
async function read(url) {
  const profile = mkdtempSync(join(tmpdir(), "chapter-"));
  // The debugging port only keeps the headless browser open.
  const flags = [...FLAGS, "--headless", "--remote-debugging-port=0", "--window-size=1440,900", `--user-data-dir=${profile}`];
  const browser = spawn(browserPath(), [...flags, url], { detached: true, stdio: "ignore" });
  const samples = [];
  await new Promise((resolve) => (onMeasure = () => samples.push(memory(browser)) === RUNS.length && resolve()));
  process.kill(-browser.pid, "SIGKILL");
  await once(browser, "exit");
  rmSync(profile, { recursive: true });
  return samples;
}

const text = Math.max(...(await read(`${host.origin}/text.html`)));
const origins = { "the playground's origin": host.origin, "another origin": other.origin, "another site": other.origin.replace("127.0.0.1", "localhost") };
for (const [where, origin] of Object.entries(origins)) {
  const added = (await read(`${origin}/runs.html`)).map((sample) => Math.round(sample - text));
  console.log(`a chapter of fifteen runs on ${where} adds at most ${Math.max(...added)} MB; at each run: ${added.join(" ")}`);
}
await Promise.all([host.close(), other.close()]);
