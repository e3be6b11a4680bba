// Raft in another style: the leader sends its whole log, and only when its timer fires. A node writes all that it knows at
// once, the commit index too. Positions leave out the no-ops, and a leader appends one only if it has inherited open entries.
protocol({
  problem: "replication",
  messages: { Poll: "ask-to-lead", Yes: "support", Copy: "store", Copied: "stored", Outdated: "refuse" },
  timers: ["Election", "Heartbeat"],

  start(disk, ctx) {
    const saved = disk.saved ?? { round: 0, choice: null, entries: [], safe: 0 };
    ctx.setTimer("Election", 350, 700);
    const state = { saved, leads: false, backers: {}, copies: {}, applied: 0, position: 0 };
    apply(state, ctx);
    return state;
  },

  onRequest(state, command, ctx) {
    if (!state.leads) return ctx.redirect(command);
    if (state.saved.entries.some((entry) => entry.command === command)) return ctx.reply(command);
    state.saved.entries.push({ epoch: state.saved.round, command });
    ctx.persist({ saved: state.saved });
  },

  onTimer(state, name, ctx) {
    const { saved } = state;
    if (name === "Heartbeat" && state.leads) {
      ctx.send(ctx.nodes, { type: "Copy", round: saved.round, entries: saved.entries, safe: saved.safe });
      ctx.setTimer("Heartbeat", 120);
    } else if (name === "Election") {
      ctx.setTimer("Election", 350, 700);
      if (state.leads) return;
      enter(state, saved.round + 1);
      saved.choice = ctx.me;
      ctx.persist({ saved });
      ctx.send(ctx.nodes, { type: "Poll", round: saved.round, rank: rank(saved.entries) });
    }
  },

  onMessage(state, from, message, ctx) {
    const { saved } = state;
    const { type, round } = message;
    if (round < saved.round) return type === "Copy" ? ctx.send(from, { type: "Outdated", round: saved.round }) : undefined;
    if (round > saved.round) enter(state, round);
    if (type === "Poll" && (saved.choice ?? from) === from && message.rank >= rank(saved.entries)) {
      saved.choice = from;
      ctx.persist({ saved });
      ctx.send(from, { type: "Yes", round });
      ctx.setTimer("Election", 350, 700);
    } else if (type === "Yes" && !state.leads && saved.choice === ctx.me && !state.backers[from]) {
      state.backers[from] = true;
      // The node's own vote is lost in a restart, so it cannot win the same round twice.
      if (!state.backers[ctx.me] || Object.keys(state.backers).length < ctx.majority) return;
      state.leads = true;
      if (saved.entries.length > saved.safe) saved.entries.push({ epoch: round, command: "noop" });
      ctx.persist({ saved });
      ctx.setTimer("Heartbeat", 1);
    } else if (type === "Copy") {
      if (message.entries.some((entry, i) => saved.entries[i]?.epoch !== entry.epoch)) saved.entries = message.entries;
      saved.safe = Math.max(saved.safe, message.safe);
      ctx.persist({ saved });
      ctx.send(from, { type: "Copied", round, length: message.entries.length });
      ctx.setTimer("Election", 350, 700);
    } else if (type === "Copied" && state.leads) {
      state.copies[from] = Math.max(state.copies[from] ?? 0, message.length);
      const length = Object.values(state.copies).sort((a, b) => b - a)[ctx.majority - 1] ?? 0;
      if (length > saved.safe && saved.entries[length - 1].epoch === round) saved.safe = length;
    }
    apply(state, ctx);
  },

  show({ saved, leads }) {
    return { leads, epoch: saved.round, log: saved.entries, committed: saved.safe };
  },
});

function rank(entries) {
  return (entries.at(-1)?.epoch ?? 0) * 100000 + entries.length;
}

function enter(state, round) {
  Object.assign(state.saved, { round, choice: null });
  Object.assign(state, { leads: false, backers: {}, copies: {} });
}

/** @param {Context} ctx */
function apply(state, ctx) {
  while (state.applied < state.saved.safe) {
    const { command } = state.saved.entries[state.applied++];
    if (command !== "noop") ctx.deliver(++state.position, command);
  }
}
