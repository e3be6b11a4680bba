//! Replays a run and keeps the world after each event, as the ground truth for checking the narration.

use consensus_engine::session::{Explanation, Session};
use consensus_protocols::protocol::{Contents, NodeId};
use consensus_simulation::simulation::{Event, EventKind, MessageRecord, World};
use std::collections::BTreeMap;

pub(super) struct Witness {
    /// `worlds[n]` is the world after `n` events.
    pub worlds: Vec<World>,
    pub contents: BTreeMap<u32, Contents>,
}

impl Witness {
    /// Plays the present branch again from its start, for at most `events` events.
    pub(super) fn of(session: &Session, events: u32) -> Witness {
        let mut world = session.at(0);
        let mut witness = Witness { worlds: vec![world.clone()], contents: BTreeMap::new() };
        while world.events() < events && world.next_at().is_some() && world.step_reporting().is_some() {
            witness.contents.extend(world.sent_contents().iter().cloned());
            witness.worlds.push(world.clone());
        }
        witness
    }

    pub(super) fn last(&self) -> &World {
        self.worlds.last().unwrap()
    }

    pub(super) fn event(&self, number: u32) -> Event {
        self.last().trace().events[number as usize]
    }

    /// Returns the worlds before and after an event.
    pub(super) fn around(&self, number: u32) -> (&World, &World) {
        (&self.worlds[number as usize], &self.worlds[number as usize + 1])
    }

    /// Returns the messages that were sent before `end`, with their contents.
    pub(super) fn messages(&self, end: u32) -> impl Iterator<Item = (MessageRecord, &Contents)> {
        let messages = &self.worlds[end as usize].trace().messages;
        self.contents.range(..messages.len() as u32).map(|(id, contents)| (messages[*id as usize], contents))
    }

    /// Returns the arrivals at a node before `end`, the last one first.
    pub(super) fn arrivals(&self, node: NodeId, end: u32) -> impl Iterator<Item = Event> {
        let events = (0..end).rev().map(|number| self.event(number));
        events.filter(move |event| event.kind == EventKind::Arrive && event.node == node)
    }

    /// Returns the contents of a message. For a duplicate, it looks up the original.
    pub(super) fn carried(&self, id: u32) -> &Contents {
        let event = self.event(self.last().trace().messages[id as usize].sent);
        let original = || if event.kind == EventKind::Duplicate { event.data } else { id - 1 };
        self.contents.get(&id).unwrap_or_else(|| self.carried(original()))
    }

    pub(super) fn explain(&self, number: u32) -> Option<Explanation> {
        Explanation::of_next(&self.worlds[number as usize])
    }
}
