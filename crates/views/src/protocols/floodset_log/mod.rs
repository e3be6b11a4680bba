//! Configures how the page presents the FloodSet log, whose nodes exchange their known commands for f + 1 synchronous
//! rounds per epoch. Each node's set for the current epoch appears beside its log.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;

use super::facts::{FieldKind, Sent, Speech, Subject, state_of};
use super::logs::EntryStyle;
use super::work::{Chip, OpenWork, Tally, Work};
use super::{ProtocolView, neutral};
use crate::colour::Names;
use consensus_protocols::protocol::{Command, Datum, NodeId, NodeRole};
use consensus_protocols::protocols::floodset_log::{self, FloodSetLog};
use consensus_simulation::simulation::World;

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "floodset-log",
    in_practice: "Built from a textbook protocol.",
    message,
    field,
    variable,
    label: narration::label,
    narration: narration::NARRATION,
    topic: Some("rounds"),
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("pending", "Commands that wait for the next epoch"),
        ("W", "Commands of this epoch that it knows"),
        ("begun", "Rounds that it has begun, including the wait before the first round"),
    ],
    work: |world, viewer| Some(OpenWork::with_chips(world, viewer, TITLE, [FIGURE_LEGEND, PAGE_LEGEND], node_progress)),
    all_to_all: &["Flood"],
    ..neutral::VIEW
};

const TITLE: &str = "Open epoch";
const FIGURE_LEGEND: &str = "After the line come the commands that each node floods in this epoch. It appends them \
                             when the last round ends. A command marked “next” waits for the next round 1.";
const PAGE_LEGEND: &str = "Each node floods the commands after the line, and appends them after the last round. Each \
                           box stands for a node, and fills when its set arrives.";

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
fn message(sent: &Sent<'_>) -> Option<Speech> {
    let flood = sent.message::<FloodSetLog>()?;
    let to = sent.to();
    let commands = sent.commands();
    Some(Speech::new(format!("tells {to} in round {} of epoch {} that it knows {commands}", flood.round, flood.epoch)))
}

/// Returns the label and the display format of the message field `name`.
fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    Some(match name {
        "epoch" => ("Epoch", FieldKind::Plain),
        "round" => ("Round", FieldKind::Plain),
        "W" => ("Commands that the sender knows", FieldKind::Commands),
        _ => return None,
    })
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum.number()) {
        ("epoch", Some(epoch)) => format!("It is in epoch {epoch}."),
        ("round", Some(0)) => "It has not begun a round.".to_owned(),
        ("round", Some(round)) => format!("It is in round {round} of that epoch."),
        _ => return (neutral::VIEW.variable)(name, datum, node),
    })
}

/// Returns what is shown beside a node's log: its round, the senders that it has heard from, and a *chip* (a small
/// label) for each command that it floods now or will flood in the next epoch.
fn node_progress(world: &World, node: NodeId) -> Option<Work> {
    let state = state_of::<FloodSetLog>(world, node)?;
    let names = Names::new(world.values());
    if world.cluster().role(node) == Some(NodeRole::Stopped) {
        let notes = ["has crashed before, and takes no part", "takes no part"].map(str::to_owned).into();
        return Some(Work::new(Vec::new(), notes));
    }
    let chip = |command: &Command, detail, style| {
        let (name, colour) = names.of(*command);
        Chip::new(&*name, detail, colour, style)
    };
    let flooded = state.flooded().iter().map(|command| chip(command, "", EntryStyle::Waiting));
    let unflooded = state.pending().iter().filter(|command| !state.flooded().contains(command));
    let next = unflooded.filter(|command| !world.application(node).knows(**command));
    let chips = flooded.chain(next.map(|command| chip(command, "next", EntryStyle::Waiting))).collect();
    let note = match state.round() {
        0 => "before round 1".to_owned(),
        round => format!("round {round} of {}", state.rounds()),
    };
    let work = Work::new(chips, vec![note.clone()]);
    // In an epoch without commands, no node sends a set.
    if state.flooded().is_empty() {
        return Some(work);
    }
    Some(work.with_tally(Tally::of_round(world, node, floodset_log::heard(state)), note))
}
