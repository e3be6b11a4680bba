//! User-facing text for Multi-Paxos.
//!
//! The page shows these descriptions when the user inspects a message or a node.

use crate::protocols::facts::{self, FieldKind, Sent, Speech, Subject};
use crate::protocols::{neutral, paxos};
use consensus_protocols::protocol::{Datum, NodeRole};
use consensus_protocols::protocols::multi_paxos::{MultiPaxos, MultiPaxosMessage};

/// The leader's role, and the protocol's name for it.
const LEADER: (NodeRole, &str) = (NodeRole::Leader, "leader");

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    use MultiPaxosMessage::*;
    let to = sent.to();
    let ballot = sent.contents.epoch;
    let has_commands = !sent.contents.commands.is_empty();
    Some(match *sent.message::<MultiPaxos>()? {
        Prepare { first, .. } => Speech::by(
            (NodeRole::Candidate, "proposer"),
            format!("requests a promise from {to} for ballot {ballot}, for all slots from {first} on"),
        ),
        Promise { .. } => {
            let reports = if has_commands { format!(", and reports {}", sent.commands()) } else { String::new() };
            Speech::new(format!("promises {to} to reject ballots below {ballot}{reports}"))
        }
        Accept { slot, .. } => {
            Speech::by(LEADER, format!("tells {to} to accept {} for slot {slot} in ballot {ballot}", sent.commands()))
        }
        Accepted { slot, .. } => {
            let command = sent.references.stored.command;
            let name = command.map_or("the proposal".to_owned(), |command| facts::name(sent.world, command));
            Speech::new(format!("tells {to} that it has accepted {name} for slot {slot} in ballot {ballot}"))
        }
        Nack { promised, .. } => Speech::new(paxos::words::rejects(&to, ballot, promised.0)),
        Heartbeat { .. } => Speech::by(LEADER, format!("sends {to} a heartbeat in ballot {ballot}")),
        Alive { lacks: false, .. } => Speech::new(format!("acknowledges a heartbeat from {to}")),
        Alive { .. } => Speech::new(format!("tells {to} that it lacks committed slots")),
        Decision { snapshot: Some(_), .. } => Speech::new(format!("sends {to} a snapshot to catch up from")),
        Decision { .. } => Speech::new(format!("helps {to} catch up on committed slots, with {}", sent.commands())),
    })
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    use FieldKind::*;
    Some(match name {
        "bal" => ("Ballot", Plain),
        "slot" => ("Slot", Plain),
        "val" => ("Command", Commands),
        "chosen" => ("Committed up to", Committed),
        "accepted" => ("It has accepted", Commands),
        "decided" => ("Committed commands", Commands),
        "snapshot" => ("Snapshot", Plain),
        "first" => ("First slot", Plain),
        "lacks" => ("It lacks later slots", Plain),
        "maxBal" => ("Promised ballot", Plain),
        _ => return None,
    })
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
pub(super) fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum) {
        ("maxBal", _) => paxos::words::promise(datum),
        ("accepted", _) => neutral::log(node, "log"),
        ("slot_out", Datum::Number(next)) => neutral::committed(node, next - 1),
        ("leader", _) => neutral::leader(node, datum),
        _ => return None,
    })
}
