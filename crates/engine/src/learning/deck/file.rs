//! Parses the slide deck in a collection, the JSON file that lists a course's material. A slide shows either a
//! simulated run, optionally with the lecturer's narration, or only text.

use super::plain::PlainSlide;
use super::{MAX_SLIDES, Narration, Run, SLIDES_FIELD, narration};
use crate::learning::error::DocumentError;
use crate::learning::{MAX_COLLECTION_TITLE_CHARS, open_versioned, parse_json, read_array, read_text};
use consensus_simulation::scenario::fields::{FieldError, Object};
use consensus_simulation::scenario::json::Path;
use consensus_simulation::scenario::{library, link, parse};
use serde_json::Value;

const EXPECTED_SLIDE: &str = "the name of a scenario, the name of a file that ends in .json, a link or a scenario";

/// The fields of a slide with a narration.
const NARRATED_FIELDS: &[&str] = &["link", "caption", "text", "stops"];

/// A parsed deck whose references to other files are not yet resolved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deck {
    pub title: String,
    /// At least one entry.
    pub entries: Vec<DeckEntry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeckEntry {
    /// A slide that shows a run.
    Slide(Slide),
    /// A text-only slide.
    Plain(PlainSlide),
    /// The path of a file with a run, relative to the collection.
    File(String),
}

/// A run, with an optional narration: the lecturer's caption and the events at which playback pauses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slide {
    pub run: Run,
    pub narration: Option<Narration>,
}

impl Slide {
    /// Creates a slide for `run`, with the narration embedded in its link, if any.
    pub fn of(run: Run) -> Slide {
        Slide { narration: run.narration(), run }
    }
}

impl Deck {
    /// Reads the deck of a collection. Returns `None` if it lists no scenarios.
    pub fn from_json(text: &str) -> Result<Option<Deck>, DocumentError> {
        Deck::read(&open_versioned(&parse_json(text)?, &Path::Root("the collection"))?)
    }

    pub(crate) fn read(collection: &Object<'_>) -> Result<Option<Deck>, DocumentError> {
        let Some(listed) = collection.get(SLIDES_FIELD) else { return Ok(None) };
        if let Some(count) = listed.as_array().map(Vec::len).filter(|count| *count > MAX_SLIDES) {
            return Err(collection.invalid(SLIDES_FIELD, format_args!("at most {MAX_SLIDES} scenarios"), count).into());
        }
        let title = read_text(collection, "title", MAX_COLLECTION_TITLE_CHARS)?;
        Ok(Some(Deck { title, entries: read_array(collection, SLIDES_FIELD, "an array of scenarios", read_entry)? }))
    }
}

/// Reads one entry of the deck. The shape of the JSON value determines its kind.
fn read_entry(json: &Value, path: &Path<'_>) -> Result<DeckEntry, DocumentError> {
    if PlainSlide::resembles(json) {
        return Ok(DeckEntry::Plain(PlainSlide::read(json, path)?));
    }
    let is_scenario = json.get("protocol").is_some();
    if !is_scenario && NARRATED_FIELDS.iter().any(|field| json.get(field).is_some()) {
        return read_narrated_slide(json, path).map(DeckEntry::Slide);
    }
    let run = match json {
        Value::Object(_) => parse::scenario(json).map(Run::from_scenario).map_err(DocumentError::Scenario),
        Value::String(name) if name.ends_with(".json") => {
            if name.starts_with('/') || name.contains([':', '\\']) {
                let expected = "a path relative to the collection, with / between its folders";
                return Err(FieldError::unexpected(path, expected, json).into());
            }
            return Ok(DeckEntry::File(name.clone()));
        }
        Value::String(text) if text.contains('#') || link::best(text).is_some() => Run::from_link(text),
        _ => {
            let built_in = json
                .as_str()
                .and_then(library::find)
                .ok_or_else(|| FieldError::unexpected(path, EXPECTED_SLIDE, json))?;
            built_in.try_scenario().map(Run::from_scenario).map_err(DocumentError::Scenario)
        }
    };
    let run = run.map_err(|error| DocumentError::nested(path, error))?;
    Ok(DeckEntry::Slide(Slide::of(run)))
}

fn read_narrated_slide(json: &Value, path: &Path<'_>) -> Result<Slide, DocumentError> {
    let slide = Object::open(json, path, "a slide with a caption", NARRATED_FIELDS)?;
    let text = slide.required("link", "the link of a run", Value::as_str)?;
    let (recording, _) = link::decode(text).map_err(|error| DocumentError::nested(&slide.path_of("link"), error))?;
    let narration = narration::read(&slide)?;
    // The slide opens at the link's cursor, or at the end of the run if there is no cursor.
    if narration.stops.first().is_some_and(|first| recording.cursor.is_none_or(|cursor| cursor >= first.event.into())) {
        return Err(slide.expected("stops", "stops after the moment of the link").into());
    }
    Ok(Slide { run: Run::Link(text.trim_end().to_owned()), narration: Some(narration) })
}
