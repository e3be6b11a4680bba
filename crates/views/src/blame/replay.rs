//! Replays a run with some suspected causes of its violation removed, to test whether they are responsible.
//!
//! A broken assumption is removed by undoing everything that can break it. For reliable links, for example, the loss
//! rate becomes 0, and all partitions, cuts and dropped messages are deleted. The `forbids_*` predicates say which
//! kinds of fault an assumption rules out.

use super::Culprit;
use consensus_engine::session::Session;
use consensus_protocols::protocol::SettingValue;
use consensus_protocols::protocol::liars::{LIARS, is_byzantine_setting};
use consensus_simulation::properties::Assumption::{self, *};
use consensus_simulation::scenario::{Action, Disk, Model, Network, Recording, Scenario, Scheduler, Step, Verb};
use consensus_simulation::simulation::World;

/// The default delay bound Δ when an asynchronous network is replaced by a synchronous one.
const DELTA_US: u64 = 50_000;

/// Returns the recording of a run. Where possible, user actions become script steps, which keep their times when other
/// events change.
pub(super) fn recording(world: &World) -> Recording {
    let interventions = world.interventions().to_vec();
    let recording = Recording { interventions, ..Recording::new(Scenario::clone(world.scenario())) };
    if recording.interventions.is_empty() {
        return recording;
    }
    Session::as_scenario(recording.clone()).map_or(recording, Recording::new)
}

/// Replays the run without the `culprits` and returns the final state, or `None` if the changed scenario is invalid.
pub(super) fn without(original: &Recording, culprits: &[Culprit]) -> Option<World> {
    let mut world = start_without(original, culprits)?;
    while world.step() {}
    Some(world)
}

/// Returns the initial state of the run that [`without`] replays.
pub(super) fn start_without(original: &Recording, culprits: &[Culprit]) -> Option<World> {
    let mut recording = original.clone();
    // The script's assertions describe the original run, and a failed one would end the replay early.
    retain_actions(&mut recording, |action| !matches!(action, Action::Step(Verb::Expect { .. })));
    for culprit in culprits {
        match culprit {
            Culprit::MissingRule(_) => recording.scenario.variant = "correct",
            Culprit::Byzantine(_) => limit_byzantine_nodes(&mut recording.scenario),
            Culprit::Broken(assumption, _) => restore_assumption(&mut recording, *assumption),
            // This cause is determined after the replays, so it never needs to be removed.
            Culprit::Timing(_) => {}
        }
    }
    Session::initial_world(recording).ok()
}

/// Reduces the number of Byzantine nodes to what the protocol tolerates.
fn limit_byzantine_nodes(scenario: &mut Scenario) {
    let tolerated = scenario.protocol.tolerated_byzantine_nodes(scenario.nodes.into()) as u64;
    scenario.settings.retain(|(name, _)| tolerated > 0 || !is_byzantine_setting(name));
    if let Some((_, count)) = scenario.settings.iter_mut().find(|(name, _)| *name == LIARS.name) {
        *count = SettingValue::Integer(tolerated);
    }
}

/// Removes the settings and faults that break `assumption` from a recording.
fn restore_assumption(recording: &mut Recording, assumption: Assumption) {
    let Scenario { protocol, nodes, settings, .. } = &recording.scenario;
    let tolerated_crashes = protocol.faults(usize::from(*nodes), settings).unwrap_or(0);
    restore_settings(&mut recording.scenario, assumption);
    remove_faults(recording, assumption, tolerated_crashes);
}

/// Returns whether the assumption needs the whole synchronous model: that the protocol knows the delay bound Δ
/// (`DeltaIsKnown`), or that each message arrives within its round.
fn requires_synchrony(assumption: Assumption) -> bool {
    matches!(assumption, DeltaIsKnown | WithinItsRound)
}

fn forbids_delays(assumption: Assumption) -> bool {
    requires_synchrony(assumption) || matches!(assumption, DelayWithinDelta | FifoLinks)
}

fn forbids_clock_faults(assumption: Assumption) -> bool {
    requires_synchrony(assumption) || matches!(assumption, PerfectClocks | DriftWithinRho | LeaseClocks)
}

fn forbids_slow_nodes(assumption: Assumption) -> bool {
    requires_synchrony(assumption) || assumption == StepsWithinDelta
}

fn forbids_message_loss(assumption: Assumption) -> bool {
    requires_synchrony(assumption) || assumption == ReliableLinks
}

/// Changes the network, disk and protocol settings so that they satisfy `assumption`.
fn restore_settings(scenario: &mut Scenario, assumption: Assumption) {
    let Scenario { settings, network, disk, .. } = scenario;

    // The asynchronous model has no reliable clocks, so an assumption about clocks needs another model.
    let lacks_clocks = forbids_clock_faults(assumption) && network.model == Model::Asynchronous;
    if requires_synchrony(assumption) || lacks_clocks {
        let delta_us = if network.delta_us > 0 { network.delta_us } else { DELTA_US.max(network.min_us) };
        let defaults = Network::asynchronous(network.min_us, Scheduler::Random);
        *network = Network { model: Model::Synchronous, delta_us, links: network.links, ..defaults };
    }

    match assumption {
        // Reset the protocol's timing settings to their defaults.
        WithinItsRound => settings.retain(|(name, _)| !name.ends_with("_ms") || is_byzantine_setting(name)),
        ReliableLinks => network.loss_ppm = 0,
        _ if forbids_delays(assumption) => network.scheduler = Scheduler::Random,
        _ if forbids_clock_faults(assumption) => network.drift_ppm = 0,
        _ => {}
    }
    if forbids_slow_nodes(assumption) && disk.max_us > network.delta_us {
        *disk = Disk::default();
    }
}

/// Removes the script steps and user actions that break `assumption`.
fn remove_faults(recording: &mut Recording, assumption: Assumption, tolerated_crashes: usize) {
    let mut crashes = 0;
    let has_timed_timers = recording.scenario.network.scheduler == Scheduler::Random;
    retain_actions(recording, |action| match action {
        Action::Step(Verb::Restart { disk_lost, .. }) => {
            if assumption == StableStorage {
                *disk_lost = false;
            }
            assumption != CrashStop
        }
        Action::Step(Verb::Crash { .. }) if assumption == AtMostF => {
            crashes += 1;
            crashes <= tolerated_crashes
        }
        Action::Step(Verb::Partition { .. } | Verb::Cut { .. } | Verb::Drop { .. }) | Action::DropMessage { .. } => {
            !forbids_message_loss(assumption)
        }
        Action::Step(Verb::Delay { .. } | Verb::Slow { .. } | Verb::SlowLink { .. } | Verb::Destabilize(_))
        | Action::Step(Verb::Suspend | Verb::HandBack)
        | Action::DelayMessage { .. }
        | Action::HoldMessage { .. }
        | Action::TakeOver { .. } => !forbids_delays(assumption),
        Action::Step(Verb::Pause { .. }) => !forbids_slow_nodes(assumption),
        Action::Step(Verb::Fire { .. }) if has_timed_timers => !forbids_clock_faults(assumption),
        Action::Step(Verb::Skew { .. }) => !forbids_clock_faults(assumption),
        _ => true,
    });
}

/// Retains the script steps and user actions for which `keep`, which may modify them, returns `true`. The steps become
/// optional, so that the run continues if one is no longer possible.
fn retain_actions(recording: &mut Recording, mut keep: impl FnMut(&mut Action) -> bool) {
    let mut removed_step_time = None;
    for Step { at_us, verb, .. } in std::mem::take(&mut recording.scenario.script) {
        // A step without a time runs right after its predecessor, so it inherits the time of a removed one.
        let at_us = at_us.or(removed_step_time);
        let mut action = Action::Step(verb);
        let is_kept = keep(&mut action);
        if is_kept && let Action::Step(verb) = action {
            recording.scenario.script.push(Step { at_us, verb, optional: true });
            removed_step_time = None;
        } else {
            removed_step_time = at_us;
        }
    }
    recording.interventions.retain_mut(|intervention| keep(&mut intervention.action));
}
