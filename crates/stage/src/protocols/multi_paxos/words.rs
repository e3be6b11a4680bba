//! The messages and variables of Multi-Paxos in words.

use crate::protocols::facts::{self, FieldKind, Sent, Speech, Subject};
use crate::protocols::{neutral, paxos};
use consensus_engine::protocol::{Datum, NodeRole};
use consensus_engine::protocols::multi_paxos::{MultiPaxos, MultiPaxosMessage};

const LEADER: (NodeRole, &str) = (NodeRole::Leader, "leader");

pub fn message(sent: &Sent<'_>) -> Option<Speech> {
    use MultiPaxosMessage::*;
    let (to, ballot) = (sent.to(), sent.contents.epoch);
    let carries = !sent.contents.commands.is_empty();
    Some(match *sent.message::<MultiPaxos>()? {
        Prepare { first, .. } => Speech::by(
            (NodeRole::Candidate, "proposer"),
            format!("requests a promise from {to} for ballot {ballot}, for all slots from {first} on"),
        ),
        Promise { .. } => {
            let reports = if carries { format!(", and reports {}", sent.commands()) } else { String::new() };
            Speech::new(format!("promises {to} to reject ballots below {ballot}{reports}"))
        }
        Accept { slot, .. } => {
            Speech::by(LEADER, format!("tells {to} to accept {} for slot {slot} in ballot {ballot}", sent.commands()))
        }
        Accepted { slot, .. } => {
            let command = sent.places.stored.command;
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

pub fn field(name: &str) -> Option<(&'static str, FieldKind)> {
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

pub fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum) {
        ("maxBal", _) => paxos::words::promise(datum),
        ("accepted", _) => neutral::log(node, "log"),
        ("slot_out", Datum::Number(next)) => neutral::committed(node, next - 1),
        ("leader", _) => neutral::leader(node, datum),
        _ => return None,
    })
}
