//! The narration of a slide that plays a simulated run: the lecturer's text, and the points at which playback pauses.

use crate::learning::read_text;
use consensus_simulation::scenario::bounds;
use consensus_simulation::scenario::fields::{FieldError, Object, array};
use consensus_simulation::scenario::json::{self, Path};

/// The text of a slide, and the points at which its playback pauses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    /// The headline at the beginning of the slide.
    pub caption: String,
    /// The text below the caption. It can be empty.
    pub text: String,
    /// The stops after the beginning, in their order. The slide ends with the last one.
    pub stops: Vec<Stop>,
}

/// A point at which playback pauses until the presenter continues.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// The number of events executed before the pause.
    pub event: u32,
    /// Which beat (narrated step) to show if several end at this event, counted from 1.
    pub beat: u8,
    /// The text that replaces the generated explanation. If it is empty, the generated one is shown.
    pub text: String,
}

impl Narration {
    /// The maximum length of a caption, in characters.
    pub const CAPTION_CHARS: usize = 80;
    /// The maximum length of the text of a slide or a stop, in characters.
    pub const TEXT_CHARS: usize = 240;

    /// Reads the fields `caption`, `text` and `stops`. The stops must be in strictly ascending order.
    pub(crate) fn read(slide: &Object<'_>) -> Result<Narration, FieldError> {
        let optional_text = |object: &Object<'_>| match object.get("text") {
            Some(_) => read_text(object, "text", Narration::TEXT_CHARS),
            None => Ok(String::new()),
        };
        let path = slide.path_of("stops");
        let listed = array(slide.required("stops", "an array of stops", Some)?, &path, "an array of stops")?;
        let mut stops: Vec<Stop> = Vec::new();
        for (index, json) in listed.iter().enumerate() {
            let path = Path::Index(&path, index);
            let stop = Object::open(json, &path, "a stop", &["event", "beat", "text"])?;
            let expected = format!("a number of events from 1 to {}", bounds::EVENTS);
            let event = stop.required("event", expected, |json| json::unsigned(json, 1, bounds::EVENTS))? as u32;
            let beat = stop.integer("beat", "a number", 1, u8::MAX.into())?.unwrap_or(1) as u8;
            if stops.last().is_some_and(|last| (last.event, last.beat) >= (event, beat)) {
                return Err(FieldError::expected(&path, "a stop after the previous one"));
            }
            stops.push(Stop { event, beat, text: optional_text(&stop)? });
        }
        Ok(Narration {
            caption: read_text(slide, "caption", Narration::CAPTION_CHARS)?,
            text: optional_text(slide)?,
            stops,
        })
    }
}
