//! Turns a run into a series of slides, one for each *beat* (narrated step).
//!
//! Each slide shows the beat's narration above the state of the nodes, which is drawn as one row per node.

use super::document::Document;
use super::rows::series::{self, Still};
use super::slide::{self, Slide};
use super::symbol::Symbol;
use super::{Figure, FigureError, Kind, Moment, Options, Request, replay, svg, words};
use consensus_engine::session::Session;
use consensus_narration::beats::{Beat, Story};
use std::ops::Range;

/// The maximum number of slides in a series.
pub const MAX_SLIDES: usize = 100;

/// One 16:9 slide for each beat of a run. All slides share one size and layout, so the nodes, columns, legend and
/// caption do not move between them.
///
/// ```
/// use consensus_engine::{scenario::library, session::Session};
/// use consensus_presentation::figure::{Options, Request, Slides};
///
/// let mut session = Session::try_new(library::find("paxos-two-phases").unwrap().try_scenario()?)?;
/// session.run();
/// let slides = Slides::of(&session, 0, &Request::default(), &Options::default())?;
/// assert!(slides.svgs()[0].contains("Prepare"));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub struct Slides {
    pub(super) documents: Vec<Document>,
    advice: Vec<String>,
}

impl Slides {
    /// Draws the beats of `session` without moving its cursor. `now_us` is the simulated time on the page, µs.
    ///
    /// By default, the slides cover the run from its start to the cursor, or to the end of what the scenario
    /// demonstrates if that is later. Fails if an option does not apply to slides, or if the range has no beats.
    pub fn of(session: &Session, now_us: u64, request: &Request, options: &Options) -> Result<Slides, FigureError> {
        // Slides always show rows, so reject every option that selects another kind of figure.
        if request.kind == Some(Kind::Spacetime)
            || request.steps.is_some()
            || options.ask_for_spacetime()
            || options.storyboard
            || options.best
        {
            return Err(FigureError::UnsupportedSlidesOption);
        }
        if request.perspective.is_some() {
            return Err(FigureError::SlidesWithPerspective);
        }
        // Resolve the range as for a space–time diagram, the only kind of figure that accepts one.
        let with_range = Request { kind: Some(Kind::Spacetime), ..request.clone() };
        let figure = Figure::with(session, now_us, &with_range, &Options { whole_point: true, ..Options::default() })?;
        let mut story = Story::new(figure.session(), event_range(&figure));
        let is_truncated = story.get(MAX_SLIDES).is_some();
        let beats = &story.known()[..story.known().len().min(MAX_SLIDES)];
        let last = beats.last().ok_or(FigureError::NoBeats)?;
        let (mut run, _) = replay(session, Moment::Event(0))?;
        let series = series::Series::fitting(request.columns, |columns| {
            let still = |beat: &Beat| {
                run.seek(beat.events.end);
                Still::of(&run, run.world().now(), columns, None, Some(beat))
            };
            beats.iter().map(still).collect()
        });
        let mut advice = Vec::new();
        if is_truncated {
            advice.push(words::too_many_beats(MAX_SLIDES, last.events.end));
        }
        if series.scrolls {
            advice.push(words::SCROLLS.to_owned());
        }
        let drafts =
            series.row_heights().map(|row_height| (draw_slides(&figure, &series, beats, row_height), advice.clone()));
        let (documents, advice) = slide::fit(drafts);
        Ok(Slides { documents, advice })
    }

    /// Returns each slide as a complete SVG document.
    pub fn svgs(&self) -> Vec<String> {
        self.documents.iter().map(svg::write).collect()
    }

    /// Returns the laid-out slides in order.
    pub fn documents(&self) -> &[Document] {
        &self.documents
    }

    /// Returns warnings and hints for the author, such as what did not fit.
    pub fn advice(&self) -> &[String] {
        &self.advice
    }
}

/// Returns the events that the slides cover.
fn event_range(figure: &Figure<'_>) -> Range<u32> {
    let world = figure.session().world();
    let first = match figure.request.from {
        Some(Moment::Time(at)) => world.trace().events.partition_point(|event| event.at < at) as u32,
        Some(Moment::Event(event)) => event,
        None => 0,
    };
    first..figure.demonstrated_events().map_or(0, |point| point.end).max(world.events())
}

/// Draws one slide for each beat.
fn draw_slides(figure: &Figure<'_>, series: &series::Series, beats: &[Beat], row_height: i32) -> Vec<Slide> {
    // The legend only grows, so that its entries do not move and reveal nothing early.
    let mut legend: Vec<(Symbol, String)> = Vec::new();
    let mut slides = Vec::new();
    for (still, beat) in series.stills.iter().zip(beats) {
        let mut sheet = series.draw(still, row_height);
        for entry in sheet.key {
            if !legend.iter().any(|known| is_same_legend_entry(known, &entry)) {
                legend.push(entry);
            }
        }
        sheet.key = legend.clone();
        let title = beat.title();
        let sentence = beat.sentence_for_diagrams();
        let mut slide = Slide::of(sheet, &still.world, title.trim_end_matches('.'), figure.names_rule);
        let details = sentence.strip_prefix(&title).unwrap_or(&sentence);
        // The paragraph below the title holds the rest of the narration, and says which messages are not drawn.
        slide.lead = vec![format!("{details} {}", still.remark).trim().to_owned()];
        slide.caption = words::caption_with_title(figure.title(), &slide.caption);
        slide.page = words::page(slides.len() + 1, beats.len());
        slides.push(slide);
    }
    slides
}

/// Returns whether two legend entries differ only in their example, such as "written in term 2" and "written in term
/// 3".
fn is_same_legend_entry(one: &(Symbol, String), other: &(Symbol, String)) -> bool {
    let without_numbers = |meaning: &str| meaning.replace(|character: char| character.is_ascii_digit(), "");
    match (&one.0, &other.0) {
        (Symbol::Sign(one), Symbol::Sign(other)) => one == other,
        _ => without_numbers(&one.1) == without_numbers(&other.1),
    }
}
