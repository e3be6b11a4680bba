// Each node numbers its own commands, and all nodes deliver them in that order. A node passes on whatever it delivers
// until the others have acknowledged it, so a command reaches everyone even if its origin crashes.
const RESEND_MS = 200;

protocol({
  title: "Reliable FIFO broadcast",
  problem: "broadcast",
  messages: { Data: "store", Ack: "stored" },
  timers: ["Resend"],

  start(disk, ctx) {
    // delivered[origin] counts the commands of that node which this node has delivered.
    return { delivered: ctx.nodes.map(() => 0), unacknowledged: [] };
  },

  onRequest(state, command, ctx) {
    deliverAndRelay(state, ctx.me, state.delivered[ctx.me] + 1, command, ctx);
  },

  onMessage(state, from, { type, origin, number, command }, ctx) {
    if (type === "Ack") {
      state.unacknowledged = state.unacknowledged.filter((sent) => sent.to !== from || sent.command !== command);
      return;
    }
    // A command that comes too early gets no acknowledgement, so it will come again.
    if (number > state.delivered[origin] + 1) return;
    ctx.send(from, { type: "Ack", command });
    if (number > state.delivered[origin]) deliverAndRelay(state, origin, number, command, ctx);
  },

  onTimer(state, name, ctx) {
    for (const { to, ...data } of state.unacknowledged) ctx.send(to, { type: "Data", ...data });
    if (state.unacknowledged.length > 0) ctx.setTimer("Resend", RESEND_MS);
  },
});

/** @param {Context} ctx */
function deliverAndRelay(state, origin, number, command, ctx) {
  state.delivered[origin] += 1;
  ctx.deliver(command);
  for (const to of ctx.others.filter((node) => node !== origin)) {
    state.unacknowledged.push({ to, origin, number, command });
    ctx.send(to, { type: "Data", origin, number, command });
  }
  ctx.setTimer("Resend", RESEND_MS);
}
