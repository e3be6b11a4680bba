//! Actions for *positions*: cluster states that the user types, such as the logs from an exam question.

use crate::browser::navigation::error::ActionError;
use crate::browser::platform::address;
use crate::browser::play::actions::run::{Actions, Autoplay};
use crate::route::{Page, Route};
use consensus_engine::scenario::Scenario;
use consensus_presentation::player::Player;

impl Actions {
    /// Opens the position editor with `text`. The back button returns to the current screen.
    pub fn edit_position(&self, text: String) {
        self.navigate(Page::position(text));
    }

    /// Opens a run that demonstrates the answer to a position, and shows any error as a notice. An iframe that is tied
    /// to one embedded item opens the run in a new tab.
    pub fn open_evidence(&self, scenario_json: &str, autoplay: Autoplay) {
        self.report_error(self.try_open_evidence(scenario_json, autoplay));
    }

    pub fn try_open_evidence(&self, scenario_json: &str, autoplay: Autoplay) -> Result<(), ActionError> {
        let scenario = Scenario::try_from_json(scenario_json)?;
        if self.has_embedded_item() {
            // Load the run only to get its link.
            self.playback.change(|player| player.try_start(&scenario))?;
            self.playback.pause();
            let link = self.playback.query(Player::try_link)?;
            address::open_tab(&Route::of_link(&link));
            return Ok(());
        }
        self.start(scenario)?;
        if autoplay == Autoplay::Off {
            self.playback.pause();
        }
        Ok(())
    }
}
