//! A collection: lessons and challenges in groups, as the page lists them. [`Deck`] reads its scenarios, and
//! [`Supplements`] its other parts.

use super::deck::file::DeckFile;
use super::practice::PracticeSet;
use super::{AN_ID, Challenge, Deck, Lesson, deck, elements, id, optional_elements, text, value, versioned};
use consensus_simulation::scenario::bounds;
use consensus_simulation::scenario::fields::{Object, list, unexpected};
use consensus_simulation::scenario::json::Path;
use serde_json::Value;

const FIELDS: &[&str] =
    &["$schema", "version", "title", "language", "groups", "challenges", deck::FIELD, "practice", "exercises", "decks"];

/// The fields that list something. A collection has at least one of them.
const LISTS: &[&str] = FIELDS.split_at(4).1;

/// A collection of lessons and challenges.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Collection {
    /// The title.
    pub title: String,
    /// The lessons.
    pub lessons: Vec<Group<Lesson>>,
    /// The challenges.
    pub challenges: Vec<Group<Challenge>>,
}

/// Lessons or challenges with a common title.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group<T> {
    /// The title.
    pub title: String,
    /// The lessons or challenges.
    pub items: Vec<Item<T>>,
}

/// An item of a collection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item<T> {
    /// It is in a file of its own: `ID.json` beside the collection, or else a shipped one. A challenge may also be in
    /// `../challenges/ID.json`.
    Id(String),
    /// It is in the collection.
    Own(Box<T>),
}

/// The practice sets, exercises and further decks of a collection.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Supplements {
    /// The practice sets.
    pub practice: Vec<Item<PracticeSet>>,
    /// The programming exercises. Only the workbench can read all of their fields.
    pub exercises: Vec<Item<Value>>,
    /// The decks that have a title of their own, and at least one run.
    pub decks: Vec<Item<Deck>>,
}

impl Collection {
    /// Reads a collection. The error is one sentence that begins with the field's path.
    pub fn from_json(text: &str) -> Result<Collection, String> {
        let json = value(text)?;
        let object = versioned(&json, &Path::Root("the collection"))?;
        object.check(FIELDS, || format!("unknown field; a collection has {}", list(FIELDS)))?;
        object.given("language", "a language tag such as \"de\" or \"pt-BR\"", language)?;
        DeckFile::read(&object)?;
        Supplements::read(&object)?;
        if LISTS.iter().all(|field| object.get(field).is_none()) {
            return Err(object.says("groups", format_args!("missing; expected one of {}", list(LISTS))));
        }
        Ok(Collection {
            title: super::text(&object, "title", 100)?,
            lessons: groups(&object, "groups", "lessons", Lesson::read)?,
            challenges: groups(&object, "challenges", "challenges", Challenge::read)?,
        })
    }
}

impl Supplements {
    /// Reads these parts of a collection, and ignores the others. The error is one sentence that begins with the field's path.
    pub fn from_json(text: &str) -> Result<Supplements, String> {
        Supplements::read(&versioned(&value(text)?, &Path::Root("the collection"))?)
    }

    fn read(collection: &Object<'_>) -> Result<Supplements, String> {
        let practice = optional_elements(collection, "practice", "an array", item(PracticeSet::read))?;
        let exercises = optional_elements(collection, "exercises", "an array", item(exercise))?;
        let mut decks = optional_elements(collection, "decks", "an array", item(own_deck))?;
        decks.retain(|deck| !matches!(deck, Item::Own(deck) if deck.slides.is_empty()));
        Ok(Supplements { practice, exercises, decks })
    }
}

/// Reads a language tag of BCP 47: two or three letters, and perhaps further parts after hyphens.
fn language(json: &Value) -> Option<&str> {
    let tag = json.as_str()?;
    let mut parts = tag.split('-');
    let is_language = |part: &str| (2..=3).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphabetic());
    let is_subtag = |part: &str| (1..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
    (parts.next().is_some_and(is_language) && parts.all(is_subtag)).then_some(tag)
}

/// Checks the fields by which an exercise is listed.
fn exercise(json: &Value) -> Result<Value, String> {
    let root = Path::Root("the exercise");
    let object = Object::raw(json, &root)?;
    object.required("id", AN_ID, id)?;
    text(&object, "title", bounds::TITLE_CHARS)?;
    object.required("starter", "the code to begin with", Some)?;
    Ok(json.clone())
}

fn own_deck(json: &Value) -> Result<Deck, String> {
    let root = Path::Root("the deck");
    Object::open(json, &root, "a deck", &["$schema", "version", "title", deck::FIELD])?;
    let object = versioned(json, &root)?;
    let deck = DeckFile::read(&object)?.map(Deck::from);
    deck.ok_or_else(|| object.says(deck::FIELD, "missing; expected an array of scenarios"))
}

/// Returns the reader of an item: a name, or what `read` accepts.
fn item<T>(read: fn(&Value) -> Result<T, String>) -> impl Fn(&Value, &Path<'_>) -> Result<Item<T>, String> {
    move |json, path| match json {
        Value::Object(_) => read(json).map(|own| Item::Own(Box::new(own))).map_err(|why| format!("{path}: {why}")),
        _ => id(json).map(Item::Id).ok_or_else(|| unexpected(path, AN_ID, json)),
    }
}

fn groups<T>(
    collection: &Object<'_>,
    field: &str,
    items: &str,
    read: fn(&Value) -> Result<T, String>,
) -> Result<Vec<Group<T>>, String> {
    optional_elements(collection, field, "an array of groups", |json, path| {
        let object = Object::open(json, path, "a group", &["title", items])?;
        Ok(Group { title: text(&object, "title", 60)?, items: elements(&object, items, "an array", item(read))? })
    })
}
