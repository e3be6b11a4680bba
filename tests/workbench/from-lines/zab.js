// Zab, written by a model from the displayed lines alone.
// Its last block builds the ordered channels.

const TICK_MS = 100;
const SETTLE_MS = 60;
const REPEATS = 8;
const SILENT_TICKS = 5;
const TICKS_TO_BROADCAST = 10;

function add(set, node) {
  if (!set.includes(node)) set.push(node);
}

const without = (set, node) => set.filter((other) => other !== node);

/** Compares zxids, names of attempts or ranks of votes: arrays of numbers, the first of which counts most. */
function compare(a, b) {
  const i = a.findIndex((value, index) => value !== b[index]);
  return i < 0 ? 0 : a[i] - b[i];
}

const lastZxid = (history) => [...(history[history.length - 1]?.zxid ?? [0, 0])];
const nextAfterCommitted = (s) => s.history.find((t) => compare(t.zxid, s.committed) > 0);
const isPrimary = (s) => s.state === "LEADING" && s.phase === "Broadcast";

function deliverUpTo(s, zxid, ctx) {
  s.history.forEach((t, index) => {
    if (compare(t.zxid, s.committed) <= 0 || compare(t.zxid, zxid) > 0) return;
    ctx.deliver(index + 1, t.command);
    s.committed = [...t.zxid];
  });
}

// Channels

function beginAttempt(s, state) {
  s.state = state;
  s.phase = "Discovery";
  s.name = [s.starts, ++s.attempts];
  s.ticks = 0;
}

function send(s, nodes, message, ctx) {
  for (const node of nodes) {
    const channel = s.channels[node];
    if (channel) ctx.send(node, { ...message, sender: s.name, receiver: channel.peer, number: channel.sent++ });
  }
}

function sendCepoch(s, ctx) {
  ctx.send(s.leader, { type: "CEPOCH", epoch: s.acceptedEpoch, sender: s.name, number: 0 });
}

/** Forgets a follower whose channel is new or broken. */
function removeFromSets(s, f) {
  s.ackEOf = without(s.ackEOf, f);
  s.newLeaderSentTo = without(s.newLeaderSentTo, f);
  s.ackLdOf = without(s.ackLdOf, f);
}

/** Returns whether a channel hands the message over. */
function receive(s, from, m, ctx) {
  if (m.type === "CEPOCH") {
    if (s.state !== "LEADING" || compare(m.sender, s.lastNames[from] ?? [0, 0]) <= 0) return false;
    s.lastNames[from] = [...m.sender];
    s.channels[from] = { peer: [...m.sender], sent: 0, received: 1, silence: 0 };
    return true;
  }
  const channel = s.channels[from];
  if (!channel || compare(m.receiver, s.name) !== 0) return false;
  if (channel.peer === null && m.number === 0) channel.peer = [...m.sender];
  if (channel.peer === null || compare(m.sender, channel.peer) !== 0) return false;
  if (m.number < channel.received) return false;
  if (m.number > channel.received) {
    delete s.channels[from];
    if (s.state === "FOLLOWING") {
      beginLooking(s, ctx);
    } else {
      delete s.acked[from];
      s.cepochOf = without(s.cepochOf, from);
      removeFromSets(s, from);
    }
    return false;
  }
  channel.received += 1;
  channel.silence = 0;
  return true;
}

// Election

const rank = (vote) => [-vote.lost, vote.currentEpoch, ...vote.zxid, vote.leader];
const compareVotes = (a, b) => compare(rank(a), rank(b));

function notify(s, to, ctx, afterFailure = false) {
  ctx.send(to, { type: "Notification", state: s.state, round: s.round, vote: s.vote, afterFailure });
}

function castVote(s, vote, ctx, afterFailure) {
  s.vote = structuredClone(vote);
  s.settling = false;
  notify(s, ctx.others, ctx, afterFailure);
}

function enterRound(s, round, ctx, afterFailure) {
  s.round = round;
  s.votes = {};
  s.ticks = s.repeats = s.selfRepeats = 0;
  const lost = Math.floor(s.lostRepeats / REPEATS);
  castVote(s, { leader: ctx.me, lost, currentEpoch: s.currentEpoch, zxid: lastZxid(s.history) }, ctx, afterFailure);
}

function beginLooking(s, ctx) {
  const afterFailure = s.round > 0 && s.phase !== "Broadcast";
  s.channels = {};
  s.state = "LOOKING";
  s.phase = s.leader = null;
  enterRound(s, s.round + 1, ctx, afterFailure);
}

function quorumSharesMyVote(s, ctx) {
  const sharing = ctx.nodes.filter((node) => node === ctx.me || (s.votes[node] && compareVotes(s.votes[node], s.vote) === 0));
  return sharing.length >= ctx.majority && sharing.includes(s.vote.leader);
}

function lead(s, ctx) {
  beginAttempt(s, "LEADING");
  s.cepochOf = [ctx.me];
  s.ackEOf = [];
  s.newLeaderSentTo = [];
  s.ackLdOf = [];
  s.epoch = null;
  s.highestEpoch = 0;
  s.answers = {};
  s.acked = {};
}

function follow(s, leader, ctx) {
  beginAttempt(s, "FOLLOWING");
  s.leader = leader;
  s.channels[leader] = { peer: null, sent: 1, received: 0, silence: 0 };
  sendCepoch(s, ctx);
}

function onNotification(s, from, m, ctx) {
  if (s.state !== "LOOKING") {
    if (m.state !== "LOOKING") return;
    if (s.state === "LEADING") notify(s, from, ctx);
    else if (from === s.leader && s.channels[from].peer !== null) beginLooking(s, ctx);
    return;
  }
  if (m.state === "LEADING") return follow(s, from, ctx);
  if (m.round > s.round) {
    if (m.afterFailure && s.vote.leader === ctx.me) s.lostRepeats += s.selfRepeats;
    enterRound(s, m.round, ctx, m.afterFailure);
  }
  if (m.round < s.round) return notify(s, from, ctx);
  s.votes[from] = m.vote;
  const order = compareVotes(m.vote, s.vote);
  if (order > 0) castVote(s, m.vote, ctx);
  if (order < 0) notify(s, from, ctx);
  if (!s.settling && quorumSharesMyVote(s, ctx)) {
    s.settling = true;
    ctx.setTimer("Settle", SETTLE_MS);
  }
}

// Discovery, Synchronization and Broadcast

function promiseEpoch(s, epoch, leader, ctx) {
  s.acceptedEpoch = epoch;
  s.promisedTo = leader;
  ctx.persist({ acceptedEpoch: epoch, promisedTo: leader });
}

function synchronize(s, ctx) {
  for (const f of ctx.others.filter((node) => s.answers[node])) {
    const { history } = s.answers[f];
    let after = 0;
    while (history[after] && s.history[after] && compare(history[after].zxid, s.history[after].zxid) === 0) after++;
    send(s, [f], { type: "NEWLEADER", epoch: s.epoch, after, history: s.history.slice(after) }, ctx);
    add(s.newLeaderSentTo, f);
  }
  s.answers = {};
}

function onAck(s, f, { zxid }, ctx) {
  if (!isPrimary(s)) return;
  s.acked[f] = [...zxid];
  for (let next = nextAfterCommitted(s); next; next = nextAfterCommitted(s)) {
    const having = ctx.others.filter((node) => s.acked[node] && compare(s.acked[node], next.zxid) >= 0);
    if (having.length + 1 < ctx.majority) break;
    send(s, without(s.ackLdOf, ctx.me), { type: "COMMIT", zxid: next.zxid }, ctx);
    deliverUpTo(s, next.zxid, ctx);
  }
}

const HANDLERS = {
  CEPOCH(s, f, { epoch }, ctx) {
    add(s.cepochOf, f);
    removeFromSets(s, f);
    s.highestEpoch = Math.max(s.highestEpoch, epoch);
    if (s.epoch !== null) {
      if (epoch > s.epoch) beginLooking(s, ctx);
      else send(s, [f], { type: "NEWEPOCH", epoch: s.epoch }, ctx);
    } else if (s.cepochOf.length >= ctx.majority) {
      s.epoch = 1 + Math.max(s.acceptedEpoch, s.highestEpoch);
      promiseEpoch(s, s.epoch, ctx.me, ctx);
      add(s.ackEOf, ctx.me);
      send(s, without(s.cepochOf, ctx.me), { type: "NEWEPOCH", epoch: s.epoch }, ctx);
    }
  },

  NEWEPOCH(s, leader, { epoch }, ctx) {
    if (epoch < s.acceptedEpoch) return beginLooking(s, ctx);
    if (epoch > s.acceptedEpoch) promiseEpoch(s, epoch, leader, ctx);
    s.phase = "Synchronization";
    const promise = s.promisedTo === leader;
    send(s, [leader], { type: "ACK-E", currentEpoch: s.currentEpoch, history: s.history, promise }, ctx);
  },

  "ACK-E"(s, f, { currentEpoch, history, promise }, ctx) {
    s.answers[f] = { currentEpoch, history };
    if (promise) add(s.ackEOf, f);
    if (s.phase === "Discovery") {
      if (s.ackEOf.length < ctx.majority) return;
      const key = (answer) => [answer.currentEpoch, ...lastZxid(answer.history)];
      const best = s.ackEOf
        .map((node) => (node === ctx.me ? s : s.answers[node]))
        .reduce((a, b) => (compare(key(b), key(a)) > 0 ? b : a));
      s.history = structuredClone(best.history);
      s.currentEpoch = s.epoch;
      ctx.persist({ history: s.history, currentEpoch: s.currentEpoch });
      s.phase = "Synchronization";
      add(s.ackLdOf, ctx.me);
    }
    synchronize(s, ctx);
  },

  NEWLEADER(s, leader, { epoch, after, history }, ctx) {
    if (epoch !== s.acceptedEpoch || s.history.length < after) return beginLooking(s, ctx);
    s.history.length = after;
    s.history.push(...history);
    s.currentEpoch = epoch;
    ctx.persist({ history: s.history, currentEpoch: epoch });
    send(s, [leader], { type: "ACK-LD", zxid: lastZxid(s.history) }, ctx);
  },

  "ACK-LD"(s, f, m, ctx) {
    if (s.phase === "Synchronization") {
      add(s.ackLdOf, f);
      if (s.ackLdOf.length < ctx.majority) return;
      s.phase = "Broadcast";
      send(s, without(s.ackLdOf, ctx.me), { type: "COMMIT-LD", zxid: lastZxid(s.history) }, ctx);
      deliverUpTo(s, lastZxid(s.history), ctx);
    } else if (isPrimary(s)) {
      onAck(s, f, m, ctx);
      add(s.ackLdOf, f);
      send(s, [f], { type: "COMMIT-LD", zxid: s.committed }, ctx);
    }
  },

  "COMMIT-LD"(s, leader, { zxid }, ctx) {
    s.phase = "Broadcast";
    deliverUpTo(s, zxid, ctx);
  },

  PROPOSE(s, leader, { zxid, command }, ctx) {
    s.history.push({ zxid, command });
    ctx.persist({ history: s.history });
    send(s, [leader], { type: "ACK", zxid }, ctx);
  },

  ACK: onAck,

  COMMIT(s, leader, { zxid }, ctx) {
    const next = nextAfterCommitted(s);
    if (next && compare(next.zxid, zxid) === 0) deliverUpTo(s, zxid, ctx);
  },

  PING(s, leader, m, ctx) {
    send(s, [leader], { type: "PONG" }, ctx);
  },

  PONG() {}, // The channel has noted that the follower is alive.
};

const TICKS = {
  LOOKING(s, ctx) {
    if (s.vote.leader === ctx.me) s.selfRepeats = Math.min(s.selfRepeats + 1, REPEATS);
    else if (1 + Object.keys(s.votes).length >= ctx.majority) s.repeats += 1;
    if (s.repeats > REPEATS) return beginLooking(s, ctx);
    notify(s, ctx.others, ctx);
  },

  FOLLOWING(s, ctx) {
    const channel = s.channels[s.leader];
    if (channel.silence > SILENT_TICKS) beginLooking(s, ctx);
    else if (channel.peer === null) sendCepoch(s, ctx);
  },

  LEADING(s, ctx) {
    send(s, ctx.others, { type: "PING" }, ctx);
    const alive = s.ackLdOf.filter((node) => node === ctx.me || s.channels[node]?.silence <= SILENT_TICKS);
    const failed = isPrimary(s) ? alive.length < ctx.majority : s.ticks > TICKS_TO_BROADCAST;
    if (failed) beginLooking(s, ctx);
  },
};

protocol({
  title: "Zab, from its lines",
  problem: "replication",
  promises: ["No duplication", "No creation", "Total order", "State Machine Safety", "Linearizability"],
  epoch: "epoch",
  messages: {
    Notification: "ask-to-lead",
    CEPOCH: "support",
    NEWEPOCH: "ask-to-lead",
    "ACK-E": "support",
    NEWLEADER: "catch-up",
    "ACK-LD": "stored",
    "COMMIT-LD": "confirm",
    PROPOSE: "store",
    ACK: "stored",
    COMMIT: "confirm",
    PING: { purpose: "alive", heartbeat: true },
    PONG: { purpose: "alive", heartbeat: true },
  },
  timers: ["Tick", "Settle"],

  start(disk, ctx) {
    const s = {
      acceptedEpoch: disk.acceptedEpoch ?? 0,
      promisedTo: disk.promisedTo ?? null,
      currentEpoch: disk.currentEpoch ?? 0,
      history: disk.history ?? [],
      starts: (disk.starts ?? 0) + 1,
      committed: [0, 0],
      round: 0,
      lostRepeats: 0,
      attempts: 0,
      lastNames: {},
    };
    ctx.persist({ starts: s.starts });
    beginLooking(s, ctx);
    ctx.setTimer("Tick", TICK_MS);
    return s;
  },

  onRequest(s, command, ctx) {
    if (!isPrimary(s)) return ctx.redirect(command, s.leader ?? undefined);
    const [epoch, counter] = lastZxid(s.history);
    const zxid = [s.epoch, epoch === s.epoch ? counter + 1 : 1];
    s.history.push({ zxid, command });
    ctx.persist({ history: s.history });
    send(s, s.newLeaderSentTo, { type: "PROPOSE", zxid, command }, ctx);
  },

  onMessage(s, from, message, ctx) {
    if (message.type === "Notification") onNotification(s, from, message, ctx);
    else if (receive(s, from, message, ctx)) HANDLERS[message.type](s, from, message, ctx);
  },

  onTimer(s, name, ctx) {
    if (name === "Tick") {
      s.ticks += 1;
      for (const channel of Object.values(s.channels)) channel.silence += 1;
      TICKS[s.state](s, ctx);
      ctx.setTimer("Tick", TICK_MS);
    } else if (s.state === "LOOKING" && s.settling) {
      s.settling = false;
      if (!quorumSharesMyVote(s, ctx)) return;
      if (s.vote.leader === ctx.me) lead(s, ctx);
      else follow(s, s.vote.leader, ctx);
    }
  },

  show(s) {
    return {
      role: isPrimary(s) ? "primary" : s.state.toLowerCase(),
      epoch: s.currentEpoch,
      leader: s.leader,
      log: s.history.map(({ zxid, command }) => ({ epoch: zxid[0], command })),
      committed: s.history.filter((t) => compare(t.zxid, s.committed) <= 0).length,
    };
  },
});
