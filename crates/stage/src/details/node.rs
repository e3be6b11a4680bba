//! The state of one node.

use crate::details::node_words;
use crate::protocols::{self, facts::Subject};
use crate::state::deliveries::command_at;
use crate::state::names::{name_commands, name_value};
use crate::{algorithm, colour, details};
use consensus_engine::protocol::{Datum, NodeId};
use consensus_engine::session::{self, Session};
use consensus_engine::simulation::World;
use std::rc::Rc;

pub use super::timer::PendingTimer;

/// A variable of the protocol.
#[derive(Clone, Debug, PartialEq)]
pub struct Variable {
    /// Its name in the paper.
    pub name: &'static str,
    pub value: String,
    /// Its value as data, if the protocol gives that.
    pub datum: Option<Datum>,
    /// What that says, in a sentence, if there is one.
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
    pub rule: Option<&'static str>,
}

/// The world before the last event of the inspected node: branch, event and world.
#[derive(Default)]
pub struct WorldBefore(Option<((usize, u32), Rc<World>)>);

/// The state of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeDetail {
    pub id: NodeId,
    /// The reason why it is not up, in a sentence.
    pub not_up: Option<&'static str>,
    pub role: &'static str,
    pub last: Option<LastEvent>,
    /// The variables on its disk.
    pub durable: Vec<Variable>,
    /// The variables in its memory.
    pub volatile: Vec<Variable>,
    /// Its armed timers, with the time until they fire, µs.
    pub timers: Vec<(&'static str, u64)>,
    /// The same timers with their purposes.
    pub pending: Vec<PendingTimer>,
    /// Whether its disk is writing.
    pub writing: bool,
    /// What it waits for, in words.
    pub waits: Vec<String>,
    /// The state of its state machine.
    pub state: String,
    /// The last commands in its log, with their colours, and whether it knows them to be committed.
    pub newest: Vec<(String, Option<u8>, bool)>,
}

/// The number of commands that are shown, and of the entries in which they are searched: some have no effect.
const NEWEST: usize = 6;
const COUNTED: u64 = 200;

impl NodeDetail {
    /// Returns the state of a node.
    pub fn of(session: &Session, id: NodeId, before: &mut WorldBefore) -> NodeDetail {
        let world = session.world();
        let show = |value| name_value(value, world);
        let last = last(world, id).map(|event| {
            let text = session::describe(world, &world.trace().events[event as usize]);
            LastEvent { event, text, rule: algorithm::last_line(&before.get(session, event)) }
        });
        let earlier = last.as_ref().map(|last| before.get(session, last.event));
        let was = earlier.map(|world| world.cluster().variables(id, &show));
        let (mut durable, mut volatile) = (Vec::new(), Vec::new());
        let words = protocols::view(world.scenario().protocol);
        let named = |position: u64| {
            let command = command_at(world, id, position).filter(|command| !command.is_noop())?;
            Some((colour::name(command, world.values()), colour::colour(command, world.values())))
        };
        let view = world.cluster().summary(id);
        let (end, committed) = view.as_ref().map_or((0, 0), |view| (view.last, view.committed.min(view.last)));
        let first = end.saturating_sub(COUNTED);
        let commands: Vec<_> = (first + 1..=end).filter_map(|position| Some((position, named(position)?))).collect();
        let data = world.cluster().data(id);
        for field in world.cluster().variables(id, &show) {
            let list = if field.durable { &mut durable } else { &mut volatile };
            // After a restart all variables are new: that is no change worth showing.
            let known = was.iter().flatten().find(|was| was.name == field.name && was.durable == field.durable);
            let changed = known.is_some_and(|was| was.value != field.value);
            let datum = data.iter().find(|(name, _)| *name == field.name).map(|(_, datum)| datum.clone());
            let sentence = datum.as_ref().and_then(|datum| (words.variable)(field.name, datum, &Subject { world, id }));
            let meaning = words.meanings.iter().find(|(name, _)| *name == field.name);
            let sentence = sentence.or_else(|| Some(node_words::meaning(meaning?.1, &field.value)));
            let name = algorithm::identifiers::identifier(world.scenario().protocol, field.name);
            list.push(Variable { name, value: field.value, datum, sentence, changed });
        }
        let protocol = world.scenario().protocol;
        let name = |timer: u8| protocol.timers().get(usize::from(timer)).copied().unwrap_or("?");
        let by_time = !world.network().manual() && !world.paused(id);
        let pending = |(timer, _, at): (u8, u64, u64)| {
            let mut timer = PendingTimer {
                name: name(timer),
                purpose: world.cluster().timer_purpose(id, timer),
                due_us: by_time.then(|| at.saturating_sub(world.now())),
                sentence: String::new(),
            };
            timer.sentence = node_words::timer(&timer, words.election);
            timer
        };
        let application = world.application(id);
        let newest = commands.len().saturating_sub(NEWEST);
        let newest = commands.into_iter().skip(newest);
        // The state machine is in the memory: a node that is down has none.
        let state =
            if view.is_some() { name_commands(&application.state(world.values()), world) } else { String::new() };
        let next = view.as_ref().and_then(|view| world.cluster().holders(id, view.committed + 1));
        let needs_own_entry = next.is_some_and(|quorum| !quorum.suffices);
        NodeDetail {
            id,
            not_up: view.is_none().then(|| details::words::not_up(world.started(id))),
            role: view.map_or("", |view| view.role),
            last,
            durable,
            volatile,
            timers: world.timers(id).map(|(timer, _, at)| (name(timer), at.saturating_sub(world.now()))).collect(),
            pending: world.timers(id).map(pending).collect(),
            writing: world.writing(id),
            waits: world
                .cluster()
                .waits(id)
                .iter()
                .map(|wait| node_words::wait(wait, protocol.position_word))
                .chain(needs_own_entry.then(|| node_words::own_entry(protocol.epoch_word())))
                .collect(),
            state,
            newest: newest.map(|(position, (name, colour))| (name, colour, position <= committed)).collect(),
        }
    }
}

/// The number of events in which the last one of a node is searched.
const SEARCHED_EVENTS: usize = 100_000;

/// Returns the number of the last event of a node.
fn last(world: &World, id: NodeId) -> Option<u32> {
    let events = &world.trace().events;
    let own = |at: &usize| events[*at].node == id && events[*at].kind.local();
    (0..events.len()).rev().take(SEARCHED_EVENTS).find(own).map(|at| at as u32)
}

impl WorldBefore {
    /// Returns the world before an event.
    fn get(&mut self, session: &Session, event: u32) -> Rc<World> {
        let key = (session.branch(), event);
        self.0.take_if(|(known, _)| *known != key);
        self.0.get_or_insert_with(|| (key, Rc::new(session.at(event)))).1.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;

    #[test]
    fn changes_by_the_last_event_are_marked() {
        let mut session = Session::new(setup::opening()).unwrap();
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
