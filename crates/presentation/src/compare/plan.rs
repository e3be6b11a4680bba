//! Plans the runs that compare protocols or networks under the same faults: their length, workload, networks and seeds.

use super::{Fault, SEEDS, byzantine, faults};
use consensus_simulation::replay::{FaultReplay, FaultSchedule};
use consensus_simulation::scenario::{Model, Scenario, Verb, default_clients};
use consensus_views::setup::{self, LateMessages, restart};

/// The longest pause of a client between two commands, µs.
const MAX_THINK_US: u64 = 100_000;
/// The minimum number of client operations, which keeps the clients busy for the whole run.
const MIN_OPERATIONS: u32 = 1000;
/// The time shown after the last fault, in which a run can recover.
const RECOVERY_US: u64 = 3_000_000;
/// The maximum length of the time axis.
const MAX_SPAN_US: u64 = 60_000_000;
/// The length of the time axis if there are no faults.
const FAULT_FREE_SPAN_US: u64 = 5_000_000;
/// The time shown after the last fault if the scenario has an adversary.
const ADVERSARY_RECOVERY_US: u64 = 10_000_000;
/// The time from the start of an adversary until GST, in a comparison of networks.
const ADVERSARY_UNTIL_GST_US: u64 = 3_000_000;

/// Returns a copy of each scenario for each seed, paired with the scenario's index. The runs of `first_seed` come
/// first, because the chart draws them.
pub(super) fn runs(scenarios: &[Scenario], first_seed: u64) -> Vec<(usize, Scenario)> {
    let mut runs = Vec::new();
    for offset in 0..SEEDS {
        let seed = first_seed.wrapping_add(offset);
        for (index, scenario) in scenarios.iter().enumerate() {
            runs.push((index, Scenario { seed, ..scenario.clone() }));
        }
    }
    runs
}

/// Keeps the clients busy throughout, so that a lack of requests is not mistaken for a stall.
pub(super) fn keep_clients_busy(scenario: &mut Scenario) {
    let clients = scenario.clients.get_or_insert_with(default_clients);
    clients.operations = clients.operations.max(MIN_OPERATIONS);
    clients.think_us = clients.think_us.min(MAX_THINK_US);
}

pub(super) fn has_adversary(scenario: &Scenario) -> bool {
    adversary_start(scenario).is_some()
}

fn adversary_start(scenario: &Scenario) -> Option<u64> {
    setup::steps_with_times(&scenario.script)
        .find(|(_, step)| step.verb == Verb::StartAdversary)
        .map(|(at_us, _)| at_us)
}

/// Returns the length of the time axis, in µs: until the last fault ends, plus time to recover. A fault that never
/// ends counts from its start.
pub(super) fn time_span(scenario: &Scenario, script_faults: &[Fault], replays: &[FaultReplay]) -> u64 {
    let network_faults = replays.iter().flat_map(|replay| faults::of_network(&replay.scenario, MAX_SPAN_US));
    let network_ends = network_faults.map(|fault| if fault.to < MAX_SPAN_US { fault.to } else { fault.from });
    let script_ends = script_faults.iter().map(|fault| if fault.to == super::NEVER { fault.from } else { fault.to });
    let byzantine_start = byzantine::of(scenario).map(|byzantine| byzantine.from_us);
    let changes_of_delays = setup::steps_with_times(&scenario.script).filter(|(_, step)| step.verb.changes_stability());
    let last_change = changes_of_delays.map(|(at_us, _)| at_us).filter(|at_us| *at_us > 0).last();
    let last_end = script_ends.chain(network_ends).chain(byzantine_start).chain(last_change).max();

    let recovery = if has_adversary(scenario) { ADVERSARY_RECOVERY_US } else { RECOVERY_US };
    last_end.map_or(FAULT_FREE_SPAN_US, |end| end + recovery).min(MAX_SPAN_US)
}

/// Repeats `faults` in a network model. Unless they include delays for that model, the run gets the model's usual ones.
pub(super) fn in_network(faults: &FaultSchedule, scenario: &Scenario, model: Model) -> FaultReplay {
    let mut target = Scenario { script: Vec::new(), ..scenario.clone() };
    let is_own_model = scenario.network.model == model;
    if !is_own_model {
        target.network = setup::scenario_in_model(scenario.protocol, model, scenario.nodes, scenario.seed).network;
    }
    let mut replay = restart::replay_on(faults, &target);
    let adapted = &mut replay.scenario;
    if adapted.script.iter().any(|step| step.verb.changes_stability()) || adapted.network.gst_us > 0 {
        return replay;
    }
    match (model, adversary_start(scenario)) {
        // The adversary takes the place of the unstable period.
        (Model::PartiallySynchronous, Some(start)) => {
            setup::insert_step(adapted, start + ADVERSARY_UNTIL_GST_US, Verb::Stabilize)
        }
        _ => LateMessages::usual(adapted).into_iter().for_each(|late| late.add_to(adapted)),
    }
    replay
}
