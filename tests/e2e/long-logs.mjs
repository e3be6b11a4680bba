// Measures how long a message log takes to open on the page, and to audit with `target/release/consensus`: part of `cargo xtask bench`.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { open, setUp } from "./lib.mjs";

const FOLLOWERS = [1, 2, 3, 4];
const folder = mkdtempSync(join(tmpdir(), "long-logs-"));

/** Writes the log of a leader that replicates one entry after another. Each message has two lines. */
function write(messages) {
  const file = join(folder, `${messages}.log`);
  const print = (lines) => appendFileSync(file, lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  const message = (from, to, type, fields) => ["send", "receive"].map((kind) => ({ kind, from, to, type, fields: { Term: 1, ...fields } }));
  const round = (name, request, reply) =>
    FOLLOWERS.flatMap((node) => [...message(0, node, `${name}Args`, request), ...message(node, 0, `${name}Reply`, reply)]);
  print([0, ...FOLLOWERS].map((node) => ({ kind: "start", node })));
  print(round("RequestVote", { CandidateId: 0, LastLogIndex: 0, LastLogTerm: 0 }, { VoteGranted: true }));
  for (let last = 0; last < messages / (2 * FOLLOWERS.length); last += 1) {
    const request = { LeaderId: 0, PrevLogIndex: last, PrevLogTerm: Math.min(last, 1), Entries: [{ Term: 1, Command: last }], LeaderCommit: last };
    print([...round("AppendEntries", request, { Success: true }), { kind: "commit", node: 0, index: last + 1 }]);
  }
  return file;
}

const seconds = (started) => `${((performance.now() - started) / 1000).toFixed(1)} s`;
const megabytes = (bytes) => `${Math.round(bytes / 1e6)} MB`;

async function onThePage(file) {
  const stage = await setUp();
  const page = await open(stage, { address: "?page=logs" });
  await page.locator(".log-events").waitFor();
  const started = performance.now();
  await page.locator(".message-log input[type=file]").setInputFiles(file);
  await page.waitForFunction(() => document.querySelector("h1").textContent.includes("No broken rule was found."));
  console.log(`100,000 messages (${megabytes(statSync(file).size)}) open on the page in ${seconds(started)}; the target is 2 s`);
  await stage.tearDown();
}

async function natively(file) {
  const started = performance.now();
  const child = spawn(fileURLToPath(new URL("../../target/release/consensus", import.meta.url)), ["audit", file]);
  let peak = 0;
  const look = () => (peak = Math.max(peak, 1024 * (/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))?.[1] ?? 0)));
  const watch = process.platform === "linux" && setInterval(look, 20);
  const [code] = await once(child, "exit");
  clearInterval(watch);
  if (code !== 0) throw new Error(`consensus audit exited with ${code}`);
  const memory = peak > 0 ? ` and ${megabytes(peak)}` : "";
  console.log(`1,000,000 messages (${megabytes(statSync(file).size)}) are audited in ${seconds(started)}${memory}; the target is 10 s and 500 MB`);
}

try {
  await onThePage(write(100_000));
  await natively(write(1_000_000));
} finally {
  rmSync(folder, { recursive: true });
}
