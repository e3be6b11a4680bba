//! Properties as they stand at one moment of a run.

use super::observation::Moment;
use super::sentence::Sentence;

/// How a property stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Status {
    /// It has held so far. A liveness property: nothing is pending.
    Holds,
    /// `event` has violated it.
    Violated { event: u32, why: String },
    /// Liveness: something is pending and may still happen. Safety: a search has given up, see
    /// [`Property::is_inconclusive`].
    Pending { why: String },
    /// Liveness: something is pending, and no progress is possible without a change.
    Stalled { why: String },
    /// The protocol does not promise it. The first counterexample, if the run has shown one: event and reason.
    NotPromised { counterexample: Option<(u32, String)> },
}

/// A property and how it stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Property {
    /// Its name, as in `ProtocolInfo::promises`.
    pub name: &'static str,
    /// What it says and where it is written.
    pub source: &'static str,
    /// Whether it is a liveness property.
    pub liveness: bool,
    /// How it stands.
    pub status: Status,
}

impl Property {
    /// Returns whether a search has given up on this safety property, so that it may or may not hold.
    pub fn is_inconclusive(&self) -> bool {
        !self.liveness && matches!(self.status, Status::Pending { .. })
    }
}

/// A violation of a promised property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The property.
    pub name: &'static str,
    /// The event that violated it, and when.
    pub moment: Moment,
    /// What happened.
    pub why: Sentence,
}
