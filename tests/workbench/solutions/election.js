// Raft's election (Ongaro and Ousterhout 2014, §5.2). A node votes at most once in a term, also across a restart, and
// any two majorities share a node. So a term has at most one leader.
protocol({
  title: "One leader per term",
  problem: "replication",
  promises: ["Election Safety"],
  epoch: "term",
  messages: { RequestVote: "ask-to-lead", Vote: "support", Heartbeat: "alive" },
  timers: ["Election", "Heartbeat"],

  start(disk, ctx) {
    awaitLeader(ctx);
    return { role: "follower", term: disk.term ?? 0, votedFor: disk.votedFor ?? null, votes: [] };
  },

  onTimer(state, name, ctx) {
    // A timer can still fire while its cancellation waits for a write, so the role decides.
    if (name === "Heartbeat" && state.role === "leader") sendHeartbeats(state, ctx);
    if (name === "Heartbeat" || state.role === "leader") return;
    Object.assign(state, { role: "candidate", term: state.term + 1, votedFor: ctx.me, votes: [ctx.me] });
    save(state, ctx);
    ctx.send(ctx.others, { type: "RequestVote", term: state.term });
    awaitLeader(ctx);
  },

  onMessage(state, from, message, ctx) {
    if (message.term < state.term) return;
    if (message.term > state.term) {
      Object.assign(state, { term: message.term, votedFor: null });
      save(state, ctx);
      follow(state, ctx);
    }
    if (message.type === "Heartbeat") {
      follow(state, ctx);
    } else if (message.type === "RequestVote" && (state.votedFor ?? from) === from) {
      state.votedFor = from;
      save(state, ctx);
      ctx.send(from, { type: "Vote", term: state.term });
      awaitLeader(ctx);
    } else if (message.type === "Vote" && state.role === "candidate" && !state.votes.includes(from)) {
      state.votes.push(from);
      if (state.votes.length < ctx.majority) return;
      Object.assign(state, { role: "leader", votes: [] });
      ctx.cancelTimer("Election");
      sendHeartbeats(state, ctx);
    }
  },

  show(state) {
    return { role: state.role, epoch: state.term };
  },
});

/** @param {Context} ctx */
function save(state, ctx) {
  ctx.persist({ term: state.term, votedFor: state.votedFor });
}

/** @param {Context} ctx */
function follow(state, ctx) {
  Object.assign(state, { role: "follower", votes: [] });
  ctx.cancelTimer("Heartbeat");
  awaitLeader(ctx);
}

/** @param {Context} ctx */
function awaitLeader(ctx) {
  // With equal timeouts, the nodes would split the vote again and again.
  ctx.setTimer("Election", 400, 800);
}

/** @param {Context} ctx */
function sendHeartbeats(state, ctx) {
  ctx.send(ctx.others, { type: "Heartbeat", term: state.term });
  ctx.setTimer("Heartbeat", 150);
}
