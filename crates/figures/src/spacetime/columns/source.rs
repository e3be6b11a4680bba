//! The input for a space–time diagram with one column per round: all messages, notable events and partitions in a range
//! of a run, with lookups by id and by cause.

use crate::spacetime::barrier::Partition;
use crate::spacetime::content::{Mark, MarkKind, Message};
use crate::spacetime::milestones::Milestones;
use crate::spacetime::transcript::{NodeAction, Transcript};
use consensus_simulation::simulation::{EventKind, MessageStatus, World};
use std::ops::Range;

/// Everything that happens in a range of events, from which a diagram selects what to show.
pub(crate) struct Source<'a> {
    pub world: &'a World,
    pub events: Range<u32>,
    /// The messages, sorted by id. One that arrives or is lost after `events` counts as in flight.
    pub messages: Vec<Message>,
    /// Notable events, such as faults and elections. Deliveries of commands are in `actions` instead.
    pub marks: Vec<Mark>,
    pub actions: Vec<NodeAction>,
    /// The successive partitions of the network.
    pub partitions: Vec<Partition>,
}

impl<'a> Source<'a> {
    /// Collects what happens in `events`. `world` must have executed all of them.
    pub(crate) fn of(
        world: &'a World,
        transcript: &Transcript,
        milestones: &Milestones,
        events: Range<u32>,
    ) -> Source<'a> {
        let mut messages: Vec<Message> = transcript.messages(world.trace(), events.clone()).collect();
        messages.iter_mut().for_each(|message| message.truncate_at(events.end));
        let mut marks = milestones.marks(events.clone()).to_vec();
        marks.extend(transcript.marks(events.clone()).filter(|mark| mark.kind != MarkKind::Delivery));
        let actions = transcript.actions(events.clone()).collect();
        let partitions = transcript.partitions(events.end).collect();
        Source { world, events, messages, marks, actions, partitions }
    }

    /// Restricts the source to one node's point of view, given the events that are `known` to that node.
    pub(crate) fn keep(&mut self, known: impl Fn(u32) -> bool) {
        self.messages.retain(|message| message.record.status == MessageStatus::Arrived && known(message.record.ended));
        // A node can see neither which twin of a Byzantine node sent a message, nor partitions.
        for message in &mut self.messages {
            message.twin = None;
            message.barrier = None;
        }
        self.partitions.clear();
        self.marks.retain(|mark| known(mark.event));
        self.actions.retain(|action| known(action.event));
    }

    /// Returns the index of the message with this `id`.
    pub(crate) fn index_of(&self, id: u32) -> Option<usize> {
        self.messages.binary_search_by_key(&id, |message| message.id).ok()
    }

    pub(crate) fn message(&self, id: u32) -> Option<&Message> {
        self.index_of(id).map(|index| &self.messages[index])
    }

    /// Returns the index of the request that `reply` answers. A node's messages to itself are not stored, so for those
    /// it returns another message of the same broadcast.
    pub(crate) fn request(&self, reply: &Message) -> Option<usize> {
        let (id, sent) = reply.answers?;
        let kind = self.world.trace().messages.get(id as usize)?.kind;
        self.index_of(id).or_else(|| {
            self.messages.iter().position(|message| (message.record.sent, message.record.kind) == (sent, kind))
        })
    }

    /// Returns the id of the message from another node to which a node reacts in an event.
    pub(crate) fn trigger(&self, event: u32) -> Option<u32> {
        let trace = self.world.trace();
        let event = trace.events.get(trace.trigger(event) as usize)?;
        (event.kind == EventKind::Arrive && event.peer != event.node).then_some(event.data)
    }

    /// Returns the index of the last message that is `wanted` and has arrived by the end of an event.
    pub(super) fn last_arrival(&self, event: u32, wanted: impl Fn(&Message) -> bool) -> Option<usize> {
        let arrived =
            self.messages.iter().enumerate().filter(|(_, message)| message.has_arrived(event) && wanted(message));
        arrived.max_by_key(|(_, message)| message.record.ended).map(|(index, _)| index)
    }
}
