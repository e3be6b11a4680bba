//! Computes the *story* of a run: its beats (narrated steps) from a given event on.
//!
//! Beats are computed lazily, one *segment* at a time. A segment ends at the next *turning point*, such as a fault or a
//! violation, or at a length limit. Its events are first read into *items*, which are then selected and merged into
//! beats.

use super::assembly::assemble;
use super::beat::Beat;
use super::claim::BeatClaim;
use super::reader::Reader;
use super::selection::{Context, Selection};
use crate::state::run;
use consensus_engine::learning::deck::Stop;
use consensus_engine::scenario::{Scheduler, Verb};
use consensus_engine::session::Session;
use std::ops::Range;

/// The number of events that are read before a story begins, to learn which rounds are under way.
const WARM_UP_EVENTS: u32 = 600;
/// The length limit of a segment while a script step or a user action is still to come.
const MAX_SCRIPTED_SEGMENT_EVENTS: u32 = 100_000;
/// The default length limit of a segment.
const MAX_SEGMENT_EVENTS: u32 = 2_000;
/// The length limit when events are slow to compute: with an adversary, or a protocol written in JavaScript.
const MAX_SLOW_SEGMENT_EVENTS: u32 = 300;
/// The reader looks ahead by the length limit divided by this number, to learn how a segment's last elections end.
const LOOKAHEAD_DIVISOR: u32 = 8;
/// The story ends after this many consecutive segments without a beat.
const MAX_EMPTY_SEGMENTS: u32 = 10;
/// A script with more proposals and timeouts than this is not narrated in full.
const MAX_NARRATED_SCRIPT_STEPS: usize = 16;

/// The beats of a run from one event on.
pub struct Story {
    reader: Reader,
    selection: Selection,
    /// The event at which it begins, and the one at which it must end.
    events: Range<u32>,
    beats: Vec<Beat>,
    /// The number of user actions in the run, including those after the playback cursor.
    interventions: usize,
    /// Whether the reader has reached the end of the run.
    reader_finished: bool,
    /// Whether all beats have been computed.
    is_complete: bool,
}

impl Story {
    /// Prepares the story of `events` on the current branch, without changing the session.
    pub fn new(session: &Session, events: Range<u32>) -> Story {
        let mut reader = Reader::new(session.at(events.start.saturating_sub(WARM_UP_EVENTS)));
        while reader.world().events() < events.start && reader.read() {}
        reader.begin_story();
        let selection = Selection::default();
        let interventions = session.interventions().len();
        Story {
            reader,
            selection,
            events,
            beats: Vec::new(),
            interventions,
            reader_finished: false,
            is_complete: false,
        }
    }

    /// Returns the story from `start` on, with only the beats at which a lecture slide `stops`. A stop's text, if any,
    /// replaces the beat's explanation.
    pub fn of_stops(session: &Session, start: u32, stops: &[Stop]) -> Story {
        let mut story = Story::new(session, start..u32::MAX);
        let mut chosen = Vec::new();
        let mut next = 0;
        for stop in stops {
            while story.name_of(next).is_some_and(|name| name < (stop.event, stop.beat)) {
                next += 1;
            }
            let Some(mut beat) = story.get(next).cloned() else { break };
            // If several stops fall into one beat, only the first counts.
            if chosen.last().is_none_or(|(index, _)| *index < next) {
                beat.repeats = false;
                if !stop.text.is_empty() {
                    beat.own_words = true;
                    beat.diagram_sentence = None;
                    beat.sentence = format!("{} {}", beat.title(), stop.text);
                }
                chosen.push((next, beat));
            }
        }
        Story { beats: chosen.into_iter().map(|(_, beat)| beat).collect(), is_complete: true, ..story }
    }

    /// Returns how a [`Stop`] identifies the beat at `index`: by the event with which it ends, and by its number among
    /// the beats that end there.
    pub fn name_of(&mut self, index: usize) -> Option<(u32, u8)> {
        let event = self.get(index)?.events.end;
        Some((event, self.beats[..=index].iter().rev().take_while(|beat| beat.events.end == event).count() as u8))
    }

    /// Returns the number of events before the story begins.
    pub fn start(&self) -> u32 {
        self.events.start
    }

    /// Returns the beats that are known so far.
    pub fn known(&self) -> &[Beat] {
        &self.beats
    }

    /// Returns the time, in µs, of an event in an already computed beat.
    pub fn time(&self, event: u32) -> u64 {
        self.reader.world().trace().events.get(event as usize).map_or(0, |event| event.at)
    }

    /// Returns whether a fault, an election, a delivery or a violation is known from `event` on.
    pub fn has_milestone_from(&self, event: u32) -> bool {
        self.reader.world().trace().milestones.last().is_some_and(|last| last.event >= event)
    }

    /// Returns the beat at `index`, and computes it if necessary.
    pub fn get(&mut self, index: usize) -> Option<&Beat> {
        let mut empty_segments = 0;
        while self.beats.len() <= index && !self.is_complete {
            let known = self.beats.len();
            self.read_segment();
            empty_segments = if self.beats.len() == known { empty_segments + 1 } else { 0 };
            self.is_complete |= empty_segments == MAX_EMPTY_SEGMENTS;
        }
        self.beats.get(index)
    }

    /// Extends the story backwards to the event `start`. Returns the number of beats added.
    pub fn prepend(&mut self, session: &Session, start: u32) -> usize {
        let earlier = between(session, start..self.events.start);
        self.events.start = start;
        if let Some(first) = self.beats.first_mut() {
            first.events.start = earlier.last().map_or(start, |last| last.events.end);
        }
        self.beats.splice(..0, earlier.iter().cloned());
        earlier.len()
    }

    /// Reads the next segment and appends its beats.
    fn read_segment(&mut self) {
        let from = self.beats.last().map_or(self.events.start, |last| last.events.end);
        let (segment_len, has_conclusion) = self.read_items();
        let world = self.reader.world();
        let items = &self.reader.items;
        let next_event = items.get(segment_len).map_or(world.events(), |item| item.event);
        let is_last = (segment_len == items.len() && self.reader_finished) || next_event >= self.events.end;
        let run_ends = is_last && self.reader_finished && world.events() <= self.events.end;
        let context = Context {
            problem: run::problem(world),
            preemption: self.reader.narration().preemption.map(|rule| rule.name),
            manual_delivery: self.reader.is_manual(),
            manual_timers: world.network().config().scheduler == Scheduler::Manual,
            is_long_script: world.scenario().script.iter().filter(|step| begins_thread(&step.verb)).count()
                > MAX_NARRATED_SCRIPT_STEPS,
            items,
            segment_len,
            epochs: &self.reader.epochs,
            earlier: &self.beats,
            has_conclusion: has_conclusion || run_ends,
            is_user_command: &|command| crate::command::input::is_visitors(world, command),
        };
        let choices = self.selection.choose(&context);
        let has_conclusion = context.has_conclusion;
        for mut beat in assemble(world, &context, &choices, from, run_ends.then(|| world.events())) {
            beat.repeats |= beat.folded && !has_conclusion && self.beats.last().is_some_and(|last| last.folded);
            // The `Ended` beat exists only to show the final headline. A violation in the same event has shown that
            // already.
            let is_shown = self.beats.last().is_none_or(|last| matches!(last.claim, BeatClaim::Violated { .. }));
            if beat.claim != BeatClaim::Ended || !(beat.events.is_empty() && is_shown) {
                self.beats.push(beat);
            }
        }
        self.reader.items.drain(..segment_len);
        self.is_complete = is_last;
    }

    /// Reads the next segment and its lookahead. Returns the segment's number of items, and whether it ends with a
    /// turning point.
    fn read_items(&mut self) -> (usize, bool) {
        let world = self.reader.world();
        let slow = world.network().adversarial() || world.scenario().protocol.source().is_some();
        let first = world.events();
        let default_limit = if slow { MAX_SLOW_SEGMENT_EVENTS } else { MAX_SEGMENT_EVENTS };
        let mut searched = 0;
        let turning_point = loop {
            let world = self.reader.world();
            let items = &self.reader.items;
            if let Some(found) = items[searched..].iter().position(|item| item.is_turning_point()) {
                break Some(searched + found);
            }
            searched = items.len();
            let has_pending_actions = !slow && (world.scripted() || world.interventions().len() < self.interventions);
            let limit = if has_pending_actions { MAX_SCRIPTED_SEGMENT_EVENTS } else { default_limit };
            if world.events() >= self.events.end.min(first + limit) || !self.read_one() {
                break None;
            }
        };
        let until = self.reader.world().events() + default_limit / LOOKAHEAD_DIVISOR;
        while self.reader.world().events() < until && self.read_one() {}
        let items = &self.reader.items;
        let segment_len = match turning_point {
            // The faults of one instant stay together.
            Some(index) => {
                let mut groups = items[index..].chunk_by(|a, b| a.group.is_some() && a.group == b.group);
                index + groups.next().map_or(1, <[_]>::len)
            }
            None if self.reader_finished => return self.segment_near_end(),
            None => searched,
        };
        let items_in_range = items.partition_point(|item| item.event < self.events.end);
        (segment_len.min(items_in_range), turning_point.is_some_and(|index| index < items_in_range))
    }

    /// Returns the result of [`Story::read_items`] for a run that ends within the segment or its lookahead.
    fn segment_near_end(&self) -> (usize, bool) {
        let items_in_range = self.reader.items.partition_point(|item| item.event < self.events.end);
        let turning_point = self.reader.items[..items_in_range].iter().position(|item| item.is_turning_point());
        (turning_point.map_or(items_in_range, |index| index + 1), turning_point.is_some())
    }

    /// Reads one event. Returns `false` at the end of the run.
    fn read_one(&mut self) -> bool {
        self.reader_finished = self.reader_finished || !self.reader.read();
        !self.reader_finished
    }
}

fn begins_thread(verb: &Verb) -> bool {
    matches!(verb, Verb::Propose { .. } | Verb::ProposeOnce { .. } | Verb::Fire { .. })
}

/// Returns the beats of `events` on the current branch, without changing the session. The range may reach into the
/// future.
pub fn between(session: &Session, events: Range<u32>) -> Vec<Beat> {
    let mut story = Story::new(session, events);
    story.get(usize::MAX);
    story.beats
}
