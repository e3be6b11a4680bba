//! Deliberately broken variants of Ben-Or. Each differs from the correct code in one condition.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    /// B1. Proposes a value that has a majority of the received reports, instead of a majority of all nodes.
    ///
    /// Counterexample with four nodes, f = 1, and the inputs `0 0 1 1`:
    /// 1. n0 and n1 receive the reports `0 0 1` and propose 0. n2 and n3 receive `1 1 0` and propose 1.
    /// 2. n0 receives the proposals `0 0 1` and decides 0. n2 receives `1 1 0` and decides 1.
    MajorityOfReceived,
    /// B2. Decides on a single proposal.
    ///
    /// Counterexample with three nodes and the inputs `0 0 1`:
    /// 1. n0 receives the reports `0 0` and proposes 0. n1 and n2 receive `0 1` and propose `?` (no value).
    /// 2. n0 receives the proposals `0 ?` and decides 0.
    /// 3. n1 and n2 receive `? ?`, both toss 1, and go on to decide 1.
    DecideOnOne,
    /// B3. Adopts a value only if it has f + 1 proposals, and otherwise tosses a coin.
    ///
    /// Counterexample with three nodes and the inputs `0 0 1`:
    /// 1. n0 and n1 propose 0, and n2 proposes `?`.
    /// 2. n0 receives the proposals `0 0` and decides 0.
    /// 3. n1 and n2 receive `0 ?`, both toss 1, and go on to decide 1.
    AdoptLate,
    /// B4. Stops sending after the decision, so the other nodes may never reach a quorum.
    FallSilent,
    /// B5. Shares one coin among all nodes.
    ///
    /// Counterexample with five nodes and f = 2:
    /// 1. n0, n1 and n2 propose `?`. n0 ends the round first and tosses the coin, so the scheduler learns the result c.
    /// 2. One node is still in the previous round, where it can either adopt a value or use that round's coin, which
    ///    showed the opposite value. The scheduler makes its estimate 1 − c. Two other nodes have reported 1 − c, so it
    ///    proposes that value.
    /// 3. Two nodes adopt 1 − c, two take c from the coin, and the fifth can still do either. The next round therefore
    ///    starts in the same situation.
    GlobalCoin,
    /// B6. Sets f to half of the nodes, rounded up, so n − f reports never contain a majority.
    HalfMayFail,
}

/// Every broken variant with its description.
pub const VARIANTS: [Variant<Broken>; 6] = [
    Variant {
        broken: Broken::MajorityOfReceived,
        id: "majority-of-received",
        code: "B1",
        title: "A majority of the received reports is enough",
        rule: "A node proposes a value only if more than half of all nodes reported it. More than half of the received \
               reports are not enough.",
        source: "Aguilera and Toueg 2012: more than n/2 reports (R, k, v) of one v make a proposal",
        breaks: "At most one proposed value per round",
    },
    Variant {
        broken: Broken::DecideOnOne,
        id: "decide-on-one",
        code: "B2",
        title: "One proposal is enough to decide",
        rule: "A node decides a value only if at least f + 1 nodes proposed it.",
        source: "Aguilera and Toueg 2012: at least f + 1 proposals (P, k, v) of one v decide",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::AdoptLate,
        id: "adopt-late",
        code: "B3",
        title: "One proposal is not enough to adopt a value",
        rule: "A node that sees a single proposal adopts its value, because another node may have decided it.",
        source: "Aguilera and Toueg 2012: a single proposal (P, k, v) is adopted, x ← v",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::FallSilent,
        id: "fall-silent",
        code: "B4",
        title: "A node stops sending after its decision",
        rule: "A node that has decided still informs the others, which wait for messages from n − f nodes.",
        source: "Aguilera and Toueg 2012: a process goes on with the next round after it decides",
        breaks: "Termination",
    },
    Variant {
        broken: Broken::GlobalCoin,
        id: "global-coin",
        code: "B5",
        title: "All nodes share one coin",
        rule: "Each node tosses its own coin. If all nodes share one coin, a scheduler that sees the result can \
               prevent a decision.",
        source: "Aguilera and Toueg 2012, abstract: with one coin for all, the algorithm may never terminate",
        breaks: "Termination",
    },
    Variant {
        broken: Broken::HalfMayFail,
        id: "half-may-fail",
        code: "B6",
        title: "Half of the nodes may crash",
        rule: "At most f < n/2 nodes may crash, so that a node waits for messages from more than half of the nodes. \
               Otherwise no value is ever proposed.",
        source: "Ben-Or 1983; Aguilera and Toueg 2012: f < n/2",
        breaks: "Termination",
    },
];
