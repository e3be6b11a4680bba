// Paxos, written by a model from the displayed lines alone.
// The numbers in the comments are those of the lines; no guard or write was added to them.

const NONE = 0; // lower than every ballot
const IDLE = 0;

function add(set, node) {
  if (!set.includes(node)) set.push(node);
}

function ownBallotAbove(floor, ctx) {
  const n = ctx.nodes.length;
  let ballot = n + ctx.me;
  while (ballot <= floor) ballot += n;
  return ballot;
}

const hasValue = (s) => s.proposal !== null || s.maxVal !== null;

function startRetry(s, ctx) {
  s.retrying = true;
  ctx.setTimer("Retry", 200, 400);
}

/** The timer runs while there is a value but no decision, and for line 34. */
function keepRetrying(s, ctx) {
  const needed = s.decided ? s.known.length < ctx.nodes.length : hasValue(s);
  if (needed && !s.retrying) startRetry(s, ctx);
}

function beginPhase1a(s, ctx) {
  const bal = ownBallotAbove(Math.max(s.seen, s.lastTried), ctx); // 3
  s.ballot = s.seen = bal;
  s.phase = 1;
  s.promises = [];
  s.reported = null;
  s.lastTried = bal; // 4
  ctx.persist({ lastTried: bal });
  ctx.send(ctx.nodes, { type: "Prepare", bal }); // 5
}

function giveUp(s, ctx) {
  s.phase = IDLE; // 27
  s.ballot = NONE;
  s.promises = [];
  startRetry(s, ctx); // 28
}

function giveUpIfBelow(s, bal, ctx) {
  if (s.ballot !== NONE && s.ballot < bal) giveUp(s, ctx);
}

/** The part that lines 25 and 35 share. */
function decide(s, bal, val, ctx) {
  s.decided = { bal, val };
  ctx.persist({ decided: s.decided });
  ctx.deliver(val);
  s.phase = IDLE;
  s.ballot = NONE;
  s.acceptances = {};
  s.promises = [];
}

function sendDecided(s, to, ctx) {
  ctx.send(to, { type: "Decided", ...s.decided, known: s.known });
}

const HANDLERS = {
  Prepare(s, from, { bal }, ctx) {
    s.seen = Math.max(s.seen, bal); // 30
    if (s.decided) return sendDecided(s, from, ctx); // 33
    if (bal < s.maxBal) return ctx.send(from, { type: "Nack", bal, maxBal: s.maxBal }); // 6
    if (bal === s.maxVBal) return; // 7
    s.maxBal = bal; // 8
    ctx.persist({ maxBal: bal }); // 9
    ctx.send(from, { type: "Promise", bal, maxVBal: s.maxVBal, maxVal: s.maxVal }); // 10
    giveUpIfBelow(s, bal, ctx);
  },

  Promise(s, from, { bal, maxVBal, maxVal }, ctx) {
    if (s.phase !== 1 || bal !== s.ballot) return; // 11
    add(s.promises, from); // 12
    if (maxVBal > (s.reported?.bal ?? NONE)) s.reported = { bal: maxVBal, val: maxVal }; // 13
    if (s.promises.length < ctx.majority) return; // 14
    s.value = s.reported ? s.reported.val : (s.proposal ?? s.maxVal); // 14, 15
    s.phase = 2; // 16
    s.promises = [];
    ctx.observe({ type: "Proposes", ballot: bal, command: s.value });
    ctx.send(ctx.nodes, { type: "Accept", bal, val: s.value });
  },

  Accept(s, from, { bal, val }, ctx) {
    s.seen = Math.max(s.seen, bal); // 30
    if (s.decided) return sendDecided(s, from, ctx); // 33
    if (bal < s.maxBal) return ctx.send(from, { type: "Nack", bal, maxBal: s.maxBal }); // 17
    s.maxVBal = bal; // 18
    s.maxVal = val;
    s.maxBal = bal; // 19
    ctx.persist({ maxVBal: bal, maxVal: val, maxBal: bal });
    ctx.observe({ type: "Accepts", ballot: bal, command: val });
    ctx.send(ctx.nodes, { type: "Accepted", bal, val }); // 20
    giveUpIfBelow(s, bal, ctx);
  },

  Accepted(s, from, { bal, val }, ctx) {
    if (s.decided) return; // 21
    add((s.acceptances[bal] ??= []), from); // 22, 23
    if (s.acceptances[bal].length < ctx.majority) return; // 24
    decide(s, bal, val, ctx); // 25
    add(s.known, ctx.me);
  },

  Nack(s, from, { bal, maxBal }, ctx) {
    s.seen = Math.max(s.seen, bal, maxBal); // 30
    if (bal !== s.ballot) return; // 26
    giveUp(s, ctx);
  },

  Decided(s, from, { bal, val, known }, ctx) {
    if (!s.decided) decide(s, bal, val, ctx); // 35
    for (const node of [...known, from, ctx.me]) add(s.known, node); // 36
    if (!known.includes(ctx.me)) sendDecided(s, from, ctx); // 33
  },
};

protocol({
  title: "Paxos, from its lines",
  problem: "consensus",
  promises: ["Validity", "Integrity", "Agreement", "P2c", "One value per ballot"],
  epoch: "ballot",
  messages: {
    Prepare: "ask-to-lead",
    Promise: "support",
    Accept: "store",
    Accepted: "stored",
    Nack: "refuse",
    Decided: "confirm",
  },
  timers: ["Retry"],

  start(disk, ctx) {
    const s = {
      maxBal: disk.maxBal ?? NONE,
      maxVBal: disk.maxVBal ?? NONE,
      maxVal: disk.maxVal ?? null,
      lastTried: disk.lastTried ?? NONE,
      proposal: disk.proposal ?? null,
      decided: disk.decided ?? null,
      phase: IDLE,
      ballot: NONE,
      promises: [],
      acceptances: {},
      known: [],
      // The lines need these, but do not list them.
      reported: null,
      value: null,
      retrying: false,
    };
    s.seen = Math.max(s.maxBal, s.lastTried); // 29
    if (s.decided) {
      ctx.deliver(s.decided.val);
      add(s.known, ctx.me);
    }
    keepRetrying(s, ctx);
    return s;
  },

  onRequest(s, command, ctx) {
    if (s.proposal !== null || s.decided) return; // 1
    s.proposal = command; // 2
    ctx.persist({ proposal: command });
    if (s.phase === IDLE) beginPhase1a(s, ctx);
    keepRetrying(s, ctx);
  },

  onMessage(s, from, message, ctx) {
    HANDLERS[message.type](s, from, message, ctx);
    keepRetrying(s, ctx);
  },

  onTimer(s, name, ctx) {
    const allBut = (set) => ctx.nodes.filter((node) => !set.includes(node));
    s.retrying = false;
    if (s.decided) {
      sendDecided(s, allBut(s.known), ctx); // 34
    } else if (s.phase === 1) {
      ctx.send(allBut(s.promises), { type: "Prepare", bal: s.ballot }); // 31
    } else if (s.phase === 2) {
      ctx.send(allBut(s.acceptances[s.ballot] ?? []), { type: "Accept", bal: s.ballot, val: s.value });
    } else if (hasValue(s)) {
      beginPhase1a(s, ctx); // 32
    }
    keepRetrying(s, ctx);
  },

  show(s) {
    return { role: s.phase === IDLE ? "acceptor" : "proposer", epoch: s.maxBal };
  },
});
