//! How the run is being played.

use super::goal::RunUntil;

/// How the run is being played.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PlaybackStatus {
    /// The moment that the page shows, µs. It lies at or after the last event.
    pub shown: u64,
    /// Whether the run is playing.
    pub playing: bool,
    /// Virtual seconds per second.
    pub speed: f64,
    /// Whether time passes faster because nothing is on its way that a visitor wants to follow.
    pub quiet: bool,
    /// The last goal, and whether the run has reached it.
    pub run_until: Option<RunUntil>,
}

impl PlaybackStatus {
    /// Returns the status of a paused run.
    pub fn paused(shown: u64) -> PlaybackStatus {
        PlaybackStatus { shown, playing: false, speed: 1.0, quiet: false, run_until: None }
    }
}
