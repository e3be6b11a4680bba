//! The messages: the report and the proposal of the paper, and the announcement of the decision.

use super::command;
use crate::fields;
use crate::protocol::{Contents, Fields, Message, MessageKind, NodeSet, Purpose, Value, message_kinds};

/// A message between nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum BenOrMessage {
    /// (R, k, v): the sender's estimate as round k begins.
    Report { round: u64, value: Value },
    /// (P, k, v) or (P, k, ?): the value that more than half of all nodes reported, if the sender has seen one.
    Proposal { round: u64, value: Option<Value> },
    /// The decision. The nodes in `known` know it already.
    Decided { value: Value, known: NodeSet },
}

use BenOrMessage::{Decided, Proposal, Report};

impl Message for BenOrMessage {
    message_kinds! {
        Report => MessageKind::new("Report", "R"),
        Proposal => MessageKind::new("Proposal", "P"),
        // Marked as a heartbeat: it is retransmitted to a crashed node for ever, which must not keep a run alive.
        Decided => MessageKind::new("Decided", "dec").heartbeat(),
    }

    fn data(&self) -> Fields {
        match *self {
            Report { round, value } => fields!["k": round, "x": value],
            Proposal { round, value: Some(value) } => fields!["k": round, "v": value],
            Proposal { round, value: None } => fields!["k": round, "v": "?"],
            Decided { value, known } => fields!["v": value, "known": known],
        }
    }

    /// Classifies a proposal as a reply to the reports: support if one value has a majority, and a rejection otherwise.
    fn contents(&self) -> Contents {
        match *self {
            Report { round, value } => Contents::new(Purpose::Store).epoch(round).commands([(1, command(value))]),
            Proposal { round, value: Some(value) } => {
                Contents::new(Purpose::Support).epoch(round).commands([(1, command(value))])
            }
            Proposal { round, value: None } => Contents::new(Purpose::Refuse).epoch(round),
            Decided { value, .. } => Contents::new(Purpose::Confirm).commands([(1, command(value))]).confirmed(1_u64),
        }
    }
}
