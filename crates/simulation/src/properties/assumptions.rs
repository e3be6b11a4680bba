//! Records which assumptions of its timing model and its protocol a run has broken.
//!
//! Faults are allowed to break assumptions. The first such fault is recorded for each assumption, so that a report can
//! show it as a possible cause of a violated property.
//!
//! Δ is the bound on message delay, ρ is the bound on clock drift, and GST is the global stabilization time, after
//! which a partially synchronous network respects Δ.

/// An assumption of the chosen model or protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Assumption {
    /// A majority of the nodes is up.
    MajorityUp,
    /// The sequencer does not crash.
    SequencerUp,
    /// A crashed node of a protocol without recovery does not restart.
    CrashStop,
    /// No node loses its disk.
    StableStorage,
    /// No message is lost where links are reliable.
    ReliableLinks,
    /// No message is duplicated where links are reliable.
    NoDuplicates,
    /// Messages arrive in order on a link that keeps order.
    FifoLinks,
    /// Messages take at most Δ in the synchronous model.
    DelayWithinDelta,
    /// Messages take at most Δ, and none is lost, after GST.
    DelayWithinDeltaAfterGst,
    /// Clocks are perfect in the synchronous model.
    PerfectClocks,
    /// Clocks run at a rate within 1 ± ρ in the partially synchronous model.
    DriftWithinRho,
    /// Clocks drift apart by no more than leases allow for.
    LeaseClocks,
    /// A node is paused for at most Δ where steps have a bound.
    StepsWithinDelta,
    /// At most as many nodes crash as the protocol is configured for.
    AtMostF,
    /// A protocol of the synchronous model knows Δ.
    DeltaIsKnown,
    /// A message arrives in the round that it belongs to.
    WithinItsRound,
}

use Assumption::*;

/// Each assumption with its short name and its description, in the order of the enum's variants.
const TABLE: &[(Assumption, &str, &str)] = &[
    (MajorityUp, "majority up", "A majority of the nodes is up at any time."),
    (SequencerUp, "sequencer up", "The sequencer never crashes."),
    (CrashStop, "crash-stop", "A crashed node stays down: the protocol does not recover."),
    (StableStorage, "stable storage", "What a node has written to its disk survives a crash."),
    (ReliableLinks, "reliable links", "A message between two nodes that stay up arrives."),
    (NoDuplicates, "no duplicates", "A message that is sent once arrives once."),
    (FifoLinks, "FIFO links", "Messages of one link arrive in the order in which they were sent."),
    (DelayWithinDelta, "delay within Δ", "Every message arrives within Δ."),
    (DelayWithinDeltaAfterGst, "delay within Δ after GST", "From GST on every message arrives within Δ."),
    (PerfectClocks, "perfect clocks", "All clocks show the same time."),
    (DriftWithinRho, "drift within ρ", "Clocks run at a rate within 1 ± ρ."),
    (LeaseClocks, "lease clocks", "Clocks never jump, and drift by no more than leases allow for (clock_drift_ppm)."),
    (StepsWithinDelta, "steps within Δ", "A node that is up takes its next step within Δ."),
    (AtMostF, "at most f crashes", "No more than f nodes are down."),
    (DeltaIsKnown, "known Δ", "The network is synchronous, and every node knows Δ."),
    (WithinItsRound, "messages within their round", "A message arrives before its round is over."),
];

impl Assumption {
    /// Returns what has happened in a run that breaks this assumption, as a clause.
    pub fn breach(self) -> &'static str {
        match self {
            Assumption::MajorityUp => "half of the nodes or more were down at once",
            Assumption::SequencerUp => "the sequencer has crashed",
            Assumption::CrashStop => "a crashed node has restarted",
            Assumption::StableStorage => "a node has lost its disk",
            Assumption::ReliableLinks => "a link was cut, or can lose messages",
            Assumption::NoDuplicates => "links can duplicate messages",
            Assumption::FifoLinks => "a message has overtaken another one on its link",
            Assumption::DelayWithinDelta => "delays were not bounded by Δ",
            Assumption::DelayWithinDeltaAfterGst => "a message took longer than Δ, so GST had not come yet",
            Assumption::PerfectClocks => "a clock was changed",
            Assumption::DriftWithinRho => "a clock has jumped or drifted beyond its bound",
            Assumption::LeaseClocks => "the clocks are too inaccurate for leases",
            Assumption::StepsWithinDelta => "a node was paused or too slow",
            Assumption::AtMostF => "more than f nodes were down at once",
            Assumption::DeltaIsKnown => "the network is not synchronous",
            Assumption::WithinItsRound => "a message has arrived after its round",
        }
    }

    /// Returns all assumptions with their short names.
    pub fn names() -> impl Iterator<Item = (Assumption, &'static str)> {
        TABLE.iter().map(|(assumption, name, _)| (*assumption, *name))
    }

    /// Returns the short name by which a scenario's conditions refer to the assumption.
    pub fn name(self) -> &'static str {
        let (_, name, _) = TABLE[self as usize];
        name
    }

    /// Returns the assumption as a sentence.
    pub fn sentence(self) -> &'static str {
        let (.., sentence) = TABLE[self as usize];
        sentence
    }

    /// Returns whether safety may depend on this assumption, as opposed to liveness alone. This includes the timing
    /// bounds, on which the safety of synchronous algorithms depends.
    pub fn safety(self) -> bool {
        !matches!(self, MajorityUp | SequencerUp | DelayWithinDeltaAfterGst)
    }
}

/// An assumption that a run has broken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokenAssumption {
    /// Which assumption was broken.
    pub assumption: Assumption,
    /// When it was first broken, in µs.
    pub at_us: u64,
    /// The number of the event that broke it.
    pub event: u32,
    /// The cause: "crash of n2", "partition".
    pub by: String,
}

/// The broken assumptions of a run in chronological order, without duplicates.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AssumptionLedger {
    /// One bit per broken assumption.
    broken_bits: u32,
    broken: Vec<BrokenAssumption>,
}

impl AssumptionLedger {
    /// Records that `assumption` is broken, unless it was broken before. `by` names the cause.
    pub fn broke(&mut self, assumption: Assumption, event: u32, at_us: u64, by: impl FnOnce() -> String) {
        let bit = 1u32 << assumption as u8;
        if self.broken_bits & bit == 0 {
            self.broken_bits |= bit;
            self.broken.push(BrokenAssumption { assumption, at_us, event, by: by() });
        }
    }

    /// Returns whether `assumption` is broken.
    pub fn is_broken(&self, assumption: Assumption) -> bool {
        self.broken_bits & (1 << assumption as u8) != 0
    }

    /// Returns whether no assumption is broken.
    pub fn is_clean(&self) -> bool {
        self.broken_bits == 0
    }

    /// Returns the broken assumptions, in the order of time.
    pub fn broken(&self) -> &[BrokenAssumption] {
        &self.broken
    }
}
