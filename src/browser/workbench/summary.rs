//! The content of the header above the protocol editor: the task or a test result, and buttons for the next action.

use super::catalogue::CatalogueEntry;
use super::words::count;

/// The text and the buttons of the header.
#[derive(Clone, Default)]
pub struct Summary {
    pub title: String,
    /// The paragraph below the title.
    pub lead: String,
    /// Details in smaller type, such as what a passing test covered.
    pub notes: Vec<String>,
    /// The buttons. The first is the primary one.
    pub offers: Vec<Offer>,
    /// Whether `lead` is the first paragraph of the task's description.
    pub shows_task: bool,
    /// For a test result: the tested code, and the title to show instead once that code has been edited.
    pub about: Option<(String, String)>,
}

/// An action that the header offers as a button.
#[derive(Clone)]
pub enum Offer {
    /// Consents to running a program that someone has shared.
    Agree,
    /// Stops the running test.
    Stop,
    /// Moves the editor's cursor to this line.
    GoTo(u32),
    /// Replays a failing run, given its link and its number of steps.
    Play(String, u32),
    /// Searches for a failing run shorter than this number of steps.
    Shorten(u32),
    /// Opens the next exercise.
    Next(&'static CatalogueEntry),
}

impl Offer {
    pub fn label(&self) -> String {
        match self {
            Offer::Agree => "Run this program".to_owned(),
            Offer::Stop => "Stop".to_owned(),
            Offer::GoTo(line) => format!("Go to line {line}"),
            Offer::Play(_, 1) => "Play this step".to_owned(),
            Offer::Play(_, steps) => format!("Play these {}", count(*steps as usize, "step")),
            Offer::Shorten(_) => "Look for a shorter run".to_owned(),
            Offer::Next(exercise) => format!("Next: {}", exercise.title),
        }
    }
}

impl Summary {
    pub fn new(title: &str, lead: &str) -> Summary {
        Summary { title: title.to_owned(), lead: lead.to_owned(), ..Summary::default() }
    }

    /// Marks the summary as a test result for `code`. `outdated_title` replaces the title once that code is edited.
    pub fn about(self, code: &str, outdated_title: &str) -> Summary {
        Summary { about: Some((code.to_owned(), outdated_title.to_owned())), ..self }
    }

    /// Returns whether a test is running.
    pub fn is_testing(&self) -> bool {
        matches!(self.offers[..], [Offer::Stop])
    }
}
