//! Moves the cursor through the run.

use super::Player;
use crate::state::flights;
use consensus_engine::session::Session;

/// The number of events within which the next mark must lie.
const MARK_EVENTS: u32 = 20_000;
/// The time before the first event at which a run begins to play, µs.
const LEAD_US: u64 = 2_000;

impl Player {
    /// Shows messages in flight at their position at `at`, µs, not at that of the last event, unless the next event is earlier.
    pub(super) fn show_at(&mut self, at: u64) {
        if self.session.next_at().is_none_or(|next| at < next) {
            self.shown = self.shown.max(at as f64);
        }
    }

    /// Ends the story that is being told, and returns the session. Every move of the cursor that is not a beat goes through here.
    pub(super) fn leave_story(&mut self) -> &mut Session {
        self.telling = None;
        &mut self.session
    }

    /// Pauses the run and moves the cursor.
    pub(super) fn navigate<T>(&mut self, navigate: impl FnOnce(&mut Session) -> T) -> T {
        (self.playing, self.run_until) = (false, None);
        let result = navigate(self.leave_story());
        self.look_again();
        self.shown = self.session.world().now() as f64;
        result
    }

    /// Goes to the next event, if there is one.
    pub fn step(&mut self) {
        self.navigate(|session| session.next_at().is_some() && session.step());
    }

    /// Goes back to the previous event, if there is one.
    pub fn back(&mut self) {
        self.navigate(Session::back);
    }

    /// Goes to the moment after `event` events.
    pub fn seek(&mut self, event: u32) {
        self.navigate(|session| session.seek(event.min(session.head().events())));
    }

    /// Goes to a time within the computed part of the run, µs.
    pub fn seek_time(&mut self, at: u64) {
        self.navigate(|session| session.seek_time(at));
        if at <= self.session.head().now() {
            self.show_at(at);
        }
    }

    /// Goes to the moment at which all nodes have started.
    pub fn home(&mut self) {
        self.navigate(|session| session.seek(u32::from(session.scenario().nodes).min(session.head().events())));
    }

    /// Starts all nodes, and goes to the moment shortly before the next event.
    pub fn rewind(&mut self) {
        let next = self.navigate(|session| {
            session.seek(0);
            session.start_nodes();
            session.next_at()
        });
        self.show_at(next.unwrap_or(0).saturating_sub(LEAD_US));
    }

    /// Goes to the last computed event.
    pub fn end(&mut self) {
        self.navigate(|session| session.seek(session.head().events()));
    }

    /// Goes to the next messages, for those who do not want to see them move.
    #[doc(hidden)]
    pub fn next_messages(&mut self) {
        let at = self.navigate(flights::next);
        self.show_at(at);
    }

    /// Goes to the next mark, which may not be computed yet; returns false if none is near.
    #[doc(hidden)]
    pub fn next_milestone(&mut self) -> bool {
        self.navigate(|session| {
            for _ in 0..MARK_EVENTS {
                let before = session.world().trace().milestones.len();
                if session.next_at().is_none() || !session.step() {
                    return false;
                }
                if session.world().trace().milestones.len() > before {
                    return true;
                }
            }
            false
        })
    }

    /// Goes to the previous mark; returns false if there is none.
    #[doc(hidden)]
    pub fn previous_milestone(&mut self) -> bool {
        self.navigate(Session::previous_milestone)
    }
}
