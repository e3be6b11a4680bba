//! The assumption ledger: which assumptions of its model and its protocol a run has broken.
//!
//! A fault that breaks an assumption is not forbidden. The first one per assumption is recorded with its cause, so that
//! a violated property can be read together with it.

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
    DeltaIsTold,
    /// A message arrives in the round that it belongs to.
    WithinItsRound,
}

use Assumption::*;

/// All assumptions in the order of the enum, each with its name in conditions and its sentence.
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
    (DeltaIsTold, "known Δ", "The network is synchronous, and every node knows Δ."),
    (WithinItsRound, "messages within their round", "A message arrives before its round is over."),
];

impl Assumption {
    /// Returns all assumptions with their names in conditions.
    pub fn names() -> impl Iterator<Item = (Assumption, &'static str)> {
        TABLE.iter().map(|(assumption, name, _)| (*assumption, *name))
    }

    /// Returns the name in conditions.
    pub fn name(self) -> &'static str {
        let (_, name, _) = TABLE[self as usize];
        name
    }

    /// Returns the assumption as a sentence.
    pub fn sentence(self) -> &'static str {
        let (.., sentence) = TABLE[self as usize];
        sentence
    }

    /// Returns whether safety may depend on it. Only liveness depends on the others. (The safety of synchronous
    /// algorithms depends on the bounds as well.)
    pub fn safety(self) -> bool {
        !matches!(self, MajorityUp | SequencerUp | DelayWithinDeltaAfterGst)
    }
}

/// An assumption that a run has broken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokenAssumption {
    /// The assumption.
    pub assumption: Assumption,
    /// When it was first broken, in µs.
    pub at_us: u64,
    /// The number of the event that broke it.
    pub event: u32,
    /// The cause: "crash of n2", "partition".
    pub by: String,
}

/// The broken assumptions of a run, each once, in the order of time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AssumptionLedger {
    /// One bit per broken assumption.
    seen: u32,
    broken: Vec<BrokenAssumption>,
}

impl AssumptionLedger {
    /// Records that `assumption` is broken, unless it was broken before. `by` names the cause.
    pub fn broke(&mut self, assumption: Assumption, event: u32, at_us: u64, by: impl FnOnce() -> String) {
        let bit = 1u32 << assumption as u8;
        if self.seen & bit == 0 {
            self.seen |= bit;
            self.broken.push(BrokenAssumption { assumption, at_us, event, by: by() });
        }
    }

    /// Returns whether `assumption` is broken.
    pub fn is_broken(&self, assumption: Assumption) -> bool {
        self.seen & (1 << assumption as u8) != 0
    }

    /// Returns whether no assumption is broken.
    pub fn is_clean(&self) -> bool {
        self.seen == 0
    }

    /// Returns the broken assumptions, in the order of time.
    pub fn broken(&self) -> &[BrokenAssumption] {
        &self.broken
    }
}
