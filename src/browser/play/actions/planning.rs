//! Defers an action until the FLP scheduler has planned the events that it needs.
//!
//! An action that may simulate many events first calls [`plan_run`] with a dry run of itself. If that returns work
//! to do, the action passes it to [`defer`], and is called again when the work is done.

use crate::browser::navigation::actions::close_overlay;
use crate::browser::navigation::state::{Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::playback::Playback;
use crate::browser::play::state::{DeferredAction, PlayState};
use consensus_presentation::player::{Planning, Player};
use consensus_simulation::scenario::{Scenario, Scheduler, json, link, program};
use std::rc::Rc;
use std::time::Duration;

const POLL_INTERVAL: Duration = Duration::from_millis(20);
const CANCELLED: &str = "You have cancelled the opening of this run. Reload the page to try again.";

/// Returns the planning that `dry_run` needs in the current run, if any. `dry_run` gets a copy of the player.
pub(crate) fn plan_run<T>(cx: &AppContext, dry_run: impl Fn(&mut Player) -> T + 'static) -> Option<Planning> {
    plan_for(cx, &Playback::of(cx).scenario(), dry_run)
}

/// Works like [`plan_run`], for an operation that opens a run of `scenario`.
pub(crate) fn plan_for<T>(
    cx: &AppContext,
    scenario: &Scenario,
    dry_run: impl Fn(&mut Player) -> T + 'static,
) -> Option<Planning> {
    if scenario.network.scheduler != Scheduler::Adversary {
        return None;
    }
    let player = Playback::of(cx).query(Player::snapshot);
    Planning::start(dom::now, move || drop(dry_run(&mut player.snapshot())))
}

/// Returns the planning that is needed to open a link or a scenario file, and then to call `dry_run`.
pub(crate) fn plan_link(cx: &AppContext, text: &str, dry_run: impl Fn(&mut Player) + 'static) -> Option<Planning> {
    // A program must not run before the user has agreed.
    if program::peek(text).is_some() {
        return None;
    }
    if json::resembles(text) {
        let scenario = Scenario::try_from_json(text).ok()?;
        return plan_for(cx, &scenario.clone(), move |player| player.start(&scenario).map(|()| dry_run(player)));
    }
    let (recording, _) = link::decode(text).ok()?;
    plan_for(cx, &recording.scenario.clone(), move |player| player.open(recording.clone()).map(|()| dry_run(player)))
}

/// Pauses the run, shows the progress of `planning`, and then calls `action`. The action is dropped if the user
/// cancels it, plays or moves the run, or opens another screen.
pub(crate) fn defer(cx: &AppContext, planning: Planning, action: impl Fn(&AppContext) + 'static) {
    Playback::of(cx).pause();
    Playback::of(cx).publish();
    let resume = cx.on_with(Rc::new(action), |cx, action| {
        cx.update(|play: &mut PlayState| play.deferred = None);
        action(cx);
    });
    close_overlay(cx);
    cx.update(|play: &mut PlayState| play.deferred = Some(DeferredAction { job: planning.into(), resume }));
}

/// Applies `change` to the player as soon as its events are planned, and passes the result to `then`.
pub(crate) fn change_when_planned<T>(
    cx: &AppContext,
    change: impl Fn(&mut Player) -> T + Clone + 'static,
    then: impl Fn(&AppContext, T) + 'static,
) {
    let planning = plan_run(cx, change.clone());
    let action = move |cx: &AppContext| then(cx, Playback::of(cx).change(&change));
    match planning {
        Some(planning) => defer(cx, planning, action),
        None => action(cx),
    }
}

pub(crate) fn cancel_planning(cx: &AppContext) {
    cx.update(|play: &mut PlayState| play.deferred = None);
    cx.update(|state: &mut ScreenState| {
        if let Screen::Loading(_, error) = &mut state.screen {
            *error = Some(CANCELLED.to_owned());
        }
    });
}

/// Waits for the deferred action, if there is one. Returns false if it was dropped.
pub(crate) async fn finish_planning(cx: &AppContext) -> bool {
    let Some(deferred) = cx.get::<PlayState>().deferred.clone() else { return true };
    while cx.get::<PlayState>().deferred.as_ref().is_some_and(|current| current.job == deferred.job) {
        yew::platform::time::sleep(POLL_INTERVAL).await;
    }
    deferred.job.is_done()
}
