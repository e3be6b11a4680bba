// Node 0 chooses the first value that it hears of, and tells everyone.
// This looks safe, but it is not. Press Check to see why.
protocol({
  title: "Node 0 decides",
  problem: "consensus",
  promises: ["Validity", "Integrity", "Agreement"],
  messages: { Propose: "store", Decide: "confirm" },

  start(disk) {
    return { chosen: disk.chosen ?? null, decided: false };
  },

  onRequest(state, command, ctx) {
    ctx.send(0, { type: "Propose", command });
  },

  onMessage(state, from, message, ctx) {
    if (message.type === "Propose") {
      state.chosen ??= message.command;
      ctx.send(ctx.nodes, { type: "Decide", command: state.chosen });
      ctx.persist({ chosen: state.chosen });
    } else if (!state.decided) {
      state.decided = true;
      ctx.deliver(message.command);
    }
  },
});
