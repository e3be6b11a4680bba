//! The figures of a position, for paper and for slides: the question, its answer, and the storyboard of a run that reaches it.
//!
//! ```text
//! logs, acceptors → table → layout ─┬─ panels → grid ─┬─ sheet or slide → document → SVG
//!                                   └─ single ────────┤
//! broadcasts → diagram ───────────────────────────────┘
//! ```
//!
//! The sheet, the slide, the grid of panels and the writer are those of [`consensus_figures::figure`]. A question is made from the position
//! alone, so it cannot reveal the answer.

mod layout;
mod panels;
mod single;
mod symbols;
pub(super) mod table;
pub mod words;

pub use table::{term_colour, value_colour};

use consensus_figures::figure::internal::Document;
use consensus_figures::figure::slide::{self, Slide};
use consensus_figures::figure::{sheet as frame, svg};
use consensus_position::internal::{Answer, Position};

/// The width of a drawing for paper. With its margins, it is as wide as the other figures at 160 mm.
const WIDTH: i32 = 672;
/// The factor by which a drawing can be wider and still be legible on a page.
const LEGIBLE_EXCESS: f64 = 1.1;

/// What a figure shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shows {
    /// The position and the questions about it.
    Question,
    /// The position with the verdict, the marks and the argument.
    Answer,
    /// The run that reaches the position, with a panel for each term or ballot.
    Storyboard,
}

impl Shows {
    /// Returns whether an answer has this figure. Only a run with panels has a storyboard.
    pub fn is_offered(self, answer: &Answer) -> bool {
        self != Shows::Storyboard || answer.witness.as_ref().is_some_and(|run| !run.panels.is_empty())
    }
}

/// A finished figure.
pub struct Sheet {
    document: Document,
    advice: Vec<String>,
}

impl Sheet {
    /// Returns a complete SVG document, from which a PNG is made as well.
    pub fn svg(&self) -> String {
        svg::write(&self.document)
    }

    /// Returns the whole figure in words, beginning with its title.
    pub fn alt(&self) -> &str {
        &self.document.description
    }

    /// Returns the display list with its size and its title, from which a PDF is made.
    pub fn document(&self) -> &Document {
        &self.document
    }

    /// Returns what the author should know about the figure, as sentences. The figure itself says none of it.
    pub fn advice(&self) -> &[String] {
        &self.advice
    }
}

/// Draws a position for paper, or as a slide of 16:9. A storyboard that is not [offered](Shows::is_offered) gives way to the
/// answer, and the advice says so.
pub fn sheet(position: &Position, answer: &Answer, shows: Shows, slide: bool) -> Sheet {
    let set = if slide { on_slide } else { on_paper };
    match (shows, &answer.witness) {
        (Shows::Question, _) => {
            set(&words::subject(position), &words::questions(position), &|width| single::question(position, width))
        }
        (Shows::Storyboard, Some(run)) if shows.is_offered(answer) => {
            set(words::history(position), &[], &|width| panels::draw(position, &run.panels, width))
        }
        _ => {
            // A diagram sets its own findings, and its details, such as vector clocks, answer none of the questions.
            let (findings, details) = match position {
                Position::Broadcast(_) => (&[][..], &[][..]),
                _ => (&answer.findings[..], &answer.details[..]),
            };
            let argument = Vec::from_iter(findings.iter().map(|finding| finding.text.clone()));
            let with =
                |details| set(&answer.headline, &argument, &|width| single::answer(position, answer, details, width));
            let mut sheet = with(details);
            if slide && !sheet.advice.is_empty() && !details.is_empty() {
                sheet = with(&[]);
                sheet.advice.push(words::without_details(details));
            }
            sheet.advice.extend((shows == Shows::Storyboard).then(|| words::NO_STORYBOARD.to_owned()));
            sheet
        }
    }
}

/// Sets a title and the paragraphs of `lead` above what `draw` makes for a width.
fn on_paper(title: &str, lead: &[String], draw: &dyn Fn(i32) -> frame::Sheet) -> Sheet {
    let drawn = draw(WIDTH);
    let factor = f64::from(drawn.width) / f64::from(WIDTH);
    let advice = Vec::from_iter((factor > LEGIBLE_EXCESS).then(|| words::too_wide(factor)));
    Sheet { document: drawn.under(title, "", lead), advice }
}

/// Does the same as [`on_paper`] on the slide with the largest type.
fn on_slide(title: &str, lead: &[String], draw: &dyn Fn(i32) -> frame::Sheet) -> Sheet {
    let widths = [slide::LEAST_WIDTH].into_iter().chain(slide::WIDTHS_MM.map(frame::width_of));
    let drafts = widths.map(|width| (vec![Slide::whole(draw(width), title, lead, words::LARGER_TYPE)], Vec::new()));
    let (mut documents, advice) = slide::fit(drafts);
    Sheet { document: documents.pop().expect("each draft has one slide"), advice }
}
