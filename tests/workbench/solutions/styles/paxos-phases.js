// Paxos in another style: the proposer keeps its ballot on the disk, and a decision is kept in memory only.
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
    Ask: { purpose: "catch-up", learning: true },
  },
  timers: ["Retry"],

  start(disk, ctx) {
    ctx.setTimer("Retry", 300, 700);
    return {
      promised: disk.promised ?? 0,
      accepted: disk.accepted ?? null,
      ballot: disk.ballot ?? 0,
      phase: "idle", wanted: null, value: null, best: null, promises: [], acks: [], decided: null,
    };
  },

  onRequest(state, command, ctx) {
    if (state.decided !== null || state.wanted !== null) return;
    state.wanted = command;
    prepare(state, ctx);
  },

  onTimer(state, name, ctx) {
    if (state.decided !== null) return;
    if (state.wanted !== null) return prepare(state, ctx);
    ctx.send(ctx.others, { type: "Ask" });
    ctx.setTimer("Retry", 300, 700);
  },

  onMessage(state, from, m, ctx) {
    if (m.type === "Prepare") {
      if (m.ballot < state.promised) return;
      state.promised = m.ballot;
      ctx.persist({ promised: state.promised });
      ctx.send(from, { type: "Promise", ballot: m.ballot, accepted: state.accepted });
    } else if (m.type === "Promise") {
      if (state.phase !== "prepare" || m.ballot !== state.ballot || state.promises.includes(from)) return;
      state.promises.push(from);
      if (m.accepted && (!state.best || m.accepted.ballot > state.best.ballot)) state.best = m.accepted;
      if (state.promises.length >= ctx.majority) {
        state.phase = "accept";
        state.value = state.best ? state.best.command : state.wanted;
        ctx.observe({ type: "Proposes", ballot: state.ballot, command: state.value });
        ctx.send(ctx.nodes, { type: "Accept", ballot: state.ballot, command: state.value });
      }
    } else if (m.type === "Accept") {
      if (m.ballot < state.promised) return;
      state.promised = m.ballot;
      state.accepted = { ballot: m.ballot, command: m.command };
      ctx.persist({ promised: state.promised, accepted: state.accepted });
      ctx.observe({ type: "Accepts", ballot: m.ballot, command: m.command });
      ctx.send(from, { type: "Accepted", ballot: m.ballot, command: m.command });
    } else if (m.type === "Accepted") {
      if (state.phase !== "accept" || m.ballot !== state.ballot || state.acks.includes(from)) return;
      state.acks.push(from);
      if (state.acks.length >= ctx.majority) {
        state.phase = "idle";
        ctx.send(ctx.nodes, { type: "Decide", command: state.value });
      }
    } else if (m.type === "Decide") {
      decide(state, m.command, ctx);
    } else if (m.type === "Ask") {
      if (state.decided !== null) ctx.send(from, { type: "Decide", command: state.decided });
    }
  },

  show(state) {
    return { epoch: state.promised };
  },
});

function prepare(state, ctx) {
  const n = ctx.nodes.length;
  state.ballot = (Math.floor(Math.max(state.ballot, state.promised) / n) + 1) * n + ctx.me;
  state.phase = "prepare";
  state.promises = [];
  state.acks = [];
  state.best = null;
  ctx.persist({ ballot: state.ballot });
  ctx.send(ctx.nodes, { type: "Prepare", ballot: state.ballot });
  ctx.setTimer("Retry", 300, 700);
}

function decide(state, command, ctx) {
  if (state.decided !== null) return;
  state.decided = command;
  ctx.deliver(command);
}
