//! Actions for *positions*: cluster states that the user types, such as the logs from an exam question.

use crate::browser::navigation::actions::report_error;
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::address;
use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::screens::{Autoplay, start_scenario};
use crate::browser::play::playback::Playback;
use crate::route::{Page, Route};
use consensus_presentation::player::Player;
use consensus_simulation::scenario::Scenario;

/// Opens the position editor with `text`. The back button returns to the current screen.
pub(crate) fn edit_position(cx: &AppContext, text: String) {
    navigate(cx, Page::position(text));
}

/// Opens a run that demonstrates the answer to a position, and shows any error as a notice. An iframe that is tied
/// to one embedded item opens the run in a new tab.
pub(crate) fn open_evidence(cx: &AppContext, scenario_json: &str, autoplay: Autoplay) {
    report_error(cx, try_open_evidence(cx, scenario_json, autoplay));
}

fn try_open_evidence(cx: &AppContext, scenario_json: &str, autoplay: Autoplay) -> Result<(), ActionError> {
    let scenario = Scenario::try_from_json(scenario_json)?;
    if cx.get::<ScreenState>().item.is_some() {
        // Load the run only to get its link.
        Playback::of(cx).change(|player| player.start(&scenario))?;
        Playback::of(cx).pause();
        let link = Playback::of(cx).query(Player::link)?;
        address::open_tab(&Route::of_link(&link));
        return Ok(());
    }
    start_scenario(cx, scenario)?;
    if autoplay == Autoplay::Off {
        Playback::of(cx).pause();
    }
    Ok(())
}
