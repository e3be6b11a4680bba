//! The names under which renamed methods were released.

use crate::beats::Beat;
use crate::player::Player;
use consensus_engine::learning::Challenge;
use std::rc::Rc;

impl Player {
    /// The former name of [`Self::set_challenge`].
    pub fn obey(&mut self, challenge: Rc<Challenge>) {
        self.set_challenge(challenge);
    }

    /// The former name of [`Self::set_temporary_speed`].
    pub fn borrow_speed(&mut self, index: usize) {
        self.set_temporary_speed(index);
    }

    /// The former name of [`Self::skip_until_conditions_hold`].
    pub fn hurry(&mut self) {
        self.skip_until_conditions_hold();
    }

    /// The former name of [`Self::narrated_beats`].
    pub fn told(&self) -> &[Beat] {
        self.narrated_beats()
    }
}
