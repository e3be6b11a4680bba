//! A run as a series of slides: one for each beat, with its sentence above the rows.

use super::document::Document;
use super::rows::steady::{self, Still};
use super::slide::{self, Slide};
use super::symbol::Symbol;
use super::{Figure, Kind, Moment, Options, Request, replay, svg, words};
use consensus_engine::session::Session;
use consensus_stage::beats::{Beat, Story};
use std::ops::Range;

/// The most slides of one series.
pub const MOST_SLIDES: usize = 100;

/// A slide of 16:9 for each beat of a run. All have one size, and the nodes, the columns, the key and the caption keep
/// their places.
///
/// ```
/// use consensus_engine::{scenario::library, session::Session};
/// use consensus_presentation::figure::{Options, Request, Slides};
///
/// let mut session = Session::new(library::find("paxos-two-phases").unwrap().scenario()?)?;
/// session.run();
/// let slides = Slides::of(&session, 0, &Request::default(), &Options::default())?;
/// assert!(slides.svgs()[0].contains("Prepare"));
/// # Ok::<(), String>(())
/// ```
pub struct Slides {
    pub(super) documents: Vec<Document>,
    advice: Vec<String>,
}

impl Slides {
    /// Draws the beats of `session`, whose cursor stays where it is. By default they reach from the start of the run to the
    /// cursor, or to the end of a scenario's point if that is later. `shown` is the time on the page, µs. An error is one
    /// sentence.
    pub fn of(session: &Session, shown: u64, request: &Request, options: &Options) -> Result<Slides, String> {
        if request.kind == Some(Kind::Spacetime)
            || request.steps.is_some()
            || options.ask_for_spacetime()
            || options.storyboard
            || options.best
        {
            return Err(words::BEATS_SHOW_ROWS.to_owned());
        }
        if request.perspective.is_some() {
            return Err(words::NODE_HAS_NO_BEATS.to_owned());
        }
        // Only a diagram has a range.
        let with_range = Request { kind: Some(Kind::Spacetime), ..request.clone() };
        let figure = Figure::with(session, shown, &with_range, &Options { whole_point: true, ..Options::default() })?;
        let mut story = Story::new(figure.session(), events(&figure));
        let is_cut = story.get(MOST_SLIDES).is_some();
        let beats = &story.known()[..story.known().len().min(MOST_SLIDES)];
        let last = beats.last().ok_or(words::NO_BEATS)?;
        let (mut run, _) = replay(session, Moment::Event(0))?;
        let series = steady::Series::fitting(request.columns, |columns| {
            let still = |beat: &Beat| {
                run.seek(beat.events.end);
                Still::of(&run, run.world().now(), columns, None, Some(beat))
            };
            beats.iter().map(still).collect()
        });
        let mut advice = Vec::from_iter(is_cut.then(|| words::more_beats(MOST_SLIDES, last.events.end)));
        advice.extend(series.scrolls.then(|| words::SCROLLS.to_owned()));
        let drafts = series.row_heights().map(|row| (slides(&figure, &series, beats, row), advice.clone()));
        let (documents, advice) = slide::fit(drafts);
        Ok(Slides { documents, advice })
    }

    /// Returns each slide as a complete SVG document.
    pub fn svgs(&self) -> Vec<String> {
        self.documents.iter().map(svg::write).collect()
    }

    /// Returns what the author should know about the slides, as sentences.
    pub fn advice(&self) -> &[String] {
        &self.advice
    }
}

fn events(figure: &Figure<'_>) -> Range<u32> {
    let world = figure.session().world();
    let first = match figure.request.from {
        Some(Moment::Time(at)) => world.trace().events.partition_point(|event| event.at < at) as u32,
        Some(Moment::Event(event)) => event,
        None => 0,
    };
    first..figure.point().map_or(0, |point| point.end).max(world.events())
}

/// Returns the slides with rows of the height `row`.
fn slides(figure: &Figure<'_>, series: &steady::Series, beats: &[Beat], row: i32) -> Vec<Slide> {
    // The key only grows, so that its entries keep their places and reveal nothing early.
    let mut key: Vec<(Symbol, String)> = Vec::new();
    let mut slides = Vec::new();
    for (still, beat) in series.stills.iter().zip(beats) {
        let mut sheet = series.draw(still, row);
        for entry in sheet.key {
            if !key.iter().any(|known| explain_the_same(known, &entry)) {
                key.push(entry);
            }
        }
        sheet.key = key.clone();
        let (title, sentence) = (beat.title(), beat.sentence_for_diagrams());
        let mut slide = Slide::of(sheet, &still.world, title.trim_end_matches('.'), figure.names_rule);
        let details = sentence.strip_prefix(&title).unwrap_or(&sentence);
        slide.lead = vec![format!("{details} {}", still.remark).trim().to_owned()];
        slide.caption = words::under_title(figure.title(), &slide.caption);
        slide.page = words::page(slides.len() + 1, beats.len());
        slides.push(slide);
    }
    slides
}

/// Returns whether two entries of a key differ only in the example that they give.
fn explain_the_same(one: &(Symbol, String), other: &(Symbol, String)) -> bool {
    let without_numbers = |meaning: &str| meaning.replace(|letter: char| letter.is_ascii_digit(), "");
    match (&one.0, &other.0) {
        (Symbol::Sign(one), Symbol::Sign(other)) => one == other,
        _ => without_numbers(&one.1) == without_numbers(&other.1),
    }
}
