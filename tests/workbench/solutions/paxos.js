// Single-decree Paxos (Lamport 2001, "Paxos Made Simple"). Each node is proposer, acceptor and learner.
protocol({
  title: "Paxos",
  problem: "consensus",
  epoch: "ballot",
  messages: {
    Prepare: "ask-to-lead",
    Promise: "support",
    Accept: "store",
    Accepted: { purpose: "stored", learning: true },
    Decide: { purpose: "confirm", learning: true },
    Ask: { purpose: "catch-up", learning: true, heartbeat: true },
  },
  timers: ["Retry"],

  start(disk, ctx) {
    const { promised = 0, accepted = null, decided = null } = disk;
    if (decided === null) ctx.setTimer("Retry", 300, 600);
    else ctx.deliver(decided);
    // `round` is the ballot that this node runs as a proposer.
    return { promised, accepted, decided, wanted: null, round: null };
  },

  onRequest(state, command, ctx) {
    if (state.decided !== null || state.wanted !== null) return;
    state.wanted = command;
    prepare(state, ctx);
  },

  onTimer(state, name, ctx) {
    if (state.decided !== null) return;
    if (state.wanted !== null) return prepare(state, ctx);
    // This node may have missed the decision.
    ctx.send(ctx.others, { type: "Ask" });
    ctx.setTimer("Retry", 300, 600);
  },

  onMessage(state, from, message, ctx) {
    const { type, ballot, command } = message;
    if (type === "Decide") return decide(state, command, ctx);
    if (state.decided !== null) {
      if (type === "Ask" || type === "Prepare") ctx.send(from, { type: "Decide", command: state.decided });
    } else if (type === "Prepare" && ballot >= state.promised) {
      state.promised = ballot;
      ctx.persist({ promised: ballot });
      ctx.send(from, { type: "Promise", ballot, accepted: state.accepted });
    } else if (type === "Accept" && ballot >= state.promised) {
      Object.assign(state, { promised: ballot, accepted: { ballot, command } });
      ctx.persist({ promised: ballot, accepted: state.accepted });
      ctx.observe({ type: "Accepts", ballot, command });
      ctx.send(from, { type: "Accepted", ballot, command });
    } else if (type === "Promise" && state.round?.ballot === ballot && state.round.phase === 1) {
      const { round } = state;
      // The value with the highest ballot may be chosen already, so it replaces this node's own.
      if (message.accepted?.ballot > round.best.ballot) round.best = message.accepted;
      if (!completesMajority(round, from, ctx)) return;
      state.round = { ballot, phase: 2, answered: [] };
      ctx.send(ctx.nodes, { type: "Accept", ballot, command: round.best.command });
    } else if (type === "Accepted" && state.round?.ballot === ballot && completesMajority(state.round, from, ctx)) {
      ctx.send(ctx.nodes, { type: "Decide", command });
    }
  },

  show(state) {
    return { role: state.round ? "proposer" : "acceptor", epoch: state.promised };
  },
});

/** @param {Context} ctx */
function prepare(state, ctx) {
  // No two nodes use the same ballot, and the write keeps this node from using it again after a restart.
  const size = ctx.nodes.length;
  const ballot = (Math.floor(state.promised / size) + 1) * size + ctx.me;
  state.promised = ballot;
  state.round = { ballot, phase: 1, answered: [], best: { ballot: 0, command: state.wanted } };
  ctx.persist({ promised: ballot });
  ctx.send(ctx.nodes, { type: "Prepare", ballot });
  ctx.setTimer("Retry", 300, 600);
}

/** @param {Context} ctx */
function completesMajority(round, from, ctx) {
  if (round.answered.includes(from)) return false;
  round.answered.push(from);
  return round.answered.length === ctx.majority;
}

/** @param {Context} ctx */
function decide(state, command, ctx) {
  if (state.decided !== null) return;
  Object.assign(state, { decided: command, round: null });
  ctx.persist({ decided: command });
  ctx.deliver(command);
  ctx.cancelTimer("Retry");
}
