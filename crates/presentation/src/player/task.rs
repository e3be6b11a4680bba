//! Lets a lesson or a challenge control the player: restrict the visitor's interventions (such as crashes), wait for
//! conditions (such as "a leader is elected"), and choose the playback speed.

use super::watch::Watch;
use super::{DEFAULT_SPEED_INDEX, Player, SPEEDS};
use consensus_engine::evaluation::Intervals;
use consensus_engine::learning::Challenge;
use consensus_simulation::scenario::{Action, Condition};
use consensus_views::setup::by_hand::is_played_by_hand;
use std::rc::Rc;

/// The longest real time that a learner should wait for the run to answer a lesson's question, s.
const MAX_ANSWER_WAIT_S: f64 = 12.0;
/// The maximum number of events that [`Player::skip_until_conditions_hold`] executes.
const MAX_SKIPPED_EVENTS: u32 = 100_000;

impl Player {
    /// Marks the current moment as the one at which a lesson asks what happens next.
    pub fn ask(&mut self) {
        self.task.asked_at = Some(self.session.world().events());
    }

    /// Applies a challenge's restrictions on interventions to this run.
    pub fn set_challenge(&mut self, challenge: Rc<Challenge>) {
        self.task.first_move = challenge.first_move();
        self.task.challenge = Some(challenge);
    }

    pub(crate) fn has_challenge(&self) -> bool {
        self.task.challenge.is_some()
    }

    /// Returns whether a lesson or a challenge controls the run.
    pub(super) fn has_task(&self) -> bool {
        !self.watch.is_empty() || self.has_challenge()
    }

    /// Returns whether a lesson has asked a question about this run.
    pub(crate) fn is_asked_about(&self) -> bool {
        self.task.asked_at.is_some()
    }

    /// Returns whether the visitor tells a story by hand. Each action then takes effect at once, without playback.
    pub fn is_story(&self) -> bool {
        !self.has_task() && self.lanes.is_none() && is_played_by_hand(self.session.world())
    }

    /// Returns whether the current challenge, if there is one, allows interventions of this kind.
    pub fn allows(&self, action: &Action) -> bool {
        self.task.challenge.as_ref().is_none_or(|challenge| challenge.allows(action))
    }

    /// Returns why the current challenge rejects an intervention, or `None` if it is allowed.
    pub fn rejection(&self, action: &Action) -> Option<String> {
        let challenge = self.task.challenge.as_ref()?;
        let world = self.session.world();
        if world.events() < self.task.first_move {
            return Some(challenge.too_early());
        }
        challenge.rejection(action, world.interventions())
    }

    /// Watches `conditions`: the view reports which of them have been met, and playback stops when all have.
    pub fn watch(&mut self, conditions: Vec<Condition>) {
        self.watch = Watch::new(conditions);
        self.watch.poll(&self.session);
    }

    /// Returns each watched subcondition that must hold for a duration, with the intervals in which it has held.
    pub fn intervals(&self) -> impl Iterator<Item = (&Condition, Intervals)> {
        self.watch.intervals()
    }

    /// Skips ahead until every watched condition has been met.
    pub fn skip_until_conditions_hold(&mut self) {
        if !self.watch.is_empty() && !self.watch.is_waiting() {
            return self.stop();
        }
        for _ in 0..MAX_SKIPPED_EVENTS {
            if self.session.next_at().is_none() || !self.end_narration().step() || self.observe_event() {
                break;
            }
        }
        self.run_out_clock();
        self.stop();
    }

    /// Selects a temporary speed for a lesson or a challenge. The previous speed returns when another run opens.
    pub fn set_temporary_speed(&mut self, index: usize) {
        self.saved_speed = self.saved_speed.or(Some(self.speed));
        self.set_speed(index);
    }

    /// Selects the lowest speed at which `condition` holds within a few seconds, for the current run only.
    pub fn set_pace(&mut self, condition: &Condition) {
        let now = self.session.world().now();
        let Ok(mut ahead) = self.session.reopened_at(self.session.world().events()) else { return };
        ahead.run_until(condition.clone());
        let seconds = (ahead.world().now() - now) as f64 / 1e6;
        let index = SPEEDS
            .iter()
            .position(|speed| *speed >= SPEEDS[DEFAULT_SPEED_INDEX] && seconds / speed <= MAX_ANSWER_WAIT_S);
        self.set_temporary_speed(index.unwrap_or(SPEEDS.len() - 1));
    }
}
