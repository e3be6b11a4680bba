//! Moves the player's cursor, its position in the run: by single events, to a given time, or between milestones such as
//! elections and faults. Every move pauses playback.

use super::Player;
use consensus_engine::session::Session;

/// How long before the first event playback starts after a rewind, µs.
const LEAD_IN_US: u64 = 2_000;

impl Player {
    /// Advances the displayed time to `at` (µs), which moves the messages in flight, unless an event is due by then.
    pub(super) fn show_at(&mut self, at: u64) {
        if self.session.next_at().is_none_or(|next| at < next) {
            self.shown = self.shown.max(at as f64);
        }
    }

    /// Ends the step-by-step narration, and returns the session. Any move that is not a narrated step must call this.
    pub(super) fn end_narration(&mut self) -> &mut Session {
        self.narrator = None;
        &mut self.session
    }

    /// Pauses, calls `move_cursor`, and updates the watched conditions and the displayed time.
    pub(super) fn navigate<T>(&mut self, move_cursor: impl FnOnce(&mut Session) -> T) -> T {
        self.playing = false;
        self.run_until = None;
        let result = move_cursor(self.end_narration());
        self.reevaluate_conditions();
        self.shown = self.session.world().now() as f64;
        result
    }

    /// Goes to the next event, if there is one.
    pub fn step(&mut self) {
        if self.lanes.is_some() {
            return self.step_in_lanes();
        }
        self.navigate(|session| session.next_at().is_some() && session.step());
    }

    /// Goes back to the previous event, if there is one.
    pub fn back(&mut self) {
        if self.lanes.is_some() {
            return self.step_back_in_lanes();
        }
        self.navigate(Session::back);
    }

    /// Goes to the moment after `event` events.
    pub fn seek(&mut self, event: u32) {
        self.navigate(|session| session.seek(event.min(session.head().events())));
    }

    /// Goes to a time within the computed part of the run, µs.
    pub fn seek_time(&mut self, at: u64) {
        if self.lanes.is_some() {
            return self.show_lanes_at(at);
        }
        self.navigate(|session| session.seek_time(at));
        if at <= self.session.head().now() {
            self.show_at(at);
        }
    }

    /// Goes to the moment at which all nodes have started.
    pub fn home(&mut self) {
        if self.lanes.is_some() {
            return self.show_lanes_at(0);
        }
        self.navigate(|session| session.seek(u32::from(session.scenario().nodes).min(session.head().events())));
    }

    /// Starts all nodes, and goes to the moment shortly before the next event.
    pub fn rewind(&mut self) {
        let next = self.navigate(|session| {
            session.seek(0);
            session.start_nodes();
            session.next_at()
        });
        self.show_at(next.unwrap_or(0).saturating_sub(LEAD_IN_US));
    }

    /// Goes to the last computed event.
    pub fn end(&mut self) {
        if self.lanes.is_some() {
            let head_us = self.head_of_lanes();
            return self.show_lanes_at(head_us);
        }
        self.navigate(|session| session.seek(session.head().events()));
    }
}
