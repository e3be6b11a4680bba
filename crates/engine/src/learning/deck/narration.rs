//! A lecturer's own words for a slide, and the moments at which the clicker stops.

use crate::learning::text;
use consensus_simulation::scenario::bounds;
use consensus_simulation::scenario::fields::{Object, array};
use consensus_simulation::scenario::json::{self, Path};

/// What a slide says, and where it stops.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Narration {
    /// The headline at the beginning of the slide.
    pub caption: String,
    /// What stands below the caption. It can be empty.
    pub text: String,
    /// The stops after the beginning, in their order. The slide ends with the last one.
    pub stops: Vec<Stop>,
}

/// A moment at which the clicker stops.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stop {
    /// The number of events up to it.
    pub event: u32,
    /// Which of the beats that end with this event it shows, from 1.
    pub beat: u8,
    /// The words in place of the page's explanation. Empty: the page explains the moment.
    pub text: String,
}

impl Narration {
    /// The most characters of a caption.
    pub const CAPTION_CHARS: usize = 80;
    /// The most characters of the text of a slide or a stop.
    pub const TEXT_CHARS: usize = 240;

    pub(crate) fn read(slide: &Object<'_>) -> Result<Narration, String> {
        let optional_text = |object: &Object<'_>| match object.get("text") {
            Some(_) => text(object, "text", Narration::TEXT_CHARS),
            None => Ok(String::new()),
        };
        let path = slide.path_of("stops");
        let listed = array(slide.required("stops", "an array of stops", Some)?, &path, "an array of stops")?;
        let mut stops: Vec<Stop> = Vec::new();
        for (at, json) in listed.iter().enumerate() {
            let path = Path::Index(&path, at);
            let stop = Object::open(json, &path, "a stop", &["event", "beat", "text"])?;
            let expected = format!("a number of events from 1 to {}", bounds::EVENTS);
            let event = stop.required("event", expected, |json| json::unsigned(json, 1, bounds::EVENTS))? as u32;
            let beat = stop.integer("beat", "a number", 1, u8::MAX.into())?.unwrap_or(1) as u8;
            if stops.last().is_some_and(|last| (last.event, last.beat) >= (event, beat)) {
                return Err(format!("{path}: expected a stop after the previous one"));
            }
            stops.push(Stop { event, beat, text: optional_text(&stop)? });
        }
        Ok(Narration { caption: text(slide, "caption", Narration::CAPTION_CHARS)?, text: optional_text(slide)?, stops })
    }
}
