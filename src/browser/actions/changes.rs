//! Undoing the visitor's changes, and starting a run without them.

use super::Actions;
use consensus_engine::scenario::Scenario;
use consensus_presentation::internal::changes;
use consensus_presentation::labels;
use consensus_presentation::player::Player;
use std::rc::Rc;

impl Actions {
    /// Takes back the last change.
    pub fn undo(&self) {
        self.playback.change(Player::undo);
        // Undoing a revision returns to another scenario.
        let scenario = Rc::new(self.playback.scenario());
        self.update(|state| {
            state.scenario = scenario;
            state.overlay = None;
            state.notice = None;
        });
    }

    /// Starts the run again without its faults.
    pub fn start_again(&self) {
        self.report(self.start_with(changes::start_again));
    }

    /// Starts the run that `change` makes of the present one, without faults.
    pub fn start_changed(&self, change: impl FnOnce(&Scenario) -> Scenario) {
        let had_changes = self.playback.query(changes::can_start_again);
        match self.start_with(|player| changes::start_changed(player, change)) {
            Err(sentence) => self.refuse(sentence),
            Ok(()) if had_changes && !self.playback.query(changes::can_replay_faults) => {
                self.notify(labels::WITHOUT_FAULTS.to_owned());
            }
            Ok(()) => {}
        }
    }

    /// Starts the run again with the faults of the previous one.
    pub fn replay_faults(&self) {
        match self.start_with(changes::replay_faults) {
            Ok(()) => self.notify(labels::FAULTS_STAY.to_owned()),
            Err(sentence) => self.refuse(sentence),
        }
    }
}
