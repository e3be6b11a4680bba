//! Collects what the side panel shows about one node: its variables, timers, last event and newest log entries.

use crate::details::node_words;
use crate::{algorithm, details};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Datum, NodeId};
use consensus_simulation::report;
use consensus_simulation::simulation::World;
use consensus_views::colour;
use consensus_views::protocols::facts::Subject;
use consensus_views::protocols::{self};
use consensus_views::state::deliveries::command_at;
use consensus_views::state::names::{name_commands, name_value};
use std::rc::Rc;

pub use super::timer::PendingTimer;

/// A variable of the protocol.
#[derive(Clone, Debug, PartialEq)]
pub struct Variable {
    /// The variable's name in the protocol's paper.
    pub name: &'static str,
    pub value: String,
    /// The value in structured form, if the protocol provides one.
    pub datum: Option<Datum>,
    /// A sentence that explains the value, if there is one.
    pub sentence: Option<String>,
    /// Whether the last event of the node has changed it.
    pub changed: bool,
}

/// The last event of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct LastEvent {
    pub event: u32,
    pub text: String,
    /// The line of pseudocode at which the handler ended.
    pub(crate) rule: Option<&'static str>,
}

/// Caches the simulation state before the inspected node's last event, because restoring it takes a replay.
#[derive(Default)]
pub struct WorldBefore {
    cached: Option<CachedWorld>,
}

struct CachedWorld {
    /// The branch of the run's history that `event` belongs to.
    branch: usize,
    event: u32,
    world: Rc<World>,
}

/// The state of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeDetail {
    pub(crate) id: NodeId,
    /// Why the node is down, or `None` if it is up.
    pub not_up: Option<&'static str>,
    pub(crate) role: &'static str,
    pub last: Option<LastEvent>,
    /// The variables on its disk.
    pub durable: Vec<Variable>,
    /// The variables in its memory.
    pub volatile: Vec<Variable>,
    /// Its armed timers, with the time until they fire, µs.
    pub(crate) timers: Vec<(&'static str, u64)>,
    /// The same timers with their purposes.
    pub pending: Vec<PendingTimer>,
    /// Whether its disk is writing.
    pub writing: bool,
    /// Descriptions of what the node is waiting for.
    pub waits: Vec<String>,
    /// The state of its state machine.
    pub state: String,
    /// The last commands in its log, with their colours, and whether it knows them to be committed.
    pub newest: Vec<(String, Option<u8>, bool)>,
}

/// The maximum number of commands shown from the end of the log.
const MAX_SHOWN_COMMANDS: usize = 6;
/// How many log entries are searched for those commands. No-ops are skipped.
const MAX_SEARCHED_ENTRIES: u64 = 200;

impl NodeDetail {
    /// Describes node `id` at the session's current event.
    pub fn of(session: &Session, id: NodeId, before: &mut WorldBefore) -> NodeDetail {
        let world = session.world();
        let last = last_event(world, id).map(|event| {
            let text = report::describe(world, &world.trace().events[event as usize]);
            LastEvent { event, text, rule: algorithm::last_line(&before.get(session, event)) }
        });
        let previous_world = last.as_ref().map(|last| before.get(session, last.event));
        let (durable, volatile) = variables(world, previous_world.as_deref(), id);

        // A node that is down has no summary, and has lost its state machine along with its memory.
        let summary = world.cluster().summary(id);
        let is_up = summary.is_some();
        let state =
            if is_up { name_commands(&world.application(id).state(world.values()), world) } else { String::new() };
        let commit_index = summary.as_ref().map(|summary| summary.committed);
        let last_index = summary.as_ref().map_or(0, |summary| summary.last);
        let timers = world.timers(id).map(|(timer, _, at)| (timer_name(world, timer), at.saturating_sub(world.now())));
        NodeDetail {
            id,
            not_up: if is_up { None } else { Some(details::words::not_up(world.started(id))) },
            role: summary.map_or("", |summary| summary.role),
            last,
            durable,
            volatile,
            timers: timers.collect(),
            pending: world.timers(id).map(|(timer, _, at)| pending_timer(world, id, timer, at)).collect(),
            writing: world.writing(id),
            waits: describe_waits(world, id, commit_index),
            state,
            newest: newest_commands(world, id, last_index, commit_index.unwrap_or(0)),
        }
    }
}

/// Returns a node's durable and volatile variables, marking those that have changed since `previous_world`.
fn variables(world: &World, previous_world: Option<&World>, id: NodeId) -> (Vec<Variable>, Vec<Variable>) {
    let protocol = world.scenario().protocol;
    let protocol_view = protocols::view(protocol);
    let show = |value| name_value(value, world);
    let old_fields = previous_world.map(|previous| previous.cluster().variables(id, &show));
    let data = world.cluster().data(id);
    let mut durable = Vec::new();
    let mut volatile = Vec::new();
    for field in world.cluster().variables(id, &show) {
        // A variable that did not exist before, as after a restart, does not count as changed.
        let old_field = old_fields.iter().flatten().find(|old| old.name == field.name && old.durable == field.durable);
        let changed = old_field.is_some_and(|old| old.value != field.value);

        let datum = data.iter().find(|(name, _)| *name == field.name).map(|(_, datum)| datum.clone());
        // Prefer the protocol's sentence about this particular value to its general definition of the variable.
        let custom_sentence =
            datum.as_ref().and_then(|datum| (protocol_view.variable)(field.name, datum, &Subject { world, id }));
        let sentence = custom_sentence.or_else(|| {
            let (_, meaning) = protocol_view.meanings.iter().find(|(name, _)| *name == field.name)?;
            Some(node_words::meaning(meaning, &field.value))
        });

        let name = algorithm::identifiers::identifier(protocol, field.name);
        let list = if field.durable { &mut durable } else { &mut volatile };
        list.push(Variable { name, value: field.value, datum, sentence, changed });
    }
    (durable, volatile)
}

/// Returns the last commands in a node's log, each with its name, its colour and whether it is committed.
fn newest_commands(world: &World, id: NodeId, last_index: u64, commit_index: u64) -> Vec<(String, Option<u8>, bool)> {
    let describe = |index: u64| {
        let command = command_at(world, id, index).filter(|command| !command.is_noop())?;
        Some((colour::name(command, world.values()), colour::colour(command, world.values()), index <= commit_index))
    };
    let first_index = last_index.saturating_sub(MAX_SEARCHED_ENTRIES) + 1;
    let mut commands: Vec<_> = (first_index..=last_index).filter_map(describe).collect();
    commands.split_off(commands.len().saturating_sub(MAX_SHOWN_COMMANDS))
}

fn timer_name(world: &World, timer: u8) -> &'static str {
    world.scenario().protocol.timers().get(usize::from(timer)).copied().unwrap_or("?")
}

fn pending_timer(world: &World, id: NodeId, timer: u8, fires_at: u64) -> PendingTimer {
    // A countdown would mislead if the user controls the order of events, or if the node is paused.
    let fires_on_time = !world.network().manual() && !world.paused(id);
    let mut pending = PendingTimer {
        name: timer_name(world, timer),
        purpose: world.cluster().timer_purpose(id, timer),
        due_us: fires_on_time.then(|| fires_at.saturating_sub(world.now())),
        sentence: String::new(),
    };
    pending.sentence = node_words::timer(&pending, protocols::view(world.scenario().protocol).election);
    pending
}

/// Describes what a node is waiting for. `commit_index` is `None` if the node is down.
fn describe_waits(world: &World, id: NodeId, commit_index: Option<u64>) -> Vec<String> {
    let protocol = world.scenario().protocol;
    let mut descriptions: Vec<String> =
        world.cluster().waits(id).iter().map(|wait| node_words::wait(wait, protocol.position_word)).collect();
    // A Raft leader cannot commit an entry from an earlier term by counting its replicas.
    let next_entry_holders = commit_index.and_then(|index| world.cluster().holders(id, index + 1));
    if next_entry_holders.is_some_and(|holders| !holders.suffices) {
        descriptions.push(node_words::own_entry(protocol.epoch_word()));
    }
    descriptions
}

/// How far back to search for a node's last event.
const MAX_SEARCHED_EVENTS: usize = 100_000;

/// Returns the number of the last event of a node.
fn last_event(world: &World, id: NodeId) -> Option<u32> {
    let events = &world.trace().events;
    let is_local = |index: &usize| events[*index].node == id && events[*index].kind.local();
    (0..events.len()).rev().take(MAX_SEARCHED_EVENTS).find(is_local).map(|index| index as u32)
}

impl WorldBefore {
    /// Returns the world before an event.
    fn get(&mut self, session: &Session, event: u32) -> Rc<World> {
        let branch = session.branch();
        if let Some(cached) = &self.cached
            && cached.branch == branch
            && cached.event == event
        {
            return Rc::clone(&cached.world);
        }

        let world = Rc::new(session.at(event));
        self.cached = Some(CachedWorld { branch, event, world: Rc::clone(&world) });
        world
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_views::setup;

    #[test]
    fn changes_by_the_last_event_are_marked() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        let leader = session.world().leaderships().last().unwrap().node;
        let mut before = WorldBefore::default();
        let mut seen = (false, false);
        for _ in 0..300 {
            session.step();
            let node = NodeDetail::of(&session, leader, &mut before);
            let last = node.last.expect("something happened");
            let changed = node.durable.iter().chain(&node.volatile).any(|variable| variable.changed);
            if changed {
                seen.0 = true;
            }
            if last.event + 1 == session.world().events() && last.text.contains("AppendEntries") {
                seen.1 |= last.rule.is_some();
            }
        }
        assert_eq!(seen, (true, true), "changes are seen, and the rule of an answer");
    }
}
