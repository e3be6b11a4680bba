//! All that has been read of a run, from which a diagram of rounds chooses.

use crate::spacetime::barrier::Division;
use crate::spacetime::content::{Mark, MarkKind, Message};
use crate::spacetime::milestones::Milestones;
use crate::spacetime::transcript::{NodeAction, Transcript};
use consensus_engine::simulation::{EventKind, MessageStatus, World};
use std::ops::Range;

pub(crate) struct Source<'a> {
    pub world: &'a World,
    pub events: Range<u32>,
    /// The messages by their ids. One that ends after the last event is in flight.
    pub messages: Vec<Message>,
    /// All marks except the deliveries, which are in `actions`.
    pub marks: Vec<Mark>,
    pub actions: Vec<NodeAction>,
    pub divisions: Vec<Division>,
}

impl<'a> Source<'a> {
    /// Collects what happens in `events`. `world` has come at least so far.
    pub fn of(world: &'a World, transcript: &Transcript, milestones: &Milestones, events: Range<u32>) -> Source<'a> {
        let mut messages: Vec<Message> = transcript.messages(world.trace(), events.clone()).collect();
        messages.iter_mut().for_each(|message| message.cut_short(events.end));
        let mut marks = milestones.marks(events.clone()).to_vec();
        marks.extend(transcript.marks(events.clone()).filter(|mark| mark.kind != MarkKind::Delivery));
        let (actions, divisions) = (transcript.actions(events.clone()).collect(), transcript.divisions(events.end));
        Source { world, events, messages, marks, actions, divisions: divisions.collect() }
    }

    /// Keeps only the parts of the run whose events are `known` to a node.
    pub fn keep(&mut self, known: impl Fn(u32) -> bool) {
        self.messages.retain(|message| message.record.status == MessageStatus::Arrived && known(message.record.ended));
        self.messages.iter_mut().for_each(|message| (message.face, message.barrier) = (None, None));
        self.divisions.clear();
        self.marks.retain(|mark| known(mark.event));
        self.actions.retain(|action| known(action.event));
    }

    /// Returns the index of the message with this `id`.
    pub fn index_of(&self, id: u32) -> Option<usize> {
        self.messages.binary_search_by_key(&id, |message| message.id).ok()
    }

    pub fn message(&self, id: u32) -> Option<&Message> {
        self.index_of(id).map(|index| &self.messages[index])
    }

    /// Returns the index of the request that a reply answers. If a node has sent the request to itself, another message of
    /// the same broadcast is used.
    pub fn request(&self, reply: &Message) -> Option<usize> {
        let (id, sent) = reply.answers?;
        let kind = self.world.trace().messages.get(id as usize)?.kind;
        self.index_of(id)
            .or_else(|| self.messages.iter().position(|own| (own.record.sent, own.record.kind) == (sent, kind)))
    }

    /// Returns the id of the message from another node to which a node reacts in an event.
    pub fn trigger(&self, event: u32) -> Option<u32> {
        let trace = self.world.trace();
        let event = trace.events.get(trace.trigger(event) as usize)?;
        (event.kind == EventKind::Arrive && event.peer != event.node).then_some(event.data)
    }

    /// Returns the index of the last message that is `wanted` and has arrived by the end of an event.
    pub(super) fn last_arrival(&self, event: u32, wanted: impl Fn(&Message) -> bool) -> Option<usize> {
        let arrived = self.messages.iter().enumerate().filter(|(_, own)| own.has_arrived(event) && wanted(own));
        arrived.max_by_key(|(_, message)| message.record.ended).map(|(index, _)| index)
    }
}
