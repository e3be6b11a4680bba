//! The beats of a run from one event on. They are computed part by part, each up to the next fault.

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
const WARM_UP: u32 = 600;
/// The most events in a part: while a script step or an intervention is still to come, in the usual case, and where events
/// are slow to compute (with an adversary or a protocol in JavaScript).
const SCRIPTED_EVENTS: u32 = 100_000;
const PART_EVENTS: u32 = 2_000;
const SLOW_PART_EVENTS: u32 = 300;
/// The reader looks ahead by the usual length of a part divided by this number, to learn how the part's last elections end.
const BEYOND: u32 = 8;
/// The story ends after this many consecutive parts without a beat.
const SILENT_PARTS: u32 = 10;
/// The most proposals and timeouts in a script that are all told.
const SERIES: usize = 16;

/// The beats of a run from one event on.
pub struct Story {
    reader: Reader,
    selection: Selection,
    /// The event at which it begins, and the one at which it must end.
    events: Range<u32>,
    beats: Vec<Beat>,
    /// The number of interventions of the run, those after the cursor included.
    interventions: usize,
    /// Whether the reader has come to the end of the run, and whether all beats are known.
    read: bool,
    over: bool,
}

impl Story {
    /// Prepares the story of `events` on the current branch, without changing the session.
    pub fn new(session: &Session, events: Range<u32>) -> Story {
        let mut reader = Reader::new(session.at(events.start.saturating_sub(WARM_UP)));
        while reader.world().events() < events.start && reader.read() {}
        reader.begin_story();
        let (selection, interventions) = (Selection::default(), session.interventions().len());
        Story { reader, selection, events, beats: Vec::new(), interventions, read: false, over: false }
    }

    /// Returns the story from `start` on, with only the beats that `stops` select. The text of a stop replaces the
    /// explanation.
    pub fn of_stops(session: &Session, start: u32, stops: &[Stop]) -> Story {
        let mut story = Story::new(session, start..u32::MAX);
        let (mut chosen, mut next) = (Vec::new(), 0);
        for stop in stops {
            while story.name_of(next).is_some_and(|name| name < (stop.event, stop.beat)) {
                next += 1;
            }
            let Some(mut beat) = story.get(next).cloned() else { break };
            // Two stops within one beat are one stop.
            if chosen.last().is_none_or(|(index, _)| *index < next) {
                beat.repeats = false;
                if !stop.text.is_empty() {
                    (beat.own_words, beat.diagram_sentence) = (true, None);
                    beat.sentence = format!("{} {}", beat.title(), stop.text);
                }
                chosen.push((next, beat));
            }
        }
        Story { beats: chosen.into_iter().map(|(_, beat)| beat).collect(), over: true, ..story }
    }

    /// Returns how a [`Stop`] identifies the beat at `index`: by the event with which it ends, and by its number among the
    /// beats that end there.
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

    /// Returns the time of an event of a known beat, µs.
    pub fn time(&self, event: u32) -> u64 {
        self.reader.world().trace().events.get(event as usize).map_or(0, |event| event.at)
    }

    /// Returns whether a fault, an election, a delivery or a violation is known from `event` on.
    pub fn has_milestone_from(&self, event: u32) -> bool {
        self.reader.world().trace().milestones.last().is_some_and(|last| last.event >= event)
    }

    /// Returns the beat at `index`, and computes it if necessary.
    pub fn get(&mut self, index: usize) -> Option<&Beat> {
        let mut silent = 0;
        while self.beats.len() <= index && !self.over {
            let known = self.beats.len();
            self.read_part();
            silent = if self.beats.len() == known { silent + 1 } else { 0 };
            self.over |= silent == SILENT_PARTS;
        }
        self.beats.get(index)
    }

    /// Puts the beats of the events from `start` on before the others; returns their number.
    pub fn prepend(&mut self, session: &Session, start: u32) -> usize {
        let earlier = between(session, start..self.events.start);
        self.events.start = start;
        if let Some(first) = self.beats.first_mut() {
            first.events.start = earlier.last().map_or(start, |last| last.events.end);
        }
        self.beats.splice(..0, earlier.iter().cloned());
        earlier.len()
    }

    fn read_part(&mut self) {
        let from = self.beats.last().map_or(self.events.start, |last| last.events.end);
        let (length, leads_somewhere) = self.read_items();
        let (world, items) = (self.reader.world(), &self.reader.items);
        let is_last = length == items.len() && self.read
            || items.get(length).map_or(world.events(), |item| item.event) >= self.events.end;
        let ends = is_last && self.read && world.events() <= self.events.end;
        let context = Context {
            problem: run::problem(world),
            preemption: self.reader.narration().preemption.map(|rule| rule.name),
            manual: self.reader.is_manual(),
            by_hand: world.network().config().scheduler == Scheduler::Manual,
            is_series: world.scenario().script.iter().filter(|step| begins_thread(&step.verb)).count() > SERIES,
            items,
            length,
            epochs: &self.reader.epochs,
            earlier: &self.beats,
            leads_somewhere: leads_somewhere || ends,
            is_visitors: &|command| crate::command::input::is_visitors(world, command),
        };
        let choices = self.selection.choose(&context);
        let leads_somewhere = context.leads_somewhere;
        for mut beat in assemble(world, &context, &choices, from, ends.then(|| world.events())) {
            beat.repeats |= beat.folded && !leads_somewhere && self.beats.last().is_some_and(|last| last.folded);
            // The `Ended` beat exists only to show the final headline. A violation in the same event has shown that
            // already.
            let is_shown = self.beats.last().is_none_or(|last| matches!(last.claim, BeatClaim::Violated { .. }));
            if beat.claim != BeatClaim::Ended || !(beat.events.is_empty() && is_shown) {
                self.beats.push(beat);
            }
        }
        self.reader.items.drain(..length);
        self.over = is_last;
    }

    /// Reads the next part and a little more. Returns its number of items, and whether it ends with a turning point.
    fn read_items(&mut self) -> (usize, bool) {
        let world = self.reader.world();
        let slow = world.network().adversarial() || world.scenario().protocol.source().is_some();
        let (first, usual) = (world.events(), if slow { SLOW_PART_EVENTS } else { PART_EVENTS });
        let mut searched = 0;
        let turning_point = loop {
            let (world, items) = (self.reader.world(), &self.reader.items);
            if let Some(found) = items[searched..].iter().position(|item| item.is_turning_point()) {
                break Some(searched + found);
            }
            searched = items.len();
            let awaits = !slow && (world.scripted() || world.interventions().len() < self.interventions);
            let longest = if awaits { SCRIPTED_EVENTS } else { usual };
            if world.events() >= self.events.end.min(first + longest) || !self.read_one() {
                break None;
            }
        };
        let until = self.reader.world().events() + usual / BEYOND;
        while self.reader.world().events() < until && self.read_one() {}
        let items = &self.reader.items;
        let length = match turning_point {
            // The faults of one instant stay together.
            Some(index) => {
                let mut groups = items[index..].chunk_by(|a, b| a.group.is_some() && a.group == b.group);
                index + groups.next().map_or(1, <[_]>::len)
            }
            None if self.read => return self.before_end(),
            None => searched,
        };
        let within = items.partition_point(|item| item.event < self.events.end);
        (length.min(within), turning_point.is_some_and(|index| index < within))
    }

    /// Finishes [`Story::read_items`] if the run has ended within the part or its lookahead.
    fn before_end(&self) -> (usize, bool) {
        let within = self.reader.items.partition_point(|item| item.event < self.events.end);
        let turning_point = self.reader.items[..within].iter().position(|item| item.is_turning_point());
        (turning_point.map_or(within, |index| index + 1), turning_point.is_some())
    }

    fn read_one(&mut self) -> bool {
        self.read = self.read || !self.reader.read();
        !self.read
    }
}

fn begins_thread(verb: &Verb) -> bool {
    matches!(verb, Verb::Propose { .. } | Verb::ProposeOnce { .. } | Verb::Fire { .. })
}

/// Returns the beats of `events` on the current branch, without changing the session. The range may reach into the future.
pub fn between(session: &Session, events: Range<u32>) -> Vec<Beat> {
    let mut story = Story::new(session, events);
    story.get(usize::MAX);
    story.beats
}
