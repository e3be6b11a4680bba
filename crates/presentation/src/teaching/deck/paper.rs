//! A slide on paper. It ends with its first question, and the words of its later stops are the answer.

use crate::teaching::outline::words;
use consensus_engine::learning::deck::Run;
use consensus_engine::learning::internal::Slide;
use consensus_engine::scenario::link;
use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, Moment, Request};

/// What a handout has of a slide.
#[derive(Default)]
pub struct PrintedSlide {
    pub caption: String,
    /// The words below the caption and those of the stops, up to the first question.
    pub text: String,
    /// The run at the question, or else at the last stop, as SVG. It is empty if the run cannot be opened.
    pub figure: String,
    /// The words of the stops after the question. `None` if the slide asks nothing.
    pub answer: Option<String>,
}

impl PrintedSlide {
    /// Returns the slide with a figure of the kind and the perspective that `view` names.
    pub fn of(slide: &Slide, view: Request) -> PrintedSlide {
        let asks = |text: &str| text.contains(['?', '？', '؟']);
        let (caption, text, stops) = match &slide.narration {
            Some(narration) => (narration.caption.clone(), narration.text.clone(), &narration.stops[..]),
            None => {
                let (title, about) = words::run(&slide.run);
                (title, about, &[][..])
            }
        };
        let answer = (asks(&caption) || asks(&text)).then(String::new);
        let (mut printed, mut to) = (PrintedSlide { caption, text, figure: String::new(), answer }, None);
        for stop in stops {
            if let Some(answer) = &mut printed.answer {
                append(answer, &stop.text);
            } else {
                append(&mut printed.text, &stop.text);
                (to, printed.answer) = (Some(Moment::Event(stop.event)), asks(&stop.text).then(String::new));
            }
        }
        let request = Request { to, title: Some(String::new()), ..view };
        PrintedSlide { figure: figure(&slide.run, request).unwrap_or_default(), ..printed }
    }
}

fn append(text: &mut String, more: &str) {
    if !text.is_empty() && !more.is_empty() {
        text.push(' ');
    }
    text.push_str(more);
}

/// Draws the run at the moment of the request, or else at the beginning of its slide.
fn figure(run: &Run, request: Request) -> Result<String, String> {
    let (session, beginning) = match run {
        Run::Scenario(scenario) => {
            (Session::new(scenario.checked()?)?, Moment::Time(scenario.opens_at_us.unwrap_or(0)))
        }
        Run::Link(text) => {
            let session = Session::open(link::decode(text)?.0)?;
            let events = session.world().events();
            (session, Moment::Event(events))
        }
    };
    let mut figure = Figure::of(&session, 0, &Request { to: request.to.or(Some(beginning)), ..request })?;
    // The rule is often the answer to the slide's question.
    figure.names_rule = false;
    Ok(figure.svg())
}
