//! The messages of a part of a run with what they carry, and its deliveries. The trace has neither, so that part is played
//! again. What has been read is kept from frame to frame.

use super::contents;
use super::stretch::{Mark, MarkKind, Message, Weight};
use crate::colour;
use consensus_engine::protocol::{Command, NodeId, Problem, Purpose};
use consensus_engine::session::{Session, describe};
use consensus_engine::simulation::{EventKind, MilestoneKind, Trace, World};
use indexmap::{IndexMap, IndexSet};
use std::ops::Range;

/// A run, read from one event on.
pub(crate) struct Transcript {
    first: u32,
    /// The world after the last event that has been read.
    world: World,
    /// By their ids. Their records are those of the moment at which they were read.
    messages: IndexMap<u32, Message>,
    /// Deliveries and timeouts.
    marks: Vec<Mark>,
    /// The kinds of message that have served as heartbeats.
    heartbeats: IndexSet<u8>,
}

impl Transcript {
    /// Begins before the event `first`, with the messages that are in flight there.
    pub fn new(session: &Session, first: u32) -> Transcript {
        let (messages, marks, heartbeats) = Default::default();
        let mut transcript = Transcript { first, world: session.at(first), messages, marks, heartbeats };
        transcript.read_messages(None);
        transcript
    }

    /// Returns the events that have been read.
    pub fn events(&self) -> Range<u32> {
        self.first..self.world.events()
    }

    /// Returns the world after these events.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Reads on up to the event `end`, exclusive.
    pub fn read(&mut self, end: u32) {
        while self.world.events() < end {
            let (messages, milestones) = (self.world.trace().messages.len(), self.world.trace().milestones.len());
            if !self.world.step() {
                break;
            }
            if self.world.trace().messages.len() > messages {
                self.read_messages(Some(messages as u32));
            }
            self.read_deliveries(milestones);
        }
    }

    /// Returns the messages that are on their way at some time during `events`. `trace` knows what became of them.
    pub fn messages<'a>(&'a self, trace: &'a Trace, events: Range<u32>) -> impl Iterator<Item = Message> + 'a {
        let sent = self.messages.values().take_while(move |message| message.record.sent < events.end);
        sent.filter_map(move |message| {
            let record = *trace.messages.get(message.id as usize)?;
            (record.ended >= events.start).then(|| Message { record, ..message.clone() })
        })
    }

    /// Returns the deliveries and the timeouts among `events`.
    pub fn marks(&self, events: Range<u32>) -> impl Iterator<Item = Mark> {
        self.marks.iter().filter(move |mark| events.contains(&mark.event)).cloned()
    }

    /// Reads the messages from the id `first` on, or all that are in flight.
    fn read_messages(&mut self, first: Option<u32>) {
        let world = &self.world;
        let (trace, kinds) = (world.trace(), world.scenario().protocol.message_kinds());
        let slots: IndexMap<u32, u32> =
            world.oldest_first(|flight| flight.id >= first.unwrap_or(0)).map(|(slot, it)| (it.id, slot)).collect();
        let ids: Vec<u32> = match first {
            Some(first) => (first..trace.messages.len() as u32).collect(),
            None => slots.keys().copied().collect(),
        };
        for id in ids {
            let record = trace.messages[id as usize];
            let Some(kind) = kinds.get(usize::from(record.kind)).filter(|_| record.from != record.to) else { continue };
            // Nothing is left of a message that is lost when it is sent. It is drawn like the others of its broadcast.
            let alike = |(id, _): &(&u32, &u32)| trace.messages[**id as usize].kind == record.kind;
            let slot = slots.get(&id).or_else(|| slots.iter().find(alike).map(|(_, slot)| slot));
            let contents = slot.map(|slot| world.message_contents(*slot));
            let purpose = contents.as_ref().map(|contents| contents.purpose);
            let trigger = trigger(trace, record.sent);
            let cause =
                Some(trace.events[trigger as usize]).filter(|it| it.kind == EventKind::Arrive).map(|it| it.data);
            let after = cause.and_then(|id| self.messages.get(&id));
            let heartbeat = match (purpose, after) {
                (Some(Purpose::Refuse), _) => false,
                // The acknowledgements of a broadcast's links.
                _ if kind.reply && kind.heartbeat => true,
                (Some(Purpose::Alive | Purpose::Stored) | None, Some(after)) if kind.reply => after.heartbeat,
                // A new leader's first message can be empty.
                (Some(Purpose::Alive), Some(after)) => kind.heartbeat || after.purpose != Some(Purpose::Support),
                (Some(purpose), _) => purpose == Purpose::Alive,
                (None, _) => kind.heartbeat || self.heartbeats.contains(&record.kind),
            };
            self.heartbeats.extend(heartbeat.then_some(record.kind));
            if first.is_some() && purpose == Some(Purpose::AskToLead) {
                self.marks.extend(timeout(world, trigger, self.marks.last()));
            }
            let mut commands = contents.iter().flat_map(|contents| &contents.commands);
            let message = Message {
                id,
                record,
                kind,
                purpose,
                colour: commands.find_map(|(_, command)| colour::colour(*command, world.values())),
                contents: contents.map(|it| contents::contents(world, kind, &it, true)).unwrap_or_default().into(),
                answers: cause.filter(|_| kind.reply).map(|id| (id, trace.messages[id as usize].sent)),
                heartbeat,
                weight: Weight::Plain,
            };
            self.messages.insert(id, message);
        }
    }

    /// Reads what was delivered in the last event, whose milestones begin at `first`.
    fn read_deliveries(&mut self, first: usize) {
        let world = &self.world;
        let (trace, event, problem) = (world.trace(), world.events() - 1, world.scenario().protocol.problem);
        let node: NodeId = trace.events[event as usize].node;
        // In a log, every node applies every entry. Only the first one is news.
        let first_to =
            |position| trace.milestones.from(first).any(|it| it.kind == MilestoneKind::Delivered { position });
        let delivered = world.application(node).delivered.iter().rev().take_while(|it| it.event == event);
        let delivered = delivered.filter(|it| problem != Problem::Replication || first_to(it.position));
        let mut commands: Vec<Command> = delivered.map(|delivery| delivery.command).collect();
        commands.reverse();
        if !commands.is_empty() {
            let text = format!("{node} {} {}", contents::delivers(problem).0, contents::commands(world, &commands));
            self.marks.push(Mark { event, node, kind: MarkKind::Delivery, text: text.into() });
        }
    }
}

/// Returns the event to which a node reacts in `event`. It may have written to its disk first.
pub(crate) fn trigger(trace: &Trace, mut event: u32) -> u32 {
    while let Some(write) =
        trace.events.get(event as usize).filter(|it| it.kind == EventKind::Write && it.cause < event)
    {
        event = write.cause;
    }
    event
}

/// Returns the mark of `event` if it is a timeout, unless that is the `last` mark.
fn timeout(world: &World, event: u32, last: Option<&Mark>) -> Option<Mark> {
    let fired = &world.trace().events[event as usize];
    let new = fired.kind == EventKind::Fire && last.is_none_or(|last| last.event != event);
    new.then(|| Mark { event, node: fired.node, kind: MarkKind::Timeout, text: describe(world, fired).into() })
}
