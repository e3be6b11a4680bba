//! Closes an excerpt: it gets the causes of all that it shows, and its last rounds end.

use super::excerpt::{Excerpt, Filter, at_start, not_drawn};
use super::words;
use crate::spacetime::columns::{Exchange, Source};
use crate::spacetime::content::{Mark, MarkKind, Message};
use crate::spacetime::milestones::Milestones;
use crate::spacetime::story;
use crate::spacetime::transcript::Transcript;
use consensus_engine::session::Session;
use consensus_engine::simulation::{MilestoneKind, World};
use consensus_stage::beats::Beat;

/// The most events before an excerpt in which causes are searched, and the most after it in which its rounds may end.
const BEFORE: u32 = 600;
const AFTER: u32 = 400;

impl Excerpt {
    /// Adds the causes. With `reads_on`, the excerpt may also end later.
    /// Returns a world that has all its events, and its rounds.
    pub fn close(
        &mut self,
        session: &Session,
        beats: &[Beat],
        filter: &Filter<'_>,
        reads_on: bool,
    ) -> (World, Exchange) {
        let events = self.content.events.clone();
        let ahead = if reads_on && session.world().monitor().violated().is_none() { AFTER } else { 0 };
        let mut transcript = Transcript::new(session, events.start.saturating_sub(BEFORE));
        transcript.read(events.end + ahead);
        let (world, mut milestones) = (transcript.world(), Milestones::default());
        milestones.read(world);
        let read = transcript.events().start..next_turn(world, events.end);
        let mut source = Source::of(world, &transcript, &milestones, read);
        let is_own = |mark: &Mark| matches!(mark.kind, MarkKind::Violation | MarkKind::Folded);
        source.marks.retain(|mark| !is_own(mark));
        source.marks.extend(self.content.marks.iter().filter(|mark| is_own(mark)).cloned());
        let results =
            self.content.marks.iter().filter(|mark| mark.kind.is_result() || mark.kind == MarkKind::Violation);
        let triggers = results.filter_map(|mark| source.trigger(mark.event));
        let chosen = Vec::from_iter(self.content.messages.iter().map(|message| message.id).chain(triggers));
        let mut exchange = Exchange::of(&source, &chosen, events, |message| filter.wants_kind(message));

        let (events, protocol) = (exchange.events.clone(), world.scenario().protocol);
        let (drawn, others): (Vec<_>, Vec<_>) =
            source.messages.into_iter().partition(|own| exchange.messages.contains(&own.id));
        let left_out =
            others.iter().filter(|message| events.contains(&message.record.sent) && filter.wants_kind(message));
        let notes = [
            at_start(&session.at(events.start)),
            filter.kinds.map(|kinds| words::only_kinds(protocol, kinds)),
            not_drawn(world, &Vec::from_iter(left_out), &drawn, words::ROUTINE),
        ];
        self.notes = notes.into_iter().flatten().collect();
        self.take(&transcript, &milestones, source.marks, drawn, &exchange);
        if self.content.marks.iter().any(|mark| mark.kind == MarkKind::Folded) {
            story::fold_spans(&mut self.content, beats);
        }
        if filter.options.bare {
            self.conceal_outcome();
            exchange.conceal_outcome();
        }
        (world.clone(), exchange)
    }

    /// Takes the events and the `drawn` messages of an exchange, and those `marks` and deliveries that belong to them.
    pub fn take(
        &mut self,
        transcript: &Transcript,
        milestones: &Milestones,
        marks: Vec<Mark>,
        drawn: Vec<Message>,
        exchange: &Exchange,
    ) {
        let (world, events) = (transcript.world(), exchange.events.clone());
        let deliveries = transcript.marks(events.clone()).filter(|mark| mark.kind == MarkKind::Delivery);
        let is_drawn = |mark: &Mark| match mark.kind {
            MarkKind::Timeout => drawn.iter().any(|message| message.handler == mark.event),
            kind if kind.is_result() => exchange.has_result(mark.event),
            _ => events.contains(&mark.event),
        };
        self.content.marks = marks.into_iter().chain(deliveries).filter(is_drawn).collect();
        self.content.marks.sort_by_key(|mark| (mark.event, mark.kind == MarkKind::Violation));
        let time = |event: u32| world.trace().events.get(event as usize).map_or(world.now(), |event| event.at);
        self.times = (self.times.0.min(time(events.start)), self.times.1.max(time(events.end.saturating_sub(1))));
        self.content.spans = milestones.spans(world, events.clone(), self.times.1);
        (self.content.messages, self.content.events) = (drawn, events);
    }
}

/// Returns the first fault or violation from an event on, or else the end of `world`.
pub fn next_turn(world: &World, first: u32) -> u32 {
    let later = world.trace().milestones.iter().filter(|mark| mark.event >= first);
    let mut turns = later.filter(|mark| matches!(mark.kind, MilestoneKind::Fault | MilestoneKind::Violated { .. }));
    turns.next().map_or(world.events(), |mark| mark.event)
}
