//! Builds the copy of a course that students get, in which the lecturer's own challenges have no solutions.
//!
//! A challenge without its solution is a *handout*. A personalised challenge has several *instances*: variations of its
//! run, so that students get different ones.

use super::{StudentsCopyError, StudentsCopyProblem, words};
use crate::authoring::{Fields, Header};
use crate::collection::Part;
use crate::homework::{self, Handout, Source, Student};
use consensus_engine::learning::{Collection, DocumentError, Lesson};
use consensus_simulation::scenario::json;
use serde_json::Value;

/// The students' copy of a course or of a single item. Items that ship with the playground remain references by name.
///
/// Finding the instances can take seconds, so the copy is built incrementally with [`StudentsCopy::advance`].
#[derive(Clone, Debug, PartialEq)]
pub struct StudentsCopy {
    /// The lecturer's file, with the solutions.
    file: Value,
    /// One handout for each challenge that is embedded in the file, in order.
    handouts: Vec<Handout>,
}

impl StudentsCopy {
    /// Starts the copy, after checking the lessons and solutions in `file` by playing them. The error names the first
    /// item that fails.
    pub fn begin(file: &Value) -> Result<StudentsCopy, StudentsCopyError> {
        for item in embedded_items(file, Part::Lesson) {
            let lesson = Lesson::from_json(&item.to_string()).map_err(|error| with_title(item, error))?;
            lesson.check().map_err(|error| with_title(item, error))?;
        }
        let mut handouts = Vec::new();
        for item in embedded_items(file, Part::Challenge) {
            let source = Source::find(&item.to_string(), &|_| Ok(None)).map_err(|error| with_title(item, error))?;
            handouts.push(Handout::begin(&source).map_err(|error| with_title(item, error))?);
        }
        Ok(StudentsCopy { file: file.clone(), handouts })
    }

    /// Gives each of `students` a different instance of each personalised challenge.
    pub fn set_class(&mut self, students: &[Student]) {
        self.handouts.iter_mut().for_each(|handout| handout.set_class(students.to_vec()));
    }

    /// Returns whether students get different runs, so that a class list has an effect.
    pub fn has_instances(&self) -> bool {
        self.handouts.iter().any(Handout::has_instances)
    }

    /// Finds the next instance. Returns false if all have been found.
    pub fn advance(&mut self) -> bool {
        self.handouts.iter_mut().any(Handout::advance)
    }

    /// Returns the number of instances found so far, and the total to find.
    pub fn progress(&self) -> (usize, usize) {
        let counts = self.handouts.iter().map(Handout::progress);
        counts.fold((0, 0), |(found_sum, total_sum), (found, total)| (found_sum + found, total_sum + total))
    }

    /// Returns the copy as JSON, with or without `hints`. Fails if the result is not a valid course.
    /// Before the first [`StudentsCopy::advance`], all students get the same run.
    pub fn text(&self, hints: bool) -> Result<String, DocumentError> {
        let mut file = self.file.clone();
        homework::label_practice_sets(&mut file);
        match (Part::of(&self.file), self.handouts.first()) {
            (Some(Part::Challenge), Some(handout)) => return Ok(handout.text(hints)),
            (Some(Part::Lesson | Part::Practice), _) => return Ok(file.to_string()),
            _ => {}
        }
        let challenges = Part::Challenge.items_mut(&mut file).into_iter().filter(|item| item.is_object());
        for (item, handout) in challenges.zip(&self.handouts) {
            *item = json::parse(handout.text(hints).as_bytes())?;
        }
        let text = file.to_string();
        Collection::from_json(&text)?;
        Ok(text)
    }

    /// Returns the warnings that the lecturer should read before handing out the copy.
    pub fn notices(&self) -> Vec<String> {
        let mut notices: Vec<String> = self.handouts.iter().flat_map(Handout::challenge_notices).collect();
        if !embedded_items(&self.file, Part::Lesson).is_empty() {
            notices.push(homework::words::LESSONS_STAY.to_owned());
        }
        let has_shipped_challenge = Part::Challenge.items(&self.file).iter().any(|item| item.is_string());
        if has_shipped_challenge {
            notices.push(words::SHIPPED_STAY.to_owned());
        }
        if !embedded_items(&self.file, Part::Deck).is_empty() {
            notices.push(words::SLIDES_STAY.to_owned());
        }
        notices
    }
}

/// Wraps `cause` in an error that names `item`.
fn with_title(item: &Value, cause: impl Into<StudentsCopyProblem>) -> StudentsCopyError {
    StudentsCopyError { title: Header::read(item).title, cause: Box::new(cause.into()) }
}

/// Returns the items of one kind that `file` contains in full rather than by name, or `file` itself if it is one.
fn embedded_items(file: &Value, part: Part) -> Vec<&Value> {
    // `Part::of` also reports a slide deck for any course that lists scenarios.
    if part != Part::Deck && Part::of(file) == Some(part) {
        return vec![file];
    }
    part.items(file).into_iter().filter(|item| item.is_object()).collect()
}
