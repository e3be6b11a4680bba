//! What the head of the workbench says: the task or a verdict, and what to do next.

use super::catalogue::Listed;
use super::words::count;

/// A title with its explanation.
#[derive(Clone, Default)]
pub struct Summary {
    pub title: String,
    pub lead: String,
    /// Smaller lines, such as what a pass has tried.
    pub notes: Vec<String>,
    /// The first one stands out.
    pub offers: Vec<Offer>,
    /// Whether the lead is the first paragraph of the task.
    pub introduces: bool,
    /// The code that a verdict is about, and the title for when the editor holds other code.
    pub about: Option<(String, String)>,
}

/// Something to do next.
#[derive(Clone)]
pub enum Offer {
    /// Runs the program of a link.
    Agree,
    /// Ends the trial that is under way.
    Stop,
    GoTo(u32),
    /// Plays the run of a link, which has this many steps.
    Play(String, u32),
    /// Looks for a failing run with fewer steps than these.
    Shorten(u32),
    Next(&'static Listed),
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

    /// Returns the same summary as one about this code.
    pub fn about(self, code: &str, earlier: &str) -> Summary {
        Summary { about: Some((code.to_owned(), earlier.to_owned())), ..self }
    }

    /// Returns whether a trial is under way.
    pub fn working(&self) -> bool {
        matches!(self.offers[..], [Offer::Stop])
    }
}
