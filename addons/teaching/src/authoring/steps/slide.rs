//! Creates and edits the JSON of slides that show a simulated run.
//!
//! A run is narrated in steps called *beats*. A slide begins at some event of its run, and pauses at selected beats,
//! its *stops*. The last stop is the end of the slide.
//!
//! For example, a slide may play the beats "timeout", "votes" and "elected", and stop only at the last two. The slide
//! stores its run as a link, whose *cursor* (an event count) is where the slide begins.

use super::{SlideError, words};
use crate::authoring::files::{Fields, SlideFile, StopFile};
use consensus_engine::learning::deck::{Narration, Run, Stop};
use consensus_engine::learning::{Deck, DeckEntry};
use consensus_engine::session::Session;
use consensus_narration::beats::latest::{exact_beat, is_after_action_by_hand};
use consensus_narration::beats::{self, Beat, BeatClaim, Story};
use consensus_presentation::lanes;
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_simulation::scenario::{Intervention, Recording, RecordingError, Scheduler, link};
use consensus_simulation::simulation::World;
use consensus_views::english;
use serde_json::{Value, json};
use std::mem::discriminant;
use std::ops::Range;

pub use crate::authoring::files::slides;

/// The maximum numbers of beats to offer after and before the beginning of a slide.
const MAX_LATER_BEATS: usize = 40;
const MAX_EARLIER_BEATS: usize = 20;
/// The number of events to search for earlier beats. It is lower under the adversary scheduler, whose events take much
/// longer to compute.
const LOOKBACK_EVENTS: u32 = 3000;
const ADVERSARY_LOOKBACK_EVENTS: u32 = 200;
/// The maximum number of stops that a new slide gets.
const MAX_INITIAL_STOPS: usize = 8;
/// The number of characters that a narrow element has room for.
const CAPTION_CHARS: usize = 110;
/// The number of the first of the beats that end at one event.
const FIRST_BEAT: u8 = 1;

/// A beat at which a slide can begin or stop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Point {
    /// The number of events up to the end of the beat.
    pub event: u32,
    /// The beat's number, from 1, among those that end at that event.
    pub(super) beat: u8,
    /// The beat's time and name.
    pub label: String,
    /// The beat's title, and its explanation if both fit into a caption.
    pub caption: String,
    /// Whether a new story stops here.
    is_important: bool,
}

impl Point {
    fn of(beat: &Beat, number: u8, at_us: u64) -> Point {
        let in_full = format!("{} {}", beat.title(), beat.details());
        Point {
            event: beat.events.end,
            beat: number,
            label: words::point(at_us, &english::upper(&beat.name)),
            caption: if in_full.chars().count() <= CAPTION_CHARS {
                in_full.trim_end().to_owned()
            } else {
                beat.title()
            },
            is_important: false,
        }
    }

    /// Creates a point that has a name but no narration, such as the start of the run.
    fn named(world: &World, event: u32, name: &str) -> Point {
        let label = words::point(time_after(world, event), name);
        Point { event, beat: FIRST_BEAT, label, caption: String::new(), is_important: false }
    }

    fn stop(&self) -> StopFile {
        StopFile { event: self.event, beat: self.beat }
    }
}

/// Returns the simulated time after `event_count` events, in microseconds.
fn time_after(world: &World, event_count: u32) -> u64 {
    let last_event = world.trace().events.get(event_count.saturating_sub(1) as usize);
    last_event.map_or(0, |event| event.at)
}

/// Returns whether a story needs a beat: a fault, a refusal, a change of leader or a result. Of consecutive commits, it
/// needs the first. `previous` is the last beat that it needs.
fn is_important(beat: &Beat, previous: Option<&BeatClaim>) -> bool {
    use BeatClaim::*;
    let is_like_previous = previous.is_some_and(|previous| discriminant(previous) == discriminant(&beat.claim));
    match &beat.claim {
        Faults(_) | Equivocates { .. } | Violated { .. } | Removed { .. } => true,
        _ if beat.repeats => false,
        Leads { .. } | StepsDown { .. } | Recovered { .. } | Delivered { .. } | Applied { .. } => true,
        TimedOut { .. } | Committed { .. } => !is_like_previous,
        Answered { answers, .. } => answers.iter().any(|answer| !answer.yes),
        Folded(fold) => !fold.failed.is_empty(),
        Sent { .. } | Voted { .. } | CaughtUp { .. } | Lost | Ended => false,
    }
}

/// Returns the JSON of a stop without custom text.
fn new_stop(stop: StopFile) -> Value {
    let mut json = json!({});
    StopFile::edit(&mut json, |fields| *fields = stop);
    json
}

/// The beats around the beginning of a slide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outline {
    /// The number of events at which the slide begins.
    pub beginning: u32,
    /// The possible beginnings: earlier beats, the current beginning, and later beats.
    pub beginnings: Vec<Point>,
    /// The beats after the beginning, up to where the run becomes repetitive.
    pub beats: Vec<Point>,
}

impl Outline {
    /// Computes the outline by replaying the slide's run. Fails if the slide has no valid link to a run.
    pub fn of(slide: &Value) -> Result<Outline, SlideError> {
        let recording = recording(slide)?;
        // Lanes have one stop, at their outcome.
        if recording.side_by_side.is_some() {
            return Ok(Outline { beginning: 0, beginnings: Vec::new(), beats: Vec::new() });
        }
        let session = Session::open(recording)?;
        let stops = Vec::from_iter(SlideFile::read(slide).stops.iter().map(StopFile::read));
        let mut beats = Outline::later_beats(&session, stops.last().copied());
        for (events, action) in Outline::actions_by_hand(&session) {
            beats.retain(|point| !events.contains(&(point.event - 1)) || stops.contains(&point.stop()));
            beats.insert(beats.partition_point(|point| point.stop() < action.stop()), action);
        }
        let mut beginnings = Outline::beginnings_up_to_cursor(&session);
        beginnings.extend(beats.iter().cloned());
        beginnings.dedup_by_key(|point| point.event);
        Ok(Outline { beginning: session.world().events(), beginnings, beats })
    }

    /// Returns a point for each later action of a user who delivers by hand, with the events that the action has caused.
    fn actions_by_hand(session: &Session) -> Vec<(Range<u32>, Point)> {
        let beginning = session.world().events();
        let mut copy = session.clone();
        let mut later = session.interventions().iter().filter(|action| action.event >= beginning.into()).peekable();
        let mut points = Vec::new();
        while let Some(Intervention { event, action }) = later.next() {
            let start = *event as u32;
            copy.seek(start + 1);
            if !is_after_action_by_hand(copy.world()) {
                continue;
            }
            match later.peek() {
                Some(next) => copy.seek(next.event as u32),
                None => copy.run_pending_events(),
            }
            let beat = exact_beat(&copy, start);
            let point = Point::of(&beat, Stop::EXACT, time_after(copy.world(), beat.events.end));
            points.push((beat.events, Point { is_important: !action.takes_over(), ..point }));
        }
        points
    }

    /// Returns the beats after the cursor, at least as far as `last_stop` and the last intervention.
    fn later_beats(session: &Session, last_stop: Option<StopFile>) -> Vec<Point> {
        let beginning = session.world().events();
        let last_action = session.interventions().last().map(|intervention| intervention.event as u32 + 1);
        let last_needed = last_stop.max(last_action.map(|event| StopFile { event, beat: FIRST_BEAT }));
        // A script under the manual scheduler has chosen every step.
        let is_scripted = session.world().network().manual();
        let mut narration = Story::new(session, beginning..u32::MAX);
        let mut beats: Vec<Point> = Vec::new();
        let mut last_important = None;
        let mut optional_beats = 0;
        for index in 0.. {
            // A beat is identified by its last event, and its number among the beats that end there.
            let Some((event, number)) = narration.name_of(index) else { break };
            let beat = &narration.known()[index];
            let is_optional = beats.last().map(Point::stop) >= last_needed;
            optional_beats += usize::from(is_optional);
            if is_optional && (optional_beats > MAX_LATER_BEATS || beat.repeats) {
                break;
            }
            if event <= beginning {
                continue;
            }
            let is_chosen = is_scripted && !beat.repeats && beat.claim != BeatClaim::Ended;
            let is_important = is_chosen || is_important(beat, last_important.as_ref());
            if is_important {
                last_important = Some(beat.claim.clone());
            }
            beats.push(Point { is_important, ..Point::of(beat, number, narration.time(event - 1)) });
        }
        beats
    }

    /// Returns the start of the run if it is near, the most recent beats, and the cursor itself.
    fn beginnings_up_to_cursor(session: &Session) -> Vec<Point> {
        let world = session.world();
        let beginning = world.events();
        let has_adversary = world.scenario().network.scheduler == Scheduler::Adversary;
        let lookback = if has_adversary { ADVERSARY_LOOKBACK_EVENTS } else { LOOKBACK_EVENTS };
        // The first events start the nodes.
        let run_start = u32::from(world.scenario().nodes);
        let start = beginning.saturating_sub(lookback).max(run_start);

        let earlier = if start < beginning { beats::between(session, start..beginning) } else { Vec::new() };
        let recent = earlier[earlier.len().saturating_sub(MAX_EARLIER_BEATS)..]
            .iter()
            .filter(|beat| beat.events.end <= beginning);
        let mut beginnings: Vec<_> =
            recent.map(|beat| Point::of(beat, FIRST_BEAT, time_after(world, beat.events.end))).collect();
        if start == run_start {
            beginnings.insert(0, Point::named(world, start, words::START));
        }
        beginnings.push(Point::named(world, beginning, words::PRESENT_BEGINNING));
        beginnings
    }

    /// Returns, for each beat up to the end of the slide, the index of the stop at that beat, if any.
    pub fn stops(&self, slide: &Value) -> Vec<Option<usize>> {
        let beat_index_of = |stop| self.beats.partition_point(|point| point.stop() < stop);
        let beat_indexes: Vec<_> = SlideFile::read(slide).stops.iter().map(StopFile::read).map(beat_index_of).collect();
        let length = beat_indexes.last().map_or(0, |last| last + 1).min(self.beats.len());
        (0..length).map(|beat| beat_indexes.iter().position(|index| *index == beat)).collect()
    }

    /// Returns the slide with a stop at each of the first `length` beats for which `has_stop` is true. Existing stops
    /// keep their custom text.
    fn with_stops(&self, slide: &Value, length: usize, has_stop: impl Fn(usize) -> bool) -> Value {
        let old_stops = self.stops(slide);
        let mut changed = slide.clone();
        SlideFile::edit(&mut changed, |slide| {
            let stop = |index: usize| match old_stops.get(index).copied().flatten() {
                Some(stop_index) => slide.stops[stop_index].clone(),
                None => new_stop(self.beats[index].stop()),
            };
            slide.stops = (0..length).filter(|index| has_stop(*index)).map(stop).collect();
        });
        changed
    }

    /// Returns the slide with a stop at each of the first `count` beats.
    pub fn with_first_stops(&self, slide: &Value, count: usize) -> Value {
        self.with_stops(slide, count.min(self.beats.len()), |_| true)
    }

    /// Returns the slide with a stop at each important beat.
    pub(super) fn with_important_stops(&self, slide: &Value) -> Value {
        self.with_stops(slide, self.beats.len(), |index| self.beats[index].is_important)
    }

    /// Returns the slide with the stop at `beat` added or removed. The slide ends at its last stop.
    pub fn toggled(&self, slide: &Value, beat: usize) -> Value {
        let old_stops = self.stops(slide);
        let had_stop = |index: usize| old_stops.get(index).is_some_and(Option::is_some);
        self.with_stops(slide, self.beats.len(), |index| had_stop(index) != (index == beat))
    }
}

/// Returns the slide with the author's text at a stop, or without one if `text` is empty.
pub fn with_stop_text(slide: &Value, stop: usize, text: String) -> Value {
    let mut changed = slide.clone();
    if let Some(fields) = changed["stops"][stop].as_object_mut() {
        if text.is_empty() {
            fields.shift_remove("text")
        } else {
            fields.insert("text".to_owned(), text.into())
        };
    }
    changed
}

/// Returns a player that has opened `recording`. It shows nothing, so its view and its clock are placeholders.
pub(super) fn player(recording: Recording) -> Result<Player, SlideError> {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(recording.scenario.clone())?, options, || 0.0);
    player.open(recording)?;
    Ok(player)
}

pub(super) fn recording(slide: &Value) -> Result<Recording, RecordingError> {
    link::decode(&SlideFile::read(slide).link.unwrap_or_default()).map(|(recording, _)| recording)
}

/// Returns a caption that is true for any part of the run. Uses the scenario's title only if there are no
/// interventions, which could make it wrong.
pub(super) fn default_caption(session: &Session) -> String {
    let scenario = session.scenario();
    let fits = (1..=Narration::CAPTION_CHARS).contains(&scenario.title.chars().count());
    if fits && session.interventions().is_empty() { scenario.title.clone() } else { words::cluster(scenario) }
}

/// Creates a slide that begins at the cursor, with up to `max_stops` stops. `shown_us` is the time that the page
/// displays.
fn at_cursor(session: &Session, shown_us: u64, max_stops: usize) -> Result<Value, SlideError> {
    let world = session.world();
    let cursor = Some(world.events().max(world.scenario().nodes.into()).into());
    let left_at_us = (shown_us > world.now() && world.ended().is_none()).then_some(shown_us);
    let link = link::try_encode(&Recording { cursor, left_at_us, ..session.recording() })?;
    let slide = json!({ "caption": default_caption(session), "link": link, "stops": [] });
    Ok(Outline::of(&slide)?.with_first_stops(&slide, max_stops))
}

/// Creates a slide that begins at the cursor and stops at the next few beats. `shown_us` is the time that the page
/// displays.
pub fn new(session: &Session, shown_us: u64) -> Result<Value, SlideError> {
    at_cursor(session, shown_us, MAX_INITIAL_STOPS)
}

/// Creates a slide with the lanes of `player`, from the displayed time on.
pub fn of_lanes(player: &Player) -> Result<Value, SlideError> {
    Ok(json!({ "caption": lanes::words::TITLE, "link": link::try_encode(&player.recording())?, "stops": [] }))
}

/// Returns a deck with one slide.
pub fn deck(slide: Value) -> Value {
    let title =
        recording(&slide).map_or(words::SLIDES.to_owned(), |run| words::deck_title(run.scenario.protocol.title));
    json!({ "version": 1, "title": title, "scenarios": [slide] })
}

/// Returns two caption suffixes that say where a slide begins: one by time, and one by event number. Under the manual
/// scheduler, both use the event number.
fn caption_suffixes(slide: &Value) -> Option<[String; 2]> {
    let recording = recording(slide).ok()?;
    let left_at_us = recording.left_at_us;
    let session = Session::open(recording).ok()?;
    let world = session.world();
    let at_us = (!world.network().manual()).then(|| left_at_us.unwrap_or(world.now()));
    Some([at_us, None].map(|at_us| words::slide_moment(at_us, world.events())))
}

/// Appends `suffix` to `caption`, truncating the caption if the result would be too long.
fn with_suffix(caption: &str, suffix: &str) -> String {
    let space = Narration::CAPTION_CHARS - suffix.chars().count();
    if caption.chars().count() <= space {
        format!("{caption}{suffix}")
    } else {
        let truncated: String = caption.chars().take(space - 1).collect();
        format!("{truncated}…{suffix}")
    }
}

/// If `caption` ends with one of the `old` suffixes, replaces that suffix with its counterpart in `new`.
fn replace_suffix(caption: &mut String, old: &[String], new: &[String]) {
    for (old_suffix, new_suffix) in old.iter().zip(new) {
        if let Some(base) = caption.strip_suffix(old_suffix) {
            *caption = with_suffix(base, new_suffix);
            return;
        }
    }
}

/// Appends a slide to a deck, and returns its index. A duplicate caption gets a suffix that says where the slide
/// begins.
pub fn add(deck: &mut Value, mut slide: Value) -> usize {
    let is_taken =
        |caption: &str| slides(deck).iter().any(|other| SlideFile::read(other).caption.as_deref() == Some(caption));
    if let Some(caption) = SlideFile::read(&slide).caption.filter(|caption| is_taken(caption))
        && let Some(suffixes) = caption_suffixes(&slide)
    {
        let [by_time, by_event] = suffixes.map(|suffix| with_suffix(&caption, &suffix));
        SlideFile::edit(&mut slide, |slide| slide.caption = Some(if is_taken(&by_time) { by_event } else { by_time }));
    }
    deck["scenarios"] = slides(deck).iter().cloned().chain([slide]).collect();
    slides(deck).len() - 1
}

/// Returns the deck with only the slides whose indexes are in `order`, in that order.
pub fn arranged(deck: &Value, order: &[usize]) -> Value {
    let mut arranged = deck.clone();
    arranged["scenarios"] = order.iter().filter_map(|index| slides(deck).get(*index).cloned()).collect();
    arranged
}

/// Returns the slide with its beginning moved to `event`. Keeps the stops after that event, and updates a caption
/// suffix that names the beginning.
pub fn beginning_at(slide: &Value, event: u32) -> Result<Value, SlideError> {
    let recording = recording(slide)?;
    let old_beginning = recording.cursor.unwrap_or(0) as u32;
    let mut moved = slide.clone();
    let link = link::try_encode(&Recording { cursor: Some(event.into()), left_at_us: None, ..recording })?;
    SlideFile::edit(&mut moved, |moved| moved.link = Some(link));
    let suffixes = caption_suffixes(slide).zip(caption_suffixes(&moved));
    SlideFile::edit(&mut moved, |SlideFile { caption, stops, .. }| {
        if let Some(caption) = caption
            && let Some((old, new)) = suffixes
        {
            replace_suffix(caption, &old, &new);
        }
        // A slide without stops showed a single state. Make that state its end.
        if stops.is_empty() {
            stops.push(new_stop(StopFile { event: old_beginning, beat: FIRST_BEAT }));
        }
        stops.retain(|stop| StopFile::read(stop).event > event);
    });
    let outline = Outline::of(&moved)?;
    let kept = outline.stops(&moved);
    if kept.is_empty() {
        return Ok(outline.with_first_stops(&moved, MAX_INITIAL_STOPS));
    }
    let is_added = |index: usize| outline.beats[index].event <= old_beginning;
    Ok(outline.with_stops(&moved, kept.len(), |index| kept[index].is_some() || is_added(index)))
}

/// Returns the run of a deck entry, or `None` if the entry has no run or refers to another file.
fn run(entry: &Value) -> Option<Run> {
    let deck = Deck::from_json(&json!({ "version": 1, "title": "A", "scenarios": [entry] }).to_string());
    match deck.ok()??.entries.pop()? {
        DeckEntry::Slide(slide) => Some(slide.run),
        DeckEntry::Plain(_) | DeckEntry::File(_) => None,
    }
}

/// Returns the display title of a deck entry of any kind.
pub fn title(entry: &Value) -> String {
    if let Some(caption) = SlideFile::read(entry).caption {
        return caption;
    }
    let scenario = match run(entry) {
        Some(Run::Scenario(scenario)) => Some(*scenario),
        Some(Run::Link(text)) => link::decode(&text).ok().map(|(recording, _)| recording.scenario),
        None => None,
    };
    match scenario {
        Some(scenario) if scenario.title.is_empty() => scenario.protocol.title.to_owned(),
        Some(scenario) => scenario.title,
        None => entry.as_str().unwrap_or_default().to_owned(),
    }
}

/// Converts a deck entry that is only a scenario or a link to a captioned slide that begins at the same point.
pub fn with_caption(entry: &Value) -> Result<Value, SlideError> {
    let mut player = match run(entry).ok_or(SlideError::InAnotherFile)? {
        Run::Scenario(scenario) => {
            let mut player = player(Recording { cursor: Some(0), ..Recording::new((*scenario).clone()) })?;
            player.start(&scenario)?;
            player
        }
        Run::Link(text) => player(link::decode(&text)?.0)?,
    };
    player.begin_slide();
    let mut slide = at_cursor(player.session(), player.shown(), MAX_LATER_BEATS)?;

    // Use the scenario's description as the text, or only its first sentence if the whole is too long.
    let description =
        if player.session().interventions().is_empty() { player.session().scenario().watch.as_str() } else { "" };
    let (first_sentence, _) = consensus_narration::moment::first_sentence(description);
    let candidates = [description, first_sentence];
    let text = candidates.into_iter().find(|text| (1..=Narration::TEXT_CHARS).contains(&text.chars().count()));
    SlideFile::edit(&mut slide, |slide| slide.text = text.map(str::to_owned));
    Ok(slide)
}
