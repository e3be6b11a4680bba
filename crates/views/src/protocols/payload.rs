//! Summarises the contents of messages for the short labels in diagrams, as in "(term 2, A3 at index 4)".

use crate::colour;
use crate::english::NO_OP;
use crate::protocols::label::Labelled;
use crate::protocols::{self, neutral};
use crate::state::names::name_value;
use crate::state::run;
use crate::text::shortened;
use consensus_protocols::protocol::{Command, Contents, FieldValue, Fields, MessageKind, NodeId, Problem, Purpose};
use consensus_simulation::simulation::World;
use consensus_simulation::trace::TraceMessage;

// A list of commands that exceeds either limit is replaced by a count.
const MAX_LISTED_COMMANDS: usize = 4;
const MAX_LIST_CHARS: usize = 28;

fn command_name(world: &World, command: Command) -> String {
    if command.is_noop() { NO_OP.to_owned() } else { shortened(&colour::name(command, world.values())) }
}

/// Lists `commands` by name, or returns a count such as "7 entries" if the list would be too long.
pub fn commands(world: &World, commands: &[Command]) -> String {
    let names: Vec<String> =
        commands.iter().take(MAX_LISTED_COMMANDS).map(|command| command_name(world, *command)).collect();
    let list = names.join(", ");
    if commands.len() <= MAX_LISTED_COMMANDS && list.chars().count() <= MAX_LIST_CHARS {
        return list;
    }
    match run::problem(world) {
        Problem::Replication => format!("{} entries", commands.len()),
        _ => format!("{} values", commands.len()),
    }
}

/// Returns the generic parts of a message's label: its epoch, its commands, and whether it grants or rejects a request.
pub fn parts(world: &World, kind: &MessageKind, contents: &Contents) -> Vec<String> {
    let carried: Vec<Command> = contents.commands.iter().map(|(_, command)| *command).collect();
    let mut parts = Vec::from_iter(epoch(world, contents));
    if !carried.is_empty() {
        parts.push(commands(world, &carried));
    }
    // A Ben-Or proposal without a value has the purpose `Refuse`, but it is not a reply and rejects nothing.
    let is_proposal = !kind.reply && run::problem(world) == Problem::Consensus;
    let is_vote =
        || protocols::is_vote(world.scenario().protocol, kind).unwrap_or_else(|| neutral::is_named_as_response(kind));
    match contents.purpose {
        Purpose::Refuse => parts.push(if is_proposal { "no value" } else { "refused" }.to_owned()),
        // Only votes need this. Other names, such as Promise, already imply agreement.
        Purpose::Support if is_vote() => parts.push("granted".to_owned()),
        _ => {}
    }
    parts
}

/// Works like [`parts`], but labels a vote with its candidate in elections where nodes can change their votes.
pub fn of(world: &World, kind: &MessageKind, message: &TraceMessage) -> Vec<String> {
    let voting = protocols::view(world.scenario().protocol).narration.voting.as_ref();
    if message.contents.purpose == Purpose::AskToLead
        && let Some(voting) = voting
        && let Some((candidate, _)) = (voting.candidate)(message)
    {
        return vec![format!("for {candidate}")];
    }
    parts(world, kind, &message.contents)
}

/// Returns the key fields that are shown after a message's name, such as its term and log index. The protocol chooses
/// them, and [`parts`] is the fallback.
pub fn key_fields(
    world: &World,
    kind: &MessageKind,
    from: NodeId,
    contents: &Contents,
    fields: &Fields,
) -> Vec<String> {
    let names = |carried: &[Command]| commands(world, carried);
    let message = Labelled { kind: kind.name, from, contents, fields, names: &names };
    match (protocols::view(world.scenario().protocol).label)(&message) {
        Some(protocol_parts) => epoch(world, contents).into_iter().chain(protocol_parts).collect(),
        None => parts(world, kind, contents),
    }
}

/// Returns the fields of the message with this id, or none if it is not in flight.
pub fn fields_in_flight(world: &World, id: u32) -> Fields {
    let Some((slot, _)) = world.in_flight().find(|(_, flight)| flight.id == id) else { return Fields::new() };
    let fields = world.cluster().message_data(slot);
    if !fields.is_empty() {
        return fields;
    }
    // A protocol that is written outside the project may report its fields only as text.
    let texts = world.cluster().message_fields(slot, &|value| name_value(value, world));
    texts.into_iter().map(|(name, text)| (name, FieldValue::Text(text))).collect()
}

/// Formats the epoch of a message in the protocol's terminology, as in "term 2". Returns `None` if it has no epoch.
pub fn epoch(world: &World, contents: &Contents) -> Option<String> {
    if contents.epoch == 0 {
        return None;
    }
    let word = world.scenario().protocol.epoch_word?;
    Some(format!("{word} {}", contents.epoch))
}

/// Returns the parts that are not empty as a list in parentheses, or nothing if all are empty.
pub fn in_parentheses(parts: &[&str]) -> String {
    let parts: Vec<&str> = parts.iter().copied().filter(|part| !part.is_empty()).collect();
    if parts.is_empty() { String::new() } else { format!("({})", parts.join(", ")) }
}

/// Returns the verb for a delivery, and its meaning in the legend.
pub fn delivers(problem: Problem) -> (&'static str, &'static str) {
    match problem {
        Problem::Replication => ("commits", "first to commit"),
        Problem::Consensus => ("decides", "decision"),
        Problem::Broadcast => ("delivers", "delivery"),
    }
}
