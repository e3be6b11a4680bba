//! The results of checking a run: the current status of each property, and the details of a violation.

use super::observation::Moment;
use super::sentence::Sentence;

/// The status of a property at one point in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Status {
    /// The property has held so far. For a liveness property, nothing is pending.
    Holds,
    /// The event with the number `event` violated the property.
    Violated { event: u32, why: String },
    /// A liveness property is waiting for something that may still happen, or the check of a safety property has given
    /// up (see [`Property::is_inconclusive`]).
    Pending { why: String },
    /// A liveness property is waiting for something that cannot happen under the current conditions.
    Stalled { why: String },
    /// The protocol does not guarantee the property. `counterexample` holds the event number and description of its
    /// first violation, if any.
    NotPromised { counterexample: Option<(u32, String)> },
}

/// A property with its current status.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Property {
    /// Its name, as in `ProtocolInfo::promises`.
    pub name: &'static str,
    /// Its definition, followed by a citation.
    pub source: &'static str,
    /// Whether it is a liveness property.
    pub liveness: bool,
    /// Whether it has held so far.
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
    /// The name of the violated property.
    pub name: &'static str,
    /// The event that violated it, and when.
    pub moment: Moment,
    /// A description of the violation.
    pub(crate) why: Sentence,
}
