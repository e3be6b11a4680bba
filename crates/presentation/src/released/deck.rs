//! The public `deck` module. It re-exports the current slide deck code, and keeps two types from an earlier release, in
//! which every slide showed a simulated run.

pub use crate::teaching::deck::*;

use consensus_engine::learning::deck::Run;
use std::rc::Rc;

/// A slide deck whose files have been loaded.
#[derive(Debug, PartialEq, Eq)]
pub struct Slides {
    pub title: String,
    /// The run of each slide. Never empty.
    pub runs: Vec<Run>,
    /// The URL of the deck's file, or empty if the user opened a local file.
    pub source: String,
}

/// The current slide of a deck.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    pub slides: Rc<Slides>,
    /// The zero-based index of the slide.
    pub slide: usize,
    /// The point at which the slide opens, such as its beginning.
    pub entry: Entry,
}

impl Place {
    /// Returns the next slide at its beginning, if there is one.
    pub fn next(&self) -> Option<Place> {
        let slide = self.slide + 1;
        (slide < self.slides.runs.len()).then(|| Place { slides: self.slides.clone(), slide, entry: Entry::Beginning })
    }

    /// Returns the previous slide, if there is one.
    pub fn previous(&self, entry: Entry) -> Option<Place> {
        Some(Place { slides: self.slides.clone(), slide: self.slide.checked_sub(1)?, entry })
    }
}
