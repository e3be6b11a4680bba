//! Converts a parsed slide deck to the public [`Deck`] type, which must stay backward compatible.
//!
//! The public [`Run`] has no field for a narration (the lecturer's caption and pauses), so the narration is appended to
//! the run's link as a parameter. The public [`Slide`] has no variant for text-only slides, so those are omitted.

use crate::learning::DocumentError;
use crate::learning::deck::{Deck, Narration, Run, Slide, Stop};
use crate::learning::{self, DeckEntry, DeckFile};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use consensus_simulation::scenario::fields::Object;
use consensus_simulation::scenario::json::{self, Path};
use serde_json::{Value, json};

/// The parameter after a link that holds the JSON of a narration, in base64url.
const NARRATION_PARAMETER: &str = "&narration=";

impl Deck {
    /// Reads the deck of a collection, and ignores its lessons and challenges. Returns `None` if it lists no runs. The
    /// error is one sentence that begins with the field's path.
    pub fn from_json(text: &str) -> Result<Option<Deck>, DocumentError> {
        Ok(DeckFile::from_json(text)?.map(Deck::from).filter(|deck| !deck.slides.is_empty()))
    }
}

impl From<DeckFile> for Deck {
    fn from(DeckFile { title, entries }: DeckFile) -> Deck {
        let slide = |entry| match entry {
            DeckEntry::Slide(slide) => Some(Slide::Run(embed_narration(slide))),
            DeckEntry::File(path) => Some(Slide::File(path)),
            DeckEntry::Plain(_) => None,
        };
        Deck { title, slides: entries.into_iter().filter_map(slide).collect() }
    }
}

/// Returns the slide's run with the narration appended to its link, unless the link already carries it.
fn embed_narration(learning::Slide { run, narration }: learning::Slide) -> Run {
    match (&run, narration) {
        (Run::Link(link), Some(narration)) if run.narration().as_ref() != Some(&narration) => {
            Run::Link(format!("{link}{NARRATION_PARAMETER}{}", encode_narration(&narration)))
        }
        _ => run,
    }
}

/// Serialises a narration as base64url-encoded JSON, omitting empty texts.
fn encode_narration(Narration { caption, text, stops }: &Narration) -> String {
    let with_text = |mut object: Value, text: &str| {
        if !text.is_empty() {
            object["text"] = text.into();
        }
        object
    };
    let stop = |Stop { event, beat, text }: &Stop| with_text(json!({"event": event, "beat": beat}), text);
    let stops = Value::from_iter(stops.iter().map(stop));
    let narration = with_text(json!({"caption": caption, "stops": stops}), text);
    BASE64URL.encode(narration.to_string())
}

impl Run {
    /// Returns the caption and the stops of the slide, if its entry in the deck has them.
    pub fn narration(&self) -> Option<Narration> {
        let Run::Link(link) = self else { return None };
        let (_, encoded) = link.rsplit_once(NARRATION_PARAMETER)?;
        let bytes = BASE64URL.decode(encoded.trim_end()).ok()?;
        let json = json::parse(&bytes).ok()?;
        Narration::read(&Object::raw(&json, &Path::Root("the slide")).ok()?).ok()
    }
}
