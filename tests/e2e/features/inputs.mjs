// Generates the inputs of the benchmark from a seed, so that nothing can be tuned to them. Each has a `scale` of 1 or 10.
import { crc32, deflateRawSync } from "node:zlib";

export const SEED = Number(process.env.SEED ?? 1);
const EVENTS = 199_000;

const steady = { model: "partially-synchronous", min_ms: 12, delta_ms: 36, links: "in-order" };
const asynchronous = { model: "asynchronous", min_ms: 12, links: "in-order" };
const adversary = [{ event: 500, do: "start-adversary" }];
const restarts = Array.from({ length: 60 }, (_, index) => [
  { event: 30_000 * index + 30_000, do: "crash", node: index % 3 },
  { event: 30_000 * index + 45_000, do: "restart", node: index % 3 },
]).flat();
const busyClients = { count: 60, operations: 1_000_000, think_ms: 0, timeout_ms: 1000 };
const pick = (items) => items[SEED % items.length];

/** The kinds of run, from the cheapest to the most expensive. */
export const RUNS = {
  steady: { protocol: pick(["raft", "zab", "vr", "multi-paxos"]), nodes: 7, network: steady, interventions: [{ event: 5000, do: "crash", node: 2 }] },
  broadcast: { protocol: pick(["causal", "lamport"]), nodes: 9, network: asynchronous, interventions: [] },
  stalled: { protocol: "multi-paxos", nodes: 5, network: asynchronous, interventions: adversary },
  flooded: { protocol: "pbft", nodes: 25, network: asynchronous, interventions: adversary },
  restarting: { protocol: pick(["zab", "vr"]), nodes: 3, network: steady, clients: busyClients, interventions: restarts },
};

/** Returns the link to a run after many events. */
export function linkOf({ interventions, ...fields }, scale) {
  const clients = { count: 3, operations: 1_000_000, think_ms: 500, timeout_ms: 300, asks_all: true };
  const scenario = { version: 1, seed: SEED, clients, stop: { at_ms: 86_400_000 }, ...fields };
  const cursor = EVENTS * scale;
  const body = deflateRawSync(JSON.stringify({ engine: 1, scenario, interventions: interventions.filter(({ event }) => event < cursor), cursor }));
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32LE(crc32(body));
  return `#v2.${Buffer.concat([body, checksum]).toString("base64url")}`;
}

/** Returns a scenario that queues many broadcasts, and delivers their messages one step at a time. */
export function backlog(scale) {
  const proposals = Array.from({ length: 300 * scale }, (_, index) => ({ do: "propose", node: index % 5, value: `v${index}` }));
  const script = [...proposals, ...Array(1200 * scale).fill({ do: "deliver" })];
  return JSON.stringify({ version: 1, protocol: "causal", nodes: 5, network: { model: "asynchronous", scheduler: "manual" }, script, stop: { quiescent: true } });
}

/** Returns the logs of five Raft nodes as a position. */
export function position(scale) {
  const log = (length) => Array.from({ length }, (_, index) => 1 + Math.floor(index / (3 + (SEED % 3)))).join(" ");
  return [4, 4, 3, 2, 1].map((length, node) => `n${node}: ${log(length * Math.min(scale, 3))}`).join("\n");
}

/** Returns a history in which five clients take turns to write and read a register. */
export function history(scale) {
  const operation = (index) => {
    const fields = { process: (index + SEED) % 5, f: index % 2 ? "read" : "write" };
    const value = index - (index % 2);
    return [{ type: "invoke", value: index % 2 ? null : value }, { type: "ok", value }].map((entry) => JSON.stringify({ ...fields, ...entry })).join("\n");
  };
  return Array.from({ length: 10_000 * scale }, (_, index) => operation(index)).join("\n");
}

/** Returns the log of a leader that replicates one entry after another. */
export function messageLog(scale) {
  const followers = [1, 2, 3, 4];
  const message = (from, to, type, fields) => ["send", "receive"].map((kind) => ({ kind, from, to, type, fields: { Term: 1, ...fields } }));
  const round = (name, request, reply) => followers.flatMap((node) => [...message(0, node, `${name}Args`, request), ...message(node, 0, `${name}Reply`, reply)]);
  const replicate = (last) => {
    const request = { LeaderId: 0, PrevLogIndex: last, PrevLogTerm: Math.min(last, 1), Entries: [{ Term: 1, Command: last + SEED }], LeaderCommit: last };
    return [...round("AppendEntries", request, { Success: true }), { kind: "commit", node: 0, index: last + 1 }];
  };
  return [
    ...[0, ...followers].map((node) => ({ kind: "start", node })),
    ...round("RequestVote", { CandidateId: 0, LastLogIndex: 0, LastLogTerm: 0 }, { VoteGranted: true }),
    ...Array.from({ length: 1250 * scale }, (_, last) => replicate(last)).flat(),
  ].map((line) => JSON.stringify(line)).join("\n");
}
