//! Defers an action until the events that it needs have been simulated between frames.
//!
//! An action that may simulate many events first calls [`plan_run`] with a dry run of itself. If that returns work
//! to do, the action passes it to [`defer`], and is called again when the work is done.

use crate::browser::navigation::actions::close_overlay;
use crate::browser::navigation::state::{Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::planning::PlanningJob;
use crate::browser::play::playback::Playback;
use crate::browser::play::state::{DeferredAction, PlayState};
use consensus_presentation::player::{Planning, Player};
use consensus_simulation::scenario::{Scenario, Scheduler, json, link, program};
use std::rc::Rc;
use std::time::Duration;

const POLL_INTERVAL: Duration = Duration::from_millis(20);
const CANCELLED: &str = "You have cancelled the opening of this run. Reload the page to try again.";

/// Returns the planning that `dry_run` needs, if any. `dry_run` gets a copy of the player.
pub(crate) fn plan<T>(cx: &AppContext, dry_run: impl Fn(&mut Player) -> T + 'static) -> Option<Planning> {
    let player = Playback::of(cx).snapshot();
    Planning::start(dom::now, move || drop(dry_run(&mut player.snapshot())))
}

/// Returns the planning for an operation on the events of the current run. A short run needs no dry run.
pub(crate) fn plan_run<T>(cx: &AppContext, dry_run: impl Fn(&mut Player) -> T + 'static) -> Option<Planning> {
    if Playback::of(cx).query(Player::is_slow_to_replay) { plan(cx, dry_run) } else { None }
}

/// Returns the planning for an operation that simulates few events, which are slow only under the FLP scheduler.
pub(crate) fn plan_few_events<T>(cx: &AppContext, dry_run: impl Fn(&mut Player) -> T + 'static) -> Option<Planning> {
    let scheduler = Playback::of(cx).read(|session, _| session.scenario().network.scheduler);
    if scheduler == Scheduler::Adversary { plan(cx, dry_run) } else { None }
}

/// Returns the planning for an operation that starts a run of `scenario`.
pub(crate) fn plan_for<T>(
    cx: &AppContext,
    scenario: &Scenario,
    dry_run: impl Fn(&mut Player) -> T + 'static,
) -> Option<Planning> {
    let is_slow = scenario.network.scheduler == Scheduler::Adversary || scenario.opens_at_us.is_some();
    if is_slow { plan(cx, dry_run) } else { None }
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
    plan(cx, move |player| player.open(recording.clone()).map(|()| dry_run(player)))
}

/// Pauses the run, shows the progress of `planning`, and then calls `action`. The action is dropped if the user
/// cancels it, plays or moves the run, or opens another screen.
pub(crate) fn defer(cx: &AppContext, planning: Planning, action: impl Fn(&AppContext) + 'static) {
    Playback::of(cx).pause();
    Playback::of(cx).publish();
    let job = PlanningJob::from(planning);
    // The action finds the results of the job only while the job exists.
    let resume = cx.on_with((Rc::new(action), job.clone()), |cx, (action, _job)| {
        cx.update(|play: &mut PlayState| play.deferred = None);
        action(cx);
    });
    close_overlay(cx);
    cx.update(|play: &mut PlayState| play.deferred = Some(DeferredAction { job, resume }));
}

/// Applies `change` to the player as soon as its events are planned, and passes the result to `then`.
pub(crate) fn change_when_planned<T>(
    cx: &AppContext,
    change: impl Fn(&mut Player) -> T + Clone + 'static,
    then: impl Fn(&AppContext, T) + 'static,
) {
    let planning = plan(cx, change.clone());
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
