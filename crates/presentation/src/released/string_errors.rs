//! Methods that were released with `String` errors. Each wraps a method that returns a typed error.

use crate::teaching::authoring::Draft;
use crate::teaching::authoring::challenge::Review;
use crate::teaching::authoring::steps::{questions, slide};
use crate::teaching::collection::{Find, Found, Name, Part};
use crate::teaching::homework::{Handout, Load, Sheet, Source, Student};
use crate::teaching::learning::course::Activity;
use crate::teaching::outline::{Offer, Outline, StudentsCopy};
use consensus_engine::scenario::link;
use consensus_engine::session::Session;
use serde_json::Value;

impl Part {
    /// Like [`Self::try_check`], but returns the error as text.
    pub fn check(self, file: &Value) -> Result<(), String> {
        self.try_check(file).map_err(|error| error.to_string())
    }
}

impl Name {
    /// Like [`Self::try_find`], but returns the error as text.
    pub fn find(&self, find: Find<'_>) -> Result<Found, String> {
        self.try_find(find).map_err(|error| error.to_string())
    }
}

impl Source {
    /// Like [`Self::try_read`], but returns the error as text.
    pub fn read(text: &str, load: Load<'_>) -> Result<Source, String> {
        Self::try_read(text, load).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_find`], but returns the error as text.
    pub fn find(text: &str, find: Find<'_>) -> Result<Source, String> {
        Self::try_find(text, find).map_err(|error| error.to_string())
    }
}

impl Student {
    /// Like [`Self::try_new`], but returns the error as text.
    pub fn new(typed: &str) -> Result<Student, String> {
        Self::try_new(typed).map_err(|error| error.to_string())
    }
}

impl Sheet {
    /// Like [`Self::try_from_link`], but returns the error as text.
    pub fn from_link(link: &link::Found) -> Option<Result<Sheet, String>> {
        Some(Self::try_from_link(link)?.map_err(|error| error.to_string()))
    }
}

impl Handout {
    /// Like [`Self::try_begin`], but returns the error as text.
    pub fn begin(source: &Source) -> Result<Handout, String> {
        Self::try_begin(source).map_err(|error| error.to_string())
    }
}

impl Activity {
    /// Like [`Self::try_solution`], but returns the error as text.
    pub fn solution(&self) -> Result<Option<Session>, String> {
        self.try_solution().map_err(|error| error.to_string())
    }
}

impl Draft {
    /// Like [`Self::try_from_file`], but returns the error as text.
    pub fn from_file(text: &str) -> Result<Draft, String> {
        Self::try_from_file(text).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_text`], but returns the error as text.
    pub fn text(&self) -> Result<String, String> {
        self.try_text().map_err(|error| error.to_string())
    }
}

impl Review {
    /// Like [`Self::try_begin`], but returns the error as text.
    pub fn begin(draft: &Draft) -> Result<Review, String> {
        Self::try_begin(draft).map_err(|error| error.to_string())
    }
}

impl questions::Offer {
    /// Like [`Self::try_at`], but returns the error as text.
    pub fn at(session: &Session, shown_us: u64) -> Result<questions::Offer, String> {
        Self::try_at(session, shown_us).map_err(|error| error.to_string())
    }
}

impl slide::Outline {
    /// Like [`Self::try_of`], but returns the error as text.
    pub fn of(slide: &Value) -> Result<slide::Outline, String> {
        Self::try_of(slide).map_err(|error| error.to_string())
    }
}

impl Outline {
    /// Like [`Self::try_add_file`], but returns the error as text.
    pub fn add_file(&mut self, text: &str) -> Result<(), String> {
        self.try_add_file(text).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_finish`], but returns the error as text.
    pub fn finish(&self, draft: &Draft, offers: &[Offer]) -> Result<Draft, String> {
        self.try_finish(draft, offers).map_err(|error| error.to_string())
    }
}

impl StudentsCopy {
    /// Like [`Self::try_begin`], but returns the error as text.
    pub fn begin(file: &Value) -> Result<StudentsCopy, String> {
        Self::try_begin(file).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_text`], but returns the error as text.
    pub fn text(&self, hints: bool) -> Result<String, String> {
        self.try_text(hints).map_err(|error| error.to_string())
    }
}
