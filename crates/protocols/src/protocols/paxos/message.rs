//! The messages: 1a, 1b, 2a and 2b of the paper, plus `Nack` and `Decided`.

use super::ballot::Ballot;
use super::stable::Proposal;
use crate::fields;
use crate::protocol::{Command, Contents, FieldValue, Fields, Message, MessageKind, NodeSet, Purpose, message_kinds};

/// A message between nodes. Every answer carries the ballot that it answers, so that a late one is recognised (§2.5).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PaxosMessage {
    /// 1a, the *prepare* request: asks for a promise to reject lower ballots, and for the accepted proposal.
    Prepare { ballot: Ballot },
    /// 1b: the promise, with the last proposal that the sender has accepted (§2.2).
    Promise { ballot: Ballot, accepted: Option<Proposal> },
    /// 2a, the *accept* request.
    Accept { ballot: Ballot, command: Command },
    /// 2b: the sender has accepted the proposal.
    Accepted { ballot: Ballot, command: Command },
    /// The sender rejects `ballot`, because it has promised `promised`. §2.2 suggests the message, but does not name
    /// it.
    Nack { ballot: Ballot, promised: Ballot },
    /// The chosen proposal. The nodes in `known` know it already.
    Decided { chosen: Proposal, known: NodeSet },
}

use PaxosMessage::{Accept, Accepted, Decided, Nack, Prepare, Promise};

impl Message for PaxosMessage {
    message_kinds! {
        Prepare => MessageKind::new("Prepare", "1a"),
        Promise => MessageKind::new("Promise", "1b").reply(),
        Accept => MessageKind::new("Accept", "2a"),
        Accepted => MessageKind::new("Accepted", "2b").reply(),
        Nack => MessageKind::new("Nack", "nack").reply(),
        // Marked as a heartbeat: it is resent to a crashed node indefinitely, which must not keep a run going.
        Decided => MessageKind::new("Decided", "dec").heartbeat(),
    }

    fn data(&self) -> Fields {
        match *self {
            Prepare { ballot } => fields!["bal": ballot],
            Promise { ballot, accepted: None } => fields!["bal": ballot, "maxVBal": FieldValue::None],
            Promise { ballot, accepted: Some(last) } => {
                fields!["bal": ballot, "maxVBal": last.ballot, "maxVal": last.command]
            }
            Accept { ballot, command } | Accepted { ballot, command } => fields!["bal": ballot, "val": command],
            Nack { ballot, promised } => fields!["bal": ballot, "maxBal": promised],
            Decided { chosen, known } => fields!["bal": chosen.ballot, "val": chosen.command, "known": known],
        }
    }

    fn contents(&self) -> Contents {
        match *self {
            Prepare { ballot } => Contents::new(Purpose::AskToLead).epoch(ballot.0),
            Promise { ballot, accepted } => {
                let accepted = accepted.map(|accepted| (1, accepted.command));
                Contents::new(Purpose::Support).epoch(ballot.0).commands(accepted)
            }
            Accept { ballot, command } => Contents::new(Purpose::Store).epoch(ballot.0).commands([(1, command)]),
            Accepted { ballot, command } => {
                Contents::new(Purpose::Stored).epoch(ballot.0).commands([(1, command)]).stored(1_u64)
            }
            Nack { ballot, .. } => Contents::new(Purpose::Refuse).epoch(ballot.0),
            Decided { chosen, .. } => {
                let commands = [(1, chosen.command)];
                Contents::new(Purpose::Confirm).epoch(chosen.ballot.0).commands(commands).confirmed(1_u64)
            }
        }
    }

    fn positive(&self) -> bool {
        !matches!(self, Nack { .. })
    }
}
