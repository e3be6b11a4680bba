//! The disk of a node: its messages of the present round, and the decision.

use crate::protocol::{Stable, Value};

/// The data that survives a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk {
    /// k, from 1; 0: the node has no estimate yet.
    pub round: u64,
    /// x at the beginning of the round, which the node reports.
    pub estimate: Value,
    /// The proposal of the round, once n − f reports have arrived. `Some(None)` is (P, k, ?).
    pub proposal: Option<Option<Value>>,
    /// The decision.
    pub decided: Option<Value>,
}

impl Default for Disk {
    fn default() -> Self {
        Disk { round: 0, estimate: Value(0), proposal: None, decided: None }
    }
}

/// One write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// Round, estimate and proposal.
    Round { round: u64, estimate: Value, proposal: Option<Option<Value>> },
    /// The decision.
    Decided { value: Value },
}

impl Stable for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Round { round, estimate, proposal } => {
                (self.round, self.estimate, self.proposal) = (round, estimate, proposal);
            }
            Write::Decided { value } => self.decided = Some(value),
        }
    }
}
