// The primary puts each command into its log, writes the log to its disk, and only then sends it to the backups.
// A command is committed when all backups have it. To stay short, each Sync carries the whole log.
const PRIMARY = 0;
const SYNC_MS = 200;

protocol({
  title: "Primary–backup",
  problem: "replication",
  needs: "all",
  messages: { Sync: { purpose: "store", heartbeat: true }, Ack: { purpose: "stored", heartbeat: true } },
  timers: ["Sync"],

  start(disk, ctx) {
    const role = ctx.me === PRIMARY ? "primary" : "backup";
    if (role === "primary") ctx.setTimer("Sync", SYNC_MS);
    // stored[node] is the length of that backup's log, as far as the primary knows.
    return { role, log: disk.log ?? [], delivered: 0, stored: ctx.nodes.map(() => 0) };
  },

  onRequest(state, command, ctx) {
    if (ctx.me !== PRIMARY) return ctx.redirect(command, PRIMARY);
    const position = state.log.indexOf(command) + 1;
    if (position === 0) {
      state.log.push(command);
      ctx.persist({ log: state.log });
      sync(state, ctx);
    } else if (position <= state.delivered) {
      // The client asks again because the answer was lost.
      ctx.reply(command);
    }
  },

  onMessage(state, from, message, ctx) {
    if (message.type === "Sync") {
      // An old Sync can overtake a newer one.
      if (message.log.length > state.log.length) {
        state.log = message.log;
        ctx.persist({ log: state.log });
      }
      ctx.send(from, { type: "Ack", length: state.log.length });
      deliverUpTo(state, message.committed, ctx);
    } else {
      state.stored[from] = Math.max(state.stored[from], message.length);
      deliverUpTo(state, Math.min(...ctx.others.map((node) => state.stored[node])), ctx);
    }
  },

  // The timer never stops: it repeats lost messages, and tells a backup that has restarted what is committed.
  onTimer(state, name, ctx) {
    sync(state, ctx);
    ctx.setTimer("Sync", SYNC_MS);
  },

  show(state) {
    return { role: state.role, log: state.log.map((command) => ({ epoch: 0, command })), committed: state.delivered };
  },
});

/** @param {Context} ctx */
function sync(state, ctx) {
  ctx.send(ctx.others, { type: "Sync", log: state.log, committed: state.delivered });
}

/** @param {Context} ctx */
function deliverUpTo(state, position, ctx) {
  while (state.delivered < Math.min(position, state.log.length)) {
    state.delivered += 1;
    ctx.deliver(state.delivered, state.log[state.delivered - 1]);
  }
}
