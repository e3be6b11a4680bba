// Typical wrong solutions. Each is a correct one with a few edits: the file `base`, or else the reference solution.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { BATCHES, EMPTY_HEARTBEATS, FAST_BACKTRACKING, PHASES, READS, REFUSALS, SINGLE_ENTRIES } from "./styles.mjs";

/** Returns the reference solution of an exercise. */
export const solution = (id) => readFileSync(new URL(`solutions/${id}.js`, import.meta.url), "utf8");

/** Returns the code of a mistake, or of a style. */
export function wrongSolution(id, { base = id, edits }) {
  return edits.reduce((code, [right, wrong]) => {
    assert.ok(code.includes(right), `the solution ${base} lacks ${right}`);
    return code.replace(right, () => wrong);
  }, solution(base));
}

const REARM = 'if (state.unacknowledged.length > 0) ctx.setTimer("Resend", RESEND_MS);';
const GIVES_UP = [["if (state.unacknowledged.length > 0)", "state.tries = (state.tries ?? 0) + 1;\n    if (state.tries < 25)"]];
const HIGHEST = "message.accepted?.ballot > round.best.ballot";
const PERSIST_ACCEPTED = "ctx.persist({ promised: ballot, accepted: state.accepted });";
const SEND_ACCEPTED = 'ctx.send(from, { type: "Accepted", ballot, command });';
const PERSIST_THEN_SYNC = "ctx.persist({ log: state.log });\n      sync(state, ctx);";
const OWN_TERM = "copies >= ctx.majority && termAt(state, n) === state.term";
const NO_NOOP = ['append(state, "noop", ctx);', "state.match[ctx.me] = state.log.length;\n  replicateToAll(state, ctx);"];

/** By exercise: each mistake, and a pattern for the sentence of its verdict. */
export const MISTAKES = {
  broadcast: [
    { name: "delivers every copy", reason: /No duplication/, edits: [["if (state.delivered.includes(command)) return;", ""]] },
    { name: "repeats only once", reason: /Validity/, edits: [[REARM, ""]] },
    { name: "gives up after five seconds", reason: /Validity/, edits: GIVES_UP },
    {
      name: "takes one acknowledgement for all",
      reason: /Validity/,
      edits: [["sent.to !== from || sent.command !== command", "sent.command !== command"]],
    },
    {
      name: "acknowledges only the first copy",
      reason: /no message is in flight/,
      edits: [['ctx.send(from, { type: "Ack"', 'if (!state.delivered.includes(command)) ctx.send(from, { type: "Ack"']],
    },
  ],
  "fifo-broadcast": [
    {
      name: "does not relay",
      reason: /Agreement/,
      edits: [["(node) => node !== origin", "() => ctx.me === origin"]],
    },
    {
      name: "delivers in the order of arrival",
      reason: /FIFO order/,
      edits: [
        ["if (number > state.delivered[origin] + 1) return;", ""],
        ["if (number > state.delivered[origin]) deliver", "if (!state.seen.includes(command)) deliver"],
        ["unacknowledged: [] }", "unacknowledged: [], seen: [] }"],
        ["ctx.deliver(command);", "ctx.deliver(command);\n  state.seen.push(command);"],
      ],
    },
    { name: "gives up after five seconds", reason: /Validity/, edits: GIVES_UP },
    {
      name: "relays only once",
      reason: /Agreement/,
      edits: [["state.unacknowledged.push(", "if (origin === ctx.me) state.unacknowledged.push("]],
    },
  ],
  "primary-backup": [
    {
      name: "sends before it persists",
      reason: /Backups keep what the primary delivers/,
      edits: [[PERSIST_THEN_SYNC, "sync(state, ctx);\n      ctx.persist({ log: state.log });"]],
    },
    {
      name: "lets an old message shorten a backup's log",
      reason: /Backups keep what the primary delivers/,
      edits: [["message.log.length > state.log.length", "message.log.length !== state.log.length"]],
    },
    {
      name: "keeps a backup's log in memory only",
      reason: /Backups keep what the primary delivers/,
      edits: [["message.log;\n        ctx.persist({ log: state.log });", "message.log;"]],
    },
    { name: "ignores a repeated request", reason: /lost answer/, edits: [["ctx.reply(command);", ""]] },
    {
      name: "answers before the backups have the command",
      reason: /Backups keep what the primary delivers/,
      edits: [[PERSIST_THEN_SYNC, `${PERSIST_THEN_SYNC}\n      deliverUpTo(state, state.log.length, ctx);`]],
    },
  ],
  election: [
    {
      name: "forgets its vote at a restart",
      reason: /Election Safety/,
      edits: [["votedFor: disk.votedFor ?? null", "votedFor: null"]],
    },
    { name: "counts a vote twice", reason: /Leaders have a majority/, edits: [[" && !state.votes.includes(from)", ""]] },
    {
      name: "counts the votes of an earlier term",
      reason: /Leaders have a majority/,
      edits: [["if (message.term < state.term) return;", 'if (message.term < state.term && message.type !== "Vote") return;']],
    },
    { name: "has no random timeout", reason: /A leader is elected.*goal is not met/, edits: [['"Election", 400, 800', '"Election", 400']] },
  ],
  paxos: [
    {
      name: "proposes the value that most promises report",
      base: PHASES,
      reason: /Chosen values stay/,
      edits: [
        ["if (m.accepted && (!state.best || m.accepted.ballot > state.best.ballot)) state.best = m.accepted;", "if (m.accepted) (state.best ??= []).push(m.accepted);"],
        [
          "state.value = state.best ? state.best.command : state.wanted;",
          `const count = ({ command }) => state.best.filter((other) => other.command === command).length;
        state.value = state.best?.toSorted((a, b) => count(b) - count(a) || b.ballot - a.ballot)[0].command ?? state.wanted;`,
        ],
      ],
    },
    {
      name: "does not write the later ballot of a value that it has accepted before",
      base: PHASES,
      reason: /Chosen values stay/,
      edits: [
        ["state.accepted = { ballot: m.ballot", "const isNew = state.accepted?.command !== m.command;\n      state.accepted = { ballot: m.ballot"],
        ["accepted: state.accepted });\n      ctx.observe", "...(isNew && { accepted: state.accepted }) });\n      ctx.observe"],
      ],
    },
    {
      name: "ignores an accepted value",
      reason: /Chosen values stay/,
      edits: [["if (message.accepted?.ballot > round.best.ballot) round.best = message.accepted;", ""]],
    },
    {
      name: "forgets an accepted value at a restart",
      reason: /Chosen values stay/,
      edits: [[PERSIST_ACCEPTED, "ctx.persist({ promised: ballot });"]],
    },
    {
      name: "accepts despite its promise",
      reason: /Chosen values stay/,
      edits: [['type === "Accept" && ballot >= state.promised', 'type === "Accept"']],
    },
    {
      name: "uses a ballot again after a restart",
      reason: /One value per ballot/,
      edits: [
        ["Math.floor(state.promised / size)", "Math.floor((state.round?.ballot ?? 0) / size)"],
        ["state.promised = ballot;\n  state.round", "state.round"],
        ["ctx.persist({ promised: ballot });\n  ctx.send(ctx.nodes", "ctx.send(ctx.nodes"],
      ],
    },
    { name: "takes the first reported value", reason: /Chosen values stay/, edits: [[HIGHEST, "message.accepted && round.best.ballot === 0"]] },
    { name: "takes the last reported value", reason: /Chosen values stay/, edits: [[HIGHEST, "message.accepted"]] },
    { name: "counts a promise twice", reason: /Decisions are chosen/, edits: [["if (round.answered.includes(from)) return false;", ""]] },
    {
      name: "counts an acceptance twice",
      reason: /Decisions are chosen/,
      edits: [["completesMajority(state.round, from, ctx)", "state.round.answered.push(from) === ctx.majority"]],
    },
    {
      name: "counts a promise for an earlier ballot",
      reason: /Chosen values stay/,
      edits: [["state.round?.ballot === ballot && state.round.phase === 1) {", "state.round?.phase === 1) {\nconst { ballot } = state.round;"]],
    },
    {
      name: "accepts without raising its promise",
      reason: /Chosen values stay/,
      edits: [
        ["{ promised: ballot, accepted: { ballot, command } }", "{ accepted: { ballot, command } }"],
        [PERSIST_ACCEPTED, "ctx.persist({ accepted: state.accepted });"],
      ],
    },
    {
      name: "answers before it persists",
      reason: /Agreement/,
      edits: [
        [SEND_ACCEPTED, ""],
        [PERSIST_ACCEPTED, SEND_ACCEPTED + PERSIST_ACCEPTED],
      ],
    },
    {
      name: "takes half of the nodes for a majority",
      base: PHASES,
      reason: /Agreement/,
      edits: ["promises", "acks"].map((list) => [`${list}.length >= ctx.majority`, `${list}.length >= ctx.nodes.length / 2`]),
    },
    {
      name: "counts an acceptance of an earlier ballot",
      base: PHASES,
      reason: /no majority of the \d nodes has accepted it in one ballot/,
      edits: [['"accept" || m.ballot !== state.ballot', '"accept"']],
    },
    {
      name: "keeps the promises of an earlier ballot",
      base: PHASES,
      reason: /Chosen values stay/,
      edits: [
        [" || state.promises.includes(from)) return;\n      state", ") return;\n      if (!state.promises.includes(from)) state"],
        ["  state.promises = [];\n", ""],
      ],
    },
    { name: "never asks for a missed decision", reason: /Termination/, edits: [['ctx.send(ctx.others, { type: "Ask" });', ""]] },
  ],
  "raft-log": [
    {
      name: "commits the entry of an earlier term",
      reason: /Figure 8.*Commits are of the leader's term.*an entry of an older term/,
      edits: [NO_NOOP, ["if (termAt(state, stored) === state.term) commitUpTo", "commitUpTo"]],
    },
    { name: "votes for a stale log", reason: /Leader Completeness/, edits: [["!upToDate || ", ""]] },
    {
      name: "lets a late message shorten the log",
      reason: /Committed entries stay/,
      edits: [["if (differs) {", "if (differs || previous + entries.length < state.log.length) {"]],
    },
    {
      name: "keeps a follower's entries in memory only",
      reason: /Commits are durable/,
      edits: [["...entries];\n    ctx.persist({ log: state.log });", "...entries];"]],
    },
    {
      name: "ignores the term of the previous entry",
      reason: /Commits are confirmed/,
      edits: [["termAt(state, previous) !== previousTerm", "previous > state.log.length"]],
    },
    {
      name: "forgets its vote at a restart",
      reason: /Election Safety/,
      edits: [["votedFor = null, log = [] } = disk;", "log = [] } = disk, votedFor = null;"]],
    },
    { name: "never commits what an earlier leader left", reason: /Entries are never committed.*earlier terms/, edits: [NO_NOOP] },
    {
      name: "sends single entries, and commits those of earlier terms",
      base: REFUSALS,
      reason: /Commits are of the leader's term.*an entry of an older term/,
      edits: [...SINGLE_ENTRIES, [OWN_TERM, "copies >= ctx.majority"]],
    },
    {
      name: "obeys a leader of an earlier term",
      base: REFUSALS,
      reason: /Committed entries stay/,
      edits: [["if (m.term < state.term) return ctx.send(from, refusal);", ""]],
    },
    {
      name: "keeps a leader's entries in memory only",
      base: REFUSALS,
      reason: /commits .* would have it after a restart/,
      edits: [["command });\n    ctx.persist({ log: state.log });", "command });"]],
    },
    {
      name: "counts a vote of an earlier term",
      base: REFUSALS,
      reason: /Leaders have a majority/,
      edits: [['"candidate" || m.term !== state.term', '"candidate"']],
    },
    {
      name: "takes two copies for a majority",
      base: REFUSALS,
      reason: /Commits have a majority.*among 5 nodes/,
      edits: [["copies >= ctx.majority", "copies >= 2"]],
    },
    {
      name: "takes any answer for an acknowledgement of the next entry",
      base: REFUSALS,
      reason: /Commits have a majority.*no other node had stored and acknowledged it/,
      edits: [["Math.max(state.match[from], m.match)", "Math.min(state.log.length, state.next[from])"]],
    },
    {
      name: "counts the copies of its earlier leadership",
      base: REFUSALS,
      reason: /entries were replaced.*Commits are durable/,
      edits: [["state.match = ctx.nodes", "if (state.match.length === 0) state.match = ctx.nodes"]],
    },
    {
      name: "answers reads from the leader's own state",
      base: REFUSALS,
      reason: /Reads are confirmed/,
      edits: [["  onTimer(", '  onRead: (state, command, ctx) => (state.role === "leader" ? ctx.answer(command) : ctx.redirect(command)),\n  onTimer(']],
    },
    {
      name: "commits beyond the entries that a short Append covers",
      base: REFUSALS,
      reason: /Commits are confirmed/,
      edits: [...BATCHES, ["Math.min(m.commit, match)", "Math.min(m.commit, state.log.length)"]],
    },
    {
      name: "commits up to the end of its log after a long step back",
      base: REFUSALS,
      reason: /long log.*Commits are confirmed.*its next entry differs from the leader's/,
      edits: [...FAST_BACKTRACKING, ["Math.min(m.commit, match)", "Math.min(m.commit, state.log.length)"]],
    },
    {
      name: "takes a commit index that lies beyond its log",
      base: REFUSALS,
      reason: /Commits are confirmed.*its log ends there/,
      edits: [
        ...SINGLE_ENTRIES,
        ["committed: 0,", "committed: 0, commitIndex: 0,"],
        ["committed: state.committed };", "committed: Math.max(state.committed, state.commitIndex) };"],
        ["const match =", "state.commitIndex = Math.max(state.commitIndex, m.commit);\n  const match ="],
      ],
    },
    {
      name: "commits one entry more than its leader",
      base: REFUSALS,
      reason: /Commits are confirmed.*no leader has committed more/,
      edits: [["Math.min(m.commit, match)", "Math.min(m.commit + 1, match)"]],
    },
    {
      name: "acknowledges its whole log after a long step back",
      base: REFUSALS,
      reason: /long log.*Commits are durable.*only n2 would have it/,
      edits: [...FAST_BACKTRACKING, ["term: state.term, match }", "term: state.term, match: state.log.length }"]],
    },
    {
      name: "acknowledges its whole log after a heartbeat without entries",
      base: REFUSALS,
      reason: /Commits have a majority|Commits are durable/,
      edits: [...EMPTY_HEARTBEATS, ["term: state.term, match }", "term: state.term, match: state.log.length }"]],
    },
    {
      name: "takes the upper median of the match indices",
      reason: /Commits have a majority.*among 4 nodes, but only n\d had/,
      edits: [["(a, b) => b - a", "(a, b) => a - b"]],
    },
    {
      name: "confirms a read by an answer to an earlier one",
      base: REFUSALS,
      reason: /Reads are confirmed/,
      edits: [...READS, ["read.round <= m.round && ", ""]],
    },
    {
      name: "confirms a read by two answers of one follower",
      base: REFUSALS,
      reason: /Reads are confirmed/,
      edits: [...READS, [" && !read.pongs.includes(from)", ""]],
    },
    {
      name: "confirms a read before it has committed an entry of its term",
      base: REFUSALS,
      reason: /first messages are lost.*Linearizability/,
      // Like an empty Append, a Ping succeeds only at a follower that has the earlier entries.
      edits: [
        ...READS,
        [" || termAt(state, state.committed) !== state.term", ""],
        ["round: state.round }", "round: state.round, prev: state.log.length - 1 }"],
        ['m.type === "Ping" &&', 'm.type === "Ping" && m.prev <= state.log.length &&'],
      ],
    },
    {
      name: "votes only for a log that is both as new and as long as its own",
      reason: /one has the longer log/,
      edits: [["lastTerm > ownTerm || (lastTerm === ownTerm && last", "lastTerm >= ownTerm && (last"]],
    },
    {
      name: "truncates its log at every Append",
      base: REFUSALS,
      reason: /Commits are durable/,
      edits: [["let changed = false;", "let changed = true;\n  state.log.length = m.prev;"]],
    },
  ],
};
