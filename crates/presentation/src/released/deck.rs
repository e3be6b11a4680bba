//! A deck on the page: its runs, and the slide that is shown.

pub use crate::teaching::deck::*;

use consensus_engine::learning::deck::Run;
use std::rc::Rc;

/// A deck whose files are loaded.
#[derive(Debug, PartialEq, Eq)]
pub struct Slides {
    pub title: String,
    /// At least one run.
    pub runs: Vec<Run>,
    /// The address of the collection. It is empty for a file that the visitor has opened.
    pub source: String,
}

/// The slide that is shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    pub slides: Rc<Slides>,
    /// Its number, from 0.
    pub slide: usize,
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
