//! PBFT. Beside each log stand the votes on its next command.

mod narration;
mod votes;

use super::facts::{FieldKind, Sent, Speech, Subject};
use super::{Presenter, ProtocolView, neutral};
use crate::claims::log::Election;
use consensus_engine::protocol::{Datum, NodeRole};
use consensus_engine::protocols::pbft::{Message, Pbft};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "pbft",
    message,
    field,
    variable,
    election: "starts a view change",
    election_rule: |_| Some(Election::Turns),
    label: narration::label,
    narration: narration::NARRATION,
    succession: "The next node in line leads, and all nodes vote twice on each command.",
    topic: Some("liars"),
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

pub const PRESENTER: Presenter = VIEW.presenter();

const PRIMARY: (NodeRole, &str) = (NodeRole::Leader, "primary");

fn message(sent: &Sent<'_>) -> Option<Speech> {
    let (to, what) = (sent.to(), sent.commands());
    Some(match *sent.message::<Pbft>()? {
        Message::Request { .. } => Speech::new(format!("passes the request {what} on to {to}")),
        Message::PrePrepare { view, number, .. } => {
            Speech::by(PRIMARY, format!("tells {to} that {what} has sequence number {number} in view {view}"))
        }
        Message::Prepare { number, .. } => {
            Speech::new(format!("tells {to} that it has accepted {what} for sequence number {number}"))
        }
        Message::Commit { number, .. } => {
            Speech::new(format!("tells {to} that a quorum has accepted {what} for sequence number {number}"))
        }
        Message::ViewChange { view, .. } => Speech::new(format!("tells {to} that it is changing to view {view}")),
        Message::NewView { view, .. } => Speech::new(format!("shows {to} the reports with which view {view} begins")),
        Message::Status { executed: 0, .. } => Speech::new(format!("tells {to} that it has executed nothing")),
        Message::Status { executed, .. } => {
            Speech::new(format!("tells {to} that it has executed up to sequence number {executed}"))
        }
        Message::Executed { .. } => Speech::new(format!("helps {to} catch up, with {what}")),
        _ => return None,
    })
}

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

fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum.number()) {
        ("view", Some(view)) => format!("Its view is {view}."),
        ("executed", Some(0)) => "It has executed nothing.".to_owned(),
        ("executed", Some(number)) => format!("It has executed the commands up to {}.", node.place(number)),
        _ => return None,
    })
}
