//! Seeks to any event or time of a run, simulating further if necessary. Pages that embed the playground use this to
//! control it and to restore a visitor's state.

use super::{Player, cursor_of};
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::scenario::Recording;
use std::mem::take;

impl Player {
    /// Returns whether `recording` has the current scenario and interventions, regardless of its playback position.
    pub fn has_run_of(&self, recording: &Recording) -> bool {
        self.has_events_of(recording) && self.side_by_side() == recording.side_by_side.as_ref()
    }

    /// Works like [`Player::has_run_of`], but ignores lanes.
    pub(super) fn has_events_of(&self, recording: &Recording) -> bool {
        *self.session.scenario() == recording.scenario && self.session.interventions() == recording.interventions
    }

    /// Restores a saved state of the current run, including the visitor's interventions. The current lesson or
    /// challenge continues, and conditions that are met during the replay count.
    pub fn return_to(&mut self, recording: Recording) -> Result<(), SettingsError> {
        let target_event = cursor_of(&recording);
        let first_event = target_event.min(self.session.world().events());
        let left_at = recording.left_at_us;

        // `open` resets these fields, so keep them aside.
        let task = take(&mut self.task);
        let watch = take(&mut self.watch);
        let slide = take(&mut self.slide);
        let opened = self.open(Recording { cursor: Some(first_event.into()), left_at_us: None, ..recording });
        self.task = task;
        self.watch = watch;
        self.slide = slide;
        opened?;

        self.watch.invalidate();
        while self.watch.is_waiting() && self.session.world().events() < target_event && self.session.step() {
            self.watch.poll(&self.session);
        }
        self.session.seek(target_event.max(self.session.world().events()));
        self.shown = left_at.unwrap_or(0).max(self.session.world().now()) as f64;
        Ok(())
    }

    /// Goes to the moment after `event` events, or to the end of the run if that is earlier.
    pub fn jump_to_event(&mut self, event: u32) {
        self.navigate(|session| session.seek(event));
        self.synchronize_lanes();
    }

    /// Goes to the time `at`, µs, or to the end of the run if that is earlier.
    pub fn jump_to_time(&mut self, at: u64) {
        if self.lanes.is_some() {
            return self.show_lanes_at(at);
        }
        let has_next_event = self.navigate(|session| {
            session.seek_time(at);
            session.advance(at);
            // Under a manual scheduler, an event can happen later than predicted, so the last step may have overshot.
            if session.world().now() > at {
                session.back();
            }
            session.next_at().is_some()
        });
        if has_next_event {
            self.shown = self.shown.max(at as f64);
        }
    }
}
