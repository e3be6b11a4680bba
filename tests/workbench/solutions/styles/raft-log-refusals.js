// Raft in another style: every request is answered, also with a refusal, and the leader goes back one entry at a time.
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
    resetElection(ctx);
    return {
      role: "follower", term: disk.term ?? 0, votedFor: disk.votedFor ?? null, log: disk.log ?? [],
      committed: 0, leader: null, votes: [], next: [], match: [],
    };
  },

  onRequest(state, command, ctx) {
    if (state.role !== "leader") return state.leader === null ? ctx.redirect(command) : ctx.redirect(command, state.leader);
    state.log.push({ term: state.term, command });
    ctx.persist({ log: state.log });
    for (const peer of ctx.others) replicate(state, peer, ctx);
  },

  onTimer(state, name, ctx) {
    if (name === "Election" && state.role !== "leader") campaign(state, ctx);
    if (name === "Heartbeat" && state.role === "leader") beat(state, ctx);
  },

  onMessage(state, from, m, ctx) {
    if (m.term > state.term) stepDown(state, m.term, ctx);
    if (m.type === "RequestVote") onRequestVote(state, from, m, ctx);
    else if (m.type === "Vote") onVote(state, from, m, ctx);
    else if (m.type === "Append") onAppend(state, from, m, ctx);
    else if (m.type === "Appended") onAppended(state, from, m, ctx);
    else if (m.type === "Mismatch") onMismatch(state, from, m, ctx);
  },

  show(state) {
    return { role: state.role, epoch: state.term, leader: state.leader, log: state.log, committed: state.committed };
  },
});

function termAt(state, position) {
  return state.log[position - 1]?.term ?? 0;
}

function resetElection(ctx) {
  ctx.setTimer("Election", 400, 800);
}

function save(state, ctx) {
  ctx.persist({ term: state.term, votedFor: state.votedFor });
}

function stepDown(state, term, ctx) {
  if (state.role === "leader") resetElection(ctx);
  state.term = term;
  state.role = "follower";
  state.votedFor = null;
  state.leader = null;
  save(state, ctx);
}

function campaign(state, ctx) {
  state.term += 1;
  state.role = "candidate";
  state.votedFor = ctx.me;
  state.votes = [ctx.me];
  state.leader = null;
  save(state, ctx);
  ctx.send(ctx.others, { type: "RequestVote", term: state.term, last: state.log.length, lastTerm: termAt(state, state.log.length) });
  resetElection(ctx);
}

function upToDate(state, m) {
  const mine = termAt(state, state.log.length);
  return m.lastTerm > mine || (m.lastTerm === mine && m.last >= state.log.length);
}

function onRequestVote(state, from, m, ctx) {
  const granted = m.term === state.term && (state.votedFor === null || state.votedFor === from) && upToDate(state, m);
  if (granted) {
    state.votedFor = from;
    save(state, ctx);
    resetElection(ctx);
  }
  ctx.send(from, { type: "Vote", term: state.term, granted });
}

function onVote(state, from, m, ctx) {
  if (state.role !== "candidate" || m.term !== state.term || !m.granted) return;
  if (!state.votes.includes(from)) state.votes.push(from);
  if (state.votes.length < ctx.majority) return;
  state.role = "leader";
  state.leader = ctx.me;
  state.next = ctx.nodes.map(() => state.log.length + 1);
  state.match = ctx.nodes.map(() => 0);
  ctx.cancelTimer("Election");
  state.log.push({ term: state.term, command: "noop" }); ctx.persist({ log: state.log });
  beat(state, ctx);
}

function beat(state, ctx) {
  for (const peer of ctx.others) replicate(state, peer, ctx);
  ctx.setTimer("Heartbeat", 100);
}

function replicate(state, peer, ctx) {
  const prev = state.next[peer] - 1;
  const entries = state.log.slice(prev);
  ctx.send(peer, { type: "Append", term: state.term, prev, prevTerm: termAt(state, prev), entries, commit: state.committed });
}

function onAppend(state, from, m, ctx) {
  const refusal = { type: "Mismatch", term: state.term, prev: m.prev };
  if (m.term < state.term) return ctx.send(from, refusal);
  state.role = "follower";
  state.leader = from;
  resetElection(ctx);
  if (m.prev > state.log.length || termAt(state, m.prev) !== m.prevTerm) return ctx.send(from, refusal);
  let changed = false;
  m.entries.forEach((entry, i) => {
    const position = m.prev + 1 + i;
    if (position <= state.log.length && termAt(state, position) === entry.term) return;
    state.log.length = position - 1;
    state.log.push(entry);
    changed = true;
  });
  if (changed) ctx.persist({ log: state.log });
  const match = m.prev + m.entries.length;
  commitUpTo(state, Math.min(m.commit, match), ctx);
  ctx.send(from, { type: "Appended", term: state.term, match });
}

function onAppended(state, from, m, ctx) {
  if (state.role !== "leader" || m.term !== state.term) return;
  state.match[from] = Math.max(state.match[from], m.match);
  state.next[from] = state.match[from] + 1;
  for (let n = state.log.length; n > state.committed; n--) {
    const copies = 1 + ctx.others.filter((peer) => state.match[peer] >= n).length;
    if (copies >= ctx.majority && termAt(state, n) === state.term) commitUpTo(state, n, ctx);
  }
}

function onMismatch(state, from, m, ctx) {
  if (state.role !== "leader" || m.term !== state.term || m.prev !== state.next[from] - 1) return;
  state.next[from] = Math.max(1, state.next[from] - 1);
  replicate(state, from, ctx);
}

// The entry at position p is log[p - 1].
function commitUpTo(state, position, ctx) {
  while (state.committed < position) {
    state.committed += 1;
    ctx.deliver(state.committed, state.log[state.committed - 1].command);
  }
}
