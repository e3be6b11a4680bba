//! Converts a slide into text and a figure for a printed handout.
//!
//! On screen, a slide plays a run and pauses at *stops*, each with a text. The printed slide ends at the first text
//! that asks a question. The texts of the later stops become the answer, which is printed separately.

use crate::outline::words;
use consensus_engine::learning::Slide;
use consensus_engine::learning::deck::Run;
use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, Moment, Request};
use consensus_presentation::player::{Player, lanes};
use consensus_presentation::view::ViewOptions;
use consensus_simulation::scenario::{Recording, link};

/// The printable content of a slide.
#[derive(Default)]
pub struct PrintedSlide {
    pub caption: String,
    /// The slide's text, followed by the texts of the stops up to and including the first question.
    pub text: String,
    /// The run at the question, or else at the last stop, as SVG. It is empty if the run cannot be opened.
    pub figure: String,
    /// The texts of the stops after the question, or `None` if the slide has no question.
    pub answer: Option<String>,
}

impl PrintedSlide {
    /// Converts `slide`. `view` selects the kind of figure and its perspective.
    pub fn of(slide: &Slide, view: Request) -> PrintedSlide {
        let (caption, mut text, stops) = match &slide.narration {
            Some(narration) => (narration.caption.clone(), narration.text.clone(), &narration.stops[..]),
            None => {
                let (title, description) = words::run(&slide.run);
                (title, description, &[][..])
            }
        };
        let mut has_question = is_question(&caption) || is_question(&text);
        let mut answer = String::new();
        let mut last_printed_stop = None;
        for stop in stops {
            if has_question {
                append_with_space(&mut answer, &stop.text);
            } else {
                append_with_space(&mut text, &stop.text);
                last_printed_stop = Some(Moment::Event(stop.event));
                has_question = is_question(&stop.text);
            }
        }
        let request = Request { to: last_printed_stop, title: Some(String::new()), ..view };
        let figure = render_svg(&slide.run, request, has_question).unwrap_or_default();
        PrintedSlide { caption, text, figure, answer: has_question.then_some(answer) }
    }
}

/// Returns whether `text` contains a Latin, full-width or Arabic question mark.
fn is_question(text: &str) -> bool {
    text.contains(['?', '？', '؟'])
}

fn append_with_space(text: &mut String, more: &str) {
    if !text.is_empty() && !more.is_empty() {
        text.push(' ');
    }
    text.push_str(more);
}

/// Draws the run up to `request.to`, or by default up to the point at which the slide opens. Returns `None`
/// if the run cannot be opened or drawn.
fn render_svg(run: &Run, request: Request, has_question: bool) -> Option<String> {
    let (session, beginning) = match run {
        Run::Scenario(scenario) => {
            let checked = scenario.checked().ok()?;
            let session = Session::try_new(checked).ok()?;
            (session, Moment::Time(scenario.opens_at_us.unwrap_or(0)))
        }
        Run::Link(text) => {
            let (recording, _) = link::decode(text).ok()?;
            if recording.side_by_side.is_some() {
                return render_lanes(recording, has_question);
            }
            let session = Session::open(recording).ok()?;
            let events = session.world().events();
            (session, Moment::Event(events))
        }
    };
    let mut figure = Figure::try_of(&session, 0, &Request { to: request.to.or(Some(beginning)), ..request }).ok()?;
    // Do not name the rule that a broken protocol variant skips: it is often the answer to the slide's question.
    figure.names_rule = false;
    Some(figure.svg())
}

/// Draws lanes at their outcome, unless that is the answer to a question.
fn render_lanes(recording: Recording, has_question: bool) -> Option<String> {
    let options = ViewOptions { columns: 0, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(recording.scenario.clone()).ok()?, options, || 0.0);
    player.open(recording).ok()?;
    if !has_question {
        player.last_stop();
    }
    lanes::figure(&player, "").ok()
}
