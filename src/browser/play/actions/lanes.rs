//! Actions that open, change and leave the lanes, in which runs are shown side by side.

use super::changes::start_changed;
use super::planning::{defer, plan_run};
use super::run::intervene_together;
use super::screens::{resume_playback, show_run, show_run_on, visit_with};
use crate::browser::navigation::actions::{close_overlay, report_error};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::save_to_history;
use crate::browser::navigation::state::Screen;
use crate::browser::platform::address;
use crate::browser::platform::context::AppContext;
use crate::browser::play::playback::Playback;
use consensus_presentation::lanes::{Comparison, SetupChoice};
use consensus_presentation::player::Player;
use consensus_presentation::player::lanes::Toggle;
use consensus_simulation::scenario::Recording;
use consensus_simulation::scenario::side_by_side::SideBySide;

/// Opens lanes in the playground, without changing the history.
pub(crate) fn open_lanes(cx: &AppContext, recording: Recording) -> Result<(), ActionError> {
    Playback::of(cx).change(|player| player.open(recording))?;
    show_run_on(cx, Screen::Run);
    if !address::embedded() {
        resume_playback(cx);
    }
    Ok(())
}

/// Shows the visitor's faults side by side, or else the comparison's example.
pub(crate) fn compare(cx: &AppContext, comparison: Comparison) {
    if let Some(planning) = plan_run(cx, move |player| player.open(comparison.of(player.recording()))) {
        return defer(cx, planning, move |cx| compare(cx, comparison));
    }
    let recording = comparison.of(Playback::of(cx).query(Player::recording));
    report_error(cx, visit_with(cx, || open_lanes(cx, recording)));
    resume_playback(cx);
}

/// Applies a choice from the menus to the lanes, or else starts a single run with it.
pub(crate) fn choose(cx: &AppContext, choice: SetupChoice) {
    match Playback::of(cx).query(|player| choice.applied_to_lanes(player.side_by_side()?)) {
        None => start_changed(cx, move |scenario| choice.applied_to(scenario)),
        Some(changed) => {
            close_overlay(cx);
            Playback::of(cx).change(Player::rewind_lanes);
            change_lanes(cx, |lanes| *lanes = changed);
            resume_playback(cx);
        }
    }
}

/// Changes the lanes at the displayed time.
pub(crate) fn change_lanes(cx: &AppContext, change: impl FnOnce(&mut SideBySide)) {
    let Some(mut setup) = Playback::of(cx).query(|player| player.side_by_side().cloned()) else { return };
    change(&mut setup);
    set_lanes(cx, setup);
}

fn set_lanes(cx: &AppContext, setup: SideBySide) {
    let copy = setup.clone();
    if let Some(planning) = plan_run(cx, move |player| player.change_lanes(|lanes| *lanes = copy.clone())) {
        return defer(cx, planning, move |cx| set_lanes(cx, setup.clone()));
    }
    report_error(cx, Playback::of(cx).change(|player| player.change_lanes(|lanes| *lanes = setup)));
    Playback::of(cx).publish();
    save_to_history(cx);
}

/// Makes menus and actions refer to the nodes of this lane.
pub(crate) fn activate_lane(cx: &AppContext, index: usize) {
    let playback = Playback::of(cx);
    if playback.query(Player::active_lane) != Some(index) {
        playback.change(|player| player.activate_lane(index));
        playback.publish();
    }
}

/// Adds or repairs a fault in every lane, and plays on.
pub(crate) fn toggle_fault(cx: &AppContext, toggle: &Toggle) {
    activate_lane(cx, toggle.lane);
    intervene_together(cx, &toggle.actions);
    resume_playback(cx);
}

/// Replaces the lanes by one of them. The back button returns to the lanes.
pub(crate) fn open_alone(cx: &AppContext, index: usize) {
    let open = || {
        Playback::of(cx).change(|player| player.open_alone(index))?;
        show_run(cx);
        Ok(())
    };
    report_error(cx, visit_with(cx, open));
}
