// The sender repeats a command until each node has acknowledged it. A receiver acknowledges every copy, because the
// acknowledgement may be lost too, and delivers only the first.
const RESEND_MS = 200;

protocol({
  title: "Broadcast",
  problem: "broadcast",
  messages: { Data: "store", Ack: "stored" },
  timers: ["Resend"],

  start() {
    return { delivered: [], unacknowledged: [] };
  },

  onRequest(state, command, ctx) {
    ctx.deliver(command);
    for (const to of ctx.others) state.unacknowledged.push({ to, command });
    ctx.send(ctx.others, { type: "Data", command });
    ctx.setTimer("Resend", RESEND_MS);
  },

  onMessage(state, from, { type, command }, ctx) {
    if (type === "Ack") {
      state.unacknowledged = state.unacknowledged.filter((sent) => sent.to !== from || sent.command !== command);
      return;
    }
    ctx.send(from, { type: "Ack", command });
    if (state.delivered.includes(command)) return;
    state.delivered.push(command);
    ctx.deliver(command);
  },

  onTimer(state, name, ctx) {
    for (const { to, command } of state.unacknowledged) ctx.send(to, { type: "Data", command });
    if (state.unacknowledged.length > 0) ctx.setTimer("Resend", RESEND_MS);
  },
});
