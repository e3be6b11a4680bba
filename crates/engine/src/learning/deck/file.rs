//! Reads the slides that a collection lists.

use super::narration::Narration;
use super::plain::PlainSlide;
use super::{FIELD, MOST_SLIDES, Run};
use crate::learning::{elements, text, value, versioned};
use consensus_simulation::scenario::fields::{Object, unexpected};
use consensus_simulation::scenario::json::Path;
use consensus_simulation::scenario::{library, link, parse};
use serde_json::Value;

const A_SLIDE: &str = "the name of a scenario, the name of a file that ends in .json, a link or a scenario";

/// The fields of a slide with a narration.
const NARRATED: &[&str] = &["link", "caption", "text", "stops"];

/// A deck as its file has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeckFile {
    pub title: String,
    /// At least one entry.
    pub entries: Vec<DeckEntry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeckEntry {
    Slide(Slide),
    Plain(PlainSlide),
    /// The path of a file with a run, relative to the collection.
    File(String),
}

/// A run, with the lecturer's caption and stops if it has them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slide {
    pub run: Run,
    pub narration: Option<Narration>,
}

impl Slide {
    /// Returns the slide of a bare run. A link can carry a narration itself.
    pub fn of(run: Run) -> Slide {
        Slide { narration: run.narration(), run }
    }
}

impl DeckFile {
    /// Reads the deck of a collection. Returns `None` if it lists no scenarios.
    pub fn from_json(text: &str) -> Result<Option<DeckFile>, String> {
        DeckFile::read(&versioned(&value(text)?, &Path::Root("the collection"))?)
    }

    pub(crate) fn read(collection: &Object<'_>) -> Result<Option<DeckFile>, String> {
        let Some(listed) = collection.get(FIELD) else { return Ok(None) };
        if let Some(count) = listed.as_array().map(Vec::len).filter(|count| *count > MOST_SLIDES) {
            return Err(collection.says(FIELD, format_args!("expected at most {MOST_SLIDES} scenarios, found {count}")));
        }
        let title = text(collection, "title", 100)?;
        Ok(Some(DeckFile { title, entries: elements(collection, FIELD, "an array of scenarios", entry)? }))
    }
}

fn entry(json: &Value, path: &Path<'_>) -> Result<DeckEntry, String> {
    let has = |field: &&str| json.get(field).is_some();
    let run = match json {
        _ if PlainSlide::resembles(json) => return PlainSlide::read(json, path).map(DeckEntry::Plain),
        Value::Object(_) if !has(&"protocol") && NARRATED.iter().any(has) => {
            return narrated(json, path).map(DeckEntry::Slide);
        }
        Value::Object(_) => parse::scenario(json).map(Run::scenario),
        Value::String(name) if name.ends_with(".json") => {
            if name.starts_with('/') || name.contains([':', '\\']) {
                return Err(unexpected(path, "a path relative to the collection, with / between its folders", json));
            }
            return Ok(DeckEntry::File(name.clone()));
        }
        Value::String(text) if text.contains('#') || link::best(text).is_some() => Run::link(text),
        _ => {
            let shipped = json.as_str().and_then(library::find).ok_or_else(|| unexpected(path, A_SLIDE, json))?;
            shipped.scenario().map(Run::scenario)
        }
    };
    Ok(DeckEntry::Slide(Slide::of(run.map_err(|sentence| format!("{path}: {sentence}"))?)))
}

fn narrated(json: &Value, path: &Path<'_>) -> Result<Slide, String> {
    let slide = Object::open(json, path, "a slide with a caption", NARRATED)?;
    let text = slide.required("link", "the link of a run", Value::as_str)?;
    let (recording, _) = link::decode(text).map_err(|sentence| slide.says("link", sentence))?;
    let narration = Narration::read(&slide)?;
    if narration.stops.first().is_some_and(|first| recording.cursor.is_none_or(|cursor| cursor >= first.event.into())) {
        return Err(slide.says("stops", "expected stops after the moment of the link"));
    }
    Ok(Slide { run: Run::Link(text.trim_end().to_owned()), narration: Some(narration) })
}
