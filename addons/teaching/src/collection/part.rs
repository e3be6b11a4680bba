//! Recognises, validates and lists the items of a *collection*, the JSON file that describes a course.

use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::learning::{Challenge, Deck, DocumentError, Lesson};
use consensus_simulation::scenario::{JsonError, Scenario, ScenarioError};
use consensus_workbench::{Exercise, ExerciseError};
use serde_json::Value;
use thiserror::Error;

/// Why a file is not a valid item of a collection.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ItemError {
    /// The file is not valid JSON.
    #[error(transparent)]
    Json(#[from] JsonError),
    /// The lesson, challenge, practice set, deck or run is invalid.
    #[error(transparent)]
    Document(#[from] DocumentError),
    /// The scenario is invalid.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// The programming exercise is invalid.
    #[error(transparent)]
    Exercise(#[from] ExerciseError),
    /// The file should be a deck, but has no list of slides.
    #[error("scenarios: missing; a deck lists scenarios")]
    NotADeck,
}

/// A kind of item in a collection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    Lesson,
    Scenario,
    Challenge,
    Practice,
    Exercise,
    Deck,
}

impl Part {
    /// All kinds, in the order of a course's front page.
    pub const ALL: [Part; 6] =
        [Part::Lesson, Part::Scenario, Part::Challenge, Part::Practice, Part::Exercise, Part::Deck];

    /// Returns the field of a collection that lists these items, or their groups.
    pub fn field(self) -> &'static str {
        match self {
            Part::Lesson => "groups",
            Part::Scenario => "scenarios",
            Part::Challenge => "challenges",
            Part::Practice => "practice",
            Part::Exercise => "exercises",
            Part::Deck => "decks",
        }
    }

    /// Returns the field of a group that lists these items, if they come in groups.
    pub fn field_in_group(self) -> Option<&'static str> {
        match self {
            Part::Lesson => Some("lessons"),
            Part::Challenge => Some("challenges"),
            _ => None,
        }
    }

    /// Returns the singular noun for this kind, for use in messages.
    pub(crate) fn noun(self) -> &'static str {
        match self {
            Part::Lesson => "lesson",
            Part::Scenario => "scenario",
            Part::Challenge => "challenge",
            Part::Practice => "practice set",
            Part::Exercise => "exercise",
            Part::Deck => "deck",
        }
    }

    /// Guesses the kind of a file from its top-level fields.
    pub fn of(file: &Value) -> Option<Part> {
        let identifying_fields: [(Part, &[&str]); 6] = [
            (Part::Challenge, &["mission", "goal", "allow"]),
            (Part::Lesson, &["steps", "minutes"]),
            (Part::Exercise, &["starter", "task"]),
            (Part::Practice, &["questions"]),
            (Part::Scenario, &["protocol"]),
            (Part::Deck, &["scenarios"]),
        ];
        identifying_fields
            .into_iter()
            .find(|(_, fields)| fields.iter().any(|field| file.get(field).is_some()))
            .map(|(part, _)| part)
    }

    /// Checks that `file` parses as an item of this kind.
    pub fn check(self, file: &Value) -> Result<(), ItemError> {
        let text = file.to_string();
        match self {
            Part::Lesson => _ = Lesson::from_json(&text)?,
            Part::Scenario => _ = Scenario::try_from_json(&text)?,
            Part::Challenge => _ = Challenge::from_json(&text)?,
            Part::Practice => _ = PracticeSet::read(file)?,
            Part::Exercise => _ = Exercise::from_json(&text)?,
            Part::Deck => _ = Deck::from_json(&text)?.ok_or(ItemError::NotADeck)?,
        }
        Ok(())
    }

    /// Returns all items of this kind in a collection, with any groups flattened.
    pub fn items(self, collection: &Value) -> Vec<&Value> {
        let listed = collection[self.field()].as_array().into_iter().flatten();
        match self.field_in_group() {
            Some(field) => listed.filter_map(|group| group[field].as_array()).flatten().collect(),
            None => listed.collect(),
        }
    }

    /// Returns mutable references to the same items as [`Part::items`].
    pub(crate) fn items_mut(self, collection: &mut Value) -> Vec<&mut Value> {
        let listed = collection.get_mut(self.field()).and_then(Value::as_array_mut).into_iter().flatten();
        match self.field_in_group() {
            Some(field) => listed.filter_map(|group| group.get_mut(field)?.as_array_mut()).flatten().collect(),
            None => listed.collect(),
        }
    }
}
