//! A collection: lessons and challenges in groups, as the page lists them. [`Deck`] reads its scenarios.

use super::{AN_ID, Challenge, Deck, Lesson, deck, elements, id, text, value, version};
use crate::scenario::fields::{Object, list, unexpected};
use crate::scenario::json::Path;
use serde_json::Value;

const FIELDS: &[&str] = &["$schema", "version", "title", "groups", "challenges", deck::FIELD];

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

/// A lesson or a challenge of a collection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item<T> {
    /// It is in a file of its own. A lesson is in `ID.json` beside the collection, a challenge in
    /// `../challenges/ID.json`.
    Id(String),
    /// It is in the collection.
    Own(Box<T>),
}

impl Collection {
    /// Reads a collection. The error is one sentence that begins with the field's path.
    pub fn from_json(text: &str) -> Result<Collection, String> {
        let json = value(text)?;
        let root = Path::Root("the collection");
        let object = Object::raw(&json, &root)?;
        version(&object)?;
        object.check(FIELDS, || format!("unknown field; a collection has {}", list(FIELDS)))?;
        let deck = Deck::read(&object)?;
        if object.get("groups").is_none() && object.get("challenges").is_none() && deck.is_none() {
            return Err(object.says("groups", "missing; expected groups, challenges or scenarios"));
        }
        Ok(Collection {
            title: super::text(&object, "title", 100)?,
            lessons: groups(&object, "groups", "lessons", Lesson::read)?,
            challenges: groups(&object, "challenges", "challenges", Challenge::read)?,
        })
    }
}

fn groups<T>(
    collection: &Object<'_>,
    field: &str,
    items: &str,
    read: fn(&Value) -> Result<T, String>,
) -> Result<Vec<Group<T>>, String> {
    if collection.get(field).is_none() {
        return Ok(Vec::new());
    }
    elements(collection, field, "an array of groups", |json, path| {
        let object = Object::open(json, path, "a group", &["title", items])?;
        let item = |json: &Value, path: &Path<'_>| match json {
            Value::Object(_) => read(json).map(|own| Item::Own(Box::new(own))).map_err(|why| format!("{path}: {why}")),
            _ => id(json).map(Item::Id).ok_or_else(|| unexpected(path, AN_ID, json)),
        };
        Ok(Group { title: text(&object, "title", 60)?, items: elements(&object, items, "an array", item)? })
    })
}
