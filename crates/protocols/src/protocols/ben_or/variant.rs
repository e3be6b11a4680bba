//! Ben-Or with one rule left out, on purpose: each differs from the correct code by one condition.

use crate::protocol::Variant;

/// The rule that is left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    /// B1. More than half of the reports received, instead of more than half of all nodes.
    ///
    /// Four nodes, f = 1, inputs 0 0 1 1. 1. n0 and n1 see the reports 0 0 1 and propose 0; n2 and n3 see 1 1 0 and
    /// propose 1. 2. n0 sees the proposals 0 0 1 and decides 0; n2 sees 1 1 0 and decides 1.
    MajorityOfReceived,
    /// B2. Decides on a single proposal.
    ///
    /// Three nodes, inputs 0 0 1. 1. n0 sees the reports 0 0 and proposes 0; n1 and n2 see 0 1 and propose ?. 2. n0
    /// sees 0 ? and decides 0. 3. n1 and n2 see ? ?, toss 1 both, and decide 1.
    DecideOnOne,
    /// B3. Adopts at f + 1 proposals only, and tosses a coin else.
    ///
    /// Three nodes, inputs 0 0 1. 1. n0 and n1 propose 0, n2 proposes ?. 2. n0 sees 0 0 and decides 0. 3. n1 and n2 see
    /// 0 ?, toss 1 both, and decide 1.
    AdoptLate,
    FallSilent,
    /// B5. One coin for all.
    ///
    /// Five nodes, f = 2. 1. n0, n1 and n2 propose ?, and n0 ends the round first: it tosses the coin, and the
    /// scheduler sees it: c. 2. One node is still in the round before, where it can adopt a value or take the coin of
    /// that round, which fell the other way: the scheduler makes it hold 1 − c, and it proposes 1 − c, which two have
    /// reported. 3. Two nodes adopt that, two take c, and the fifth may still do either in the next round: all as it
    /// was.
    GlobalCoin,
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
