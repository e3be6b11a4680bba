//! Slide decks for lectures. Each slide shows a simulated run. A deck is defined in a collection, the JSON file that
//! lists a course's material.

pub(super) mod file;
mod narration;
pub(super) mod plain;

pub use narration::{Narration, Stop};

use super::error::DocumentError;
use consensus_simulation::scenario::{Scenario, link};

/// The field of a collection that lists the slides.
pub(super) const SLIDES_FIELD: &str = "scenarios";
/// The largest number of slides.
pub const MOST_SLIDES: usize = 200;

/// The slides that a collection lists.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Deck {
    /// The title of the collection.
    pub title: String,
    /// The slides, of which there is at least one. Text-only slides are omitted, because they have no run.
    pub slides: Vec<Slide>,
}

/// An entry of a deck.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slide {
    /// A run that is defined inline in the collection, or built into the playground.
    Run(Run),
    /// The path of a file with a run, relative to the collection.
    File(String),
}

/// What a slide shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Run {
    /// A scenario, shown from its opening time.
    Scenario(Box<Scenario>),
    /// A validated share link, which encodes a run. It can also select a view and carry a [narration](Run::narration).
    Link(String),
}

impl Run {
    /// Parses the content of a file that holds either a scenario or a share link.
    pub fn from_file(text: &str) -> Result<Run, DocumentError> {
        if link::in_file(text) { Run::from_link(text) } else { Ok(Run::from_scenario(Scenario::try_from_json(text)?)) }
    }

    fn from_link(text: &str) -> Result<Run, DocumentError> {
        link::decode(text)?;
        Ok(Run::Link(text.to_owned()))
    }

    fn from_scenario(scenario: Scenario) -> Run {
        Run::Scenario(Box::new(scenario))
    }
}
