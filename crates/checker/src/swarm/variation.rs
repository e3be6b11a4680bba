//! Varies a randomly generated scenario: changes its disk latency or its timeouts, lets timeouts grow, or keeps the
//! cluster idle during the faults.

use super::faults::{self, MS};
use super::generate::generate;
use crate::checker::cluster::manual_run::timed;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::liars::is_byzantine_setting;
use consensus_protocols::protocol::{NodeId, Problem, SettingKind, SettingValue, TimingModel, growing_timeouts};
use consensus_simulation::scenario::{Disk, Model, Scenario, Step, Verb, bounds};
use consensus_simulation::simulation::Random;
use consensus_simulation::sorting::CompactSort;

/// A separate random stream, so that the variations do not affect the draws of the base scenario.
const RANDOM_STREAM: u64 = 0x7661_7269_6564;

/// Generates the scenario for `seed`, and applies at least one variation. The result may break the protocol's
/// [timing assumptions](consensus_simulation::simulation::World::timing_breaches), in which case only safety is
/// required.
pub fn generate_varied(protocol: &'static AnyProtocol, variant: &'static str, seed: u64) -> Scenario {
    let mut scenario = generate(protocol, variant, seed);
    let mut random = Random::stream(seed, RANDOM_STREAM);
    scenario.title += ", varied";
    let variations = [vary_disk_latency, vary_timeouts, postpone_requests];
    // Draw a non-empty subset of the variations as a bit mask.
    let chosen = random.within(1, (1 << variations.len()) - 1);
    for (bit, vary) in variations.iter().enumerate() {
        if (chosen >> bit) & 1 == 1 {
            vary(&mut scenario, &mut random);
        }
    }
    if protocol.settings.contains(&growing_timeouts::SETTING) && random.below(4) == 0 {
        let_timeouts_grow(&mut scenario);
    }
    scenario
}

/// Enables growing timeouts, and prolongs the run, since a failover can then take that many times as long.
fn let_timeouts_grow(scenario: &mut Scenario) {
    scenario.settings.push(growing_timeouts::ENABLED);
    scenario.stop.at_us = scenario.stop.at_us.map(|at_us| at_us * growing_timeouts::MAX_FACTOR);
}

/// Draws a write latency of up to a second, with every order of magnitude equally likely.
fn vary_disk_latency(scenario: &mut Scenario, random: &mut Random) {
    // A synchronous protocol is safe only if writes finish within the delay bound Δ.
    let limit_us = match scenario.protocol.timing {
        TimingModel::Synchronous => scenario.network.delta_us,
        _ => (MS << random.within(1, 10)).min(bounds::DISK_US),
    };
    let max_us = random.within(limit_us / 2, limit_us);
    let min_us = if random.below(2) == 0 { max_us } else { random.below(max_us) };
    scenario.disk = Disk { min_us, max_us };
}

/// Sets each duration setting to between 1/8 and 4 times its default. Retries if the protocol rejects the combination.
fn vary_timeouts(scenario: &mut Scenario, random: &mut Random) {
    const MAX_ATTEMPTS: usize = 20;
    // The safety of a synchronous protocol depends on its round length.
    if scenario.protocol.timing == TimingModel::Synchronous {
        return;
    }
    for _ in 0..MAX_ATTEMPTS {
        let mut varied = scenario.clone();
        let durations = scenario.protocol.settings.iter().filter(|setting| setting.name.ends_with("_ms"));
        for setting in durations.filter(|setting| !is_byzantine_setting(setting.name)) {
            let Some(value) = random_duration(&setting.kind, random) else { continue };
            varied.settings.retain(|(name, _)| *name != setting.name);
            varied.settings.push((setting.name, value));
        }
        if varied.protocol.cluster(&varied.setup()).is_ok() {
            *scenario = varied;
            return;
        }
    }
}

/// Scales the default of a duration setting by a random factor, within its limits. Returns `None` for a flag.
fn random_duration(kind: &SettingKind, random: &mut Random) -> Option<SettingValue> {
    // The factor, in eighths, is a number from 1 to 2 that is doubled up to four times: roughly log-uniform in 1..=32.
    let quarters = random.within(4, 8);
    let doublings = random.below(5);
    let eighths = (quarters << doublings) / 4;

    match *kind {
        SettingKind::Timeout { default: (default_low, _), min, max } => {
            let low = (default_low * eighths / 8).clamp(min, max);
            // The upper end is 1, 1.5, 2, 2.5 or 3 times the lower end.
            let high = low + low * random.below(5) / 2;
            Some(SettingValue::Range(low, high.min(max)))
        }
        SettingKind::Integer { default, min, max } => {
            Some(SettingValue::Integer((default * eighths / 8).clamp(min, max)))
        }
        SettingKind::Flag { .. } => None,
    }
}

/// Returns whether `step` is a client request other than a membership change.
fn is_command(step: &Step) -> bool {
    let Verb::Propose { value, .. } = &step.verb else { return false };
    !value.starts_with("add n") && !value.starts_with("remove n")
}

/// Postpones all commands until seconds after the last fault. In half of the replication scenarios, partitions and cut
/// links also apply to clients.
fn postpone_requests(scenario: &mut Scenario, random: &mut Random) {
    let script_end_us = scenario.script.iter().filter_map(|step| step.at_us).max().unwrap_or(0);
    let stable_at_us = script_end_us.max(scenario.network.gst_us).next_multiple_of(MS);
    let requests_start_us = stable_at_us + random.within(1_000, 8_000) * MS;
    for step in scenario.script.iter_mut().filter(|step| is_command(step)) {
        step.at_us = Some(requests_start_us + random.below(100) * MS);
    }

    if let Some(clients) = &mut scenario.clients {
        clients.count = 0;
        clients.operations = 0;
        clients.partitioned = scenario.protocol.problem == Problem::Replication && random.below(2) == 0;
    }

    // Sometimes cut all links to one node, so that it can send but not receive, as if behind a broken firewall.
    let allows_permanent_cuts =
        scenario.protocol.problem == Problem::Replication && scenario.network.model != Model::Synchronous;
    if allows_permanent_cuts && random.below(3) == 0 {
        let to = faults::node(random, scenario.nodes);
        let cuts = NodeId::all(scenario.nodes.into()).filter(|from| *from != to).map(|from| Verb::Cut { from, to });
        scenario.script.extend(cuts.map(|verb| timed(script_end_us, verb)));
    }
    scenario.script.compact_sort_by_key(|step| step.at_us);
    scenario.stop.at_us = scenario.stop.at_us.map(|stop| stop + requests_start_us);
}
