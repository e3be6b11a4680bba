//! User-facing text for Zab, ZooKeeper's atomic broadcast.
//!
//! The page shows these descriptions when the user inspects a message or a node.

use crate::protocols::facts::{self, FieldKind, IndexedCommand, Sent, Speech, Subject};
use crate::protocols::neutral;
use consensus_protocols::protocol::{Datum, NodeRole};
use consensus_protocols::protocols::zab::{Body, Mode, Sync, Zab, ZabMessage, Zxid};

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    let to = sent.to();
    let body = match sent.message::<Zab>()? {
        ZabMessage::Notification { mode: Mode::Looking, round, vote, .. } => {
            let leader = if vote.leader == sent.flight.from { "itself".to_owned() } else { vote.leader.to_string() };
            return Some(Speech::new(format!("tells {to} that it votes for {leader} in election round {round}")));
        }
        ZabMessage::Notification { mode: Mode::Leading, .. } => {
            return Some(Speech::new(format!("tells {to} that it has won an election")));
        }
        ZabMessage::Notification { .. } => return None,
        ZabMessage::Channel { body, .. } => body,
    };
    let transaction = |zxid: &Zxid, entry: IndexedCommand| match entry.command {
        Some(command) => format!("transaction {zxid} ({})", facts::name(sent.world, command)),
        None => format!("transaction {zxid}"),
    };
    let from_follower = |predicate| Speech::by((NodeRole::Follower, "follower"), predicate);
    Some(match body {
        Body::Cepoch { epoch: 0 } => from_follower(format!("joins {to}, and reports that it has promised no epoch")),
        Body::Cepoch { epoch } => from_follower(format!("joins {to}, and reports that it last promised epoch {epoch}")),
        Body::NewEpoch { epoch } => Speech::new(format!("proposes epoch {epoch} to {to}")),
        Body::AckEpoch { promise: true, .. } => {
            from_follower(format!("promises {to} the new epoch, and sends its history"))
        }
        Body::AckEpoch { .. } => from_follower(format!("sends {to} its history, but no promise for the new epoch")),
        Body::NewLeader { epoch, sync, .. } => {
            let sync_action = match (sync, sent.contents.commands.is_empty()) {
                (Sync::Diff, true) => "keep its own as it is".to_owned(),
                (Sync::Trunc, true) => "truncate its own".to_owned(),
                (Sync::Snap, true) => "empty its own".to_owned(),
                (Sync::Diff, false) => format!("add {}", sent.commands()),
                (Sync::Trunc, false) => format!("truncate its own and add {}", sent.commands()),
                (Sync::Snap, false) => format!("replace its own with {}", sent.commands()),
            };
            Speech::new(format!("tells {to} to adopt the history of epoch {epoch}: {sync_action}"))
        }
        Body::AckLeader { .. } => from_follower(format!("tells {to} that it has adopted the new history")),
        Body::CommitLeader { .. } => Speech::new(format!("tells {to} that the new history is committed")),
        Body::Propose { txn } => {
            Speech::new(format!("proposes {} to {to} as transaction {}", sent.commands(), txn.zxid))
        }
        Body::Ack { zxid } => {
            from_follower(format!("acknowledges {} to {to}", transaction(zxid, sent.references.stored)))
        }
        Body::Commit { zxid } => {
            Speech::new(format!("tells {to} that {} is committed", transaction(zxid, sent.references.committed)))
        }
        Body::Ping => Speech::new(format!("sends {to} a heartbeat")),
        Body::Pong => from_follower(format!("acknowledges a heartbeat from {to}")),
    })
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    use FieldKind::*;
    Some(match name {
        "leader" => ("It votes for", Plain),
        "epoch" => ("Epoch", Plain),
        "currentEpoch" => ("Epoch of the history", Plain),
        "transaction" => ("Command", Commands),
        "history" => ("Transactions", Commands),
        "promise" => ("Promise given", Answer),
        "state" => ("State of the sender", Plain),
        "round" => ("Election round", Plain),
        "lost elections" => ("Elections lost in a row", Plain),
        "zxid" => ("Transaction id ⟨epoch, counter⟩", Plain),
        "sync" => ("Kind of synchronization", Plain),
        "after" => ("Position before these transactions", Plain),
        "channel" => ("Name of the channel", Plain),
        "number" => ("Number on this channel", Plain),
        _ => return None,
    })
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
pub(super) fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum) {
        ("acceptedEpoch", Datum::Number(0)) => "It has promised no epoch.".to_owned(),
        ("acceptedEpoch", Datum::Number(epoch)) => format!("It has promised to reject epochs below {epoch}."),
        ("currentEpoch", Datum::Number(0)) => "It has not adopted a leader’s history.".to_owned(),
        ("currentEpoch", Datum::Number(epoch)) => format!("It last adopted the history of epoch {epoch}."),
        ("history", _) => neutral::log(node, "history"),
        ("committed", Datum::Number(position)) => neutral::committed(node, *position),
        ("vote", Datum::Node(vote)) if *vote == node.id => "It votes for itself.".to_owned(),
        ("vote", Datum::Node(vote)) => format!("It votes for {vote}."),
        ("leader", _) => neutral::leader(node, datum),
        _ => return None,
    })
}
