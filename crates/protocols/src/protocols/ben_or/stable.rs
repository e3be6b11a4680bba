//! The disk of a node: its messages of the current round, and the decision.

use crate::protocol::{Stable, Value};

/// The data that survives a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The current round k, counted from 1, or 0 if the node has no estimate yet.
    pub round: u64,
    /// The estimate x at the beginning of the round, which the node reports.
    pub estimate: Value,
    /// The proposal of the round, once n − f reports have arrived. `Some(None)` is (P, k, ?).
    pub proposal: Option<Option<Value>>,
    /// The decided value, if any.
    pub(crate) decided: Option<Value>,
}

impl Default for Disk {
    fn default() -> Self {
        Disk { round: 0, estimate: Value(0), proposal: None, decided: None }
    }
}

/// An atomic write to the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// Stores the round, the estimate and the proposal.
    Round { round: u64, estimate: Value, proposal: Option<Option<Value>> },
    /// Stores the decision.
    Decided { value: Value },
}

impl Stable for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Round { round, estimate, proposal } => {
                self.round = round;
                self.estimate = estimate;
                self.proposal = proposal;
            }
            Write::Decided { value } => self.decided = Some(value),
        }
    }
}
