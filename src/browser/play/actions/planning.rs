//! Defers an action until the FLP scheduler has planned the events that it needs.
//!
//! An action that may simulate many events first calls [`Actions::plan`] with a dry run of itself. If that returns work
//! to do, the action passes it to [`Actions::defer`], and is called again when the work is done.

use super::run::Actions;
use crate::browser::navigation::state::{DeferredAction, Screen};
use crate::browser::platform::dom;
use consensus_engine::scenario::{Scenario, Scheduler, json, link, program};
use consensus_presentation::player::Player;
use consensus_presentation::player::internal::Planning;
use std::time::Duration;
use yew::Callback;

const POLL_INTERVAL: Duration = Duration::from_millis(20);
const CANCELLED: &str = "You have cancelled the opening of this run. Reload the page to try again.";

impl Actions {
    /// Returns the planning that `dry_run` needs in the current run, if any. `dry_run` gets a copy of the player.
    pub fn plan<T>(&self, dry_run: impl Fn(&mut Player) -> T + 'static) -> Option<Planning> {
        self.plan_for(&self.playback.scenario(), dry_run)
    }

    /// Works like [`Actions::plan`], for an operation that opens a run of `scenario`.
    pub fn plan_for<T>(&self, scenario: &Scenario, dry_run: impl Fn(&mut Player) -> T + 'static) -> Option<Planning> {
        if scenario.network.scheduler != Scheduler::Adversary {
            return None;
        }
        let player = self.playback.query(Player::snapshot);
        Planning::start(dom::now, move || drop(dry_run(&mut player.snapshot())))
    }

    /// Returns the planning that is needed to open a link or a scenario file, and then to call `dry_run`.
    pub fn plan_link(&self, text: &str, dry_run: impl Fn(&mut Player) + 'static) -> Option<Planning> {
        // A program must not run before the user has agreed.
        if program::peek(text).is_some() {
            return None;
        }
        if json::resembles(text) {
            let scenario = Scenario::try_from_json(text).ok()?;
            return self
                .plan_for(&scenario.clone(), move |player| player.try_start(&scenario).map(|()| dry_run(player)));
        }
        let (recording, _) = link::try_decode(text).ok()?;
        self.plan_for(&recording.scenario.clone(), move |player| {
            player.try_open(recording.clone()).map(|()| dry_run(player))
        })
    }

    /// Pauses the run, shows the progress of `planning`, and then calls `action`. The action is dropped if the user
    /// cancels it, plays or moves the run, or opens another screen.
    pub fn defer(&self, planning: Planning, action: impl Fn(&Actions) + 'static) {
        self.playback.pause();
        self.playback.publish();
        let actions = self.clone();
        let resume = Callback::from(move |()| {
            actions.update(|state| state.deferred = None);
            action(&actions);
        });
        self.update(|state| {
            state.overlay = None;
            state.deferred = Some(DeferredAction { job: planning.into(), resume });
        });
    }

    /// Applies `change` to the player as soon as its events are planned, and passes the result to `then`.
    pub fn change_when_planned<T>(
        &self,
        change: impl Fn(&mut Player) -> T + Clone + 'static,
        then: impl Fn(&Actions, T) + 'static,
    ) {
        let planning = self.plan(change.clone());
        let action = move |actions: &Actions| then(actions, actions.playback.change(&change));
        match planning {
            Some(planning) => self.defer(planning, action),
            None => action(self),
        }
    }

    pub fn cancel_planning(&self) {
        self.update(|state| {
            state.deferred = None;
            if let Screen::Loading(_, error) = &mut state.screen {
                *error = Some(CANCELLED.to_owned());
            }
        });
    }

    /// Waits for the deferred action, if there is one. Returns false if it was dropped.
    pub async fn finish_planning(&self) -> bool {
        let Some(deferred) = self.state().deferred.clone() else { return true };
        while self.state().deferred.as_ref().is_some_and(|current| current.job == deferred.job) {
            yew::platform::time::sleep(POLL_INTERVAL).await;
        }
        deferred.job.is_done()
    }
}
