//! Deliberately broken variants of Paxos. Each omits one rule, and differs from the correct code by one condition.

use crate::protocol::Variant;

/// A broken variant. [`VARIANTS`] describes the rule that each one omits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    /// P1. A restarted proposer does not know which ballots it has used. For example:
    ///
    /// 1. n0 proposes *x* in ballot 3 and sends Accept to n1 and n2. It crashes before its own acceptance is durable.
    /// 2. n0 restarts, gets a request for *y* and tries ballot 3 again. n0 and n2 promise, and report no value.
    /// 3. n0 and n2 accept *y* in ballot 3, so *y* is chosen.
    /// 4. The old Accept arrives. n1 and n2 accept *x* in ballot 3, so *x* is chosen too.
    VolatileRound,
    /// P2. An acceptor sends a promise without writing it to the disk. For example:
    ///
    /// 1. n1 gets promises for ballot 4 from n0 and n1.
    /// 2. n0 restarts and forgets its promise.
    /// 3. n0 and n2 promise ballot 3 and accept *x* in it, so *x* is chosen.
    /// 4. n1 proposes *y* in ballot 4, because none of its promises reported *x*.
    PromiseWithoutPersist,
    /// P3. Accepting a ballot does not raise the promise to that ballot. For example:
    ///
    /// 1. n0 has promised ballot 3.
    /// 2. n0 and n1 accept *y* in ballot 4, so *y* is chosen.
    /// 3. A late Accept for *x* in ballot 3 reaches n0. Its promise is still 3, so it overwrites *y*.
    /// 4. n0 and n2 promise ballot 8, and neither reports *y*.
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
