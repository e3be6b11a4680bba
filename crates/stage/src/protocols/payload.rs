//! What messages carry and nodes deliver, in the few words of a label.

use crate::colour;
use crate::english::NO_OP;
use crate::protocols::{self, label::Labelled, neutral};
use crate::state::names::name_value;
use crate::state::run;
use crate::text::shortened;
use consensus_engine::internal::trace::TraceMessage;
use consensus_engine::protocol::{Command, Contents, FieldValue, Fields, MessageKind, NodeId, Problem, Purpose};
use consensus_engine::simulation::World;

/// The most commands, and the most characters, in a list of commands.
const LISTED: usize = 4;
const LISTED_CHARS: usize = 28;

fn command(world: &World, command: Command) -> String {
    if command.is_noop() { NO_OP.to_owned() } else { shortened(&colour::name(command, world.values())) }
}

/// Names a few commands. Of more, it says their number.
#[doc(hidden)]
pub fn commands(world: &World, commands: &[Command]) -> String {
    let names: Vec<String> = commands.iter().take(LISTED).map(|own| command(world, *own)).collect();
    let list = names.join(", ");
    match run::problem(world) {
        _ if commands.len() <= LISTED && list.chars().count() <= LISTED_CHARS => list,
        Problem::Replication => format!("{} entries", commands.len()),
        _ => format!("{} values", commands.len()),
    }
}

/// Returns what a message carries, as in "term 2" and "A3".
#[doc(hidden)]
pub fn parts(world: &World, kind: &MessageKind, contents: &Contents) -> Vec<String> {
    let carried: Vec<Command> = contents.commands.iter().map(|(_, command)| *command).collect();
    let mut parts = Vec::from_iter(epoch(world, contents));
    parts.extend((!carried.is_empty()).then(|| commands(world, &carried)));
    // A proposal of Ben-Or answers nothing, so it refuses nothing.
    let proposes = !kind.reply && run::problem(world) == Problem::Consensus;
    let is_vote =
        || protocols::is_vote(world.scenario().protocol, kind).unwrap_or_else(|| neutral::is_named_as_response(kind));
    match contents.purpose {
        Purpose::Refuse => parts.push(if proposes { "no value" } else { "refused" }.to_owned()),
        // Other names, such as Promise, say yes themselves.
        Purpose::Support if is_vote() => parts.push("granted".to_owned()),
        _ => {}
    }
    parts
}

/// Returns the same, or for a vote that can change, its candidate.
#[doc(hidden)]
pub fn of(world: &World, kind: &MessageKind, message: &TraceMessage) -> Vec<String> {
    let voting = protocols::view(world.scenario().protocol).narration.voting.as_ref();
    match voting.filter(|_| message.contents.purpose == Purpose::AskToLead).and_then(|own| (own.candidate)(message)) {
        Some((candidate, _)) => vec![format!("for {candidate}")],
        None => parts(world, kind, &message.contents),
    }
}

/// Returns the key fields of a message, such as its term and the index of its entry. The stage and the diagram of rounds show
/// them after its name.
#[doc(hidden)]
pub fn key_fields(
    world: &World,
    kind: &MessageKind,
    from: NodeId,
    contents: &Contents,
    fields: &Fields,
) -> Vec<String> {
    let names = |own: &[Command]| commands(world, own);
    let label = Labelled { kind: kind.name, from, contents, fields, names: &names };
    match (protocols::view(world.scenario().protocol).label)(&label) {
        Some(own) => epoch(world, contents).into_iter().chain(own).collect(),
        None => parts(world, kind, contents),
    }
}

/// Returns the fields of the message with this id, or none if it is not in flight.
pub(crate) fn fields_in_flight(world: &World, id: u32) -> Fields {
    let Some((slot, _)) = world.in_flight().find(|(_, flight)| flight.id == id) else { return Fields::new() };
    let fields = world.cluster().message_data(slot);
    if !fields.is_empty() {
        return fields;
    }
    // A protocol that is written outside the project may report its fields only as text.
    let texts = world.cluster().message_fields(slot, &|value| name_value(value, world));
    texts.into_iter().map(|(name, text)| (name, FieldValue::Text(text))).collect()
}

/// Returns the epoch of a message in the paper's word, as in "term 2", if the message names one.
pub(crate) fn epoch(world: &World, contents: &Contents) -> Option<String> {
    let word = world.scenario().protocol.epoch_word.filter(|_| contents.epoch > 0)?;
    Some(format!("{word} {}", contents.epoch))
}

/// Returns the parts that are not empty as a list in parentheses, or nothing if all are empty.
#[doc(hidden)]
pub fn in_parentheses(parts: &[&str]) -> String {
    let parts: Vec<&str> = parts.iter().copied().filter(|part| !part.is_empty()).collect();
    if parts.is_empty() { String::new() } else { format!("({})", parts.join(", ")) }
}

/// Returns the verb for a delivery, and its meaning in the legend.
#[doc(hidden)]
pub fn delivers(problem: Problem) -> (&'static str, &'static str) {
    match problem {
        Problem::Replication => ("commits", "first to commit"),
        Problem::Consensus => ("decides", "decision"),
        Problem::Broadcast => ("delivers", "delivery"),
    }
}
