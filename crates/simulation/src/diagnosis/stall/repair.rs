//! A change that has made a copy of a run commit, in the form in which a user can apply it.

use super::faults::{Fault, set_all};
use super::trial::horizon_us;
use crate::replay::{FaultReplay, FaultSchedule};
use crate::scenario::{Action, Scenario, Step};
use crate::simulation::World;
use crate::sorting::CompactSort;
use consensus_protocols::protocol::SettingValue;
use std::sync::Arc;

/// The removal of one or more faults. If it has neither actions nor a replay, the user has to edit the scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    pub(super) faults: Vec<Fault>,
    /// The interventions that repair the present run. It is empty if they would not be enough.
    pub actions: Vec<Action>,
    pub replay: Option<Replay>,
}

/// A new run with the same faults at the same times, but with other timeouts or rounds, or without loss.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replay {
    /// The new run, which opens at the time of the experiment.
    pub scenario: Arc<Scenario>,
    /// The settings that it changes.
    pub settings: Vec<(&'static str, SettingValue)>,
}

impl Repair {
    pub(super) fn new(world: &World, faults: Vec<Fault>) -> Repair {
        let actions: Vec<Vec<Action>> = faults.iter().map(|fault| fault.actions(world)).collect();
        let mut actions = if actions.iter().any(Vec::is_empty) { Vec::new() } else { actions.concat() };
        actions.dedup();
        Repair { faults, actions, replay: None }
    }

    /// Returns whether it removes several faults at once.
    pub fn is_combined(&self) -> bool {
        self.faults.len() > 1
    }

    /// Returns the setting that a replay changes, if that is the whole repair.
    pub fn only_setting(&self) -> Option<(&'static str, SettingValue)> {
        match (&self.faults[..], &self.replay.as_ref()?.settings[..]) {
            ([_], [setting]) => Some(*setting),
            _ => None,
        }
    }
}

/// Splits `repairs` into the main ones, and the alternatives after them that change only timeouts.
pub(super) fn split_off_timeouts(repairs: &[Repair]) -> (&[Repair], &[Repair]) {
    let first_alternative = (1..repairs.len()).find(|&index| repairs[index].faults[0].is_timeout());
    repairs.split_at(first_alternative.unwrap_or(repairs.len()))
}

impl Replay {
    /// Returns the replay of `world` without `faults`, or `None` if none is needed or a scenario cannot express it.
    pub(super) fn without(world: &World, faults: &[Fault]) -> Option<Replay> {
        if faults.iter().all(|fault| !fault.actions(world).is_empty()) {
            return None;
        }
        let now = world.now();
        let FaultReplay { mut scenario, .. } = FaultReplay::until(&FaultSchedule::of(world), now, horizon_us(world));
        let mut changed = Vec::new();
        for fault in faults {
            match (fault, fault.actions(world).pop()) {
                (_, Some(Action::Step(verb))) => scenario.script.push(Step { at_us: Some(now), verb, optional: true }),
                (Fault::Loss, _) => scenario.network.loss_ppm = 0,
                (Fault::ShortTimeouts(settings) | Fault::LongRounds(settings), _) => {
                    set_all(&mut scenario, settings);
                    changed.clone_from(settings);
                }
                _ => return None,
            }
        }
        scenario.script.compact_sort_by_key(|step| step.at_us);
        Some(Replay { scenario: Arc::new(scenario.checked().ok()?), settings: changed })
    }
}
