// Measures what a chapter of fifteen runs costs its reader: `node tests/e2e/chapter.mjs`, on Linux, with the release build.
// It also prints the chapter into `out/`.
import { readFileSync } from "node:fs";
import { launch, open, serve } from "./lib.mjs";
import { elements, frameOf, print } from "./notes.mjs";

const RUNS = `raft-first-run raft-election raft-replication raft-two-leaders raft-split-brain raft-figure-7 raft-figure-8
  paxos-two-phases paxos-duel zab-epochs vr-view-change fifo-two-orders floodset-rounds ben-or-coin pbft-normal-case`.split(/\s+/);
const TEXT = `<p>${"A replicated log keeps the same commands in the same order on each node, whatever the network does. ".repeat(6)}`;
/** The time that a reader spends at each run, ms. */
const READING_MS = 2000;

const chapter = (head, run) => `<!doctype html><html lang="en"><meta charset="utf-8"><title>A chapter</title>
<link rel="icon" href="data:,">${head}<body style="max-width: 688px; margin: auto; font: 16px/1.6 sans-serif">
${RUNS.map((name) => `<h2>${name}</h2>${TEXT}${run(name)}`).join("")}`;
const pages = {};
const [host, other] = await Promise.all([serve({ base: "/playground/", pages, cache: true }), serve({ pages })]);
pages["/text.html"] = chapter("", () => '<div style="height: 600px"></div>');
pages["/runs.html"] = chapter(`<script src="${host.url}embed.js"></script>`, (name) => `<consensus-playground scenario="${name}"></consensus-playground>`);

/** Returns the memory of all processes of a browser that no file backs, MB. */
async function memory(session) {
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  const kilobytes = ({ id }) => Number(readFileSync(`/proc/${id}/status`, "utf8").match(/RssAnon:\s*(\d+)/)[1]);
  return (processInfo.map(kilobytes).reduce((sum, own) => sum + own) * 1024) / 1e6;
}

/** Reads a page from top to bottom in a new browser. Returns the memory at each heading. */
async function read(url, atEnd) {
  const browser = await launch();
  const session = await browser.newBrowserCDPSession();
  const page = await open({ host, browser }, { url });
  const samples = [];
  for (const [place, heading] of (await page.locator("h2").all()).entries()) {
    await heading.evaluate((it) => it.scrollIntoView());
    if (atEnd) await frameOf(elements(page).nth(place));
    await page.waitForTimeout(atEnd ? READING_MS : 100);
    samples.push(await memory(session));
  }
  await atEnd?.(page);
  await browser.close();
  return samples;
}

const text = Math.max(...(await read(`${host.origin}/text.html`)));
for (const [where, { origin }] of [["the playground's origin", host], ["another origin", other]]) {
  const runs = await read(`${origin}/runs.html`, (page) => print(page, "fifteen-runs.pdf"));
  const added = runs.map((sample) => Math.round(sample - text));
  console.log(`a chapter of fifteen runs on ${where} adds at most ${Math.max(...added)} MB (target: 150 MB); at each run: ${added.join(" ")}`);
}
await Promise.all([host.close(), other.close()]);
