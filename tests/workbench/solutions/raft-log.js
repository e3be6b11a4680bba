// Raft (Ongaro and Ousterhout 2014, Figure 2), without snapshots and changes of membership.
// Positions count from 1, so the entry at position p is log[p - 1].
protocol({
  title: "Raft",
  problem: "replication",
  epoch: "term",
  messages: {
    RequestVote: "ask-to-lead",
    Vote: "support",
    Append: { purpose: "store", heartbeat: true },
    Appended: { purpose: "stored", heartbeat: true },
    Mismatch: "refuse",
  },
  timers: ["Election", "Heartbeat"],

  start(disk, ctx) {
    const { term = 0, votedFor = null, log = [] } = disk;
    awaitLeader(ctx);
    return { role: "follower", term, votedFor, log, committed: 0, votes: [], next: [], match: [] };
  },

  onRequest(state, command, ctx) {
    if (state.role !== "leader") return ctx.redirect(command);
    // A repeated command is appended again. The application applies it once, and answers with the first result.
    append(state, command, ctx);
  },

  onTimer(state, name, ctx) {
    // A timer can still fire while its cancellation waits for a write, so the role decides.
    if (name === "Heartbeat" && state.role === "leader") replicateToAll(state, ctx);
    if (name === "Heartbeat" || state.role === "leader") return;
    Object.assign(state, { role: "candidate", term: state.term + 1, votedFor: ctx.me, votes: [ctx.me] });
    save(state, ctx);
    const last = state.log.length;
    ctx.send(ctx.others, { type: "RequestVote", term: state.term, last, lastTerm: termAt(state, last) });
    awaitLeader(ctx);
  },

  onMessage(state, from, message, ctx) {
    if (message.term < state.term) return;
    if (message.term > state.term) {
      Object.assign(state, { term: message.term, votedFor: null });
      save(state, ctx);
      // A refused candidate must not postpone this node's own election.
      if (state.role === "leader") awaitLeader(ctx);
      follow(state, ctx);
    }
    if (message.type === "RequestVote") onRequestVote(state, from, message, ctx);
    if (message.type === "Vote" && state.role === "candidate") onVote(state, from, ctx);
    if (message.type === "Append") onAppend(state, from, message, ctx);
    if (message.type === "Appended" && state.role === "leader") onAppended(state, from, message, ctx);
    if (message.type === "Mismatch" && state.role === "leader" && message.next < state.next[from]) {
      state.next[from] = Math.max(message.next, state.match[from] + 1);
      replicate(state, from, ctx);
    }
  },

  show(state) {
    return { role: state.role, epoch: state.term, log: state.log, committed: state.committed };
  },
});

/** @param {Context} ctx */
function onRequestVote(state, from, message, ctx) {
  const { last, lastTerm } = message;
  // §5.4.1: a leader must have all committed entries.
  const ownTerm = termAt(state, state.log.length);
  const upToDate = lastTerm > ownTerm || (lastTerm === ownTerm && last >= state.log.length);
  if (!upToDate || (state.votedFor ?? from) !== from) return;
  state.votedFor = from;
  save(state, ctx);
  ctx.send(from, { type: "Vote", term: state.term });
  awaitLeader(ctx);
}

/** @param {Context} ctx */
function onVote(state, from, ctx) {
  if (!state.votes.includes(from)) state.votes.push(from);
  if (state.votes.length < ctx.majority) return;
  const next = ctx.nodes.map(() => state.log.length + 1);
  Object.assign(state, { role: "leader", votes: [], next, match: ctx.nodes.map(() => 0) });
  ctx.cancelTimer("Election");
  // §8: the entries of earlier terms are committed together with this one.
  append(state, "noop", ctx);
}

/** @param {Context} ctx */
function onAppend(state, from, message, ctx) {
  const { previous, previousTerm, entries, committed } = message;
  follow(state, ctx);
  awaitLeader(ctx);
  if (termAt(state, previous) !== previousTerm) {
    return ctx.send(from, { type: "Mismatch", term: state.term, next: Math.min(previous, state.log.length + 1) });
  }
  // §5.3: only a conflict removes entries. A late Append must not shorten the log.
  const differs = entries.some((entry, i) => entry.term !== termAt(state, previous + 1 + i));
  if (differs) {
    state.log = [...state.log.slice(0, previous), ...entries];
    ctx.persist({ log: state.log });
  }
  const match = previous + entries.length;
  ctx.send(from, { type: "Appended", term: state.term, match });
  commitUpTo(state, Math.min(committed, match), ctx);
}

/** @param {Context} ctx */
function onAppended(state, from, message, ctx) {
  const { match } = message;
  state.match[from] = Math.max(state.match[from], match);
  state.next[from] = state.match[from] + 1;
  const stored = state.match.toSorted((a, b) => b - a)[ctx.majority - 1];
  // §5.4.2: an entry of an earlier term can be overwritten although a majority has it.
  if (termAt(state, stored) === state.term) commitUpTo(state, stored, ctx);
}

/** @param {Context} ctx */
function append(state, command, ctx) {
  state.match[ctx.me] = state.log.push({ term: state.term, command });
  ctx.persist({ log: state.log });
  replicateToAll(state, ctx);
}

/** @param {Context} ctx */
function replicateToAll(state, ctx) {
  for (const node of ctx.others) replicate(state, node, ctx);
  ctx.setTimer("Heartbeat", 150);
}

/** @param {Context} ctx */
function replicate(state, node, ctx) {
  const { term, committed } = state;
  const previous = state.next[node] - 1;
  const entries = state.log.slice(previous);
  ctx.send(node, { type: "Append", term, previous, previousTerm: termAt(state, previous), entries, committed });
}

/** @param {Context} ctx */
function commitUpTo(state, position, ctx) {
  while (state.committed < position) {
    state.committed += 1;
    ctx.deliver(state.committed, state.log[state.committed - 1].command);
  }
}

/** Returns the term of the entry at `position`: 0 before the log, and undefined after it. */
function termAt(state, position) {
  return position === 0 ? 0 : state.log[position - 1]?.term;
}

/** @param {Context} ctx */
function save(state, ctx) {
  ctx.persist({ term: state.term, votedFor: state.votedFor });
}

/** @param {Context} ctx */
function follow(state, ctx) {
  Object.assign(state, { role: "follower", votes: [], next: [], match: [] });
  ctx.cancelTimer("Heartbeat");
}

/** @param {Context} ctx */
function awaitLeader(ctx) {
  ctx.setTimer("Election", 400, 800);
}
