//! The playback state that the player passes to the views: the displayed time, the speed, and whether it is paused.

use super::goal::RunUntil;

/// The state of playback in one frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PlaybackStatus {
    /// The simulated time that the page displays, in µs. It is at or after the time of the last event.
    pub(crate) shown: u64,
    /// Whether the run is playing.
    pub(crate) playing: bool,
    /// Simulated seconds per real second.
    pub(crate) speed: f64,
    /// Whether playback is fast-forwarding because no in-flight message carries new information.
    pub(crate) quiet: bool,
    /// The most recent "run until" request and its outcome.
    pub(crate) run_until: Option<RunUntil>,
}

impl PlaybackStatus {
    /// Returns the status of a paused run.
    pub fn paused(shown: u64) -> PlaybackStatus {
        PlaybackStatus { shown, playing: false, speed: 1.0, quiet: false, run_until: None }
    }
}
