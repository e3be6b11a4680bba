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
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Scheduler, Verb};
use consensus_simulation::simulation::budget::{self, Work};
use consensus_views::state::run;
use std::ops::Range;
use std::rc::Rc;
use std::task::{Poll, ready};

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
/// The number of events that one call of [`Story::advance`] reads at most, besides a segment's lookahead.
const EVENTS_PER_STEP: u32 = 256;
/// The number of events that [`Story::get`] reads before it asks whether its [budget] allows more.
const UNBUDGETED_EVENTS: u32 = 2 * MAX_SEGMENT_EVENTS;
/// A script with more proposals and timeouts than this is not narrated in full.
const MAX_NARRATED_SCRIPT_STEPS: usize = 16;

/// The extent of a segment within the reader's items.
struct Segment {
    len: usize,
    ends_at_turning_point: bool,
}

/// The progress of the search for the end of a segment.
#[derive(Clone, Copy)]
struct SegmentSearch {
    first_event: u32,
    /// The number of the reader's items that are known not to be turning points.
    searched: usize,
}

/// The beats of a run from one event on.
#[derive(Clone)]
pub struct Story {
    /// Clones of the story share it until one of them reads on.
    reader: Rc<Reader>,
    search: Option<SegmentSearch>,
    /// The number of segments since the last one with a beat.
    empty_segments: u32,
    selection: Selection,
    /// The event at which it begins, and the one at which it must end.
    events: Range<u32>,
    pub(super) beats: Vec<Beat>,
    /// The number of user actions in the run, including those after the playback cursor.
    interventions: usize,
    /// Whether the reader has reached the end of the run.
    reader_finished: bool,
    /// Whether all beats have been computed.
    pub(super) is_complete: bool,
}

impl Story {
    /// Prepares the story of `events` on the current branch, without changing the session.
    pub fn new(session: &Session, events: Range<u32>) -> Story {
        Story::with_reader(session, Story::reader_at(session, events.start), events)
    }

    /// Returns a reader that has learned which rounds are under way at the event `start`.
    pub(super) fn reader_at(session: &Session, start: u32) -> Reader {
        let mut reader = Reader::new(session.at(start.saturating_sub(WARM_UP_EVENTS)));
        while reader.world().events() < start && reader.read() {}
        reader.begin_story();
        reader
    }

    /// Returns the beats of what `reader` has read since the event `start`, as if the run had no further event.
    pub(super) fn read_so_far(session: &Session, reader: Reader, start: u32) -> Vec<Beat> {
        let mut story = Story { reader_finished: true, ..Story::with_reader(session, reader, start..u32::MAX) };
        story.get(usize::MAX);
        story.beats
    }

    fn with_reader(session: &Session, reader: Reader, events: Range<u32>) -> Story {
        let selection = Selection::default();
        let interventions = session.interventions().len();
        Story {
            reader: Rc::new(reader),
            search: None,
            empty_segments: 0,
            selection,
            events,
            beats: Vec::new(),
            interventions,
            reader_finished: false,
            is_complete: false,
        }
    }

    /// Returns how a slide's stop identifies the beat at `index`: by the event with which it ends, and by its number among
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
        let unbudgeted_end = self.events_read() + UNBUDGETED_EVENTS;
        while self.beats.len() <= index && self.advance() {
            if self.beats.len() <= index && self.events_read() >= unbudgeted_end {
                *self = LongReading::finish(self, index);
            }
        }
        self.beats.get(index)
    }

    /// Reads a few events, and appends the beats of a segment that ends there. Returns false if all beats are known.
    pub fn advance(&mut self) -> bool {
        if self.is_complete {
            return false;
        }
        if let Poll::Ready(segment) = self.read_items() {
            let known = self.beats.len();
            self.append(segment);
            self.empty_segments = if self.beats.len() == known { self.empty_segments + 1 } else { 0 };
            self.is_complete |= self.empty_segments == MAX_EMPTY_SEGMENTS;
        }
        true
    }

    /// Returns the number of events of the run that have been read, including those before the story.
    pub fn events_read(&self) -> u32 {
        self.reader.world().events()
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

    /// Appends the beats of a segment that has been read.
    fn append(&mut self, Segment { len: segment_len, ends_at_turning_point }: Segment) {
        let from = self.beats.last().map_or(self.events.start, |last| last.events.end);
        let world = self.reader.world();
        let items = &self.reader.items;
        let next_event = items.get(segment_len).map_or(world.events(), |item| item.event);
        let is_last = (segment_len == items.len() && self.reader_finished) || next_event >= self.events.end;
        let run_ends = is_last && self.reader_finished && world.events() <= self.events.end;

        let scripted_threads = world.scenario().script.iter().filter(|step| begins_thread(&step.verb)).count();
        let context = Context {
            problem: run::problem(world),
            preemption: self.reader.narration().preemption.map(|rule| rule.name),
            manual_delivery: self.reader.is_manually_scheduled(),
            manual_timers: world.network().config().scheduler == Scheduler::Manual,
            is_long_script: scripted_threads > MAX_NARRATED_SCRIPT_STEPS,
            items,
            segment_len,
            epochs: &self.reader.epochs,
            earlier: &self.beats,
            has_conclusion: ends_at_turning_point || run_ends,
            world,
        };
        let choices = self.selection.choose(&context);
        let has_conclusion = context.has_conclusion;
        let final_event_count = run_ends.then(|| world.events());
        let new_beats = assemble(world, &context, &choices, from, final_event_count);

        for mut beat in new_beats {
            // A second summary in a row says nothing new, unless it leads up to a turning point or the end.
            let follows_summary = self.beats.last().is_some_and(|last| last.folded);
            if beat.folded && follows_summary && !has_conclusion {
                beat.repeats = true;
            }
            if !self.is_redundant_ending(&beat) {
                self.beats.push(beat);
            }
        }
        Rc::make_mut(&mut self.reader).items.drain(..segment_len);
        self.is_complete = is_last;
    }

    /// Returns whether `beat` is an `Ended` beat without a purpose. Such a beat exists only to show the final headline,
    /// which is already visible if the story starts at that event, or has just reported a violation there.
    fn is_redundant_ending(&self, beat: &Beat) -> bool {
        let is_headline_visible = self.beats.last().is_none_or(|last| matches!(last.claim, BeatClaim::Violated { .. }));
        beat.claim == BeatClaim::Ended && beat.events.is_empty() && is_headline_visible
    }

    /// Reads on in the next segment. Once that has ended, reads its lookahead too.
    fn read_items(&mut self) -> Poll<Segment> {
        let world = self.reader.world();
        let is_slow = world.network().adversarial() || world.scenario().protocol.source().is_some();
        let default_limit = if is_slow { MAX_SLOW_SEGMENT_EVENTS } else { MAX_SEGMENT_EVENTS };
        let scripted_limit = if is_slow { MAX_SLOW_SEGMENT_EVENTS } else { MAX_SCRIPTED_SEGMENT_EVENTS };
        let turning_point = ready!(self.read_to_turning_point(default_limit, scripted_limit));
        let len_without_lookahead = self.reader.items.len();

        let lookahead_end = self.reader.world().events() + default_limit / LOOKAHEAD_DIVISOR;
        while self.reader.world().events() < lookahead_end && self.read_one() {}

        let items = &self.reader.items;
        let len = match turning_point {
            // The faults of one instant share a group, and stay together.
            Some(index) => {
                let group = items[index].group;
                let simultaneous = items[index + 1..].iter().take_while(|item| group.is_some() && item.group == group);
                index + 1 + simultaneous.count()
            }
            None if self.reader_finished => return Poll::Ready(self.segment_near_end()),
            None => len_without_lookahead,
        };
        let items_in_range = items.partition_point(|item| item.event < self.events.end);
        Poll::Ready(Segment {
            len: len.min(items_in_range),
            ends_at_turning_point: turning_point.is_some_and(|index| index < items_in_range),
        })
    }

    /// Reads events until an item is a turning point, and returns that item's index. Gives up after `default_limit`
    /// events, or after `scripted_limit` while a script step or a user action is still to come.
    fn read_to_turning_point(&mut self, default_limit: u32, scripted_limit: u32) -> Poll<Option<usize>> {
        let new_search = SegmentSearch { first_event: self.events_read(), searched: 0 };
        let SegmentSearch { first_event, mut searched } = self.search.take().unwrap_or(new_search);
        for _ in 0..EVENTS_PER_STEP {
            let items = &self.reader.items;
            if let Some(offset) = items[searched..].iter().position(|item| item.is_turning_point()) {
                return Poll::Ready(Some(searched + offset));
            }
            searched = items.len();

            let world = self.reader.world();
            let has_pending_actions = world.scripted() || world.interventions().len() < self.interventions;
            let limit = if has_pending_actions { scripted_limit } else { default_limit };
            if world.events() >= self.events.end.min(first_event + limit) || !self.read_one() {
                return Poll::Ready(None);
            }
        }
        self.search = Some(SegmentSearch { first_event, searched });
        Poll::Pending
    }

    /// Returns the result of [`Story::read_items`] for a run that ends within the segment or its lookahead.
    fn segment_near_end(&self) -> Segment {
        let items_in_range = self.reader.items.partition_point(|item| item.event < self.events.end);
        let turning_point = self.reader.items[..items_in_range].iter().position(|item| item.is_turning_point());
        Segment {
            len: turning_point.map_or(items_in_range, |index| index + 1),
            ends_at_turning_point: turning_point.is_some(),
        }
    }

    /// Reads one event. Returns `false` at the end of the run.
    fn read_one(&mut self) -> bool {
        if !self.reader_finished {
            self.reader_finished = !Rc::make_mut(&mut self.reader).read();
        }
        !self.reader_finished
    }
}

/// The reading of a story up to the beat at `index`, which can be interrupted.
#[derive(Clone)]
struct LongReading {
    story: Story,
    index: usize,
    /// The hash of the trace when the reading began.
    start_hash: u64,
}

impl LongReading {
    /// Returns `story` with the beat at `index`, if it has one. An interrupted story ends early.
    fn finish(story: &Story, index: usize) -> Story {
        let reading = LongReading { story: story.clone(), index, start_hash: story.reader.world().trace().hash() };
        let key = |LongReading { story, index, start_hash }: &LongReading| {
            (story.events.clone(), story.interventions, *index, *start_hash)
        };
        match budget::finish(reading, |one, other| key(one) == key(other)) {
            Ok(reading) => reading.story,
            Err(reading) => Story { is_complete: true, ..reading.story },
        }
    }
}

impl Work for LongReading {
    fn step(&mut self) -> bool {
        self.story.beats.len() <= self.index && self.story.advance()
    }

    fn events(&self) -> u32 {
        self.story.events_read()
    }
}

/// Returns whether a script step starts something to narrate, by submitting a command or firing a timer.
fn begins_thread(verb: &Verb) -> bool {
    matches!(verb, Verb::Propose { .. } | Verb::ProposeOnce { .. } | Verb::Fire { .. })
}

/// Returns the beats of `events` on the current branch, without changing the session. The range may reach into the
/// future.
pub fn between(session: &Session, events: Range<u32>) -> Vec<Beat> {
    let mut story = Story::new(session, events);
    // Asking for a beat beyond the end computes all of them.
    story.get(usize::MAX);
    story.beats
}
