//! Configures how the page presents PBFT (Practical Byzantine Fault Tolerance). The votes for each replica's next
//! command appear beside its log.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;
mod votes;

use super::facts::{FieldKind, Sent, Speech, Subject};
use super::{ProtocolView, neutral};
use consensus_protocols::protocol::{Datum, NodeRole};
use consensus_protocols::protocols::pbft::{Message, Pbft};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "pbft",
    in_practice: "The FISCO BCOS blockchain uses a variant.",
    message,
    field,
    variable,
    election: "starts a view change",
    label: narration::label,
    narration: narration::NARRATION,
    succession: "The next node in line leads, and all nodes vote twice on each command.",
    topic: Some("liars"),
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("changing", "Whether it waits for that view to begin"),
        ("accepted", "Commands that it has accepted in this view, each with its sequence number"),
        ("prepared", "Commands for which it was prepared, each with its sequence number"),
        ("pending", "Commands that it waits for"),
        ("changes", "The view that each replica is changing to"),
    ],
    work: votes::of,
    all_to_all: &["PREPARE", "COMMIT", "VIEW-CHANGE"],
    ..neutral::VIEW
};

/// The leader's role, and the protocol's name for it.
const PRIMARY: (NodeRole, &str) = (NodeRole::Leader, "primary");

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
fn message(sent: &Sent<'_>) -> Option<Speech> {
    let to = sent.to();
    let commands = sent.commands();
    Some(match *sent.message::<Pbft>()? {
        Message::Request { .. } => Speech::new(format!("passes the request {commands} on to {to}")),
        Message::PrePrepare { view, number, .. } => {
            Speech::by(PRIMARY, format!("tells {to} that {commands} has sequence number {number} in view {view}"))
        }
        Message::Prepare { number, .. } => {
            Speech::new(format!("tells {to} that it has accepted {commands} for sequence number {number}"))
        }
        Message::Commit { number, .. } => {
            Speech::new(format!("tells {to} that a quorum has accepted {commands} for sequence number {number}"))
        }
        Message::ViewChange { view, .. } => Speech::new(format!("tells {to} that it is changing to view {view}")),
        Message::NewView { view, .. } => Speech::new(format!("shows {to} the reports with which view {view} begins")),
        Message::Status { executed: 0, .. } => Speech::new(format!("tells {to} that it has executed nothing")),
        Message::Status { executed, .. } => {
            Speech::new(format!("tells {to} that it has executed up to sequence number {executed}"))
        }
        Message::Executed { .. } => Speech::new(format!("helps {to} catch up, with {commands}")),
    })
}

/// Returns the label and the display format of the message field `name`.
fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    use FieldKind::*;
    Some(match name {
        "v" => ("View", Plain),
        "n" => ("Sequence number", Plain),
        "m" => ("Command", Commands),
        "executed" => ("Executed commands", Plain),
        "P" => ("Later commands for which the sender was prepared", Plain),
        "V" => ("Replicas whose reports it carries", Plain),
        "changing" => ("The sender waits for that view", Plain),
        "asks" => ("The sender wants an answer", Plain),
        "after" => ("Sequence number before the first command", Plain),
        "commands" => ("Commands", Commands),
        _ => return None,
    })
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum.number()) {
        ("view", Some(view)) => format!("Its view is {view}."),
        ("executed", Some(0)) => "It has executed nothing.".to_owned(),
        ("executed", Some(number)) => format!("It has executed the commands up to {}.", node.describe_index(number)),
        _ => return None,
    })
}
