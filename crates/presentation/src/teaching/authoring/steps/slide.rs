//! A slide with a caption, as the file of a deck has it: where it begins, and the beats at which it stops.

use super::words;
use crate::teaching::authoring::files::{Fields, SlideFile, StopFile};
use consensus_engine::learning::deck::{Narration, Run};
use consensus_engine::learning::internal::{DeckEntry, DeckFile};
use consensus_engine::scenario::{Recording, Scheduler, link};
use consensus_engine::session::Session;
use consensus_stage::beats::{self, Beat, Story};
use consensus_stage::english;
use consensus_stage::player::Player;
use consensus_stage::view::ViewOptions;
use serde_json::{Value, json};

pub use crate::teaching::authoring::files::slides;

/// The most beats that are offered after the beginning, and before it.
const LATER_BEATS: usize = 40;
const EARLIER_BEATS: usize = 20;
/// The number of events in which earlier beats are looked for. An adversary takes much longer for an event.
const EARLIER_EVENTS: u32 = 3000;
const ADVERSARY_EVENTS: u32 = 200;
/// The most stops of a new slide.
const FIRST_STOPS: usize = 8;

/// A beat at which a slide can begin or stop.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Point {
    /// The number of events up to it.
    pub event: u32,
    /// Its number among the beats that end with that event.
    beat: u8,
    /// Its time and its name.
    pub label: String,
    /// What the page says below its name.
    pub explanation: String,
}

impl Point {
    fn of(beat: &Beat, number: u8, at_us: u64) -> Point {
        Point {
            event: beat.events.end,
            beat: number,
            label: words::point(at_us, &english::upper(&beat.name)),
            explanation: beat.details().to_owned(),
        }
    }

    fn stop(&self) -> StopFile {
        StopFile { event: self.event, beat: self.beat }
    }
}

/// Returns a stop without words of its own.
fn new_stop(stop: StopFile) -> Value {
    let mut json = json!({});
    StopFile::edit(&mut json, |fields| *fields = stop);
    json
}

/// The beats around the beginning of a slide.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outline {
    /// The number of events at which the slide begins.
    pub beginning: u32,
    /// Where it can begin: earlier beats, the present beginning, and later beats.
    pub beginnings: Vec<Point>,
    /// The beats after the beginning, until they only repeat themselves.
    pub beats: Vec<Point>,
}

impl Outline {
    /// Returns the outline of a slide with a caption. An error is one sentence.
    pub fn of(slide: &Value) -> Result<Outline, String> {
        let session = Session::open(recording(slide)?)?;
        let (world, beginning) = (session.world(), session.world().events());
        let last_stop = SlideFile::read(slide).stops.last().map(StopFile::read);
        let mut story = Story::new(&session, beginning..u32::MAX);
        let mut beats: Vec<Point> = Vec::new();
        for place in 0.. {
            let Some((event, number)) = story.name_of(place) else { break };
            let point = Point::of(&story.known()[place], number, story.time(event.saturating_sub(1)));
            let covers_stops = beats.last().map(Point::stop) >= last_stop;
            if covers_stops && (beats.len() >= LATER_BEATS || story.known()[place].repeats) {
                break;
            }
            beats.extend((event > beginning).then_some(point));
        }
        let is_slow = world.scenario().network.scheduler == Scheduler::Adversary;
        let start = beginning.saturating_sub(if is_slow { ADVERSARY_EVENTS } else { EARLIER_EVENTS });
        let start = start.max(world.scenario().nodes.into());
        let time = |event: u32| world.trace().events.get(event.saturating_sub(1) as usize).map_or(0, |event| event.at);
        let moment = |event: u32, name: &str| Point {
            event,
            beat: 1,
            label: words::point(time(event), name),
            explanation: String::new(),
        };
        let earlier = if start < beginning { beats::between(&session, start..beginning) } else { Vec::new() };
        let earlier =
            earlier[earlier.len().saturating_sub(EARLIER_BEATS)..].iter().filter(|beat| beat.events.end <= beginning);
        let mut beginnings: Vec<_> = earlier.map(|beat| Point::of(beat, 1, time(beat.events.end))).collect();
        if start == u32::from(world.scenario().nodes) {
            beginnings.insert(0, moment(start, words::START));
        }
        beginnings.push(moment(beginning, words::YOUR_MOMENT));
        beginnings.extend(beats.iter().cloned());
        beginnings.dedup_by_key(|point| point.event);
        Ok(Outline { beginning, beginnings, beats })
    }

    /// Returns for each beat up to the end of the slide the place of its stop, if it has one.
    pub fn stops(&self, slide: &Value) -> Vec<Option<usize>> {
        let place_of = |stop| self.beats.partition_point(|point| point.stop() < stop);
        let places: Vec<_> = SlideFile::read(slide).stops.iter().map(StopFile::read).map(place_of).collect();
        let length = places.last().map_or(0, |last| last + 1).min(self.beats.len());
        (0..length).map(|beat| places.iter().position(|place| *place == beat)).collect()
    }

    /// Returns the slide with stops at the first `length` beats, as far as they are `wanted`. A stop keeps its words.
    fn with_stops(&self, slide: &Value, length: usize, wanted: impl Fn(usize) -> bool) -> Value {
        let (old, mut changed) = (self.stops(slide), slide.clone());
        SlideFile::edit(&mut changed, |slide| {
            let stop = |place: usize| match old.get(place).copied().flatten() {
                Some(own) => slide.stops[own].clone(),
                None => new_stop(self.beats[place].stop()),
            };
            slide.stops = (0..length).filter(|place| wanted(*place)).map(stop).collect();
        });
        changed
    }

    /// Returns the slide with its end after this number of beats. It stops at all beats that it gains.
    pub fn ending_after(&self, slide: &Value, length: usize) -> Value {
        let (old, length) = (self.stops(slide), length.min(self.beats.len()));
        self.with_stops(slide, length, |place| place + 1 == length || old.get(place).is_none_or(Option::is_some))
    }

    /// Returns the slide with a stop at a beat before its end, or without it if it has one.
    pub fn toggled(&self, slide: &Value, beat: usize) -> Value {
        let old = self.stops(slide);
        self.with_stops(slide, old.len(), |place| old[place].is_some() != (place == beat && place + 1 < old.len()))
    }
}

fn recording(slide: &Value) -> Result<Recording, String> {
    link::decode(&SlideFile::read(slide).link.unwrap_or_default()).map(|(recording, _)| recording)
}

/// Returns a caption that holds wherever a slide begins and ends. A scenario's title is about its run without interventions.
fn caption(session: &Session) -> String {
    let scenario = session.scenario();
    let fits = (1..=Narration::CAPTION_CHARS).contains(&scenario.title.chars().count());
    if fits && session.interventions().is_empty() { scenario.title.clone() } else { words::cluster(scenario) }
}

/// Returns a slide that begins at the cursor and stops at up to `most` beats. `shown` is the time on the page, µs.
fn at_cursor(session: &Session, shown: u64, most: usize) -> Result<Value, String> {
    let world = session.world();
    let cursor = Some(world.events().max(world.scenario().nodes.into()).into());
    let left_at_us = (shown > world.now() && world.ended().is_none()).then_some(shown);
    let link = link::encode(&Recording { cursor, left_at_us, ..session.recording() })?;
    let slide = json!({ "caption": caption(session), "link": link, "stops": [] });
    Ok(Outline::of(&slide)?.ending_after(&slide, most))
}

/// Returns a slide that begins at the cursor and shows the next beats. `shown` is the time on the page, µs. An error is one
/// sentence.
pub fn new(session: &Session, shown: u64) -> Result<Value, String> {
    at_cursor(session, shown, FIRST_STOPS)
}

/// Returns a deck with one slide.
pub fn deck(slide: Value) -> Value {
    let title =
        recording(&slide).map_or(words::SLIDES.to_owned(), |own| words::deck_title(own.scenario.protocol.title));
    json!({ "version": 1, "title": title, "scenarios": [slide] })
}

/// Returns the two ends of a caption that say where a slide begins: by its time, and by its event. A run by hand has no time.
fn moments(slide: &Value) -> Option<[String; 2]> {
    let recording = recording(slide).ok()?;
    let left_at_us = recording.left_at_us;
    let session = Session::open(recording).ok()?;
    let world = session.world();
    let at_us = (!world.network().manual()).then(|| left_at_us.unwrap_or(world.now()));
    Some([at_us, None].map(|at_us| words::slide_moment(at_us, world.events())))
}

/// Returns a caption with one of the [`moments`] at its end. A long caption is cut off to make room.
fn with_moment(caption: &str, moment: &str) -> String {
    let space = Narration::CAPTION_CHARS - moment.chars().count();
    if caption.chars().count() <= space {
        format!("{caption}{moment}")
    } else {
        format!("{caption:.0$}…{moment}", space - 1)
    }
}

/// Adds a slide at the end of a deck. If another slide has its caption, the caption gets its moment. Returns its place.
pub fn add(deck: &mut Value, mut slide: Value) -> usize {
    let is_taken =
        |caption: &str| slides(deck).iter().any(|other| SlideFile::read(other).caption.as_deref() == Some(caption));
    if let Some(caption) = SlideFile::read(&slide).caption.filter(|caption| is_taken(caption))
        && let Some(moments) = moments(&slide)
    {
        let [by_time, by_event] = moments.map(|moment| with_moment(&caption, &moment));
        SlideFile::edit(&mut slide, |slide| slide.caption = Some(if is_taken(&by_time) { by_event } else { by_time }));
    }
    deck["scenarios"] = slides(deck).iter().cloned().chain([slide]).collect();
    slides(deck).len() - 1
}

/// Returns the deck with the slides at these places, in this order.
pub fn arranged(deck: &Value, order: &[usize]) -> Value {
    let mut arranged = deck.clone();
    arranged["scenarios"] = order.iter().filter_map(|place| slides(deck).get(*place).cloned()).collect();
    arranged
}

/// Returns the slide with another beginning. It keeps its end and its stops as far as they lie after that. A moment
/// in its caption follows.
pub fn beginning_at(slide: &Value, event: u32) -> Result<Value, String> {
    let recording = recording(slide)?;
    let old_beginning = recording.cursor.unwrap_or(0) as u32;
    let mut moved = slide.clone();
    let link = link::encode(&Recording { cursor: Some(event.into()), left_at_us: None, ..recording })?;
    SlideFile::edit(&mut moved, |moved| moved.link = Some(link));
    let moments = moments(slide).zip(moments(&moved));
    SlideFile::edit(&mut moved, |SlideFile { caption, stops, .. }| {
        if let (Some(caption), Some((old, new))) = (caption, moments)
            && let Some((start, moment)) =
                old.iter().zip(&new).find_map(|(old, new)| Some((caption.strip_suffix(old)?, new)))
        {
            *caption = with_moment(start, moment);
        }
        // A slide that was one picture now leads up to that picture.
        if stops.is_empty() {
            stops.push(new_stop(StopFile { event: old_beginning, beat: 1 }));
        }
        stops.retain(|stop| StopFile::read(stop).event > event);
    });
    let outline = Outline::of(&moved)?;
    let kept = outline.stops(&moved);
    if kept.is_empty() {
        return Ok(outline.ending_after(&moved, FIRST_STOPS));
    }
    let is_gained = |place: usize| outline.beats[place].event <= old_beginning;
    Ok(outline.with_stops(&moved, kept.len(), |place| kept[place].is_some() || is_gained(place)))
}

/// Returns the run of an entry of a deck. `None` if it has none, or has it in another file.
fn run(entry: &Value) -> Option<Run> {
    let deck = DeckFile::from_json(&json!({ "version": 1, "title": "A", "scenarios": [entry] }).to_string());
    match deck.ok()??.entries.pop()? {
        DeckEntry::Slide(slide) => Some(slide.run),
        DeckEntry::Plain(_) | DeckEntry::File(_) => None,
    }
}

/// Returns the name of any entry of a deck.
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

/// Returns any other entry of a deck as a slide with a caption, which begins at the same moment. An error is one sentence.
pub fn with_caption(entry: &Value) -> Result<Value, String> {
    let options = ViewOptions { columns: 1, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::new(consensus_stage::setup::opening())?, options, || 0.0);
    match run(entry).ok_or(words::IN_ANOTHER_FILE)? {
        Run::Scenario(scenario) => player.start(&scenario)?,
        Run::Link(text) => player.open(link::decode(&text)?.0)?,
    }
    player.begin_slide();
    let mut slide = at_cursor(player.session(), player.shown(), LATER_BEATS)?;
    let watch =
        if player.session().interventions().is_empty() { player.session().scenario().watch.as_str() } else { "" };
    let fitting = [watch, consensus_stage::moment::first_sentence(watch).0];
    let text = fitting.into_iter().find(|text| (1..=Narration::TEXT_CHARS).contains(&text.chars().count()));
    SlideFile::edit(&mut slide, |slide| slide.text = text.map(str::to_owned));
    Ok(slide)
}
