//! Slide decks for lectures. Each slide shows a simulated run. A deck is defined in a collection, the JSON file that
//! lists a course's material.

mod file;
mod narration;
mod plain;

pub use consensus_simulation::scenario::narration::{Narration, Stop};
pub use file::{Deck, DeckEntry, Slide};
pub use plain::{Definition, PlainSlide};

use super::error::DocumentError;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine as _};
use consensus_simulation::scenario::fields::Object;
use consensus_simulation::scenario::json::{self, Path};
use consensus_simulation::scenario::{Scenario, link};

/// The field of a collection that lists the slides.
pub(super) const SLIDES_FIELD: &str = "scenarios";
/// The largest number of slides.
const MAX_SLIDES: usize = 200;

/// What a slide shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Run {
    /// A scenario, shown from its opening time.
    Scenario(Box<Scenario>),
    /// A validated share link, which encodes a run. It can also select a view and carry a [narration](Run::narration).
    Link(String),
}

impl Run {
    /// Parses the content of a file that holds either a scenario or a share link.
    pub fn from_file(text: &str) -> Result<Run, DocumentError> {
        if link::in_file(text) { Run::from_link(text) } else { Ok(Run::from_scenario(Scenario::try_from_json(text)?)) }
    }

    /// Returns the narration that a stored link carries as `&narration=`, in base64url-encoded JSON.
    pub fn narration(&self) -> Option<Narration> {
        let Run::Link(link) = self else { return None };
        let (_, encoded) = link.rsplit_once("&narration=")?;
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(encoded.trim_end()).ok()?;
        let json = json::parse(&bytes).ok()?;
        narration::read(&Object::raw(&json, &Path::Root("the slide")).ok()?).ok()
    }

    fn from_link(text: &str) -> Result<Run, DocumentError> {
        link::decode(text)?;
        Ok(Run::Link(text.to_owned()))
    }

    fn from_scenario(scenario: Scenario) -> Run {
        Run::Scenario(Box::new(scenario))
    }
}
