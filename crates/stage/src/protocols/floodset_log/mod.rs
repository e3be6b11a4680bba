//! The FloodSet log. Beside each log stands the set of the open epoch.

mod narration;

use super::facts::{FieldKind, Sent, Speech, Subject, state_of};
use super::logs::Look;
use super::work::{Chip, OpenWork, Tally, Work};
use super::{Presenter, ProtocolView, neutral};
use crate::claims::OrderClaim;
use crate::colour::Names;
use consensus_engine::protocol::{Command, Datum, NodeId, NodeRole};
use consensus_engine::protocols::floodset_log::{FloodSetLog, internal};
use consensus_engine::simulation::World;

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "floodset-log",
    message,
    field,
    variable,
    label: narration::label,
    narration: narration::NARRATION,
    topic: Some("rounds"),
    meanings: &[
        ("pending", "Commands that wait for the next epoch"),
        ("W", "Commands of this epoch that it knows"),
        ("begun", "Rounds that it has begun, including the wait before the first round"),
    ],
    work: |world, viewer| Some(OpenWork::with_chips(world, viewer, TITLE, [KEY, STAGE_KEY], work)),
    all_to_all: &["Flood"],
    claims,
    fork: Some(OrderClaim::UnequalSets),
    ..neutral::VIEW
};

pub const PRESENTER: Presenter = VIEW.presenter();

const TITLE: &str = "Open epoch";
const KEY: &str = "After the line come the commands that each node floods in this epoch. It appends them when the \
                              last round ends. A command marked “next” waits for the next round 1.";
const STAGE_KEY: &str = "Each node floods the commands after the line, and appends them after the last round. Each box stands for a node, and fills when its set arrives.";

fn claims(world: &World) -> Vec<OrderClaim> {
    let is_kept = world.ledger().is_clean() && world.network().whole() && world.lapses(world.now()).is_empty();
    OrderClaim::of_log(world, OrderClaim::Flooding(world.faults().unwrap_or(0) + 1), is_kept && !world.is_held_up())
}

fn message(sent: &Sent<'_>) -> Option<Speech> {
    let flood = sent.message::<FloodSetLog>()?;
    let (to, commands) = (sent.to(), sent.commands());
    Some(Speech::new(format!("tells {to} in round {} of epoch {} that it knows {commands}", flood.round, flood.epoch)))
}

fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    Some(match name {
        "epoch" => ("Epoch", FieldKind::Plain),
        "round" => ("Round", FieldKind::Plain),
        "W" => ("Commands that the sender knows", FieldKind::Commands),
        _ => return None,
    })
}

fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum.number()) {
        ("epoch", Some(epoch)) => format!("It is in epoch {epoch}."),
        ("round", Some(0)) => "It has not begun a round.".to_owned(),
        ("round", Some(round)) => format!("It is in round {round} of that epoch."),
        _ => return (neutral::VIEW.variable)(name, datum, node),
    })
}

fn work(world: &World, node: NodeId) -> Option<Work> {
    let (state, names) = (state_of::<FloodSetLog>(world, node)?, Names::new(world.values()));
    if world.cluster().role(node) == Some(NodeRole::Stopped) {
        let notes = ["has crashed before, and takes no part", "takes no part"].map(str::to_owned).into();
        return Some(Work::new(Vec::new(), notes));
    }
    let chip = |command: &Command, detail, look| {
        let (name, colour) = names.of(*command);
        Chip::new(&*name, detail, colour, look)
    };
    let flooded = state.flooded().iter().map(|command| chip(command, "", Look::Waiting));
    let unflooded = state.pending().iter().filter(|command| !state.flooded().contains(command));
    let next = unflooded.filter(|command| !world.application(node).knows(**command));
    let chips = flooded.chain(next.map(|command| chip(command, "next", Look::Waiting))).collect();
    let note = match state.round() {
        0 => "before round 1".to_owned(),
        round => format!("round {round} of {}", state.rounds()),
    };
    let work = Work::new(chips, vec![note.clone()]);
    // In an epoch without commands, no node sends a set.
    if state.flooded().is_empty() {
        return Some(work);
    }
    Some(work.with_tally(Tally::of_round(world, node, internal::heard(state)), note))
}
