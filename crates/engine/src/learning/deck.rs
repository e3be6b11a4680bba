//! A deck: the scenarios of a collection, which a lecturer shows one after the other.

pub(super) mod file;
mod narration;
pub(super) mod plain;

pub use narration::{Narration, Stop};

use consensus_simulation::scenario::{Scenario, link};

/// The field of a collection that lists the slides.
pub(super) const FIELD: &str = "scenarios";
/// The largest number of slides.
pub const MOST_SLIDES: usize = 200;

/// The scenarios of a collection, under its title.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Deck {
    /// The title of the collection.
    pub title: String,
    /// At least one slide. A plain slide has no run, and is left out.
    pub slides: Vec<Slide>,
}

/// An entry of a deck.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slide {
    /// A run that the collection holds, or that comes with the playground.
    Run(Run),
    /// The path of a file with a run, relative to the collection.
    File(String),
}

/// What a slide shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Run {
    /// A scenario, from the moment at which it opens.
    Scenario(Box<Scenario>),
    /// The text of a valid link. Besides the run, it can name a view, and hold a [narration](Run::narration).
    Link(String),
}

impl Run {
    /// Reads a scenario file, or a file with a link. The error is one sentence.
    pub fn from_file(text: &str) -> Result<Run, String> {
        if link::in_file(text) { Run::link(text) } else { Scenario::from_json(text).map(Run::scenario) }
    }

    fn link(text: &str) -> Result<Run, String> {
        link::decode(text).map(|_| Run::Link(text.to_owned()))
    }

    fn scenario(scenario: Scenario) -> Run {
        Run::Scenario(Box::new(scenario))
    }
}
