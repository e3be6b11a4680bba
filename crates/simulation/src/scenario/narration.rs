//! What an author says about a run, on a slide or in a shared story: its texts, and the points at which playback pauses.

use serde::{Deserialize, Serialize};

/// The texts of a slide or a story, and the points at which its playback pauses.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Narration {
    /// The heading.
    pub caption: String,
    /// The text at the beginning. It can be empty.
    pub text: String,
    /// The stops after the beginning, in their order. The narration ends with the last one.
    pub stops: Vec<Stop>,
}

/// A point at which playback pauses until the presenter or the reader continues.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    /// The number of events executed before the pause.
    pub event: u32,
    /// Which beat (narrated step) to show if several end at this event, counted from 1, or [`Stop::EXACT`].
    pub beat: u8,
    /// The text that replaces the generated explanation. If it is empty, the generated one is shown.
    pub text: String,
}

impl Stop {
    /// The `beat` of a stop that stays at its event, even if no beat ends there. Any other moves on to the end of a beat.
    pub const EXACT: u8 = 0;
}

impl Narration {
    /// The maximum length of a slide's caption, in characters.
    pub const CAPTION_CHARS: usize = 80;
    /// The maximum length of the text of a slide or its stop, in characters.
    pub const TEXT_CHARS: usize = 240;
}

/// The narration that a link carries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharedStory {
    /// The number of events before the story begins.
    pub beginning: u32,
    /// The author's texts and stops.
    pub narration: Narration,
}
