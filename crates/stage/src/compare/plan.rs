//! Plans the runs that compare protocols or networks under the same faults: their length, workload, networks and seeds.

use super::{Fault, Kind, SEEDS, byzantine, faults};
use crate::setup::{self, LateMessages};
use consensus_engine::scenario::{Model, Scenario, Verb, default_clients};

/// The longest pause of a client between two commands, µs.
const MAX_THINK_US: u64 = 100_000;
/// The minimum number of client operations, which keeps the clients busy for the whole run.
const MIN_OPERATIONS: u32 = 1000;
/// The time shown after the last fault, in which a run can recover.
const RECOVERY_US: u64 = 3_000_000;
/// The maximum length of the time axis.
const MAX_SPAN_US: u64 = 15_000_000;
/// The length of the time axis if there are no faults.
const FAULT_FREE_SPAN_US: u64 = 5_000_000;
/// The time shown after the last fault if the scenario has an adversary.
const ADVERSARY_RECOVERY_US: u64 = 10_000_000;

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
    scenario.script.iter().any(|step| step.verb == Verb::StartAdversary)
}

/// Returns the length of the time axis, in µs: until the last fault ends, plus time to recover. A fault that never
/// ends counts from its start.
pub(super) fn time_span(scenario: &Scenario, script_faults: &[Fault], kind: Kind) -> u64 {
    let mut network_faults = faults::of_network(scenario, MAX_SPAN_US);
    if kind == Kind::Networks {
        let partially_synchronous = in_network(scenario, Model::PartiallySynchronous);
        network_faults.extend(faults::of_network(&partially_synchronous, MAX_SPAN_US));
    }

    let network_ends = network_faults.iter().map(|fault| if fault.to < MAX_SPAN_US { fault.to } else { fault.from });
    let script_ends = script_faults.iter().map(|fault| if fault.to == super::NEVER { fault.from } else { fault.to });
    let byzantine_start = byzantine::of(scenario).map(|byzantine| byzantine.from_us);
    let last_end = script_ends.chain(network_ends).chain(byzantine_start).max();

    let recovery = if has_adversary(scenario) { ADVERSARY_RECOVERY_US } else { RECOVERY_US };
    last_end.map_or(FAULT_FREE_SPAN_US, |end| end + recovery).min(MAX_SPAN_US)
}

/// Adapts a scenario to a network model. If it already uses that model, it keeps its own delays.
pub(super) fn in_network(scenario: &Scenario, model: Model) -> Scenario {
    let mut adapted = scenario.clone();
    if scenario.network.model != model {
        adapted.network = setup::scenario_in_model(scenario.protocol, model, scenario.nodes, scenario.seed).network;
        // With different delays, there may be no leader when a step refers to one.
        adapted.script.iter_mut().for_each(|step| step.optional = true);
        adapted.script.retain(|step| !matches!(step.verb, Verb::Expect { .. }));
    } else if LateMessages::of(scenario).is_some() || scenario.network.gst_us > 0 {
        return adapted;
    }
    let late = LateMessages::usual(&adapted);
    setup::set_late_messages(&mut adapted, late);
    adapted
}
