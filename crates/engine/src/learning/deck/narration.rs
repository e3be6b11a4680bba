//! Reads the narration of a slide that plays a simulated run.

use crate::learning::read_text;
use consensus_simulation::scenario::bounds;
use consensus_simulation::scenario::fields::{FieldError, Object, array};
use consensus_simulation::scenario::json::{self, Path};
use consensus_simulation::scenario::narration::{Narration, Stop};

/// Reads the fields `caption`, `text` and `stops`. The stops must be in strictly ascending order.
pub(super) fn read(slide: &Object<'_>) -> Result<Narration, FieldError> {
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
        let beat = stop.integer("beat", "a number", 0, u8::MAX.into())?.unwrap_or(1) as u8;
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
