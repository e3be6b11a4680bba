protocol({
  title: "My protocol",
  problem: "replication", // or "broadcast", or "consensus"
  messages: { Hello: "store" },
  timers: ["Tick"],

  // Returns the state of a node that starts or restarts. `disk` has what ctx.persist({ … }) wrote.
  start(disk, ctx) {
    ctx.setTimer("Tick", 100, 200);
    return { heard: [] };
  },

  // A client sends a command. Call ctx.deliver(position, command) on each node once it is safe.
  onRequest(state, command, ctx) {
    ctx.log("request", command);
  },

  onMessage(state, from, message, ctx) {
    if (!state.heard.includes(from)) state.heard.push(from);
    ctx.log(message.type, "from", from);
  },

  onTimer(state, name, ctx) {
    ctx.send(ctx.others, { type: "Hello" });
  },

  // What the page draws: role, epoch, leader, log and committed.
  show(state) {
    return { role: state.heard.length > 0 ? "acquainted" : "alone" };
  },
});
