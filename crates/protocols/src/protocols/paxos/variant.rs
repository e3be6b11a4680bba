//! Paxos with one rule left out, on purpose: each differs from the correct code by one condition.

use crate::protocol::Variant;

/// The rule that is left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    /// P1. A restarted proposer does not know which numbers it has used.
    ///
    /// 1. n0 tries ballot 3 for *x*; its Accept leaves for n1 and n2, and n0 crashes before its own acceptance is on
    ///    its disk. 2. n0 restarts, is asked for *y* and tries ballot 3 again; n0 and n2 promise, having accepted
    ///    nothing. 3. n0 and n2 accept *y* in ballot 3: chosen. 4. The old Accept arrives: n1 and n2 accept *x* in
    ///    ballot 3: chosen.
    VolatileRound,
    /// P2. The promise leaves before it is on the disk, and never gets there.
    ///
    /// 1. n1 gets promises for ballot 4 from n0 and n1. 2. n0 restarts and knows nothing of it. 3. n2 gets promises
    ///    and acceptances for *x* in ballot 3 from n0: chosen. 4. n1 goes on with *y* in ballot 4, told of no *x*.
    PromiseWithoutPersist,
    /// P3. Accepting ballot *b* leaves the promise at the ballot that was promised last.
    ///
    /// 1. n0 has promised ballot 3. 2. *y* is chosen in ballot 4 by n0 and n1. 3. A late Accept of *x* in ballot 3
    ///    reaches n0, which still holds to its promise of 3 and overwrites *y*. 4. n0 and n2 report no *y* to ballot 8.
    AcceptLeavesPromise,
    OwnValue,
    AnyValue,
    CountPerValue,
    CountMessages,
    DecideOnOne,
    NoBackoff,
    IdFirst,
}

/// Every broken variant with its description.
pub const VARIANTS: [Variant<Broken>; 10] = [
    Variant {
        broken: Broken::VolatileRound,
        id: "volatile-round",
        code: "P1",
        title: "The proposer forgets its ballots",
        rule: "A proposer writes each ballot to its disk, so that it never uses a ballot for two values.",
        source: "Paxos Made Simple §2.5: a proposer stores the highest number that it has used",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::PromiseWithoutPersist,
        id: "promise-without-persist",
        code: "P2",
        title: "The promise is not on the disk",
        rule: "An acceptor writes a promise to its disk before it answers, so that it keeps the promise after a \
               restart.",
        source: "Paxos Made Simple §2.5: an acceptor stores its answer before it sends it",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::AcceptLeavesPromise,
        id: "accept-leaves-promise",
        code: "P3",
        title: "Accepting does not raise the promise",
        rule: "An acceptor that accepts a ballot also promises to refuse lower ballots. Otherwise a late message of a \
               lower ballot overwrites the value.",
        source: "Paxos.tla, Phase2b: maxBal' = m.bal; M. Brooker, The Bug in Paxos Made Simple",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::OwnValue,
        id: "own-value",
        code: "P4a",
        title: "The proposer insists on its own value",
        rule: "If promises report accepted values, the proposer proposes the one with the highest ballot instead of \
               its own.",
        source: "Paxos Made Simple §2.2, Phase 2(a): the reported proposal with the highest number determines the \
                 value",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::AnyValue,
        id: "any-value",
        code: "P4b",
        title: "The proposer takes any reported value",
        rule: "If promises report several accepted values, the proposer takes the one with the highest ballot.",
        source: "Paxos Made Simple §2.2, Phase 2(a): the reported proposal with the highest number determines the \
                 value",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::CountPerValue,
        id: "count-per-value",
        code: "P5a",
        title: "The learner adds up votes of different ballots",
        rule: "A value is chosen only if a majority accepted it in the same ballot.",
        source: "Paxos Made Simple §2.3: a learner must find out that one proposal has a majority of the acceptors",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::CountMessages,
        id: "count-messages",
        code: "P5b",
        title: "The learner counts messages instead of nodes",
        rule: "A learner counts each acceptor once, even if its message arrives twice.",
        source: "Paxos Made Simple §2.3: a learner must find out that one proposal has a majority of the acceptors",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::DecideOnOne,
        id: "decide-on-one",
        code: "P5c",
        title: "One acceptance is enough",
        rule: "A value is chosen only when a majority has accepted it in the same ballot. One node alone decides \
               nothing.",
        source: "Paxos Made Simple §2.3: a learner must find out that one proposal has a majority of the acceptors",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::NoBackoff,
        id: "no-backoff",
        code: "P6",
        title: "Competing proposers never wait",
        rule: "A refused proposer waits for a random time before it tries again, so that another proposer can finish.",
        source: "Paxos Made Simple §2.4: two proposers can interrupt each other for ever",
        breaks: "Termination",
    },
    Variant {
        broken: Broken::IdFirst,
        id: "id-first",
        code: "P7",
        title: "The node's id counts more than the round",
        rule: "A refused proposer can choose a ballot above all that it has seen. If ballots are ordered by the ids of \
               their nodes first, no proposer can outbid a node with a high id, even after that node has crashed.",
        source: "Paxos Made Simple §2.4: progress needs a proposer that can exceed every number in use",
        breaks: "Termination",
    },
];
