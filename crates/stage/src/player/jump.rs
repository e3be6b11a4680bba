//! Moves the cursor to any place in the run, computed or not, for a page that embeds the playground.

use super::Player;
use consensus_engine::scenario::Recording;
use std::mem::take;

impl Player {
    /// Returns whether a recording is one of the present run, at whatever moment.
    pub fn has_run_of(&self, recording: &Recording) -> bool {
        *self.session.scenario() == recording.scenario && self.session.interventions() == recording.interventions
    }

    /// Goes to where a visitor has left the present run, or a run that they have made of it. The present task goes on, and
    /// what it waits for counts if it has held on the way. An error is one sentence.
    pub fn return_to(&mut self, recording: Recording) -> Result<(), String> {
        let (here, left_at) = (u64::from(self.session.world().events()), recording.left_at_us);
        let there = recording.cursor.unwrap_or(u64::MAX);
        let (task, watch, slide) = (take(&mut self.task), take(&mut self.watch), take(&mut self.slide));
        let opened = self.open(Recording { cursor: Some(here.min(there)), left_at_us: None, ..recording });
        (self.task, self.watch, self.slide) = (task, watch, slide);
        opened?;
        self.watch.forget();
        while u64::from(self.session.world().events()) < there && self.session.step() {
            self.watch.look(&self.session);
        }
        self.shown = self.session.world().now() as f64;
        self.show_at(left_at.unwrap_or(0));
        Ok(())
    }

    /// Goes to the moment after `event` events, or to the end of the run if that is earlier.
    pub fn jump_to_event(&mut self, event: u32) {
        self.navigate(|session| session.seek(event));
    }

    /// Goes to the time `at`, µs, or to the end of the run if that is earlier.
    pub fn jump_to_time(&mut self, at: u64) {
        let goes_on = self.navigate(|session| {
            session.seek_time(at);
            session.advance(at);
            // Under a manual scheduler, an event can take place later than the earliest possible time.
            if session.world().now() > at {
                session.back();
            }
            session.next_at().is_some()
        });
        if goes_on {
            self.shown = self.shown.max(at as f64);
        }
    }
}
