//! Actions that undo the user's changes to a run, or restart it with or without the injected faults.

use super::planning::{change_when_planned, defer, plan, plan_few_events};
use super::screens::{resume_playback, start_with};
use crate::browser::navigation::actions::{notify, report_error, show_error};
use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::context::AppContext;
use crate::browser::play::playback::Playback;
use crate::browser::play::state::PlayState;
use consensus_presentation::network_panel::Turn;
use consensus_presentation::player::{Player, StartError, begin_turn, changes, is_replaying_dial};
use consensus_simulation::scenario::Scenario;
use consensus_views::labels;
use std::rc::Rc;
use std::time::Duration;

/// Undoes the last change to the run.
pub(crate) fn undo_change(cx: &AppContext) {
    // Some changes, such as making a node Byzantine, replace the scenario, so undoing them does too.
    change_when_planned(cx, Player::undo, |cx, ()| show_revision(cx));
}

/// Replaces the run by the replay that `open` begins, and stays on the screen. A long replay continues between frames.
pub(crate) fn replay(cx: &AppContext, open: impl FnOnce(&mut Player) -> Result<(), StartError>) {
    let was_replaying = Playback::of(cx).query(changes::is_replaying);
    if let Err(error) = Playback::of(cx).change(open) {
        return show_error(cx, error);
    }
    if was_replaying {
        // The task of the earlier replay continues this one.
        return;
    }
    if !Playback::of(cx).change(changes::continue_replay) {
        return show_revision(cx);
    }
    yew::platform::spawn_local(continue_replay(cx.clone()));
}

/// Simulates the pending replay between frames. Then shows it and takes the actions that have waited, unless it was dropped.
async fn continue_replay(cx: AppContext) {
    let playback = Playback::of(&cx);
    let mut has_opened = false;
    while let Some(events) = playback.query(changes::replayed_events) {
        cx.update(|play: &mut PlayState| play.replayed_events = Some(events));
        yew::platform::time::sleep(Duration::ZERO).await;
        has_opened = playback.query(changes::is_replaying) && !playback.change(changes::continue_replay);
    }
    let waiting = cx.get::<PlayState>().after_replay.clone();
    cx.update(|play: &mut PlayState| {
        play.replayed_events = None;
        play.after_replay.clear();
    });
    show_revision(&cx);
    if has_opened {
        waiting.iter().for_each(|action| action.emit(()));
    }
}

/// Lets `action` wait if a replay is pending, because it applies to the replayed run. Returns whether it waits.
pub(crate) fn waits_for_replay(cx: &AppContext, action: impl Fn(&AppContext) + 'static) -> bool {
    let is_replaying = Playback::of(cx).query(changes::is_replaying);
    if is_replaying {
        let action = cx.on_with(Rc::new(action), |cx, action| action(cx));
        cx.update(|play: &mut PlayState| play.after_replay.push(action));
    }
    is_replaying
}

pub(crate) fn cancel_replay(cx: &AppContext) {
    Playback::of(cx).change(changes::cancel_replay);
}

/// Goes to before `event`. If that is a crash, takes it out of the run, so that playing on does not repeat it.
pub(crate) fn go_back(cx: &AppContext, event: u32) {
    let report = move |cx: &AppContext, result| match result {
        Ok(true) => show_revision(cx),
        Ok(false) => Playback::of(cx).seek(event),
        Err(error) => show_error(cx, error),
    };
    change_when_planned(cx, move |player| changes::take_back_crash(player, event), report);
}

/// Turns a dial of the Network panel. A new delay shows only as time passes, so it resumes playback.
pub(crate) fn turn_dial(cx: &AppContext, turn: Turn) {
    let supersedes_replay = Playback::of(cx).query(|player| is_replaying_dial(player, turn));
    if !supersedes_replay && waits_for_replay(cx, move |cx| turn_dial(cx, turn)) {
        return;
    }
    replay(cx, |player| begin_turn(player, turn));
    if matches!(turn, Turn::Delay(_)) {
        resume_playback(cx);
    }
}

/// Shows the run that has replaced the earlier one in the player.
pub(crate) fn show_revision(cx: &AppContext) {
    let scenario = Rc::new(Playback::of(cx).scenario());
    cx.update(|play: &mut PlayState| play.scenario = scenario);
    cx.update(|state: &mut ScreenState| {
        state.overlay = None;
        state.notice = None;
    });
}

/// Starts the run again without its faults.
pub(crate) fn start_again(cx: &AppContext) {
    if let Some(planning) = plan_few_events(cx, changes::start_again) {
        return defer(cx, planning, start_again);
    }
    report_error(cx, start_with(cx, changes::start_again));
}

/// Applies `change` to the current scenario and starts the result without faults. Shows a notice if the user's
/// faults cannot be replayed in the new run.
pub(crate) fn start_changed(cx: &AppContext, change: impl FnOnce(&Scenario) -> Scenario + Clone + 'static) {
    let copy = change.clone();
    if waits_for_replay(cx, move |cx| start_changed(cx, copy.clone())) {
        return;
    }
    let copy = change.clone();
    if let Some(planning) = plan_few_events(cx, move |player| changes::start_changed(player, copy.clone())) {
        return defer(cx, planning, move |cx| start_changed(cx, change.clone()));
    }
    let had_changes = Playback::of(cx).query(changes::can_start_again);
    match start_with(cx, |player| changes::start_changed(player, change)) {
        Err(error) => show_error(cx, error),
        Ok(()) if had_changes && !Playback::of(cx).query(changes::can_replay_faults) => {
            notify(cx, labels::WITHOUT_FAULTS.to_owned());
        }
        Ok(()) => {}
    }
}

/// Starts the run again with the faults of the previous one.
pub(crate) fn replay_faults(cx: &AppContext) {
    if let Some(planning) = plan(cx, changes::replay_faults) {
        return defer(cx, planning, replay_faults);
    }
    if let Err(error) = start_with(cx, changes::replay_faults) {
        return show_error(cx, error);
    }
    let playback = Playback::of(cx);
    if let Some(notice) = playback.query(changes::kept_timeout) {
        notify(cx, notice);
    } else if playback.query(changes::unrepeated_faults).is_none() {
        // Otherwise, the list of the missing faults takes the place of this notice.
        notify(cx, labels::FAULTS_STAY.to_owned());
    }
}
