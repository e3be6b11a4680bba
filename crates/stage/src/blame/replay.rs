//! Replays a run without some of the suspects of its violation.

use super::Culprit;
use consensus_engine::properties::Assumption::{self, *};
use consensus_engine::protocol::SettingValue;
use consensus_engine::protocol::liars::{LIARS, is_about_liars};
use consensus_engine::scenario::{Action, Disk, Model, Network, Recording, Scenario, Scheduler, Step, Verb};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;

/// Δ of the synchronous network that takes the place of an asynchronous one, µs.
const DELTA_US: u64 = 50_000;

/// Returns the recording of a run. Where possible its interventions become steps, which keep their times if other events change.
pub(super) fn recording(world: &World) -> Recording {
    let interventions = world.interventions().to_vec();
    let recording = Recording { interventions, ..Recording::new(Scenario::clone(world.scenario())) };
    if recording.interventions.is_empty() {
        return recording;
    }
    Session::as_scenario(recording.clone()).map_or(recording, Recording::new)
}

/// Returns the end of the run without the `culprits`, or `None` if the protocol refuses that scenario.
pub(super) fn without(original: &Recording, culprits: &[Culprit]) -> Option<World> {
    let mut world = start_without(original, culprits)?;
    while world.step() {}
    Some(world)
}

/// Returns the start of the run that [`without`] plays.
pub(super) fn start_without(original: &Recording, culprits: &[Culprit]) -> Option<World> {
    let mut recording = original.clone();
    retain(&mut recording, |action| !matches!(action, Action::Step(Verb::Expect { .. })));
    for culprit in culprits {
        match culprit {
            Culprit::MissingRule(_) => recording.scenario.variant = "correct",
            Culprit::Liars(_) => limit_liars(&mut recording.scenario),
            Culprit::Broken(assumption, _) => restore(&mut recording, *assumption),
            // It is found after the replays, and is never a suspect.
            Culprit::Timing(_) => {}
        }
    }
    Session::start(recording).ok()
}

/// Leaves as many liars as the protocol tolerates.
fn limit_liars(scenario: &mut Scenario) {
    let tolerated = scenario.protocol.tolerated_liars(scenario.nodes.into()) as u64;
    scenario.settings.retain(|(name, _)| tolerated > 0 || !is_about_liars(name));
    if let Some((_, count)) = scenario.settings.iter_mut().find(|(name, _)| *name == LIARS.name) {
        *count = SettingValue::Integer(tolerated);
    }
}

/// Changes a recording so that it keeps an assumption.
fn restore(recording: &mut Recording, assumption: Assumption) {
    let Scenario { protocol, nodes, settings, network, disk, .. } = &mut recording.scenario;
    let mut crashes_left = protocol.faults(usize::from(*nodes), settings).unwrap_or(0);
    let is_synchrony = matches!(assumption, DeltaIsTold | WithinItsRound);
    let covers = |part: Assumption| is_synchrony || assumption == part;
    let delays = covers(DelayWithinDelta) || assumption == FifoLinks;
    let clocks = covers(PerfectClocks) || matches!(assumption, DriftWithinRho | LeaseClocks);
    if is_synchrony || clocks && network.model == Model::Asynchronous {
        let delta_us = if network.delta_us > 0 { network.delta_us } else { DELTA_US.max(network.min_us) };
        let plain = Network::asynchronous(network.min_us, Scheduler::Random);
        *network = Network { model: Model::Synchronous, delta_us, links: network.links, ..plain };
    }
    match assumption {
        WithinItsRound => settings.retain(|(name, _)| !name.ends_with("_ms") || is_about_liars(name)),
        ReliableLinks => network.loss_ppm = 0,
        _ if delays => network.scheduler = Scheduler::Random,
        _ if clocks => network.drift_ppm = 0,
        _ => {}
    }
    if covers(StepsWithinDelta) && disk.max_us > network.delta_us {
        *disk = Disk::default();
    }
    retain(recording, |action| match action {
        Action::Step(Verb::Restart { disk_lost, .. }) => {
            *disk_lost &= assumption != StableStorage;
            assumption != CrashStop
        }
        Action::Step(Verb::Crash { .. }) if assumption == AtMostF => {
            let is_tolerated = crashes_left > 0;
            crashes_left -= usize::from(is_tolerated);
            is_tolerated
        }
        Action::Step(Verb::Partition { .. } | Verb::Cut { .. } | Verb::Drop { .. }) | Action::DropMessage { .. } => {
            !covers(ReliableLinks)
        }
        Action::Step(Verb::Delay { .. } | Verb::Slow { .. } | Verb::SlowLink { .. } | Verb::Destabilize(_))
        | Action::DelayMessage { .. }
        | Action::HoldMessage { .. }
        | Action::TakeOver { .. } => !delays,
        Action::Step(Verb::Pause { .. }) => !covers(StepsWithinDelta),
        Action::Step(Verb::Skew { .. }) => !clocks,
        _ => true,
    });
}

/// Keeps the steps and interventions that `keeps` accepts and may change. The run goes on if one has become impossible.
fn retain(recording: &mut Recording, mut keeps: impl FnMut(&mut Action) -> bool) {
    let mut left_out_at = None;
    for Step { at_us, verb, .. } in std::mem::take(&mut recording.scenario.script) {
        // A step without a time follows the one before it.
        let (at_us, mut action) = (at_us.or(left_out_at.take()), Action::Step(verb));
        match (keeps(&mut action), action) {
            (true, Action::Step(verb)) => recording.scenario.script.push(Step { at_us, verb, optional: true }),
            _ => left_out_at = at_us,
        }
    }
    recording.interventions.retain_mut(|intervention| keeps(&mut intervention.action));
}
