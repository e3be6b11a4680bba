//! Describes what a JavaScript program's handler did in the last event, for the web page and for failure reports.
//!
//! A program sees each client command as an opaque *encoded* string. Descriptions are built with these strings, and
//! `command::with_values` then replaces each with the value that the client sent, such as `x`.

use crate::cluster::{LastCall, Nodes};
use crate::command;
use crate::names::truncated;
use crate::reply::{Action, Outcome};
use consensus_protocols::protocol::{Effect, Fact, LogEntry, NodeId};
use consensus_simulation::properties::Reply;
use consensus_simulation::simulation::{ClientOperation, World};

/// Message fields are truncated to this many characters.
const FIELD_CHARS: usize = 200;
/// The maximum number of log entries that one description lists.
const MAX_LISTED_ENTRIES: usize = 6;

/// What a node's handler did in one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Activity {
    /// The node whose handler ran.
    pub node: NodeId,
    /// The name of the handler: `start`, `onMessage`, `onTimer`, `onRequest` or `onRead`.
    pub handler: &'static str,
    /// The lines that the handler logged.
    pub logs: Vec<String>,
    /// The fields of the received message other than `type`, such as `term: 2`.
    pub message: Vec<String>,
    /// The facts that the handler reported and the state that the node lost, as phrases such as `accepts
    /// x in ballot 4`.
    pub changes: Vec<String>,
}

/// Returns what happened in the last event of `world`, or `None` unless a program's handler ran in it.
/// The world must keep a trace.
pub fn activity(world: &World) -> Option<Activity> {
    world.trace().events.last().filter(|event| event.runs_handler())?;
    let call = Nodes::of(world)?.last.as_ref()?;
    let show = |value| world.values().show(value);
    let display = |line: &String| command::with_values(line, &show);
    let fields = call.message.iter().flat_map(|message| message.fields(&show));
    Some(Activity {
        node: call.node,
        handler: call.reply.handler,
        logs: call.reply.logs.iter().map(display).collect(),
        message: fields.map(|(name, text)| format!("{name}: {}", truncated(&text, FIELD_CHARS))).collect(),
        changes: describe_changes(call, world).iter().map(display).collect(),
    })
}

/// Describes the reads that were answered in the last event of `world`, as phrases without a subject.
pub(crate) fn answers_to_reads(world: &World) -> Vec<String> {
    let answer = |operation: &ClientOperation| {
        let (_, event, Reply::Read(value)) = operation.answered? else { return None };
        let value = value.map_or("nothing".to_owned(), |value| world.values().show(value));
        let client = world.client_name(operation.command.client);
        (event + 1 == world.events()).then(|| format!("answers the read of {client} with {value}"))
    };
    world.clients().history().iter().filter_map(answer).collect()
}

/// Computes [`Activity::changes`], with commands still in their encoded form.
fn describe_changes(call: &LastCall, world: &World) -> Vec<String> {
    let epoch_word = world.scenario().protocol.epoch_word();
    let Outcome::Done(state, actions) = &call.reply.outcome else { return Vec::new() };
    let mut changes = Vec::new();
    if let Some(before) = &call.before {
        let before = &before.view;
        let after = &state.view;
        let is_restart = call.reply.handler == "start";
        let entries = before.log.iter().enumerate();
        let removed: Vec<LogEntry> =
            entries.filter(|(index, old)| after.log.get(*index) != Some(old)).map(|(_, old)| *old).collect();
        if !removed.is_empty() {
            let verb = if is_restart { "has lost" } else { "removes" };
            changes.push(format!("{verb} {} from its log", list_commands(&removed)));
        }
        if after.epoch < before.epoch {
            changes.push(format!("falls back from {epoch_word} {} to {epoch_word} {}", before.epoch, after.epoch));
        }
    }
    // The effects after a slow write wait for it, so a crash can still cancel them.
    let first_write = actions.iter().position(|action| matches!(action, Action::Persist(_)));
    let has_slow_disk = world.scenario().disk.max_us > 0;
    for (index, action) in actions.iter().enumerate() {
        let Some(mut change) = describe_fact(action) else { continue };
        if has_slow_disk && first_write.is_some_and(|write| write < index) {
            change += " once its write is done";
        }
        changes.push(change);
    }
    changes
}

fn describe_fact(action: &Action) -> Option<String> {
    let Action::Other(Effect::Observe(fact)) = action else { return None };
    match *fact {
        Fact::Proposes { ballot, command, .. } => {
            Some(format!("proposes {} in ballot {ballot}", command::encode(command)))
        }
        Fact::Accepts { ballot, command, .. } => {
            Some(format!("accepts {} in ballot {ballot}", command::encode(command)))
        }
        Fact::Commits { position } => Some(format!("commits up to position {position}")),
        _ => None,
    }
}

fn list_commands(entries: &[LogEntry]) -> String {
    let mut listed: Vec<String> =
        entries.iter().take(MAX_LISTED_ENTRIES).map(|entry| command::encode(entry.command)).collect();
    if entries.len() > MAX_LISTED_ENTRIES {
        listed.push("…".to_owned());
    }
    listed.join(", ")
}
