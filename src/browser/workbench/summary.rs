//! The content of the header above the protocol editor: the task or a test result, and buttons for the next action.

use super::words::{Heading, count};
use crate::browser::library::exercises::CatalogueEntry;

/// The text and the buttons of the header.
#[derive(Clone, Default)]
pub(crate) struct Summary {
    pub title: String,
    /// The paragraph below the title.
    pub lead: String,
    /// Details in smaller type, such as what a passing test covered.
    pub notes: Vec<String>,
    /// The buttons. The first is the primary one.
    pub offers: Vec<Offer>,
    /// Whether `lead` is the first paragraph of the task's description.
    pub shows_task: bool,
    /// `None` unless the summary is a test result.
    pub tested: Option<TestedCode>,
}

/// The code to which a test result applies.
#[derive(Clone)]
pub(crate) struct TestedCode {
    pub code: String,
    /// Replaces the summary's title once the code has been edited.
    pub outdated_title: String,
}

/// An action that the header offers as a button.
#[derive(Clone)]
pub(crate) enum Offer {
    /// Consents to running a program that someone has shared.
    Agree,
    /// Stops the running test.
    Stop,
    /// Moves the editor's cursor to this line.
    GoTo(u32),
    /// Replays a failing run.
    Play { link: String, steps: u32 },
    /// Searches for a failing run shorter than this number of steps.
    Shorten(u32),
    /// Opens the next exercise.
    Next(&'static CatalogueEntry),
}

impl Offer {
    pub(crate) fn label(&self) -> String {
        match self {
            Offer::Agree => "Run this program".to_owned(),
            Offer::Stop => "Stop".to_owned(),
            Offer::GoTo(line) => format!("Go to line {line}"),
            Offer::Play { steps: 1, .. } => "Play this step".to_owned(),
            Offer::Play { steps, .. } => format!("Play these {}", count(*steps as usize, "step")),
            Offer::Shorten(_) => "Look for a shorter run".to_owned(),
            Offer::Next(exercise) => format!("Next: {}", exercise.title),
        }
    }
}

impl From<Heading> for Summary {
    fn from(heading: Heading) -> Summary {
        Summary::new(heading.title, heading.lead)
    }
}

impl Summary {
    pub(crate) fn new(title: &str, lead: &str) -> Summary {
        Summary { title: title.to_owned(), lead: lead.to_owned(), ..Summary::default() }
    }

    /// Marks the summary as a test result for `code`. `outdated_title` replaces the title once that code is edited.
    pub(crate) fn for_code(self, code: &str, outdated_title: &str) -> Summary {
        Summary {
            tested: Some(TestedCode { code: code.to_owned(), outdated_title: outdated_title.to_owned() }),
            ..self
        }
    }

    /// Returns whether a test is running.
    pub(crate) fn is_testing(&self) -> bool {
        matches!(self.offers[..], [Offer::Stop])
    }
}
