//! Actions that undo the user's changes to a run, or restart it with or without the injected faults.

use super::run::Actions;
use consensus_engine::scenario::Scenario;
use consensus_presentation::internal::changes;
use consensus_presentation::labels;
use consensus_presentation::player::Player;
use std::rc::Rc;

impl Actions {
    /// Undoes the last change to the run.
    pub fn undo(&self) {
        self.playback.change(Player::undo);
        // Some changes, such as making a node Byzantine, replace the scenario, so undoing them does too.
        let scenario = Rc::new(self.playback.scenario());
        self.update(|state| {
            state.scenario = scenario;
            state.overlay = None;
            state.notice = None;
        });
    }

    /// Starts the run again without its faults.
    pub fn start_again(&self) {
        if let Some(planning) = self.plan(changes::start_again) {
            return self.defer(planning, Actions::start_again);
        }
        self.report_error(self.start_with(changes::start_again));
    }

    /// Applies `change` to the current scenario and starts the result without faults. Shows a notice if the user's
    /// faults cannot be replayed in the new run.
    pub fn start_changed(&self, change: impl FnOnce(&Scenario) -> Scenario + Clone + 'static) {
        let copy = change.clone();
        if let Some(planning) = self.plan(move |player| changes::start_changed(player, copy.clone())) {
            return self.defer(planning, move |actions| actions.start_changed(change.clone()));
        }
        let had_changes = self.playback.query(changes::can_start_again);
        match self.start_with(|player| changes::start_changed(player, change)) {
            Err(error) => self.show_error(error),
            Ok(()) if had_changes && !self.playback.query(changes::can_replay_faults) => {
                self.notify(labels::WITHOUT_FAULTS.to_owned());
            }
            Ok(()) => {}
        }
    }

    /// Starts the run again with the faults of the previous one.
    pub fn replay_faults(&self) {
        if let Some(planning) = self.plan(changes::replay_faults) {
            return self.defer(planning, Actions::replay_faults);
        }
        match self.start_with(changes::replay_faults) {
            Ok(()) => self.notify(labels::FAULTS_STAY.to_owned()),
            Err(error) => self.show_error(error),
        }
    }
}
