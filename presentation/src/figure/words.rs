//! The words in figures, and those of the dialog that makes them.

use super::text::shortened;
use crate::colour;
use crate::english::{count, seconds, thousands, upper};
use crate::stage::violation::BrokenGuarantee;
use crate::stage::words as stage;
use consensus_engine::protocol::{Command, Contents, MessageKind, NodeId, Problem, Purpose};
use consensus_engine::scenario::Scenario;
use consensus_engine::simulation::World;

pub const OPEN: &str = "Make a figure";
pub const TITLE: &str = "Figure";
pub const KIND: &str = "Show";
pub const KINDS: [&str; 2] = ["The rows at one moment", "A space–time diagram"];
pub const FROM: &str = "From";
pub const TO: &str = "To";
pub const AT: &str = "At";
pub const UNIT: &str = "Unit";
pub const UNITS: [&str; 2] = ["milliseconds", "events"];
pub const AXIS: &str = "Axis";
pub const TIME_AXIS: &str = "Time";
/// Stand in the empty fields for the beginning and the end.
pub const AUTOMATIC: &str = "automatic";
pub const NOW: &str = "now";
pub const PREVIEW: &str = "Preview of the figure";
pub const SAVE: [&str; 3] = ["Save SVG", "Save PNG", "Save Mermaid"];
pub const NOT_A_MOMENT: &str = "enter a whole number, or leave the field empty";
pub const NO_PNG: &str = "this browser could not make the PNG; save the SVG instead";

pub(super) const ROWS_HAVE_NO_STRETCH: &str = "the rows show one moment; only the space–time diagram has a beginning";
pub(super) const ROWS_HAVE_NO_MERMAID: &str = "Mermaid draws the messages of a stretch, and not the rows";
pub(super) const TOO_LONG_FOR_MERMAID: &str = "the stretch is too long for a sequence diagram; choose a shorter one";

pub(super) const NO_OP: &str = "no-op";
pub(super) const DIFFERS: &str = "nodes have committed different commands here";
pub(super) const LAST_COMMITTED: &str = "last committed";
pub(super) const ACCEPTED: &str = "accepted";
pub(super) const DECIDED: &str = "accepted and decided";
pub(super) const CHOSEN: &str = "the acceptances that choose the value";
pub(super) const DELIVERED: &str = "Delivered, in this order";
pub(super) const HIDDEN_VALUE: &str = "the way of the value that passed through most nodes";
pub(super) const IN_FLIGHT: &str = "in flight";
pub(super) const MORE_IN_FLIGHT: &str = " Older messages are left out.";
pub(super) const LOST: &str = "lost";
pub(super) const MESSAGE: &str = "message";
pub(super) const REPLY: &str = "reply";
pub(super) const CRASH: &str = "crash";
pub(super) const RESTART: &str = "restart";
pub(super) const EVENT_AXIS: &str = "event";
pub(super) const UNLABELLED: &str = "Labels without room are left out. A shorter stretch shows more of them.";
pub(super) const ARROW_ORDER: &str = "Each arrow stands where its message arrived or was lost.";

/// Names a run, as in "Raft, five nodes, seed 1".
pub(super) fn run(scenario: &Scenario) -> String {
    format!("{}, {}, seed {}", scenario.protocol.title, count(scenario.nodes.into(), "node", "nodes"), scenario.seed)
}

pub(super) fn time(us: u64) -> String {
    format!("{} s", seconds(us))
}

pub(super) fn moment(world: &World, shown: u64) -> String {
    format!("at {}, after {}", time(shown), events(world.events()))
}

fn events(events: u32) -> String {
    format!("{events} {}", if events == 1 { "event" } else { "events" })
}

pub(super) fn known_to(node: NodeId) -> String {
    format!(", as far as {node} knows")
}

/// Names the stretch from `from` to `to`, µs, with the events from `first` up to `end`, exclusive.
pub(super) fn stretch((from, to): (u64, u64), (first, end): (u32, u32)) -> String {
    let events = if first < end { format!("events {first} to {}", end - 1) } else { "no event".to_owned() };
    format!("from {} to {} ({events})", time(from), time(to))
}

pub(super) fn begins_too_late(world: &World, shown: u64) -> String {
    format!("the stretch must begin before its end, which is {}", moment(world, shown))
}

/// Returns the heading and the text for a broken guarantee.
pub(super) fn broken(broken: &BrokenGuarantee) -> (String, String) {
    let promise = if broken.outside.is_some() { stage::HOLDS_IN_MODEL } else { stage::SHOULD_HOLD };
    let why = upper(broken.why.trim_end_matches('.'));
    let text = format!("{promise}{}. {why}.{}", broken.says, stage::more_broken(broken.more));
    (format!("{}: {}", stage::BROKEN, broken.name), text)
}

pub(super) fn command(world: &World, command: Command) -> String {
    if command.is_noop() { NO_OP.to_owned() } else { shortened(&colour::name(command, world.values())) }
}

/// Names up to four commands. Of more, it says their number, and in a log the first and the last one.
pub(super) fn commands(world: &World, commands: &[Command]) -> String {
    match (commands, world.scenario().protocol.problem) {
        ([first, _, _, _, .., last], Problem::Replication) => {
            format!("{} commands, {} to {}", commands.len(), command(world, *first), command(world, *last))
        }
        ([_, _, _, _, _, ..], _) => format!("{} values", commands.len()),
        _ => commands.iter().map(|it| command(world, *it)).collect::<Vec<_>>().join(", "),
    }
}

/// Returns what a message carries, as in "(term 2, A3)" or without its `epoch`; empty if there is nothing to say.
pub(super) fn contents(world: &World, kind: &MessageKind, contents: &Contents, epoch: bool) -> String {
    let epoch = world.scenario().protocol.epoch_word.filter(|_| epoch && contents.epoch > 0);
    let carried: Vec<Command> = contents.commands.iter().map(|(_, command)| *command).collect();
    let mut parts = Vec::new();
    parts.extend(epoch.map(|word| stage::epoch(word, contents.epoch)));
    parts.extend((!carried.is_empty()).then(|| commands(world, &carried)));
    // A proposal of Ben-Or answers nothing, so it refuses nothing.
    let proposes = !kind.reply && world.scenario().protocol.problem == Problem::Consensus;
    let refusal = if proposes { "no value" } else { "refused" };
    parts.extend((contents.purpose == Purpose::Refuse).then(|| refusal.to_owned()));
    if parts.is_empty() { String::new() } else { format!("({})", parts.join(", ")) }
}

/// Returns the verb for a delivery, and its meaning in the key.
pub(super) fn delivers(problem: Problem) -> (&'static str, &'static str) {
    match problem {
        Problem::Replication => ("commits", "first to commit"),
        Problem::Consensus => ("decides", "decision"),
        Problem::Broadcast => ("delivers", "delivery"),
    }
}

pub(super) fn at_start(state: &str) -> String {
    format!("At the beginning, {state}.")
}

pub(super) fn divided(sides: &[String]) -> String {
    format!("the network is partitioned into {}", sides.join(" and "))
}

pub(super) fn cut(links: &[String]) -> String {
    format!("these links are cut: {}", links.join(", "))
}

pub(super) fn is(node: NodeId, state: &str) -> String {
    format!("{node} is {state}")
}

pub(super) fn without_heartbeats(messages: usize) -> String {
    let messages = thousands(messages);
    format!("The stretch has {messages} messages. Heartbeats, their replies and messages lost on sending are left out.")
}

pub(super) fn without_messages(messages: usize) -> String {
    format!("The stretch has {} messages, too many to draw. A shorter stretch shows them.", thousands(messages))
}

pub(super) fn unlisted(more: usize) -> String {
    format!("Not listed: {} more.", thousands(more))
}

pub(super) fn spacetime(messages: usize) -> String {
    let messages = thousands(messages);
    format!(
        "A space–time diagram with a line for each node. Time runs from left to right. Messages drawn: {messages}. "
    )
}
