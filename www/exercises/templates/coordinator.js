// Node 0 chooses the first value that it hears of. Each node keeps asking until it knows the choice.
// This is safe, and it makes progress while all nodes are up. Change `needs` to "majority" to see its weakness.
protocol({
  title: "A coordinator",
  problem: "consensus",
  needs: "all",
  messages: { Ask: "store", Decide: "confirm" },
  timers: ["Retry"],

  start(disk, ctx) {
    ctx.setTimer("Retry", 300);
    return { chosen: disk.chosen ?? null, wanted: null, decided: false };
  },

  onRequest(state, command, ctx) {
    state.wanted = command;
    ctx.send(0, { type: "Ask", command });
  },

  onTimer(state, name, ctx) {
    ctx.send(0, { type: "Ask", command: state.wanted });
    ctx.setTimer("Retry", 300);
  },

  onMessage(state, from, message, ctx) {
    if (message.type === "Ask") {
      if (state.chosen === null && message.command !== null) {
        state.chosen = message.command;
        ctx.persist({ chosen: state.chosen });
      }
      if (state.chosen !== null) ctx.send(from, { type: "Decide", command: state.chosen });
    } else if (!state.decided) {
      state.decided = true;
      ctx.deliver(message.command);
      ctx.cancelTimer("Retry");
    }
  },
});
