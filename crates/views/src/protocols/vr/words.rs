//! User-facing text for Viewstamped Replication.
//!
//! The page shows these descriptions when the user inspects a message or a node.

use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use crate::protocols::neutral;
use consensus_protocols::protocol::{Datum, NodeRole};
use consensus_protocols::protocols::vr::{Vr, VrMessage};

/// The leader's role, and the protocol's name for it.
const PRIMARY: (NodeRole, &str) = (NodeRole::Leader, "primary");

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    use VrMessage::*;
    let to = sent.to();
    // The fields have the paper's names: `v` is the view, `n` the op-number and `k` the commit-number.
    Some(match *sent.message::<Vr>()? {
        Prepare { n, .. } => Speech::by(PRIMARY, format!("tells {to} to append {} at op-number {n}", sent.commands())),
        PrepareOk { v, n: 0, .. } => Speech::new(format!("tells {to} that it is in view {v}, with an empty log")),
        PrepareOk { .. } => Speech::new(format!("tells {to} that it has the log up to {}", sent.stored())),
        // No role is given, because a backup also sends COMMIT, to a lagging replica.
        Commit { v, k: 0 } => {
            Speech::new(format!("tells {to} that view {v} is running, with no entry known to be committed"))
        }
        Commit { v, .. } => {
            Speech::new(format!("tells {to} that the log of view {v} is committed up to {}", sent.committed()))
        }
        StartViewChange { v, .. } => Speech::new(format!("tells {to} that it has begun the change to view {v}")),
        DoViewChange { v, .. } => Speech::new(format!("sends its log to {to}, the primary of the new view {v}")),
        StartView { v, .. } => {
            Speech::by(PRIMARY, format!("tells {to} that view {v} starts with {} in the log", sent.commands()))
        }
        Recovery { .. } => Speech::new(format!("has restarted and requests the current state from {to}")),
        RecoveryResponse { v, state: None, .. } => Speech::new(format!("tells recovering {to} that it is in view {v}")),
        RecoveryResponse { v, .. } => Speech::by(PRIMARY, format!("sends recovering {to} its log of view {v}")),
        GetState { v, n, .. } => Speech::new(format!("requests from {to} the entries of view {v} after op-number {n}")),
        NewState { v, .. } => Speech::new(format!("helps {to} catch up in view {v}, with {}", sent.commands())),
    })
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    use FieldKind::*;
    Some(match name {
        "v" => ("View", Plain),
        "m" => ("Command", Commands),
        "l" => ("Log entries", Commands),
        "n" | "n′" => ("Op-number", Plain),
        "k" => ("Committed up to", Committed),
        "i" | "j" => ("Sender", Plain),
        "x" => ("Number of the recovery", Plain),
        "v′" => ("Last view with normal status", Plain),
        _ => return None,
    })
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
pub(super) fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum) {
        ("view-number", Datum::Number(view)) => match node.world.cluster().role(node.id)? {
            NodeRole::Electing => format!("It takes part in the change to view {view}."),
            NodeRole::Recovering => "It is recovering, and waits for other nodes to tell it the view.".to_owned(),
            _ => format!("It is in view {view}."),
        },
        ("view-number on disk", Datum::Number(view)) => format!("It has recorded view {view}."),
        ("log", _) => neutral::log(node, "log"),
        ("commit-number", Datum::Number(number)) => neutral::committed(node, *number),
        ("prepared", _) => neutral::acknowledged(node, datum)?,
        _ => return None,
    })
}
