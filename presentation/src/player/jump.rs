//! Moves the cursor to any place in the run, computed or not, for a page that embeds the playground.

use super::Player;

impl Player {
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
