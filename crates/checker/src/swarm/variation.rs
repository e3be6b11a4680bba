//! Variations of a generated scenario: other disks, other timeouts, and a cluster that is idle during its faults.

use super::faults::{self, MS};
use super::generate::generate;
use crate::checker::cluster::manual_run::timed;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::liars::is_about_liars;
use consensus_protocols::protocol::{NodeId, Problem, SettingKind, SettingValue, TimingModel};
use consensus_simulation::scenario::{Disk, Model, Scenario, Step, Verb, bounds};
use consensus_simulation::simulation::Random;

/// Generates the scenario of `seed` with other disks, other timeouts or idle clients. The variation can break the protocol's
/// [assumptions about time](consensus_simulation::simulation::World::timing_breaches), and then only has to be safe.
pub fn generate_varied(protocol: &'static AnyProtocol, variant: &'static str, seed: u64) -> Scenario {
    let mut scenario = generate(protocol, variant, seed);
    let mut random = Random::stream(seed, 0x7661_7269_6564);
    scenario.title += ", varied";
    let variations = [disks, timeouts, idle];
    // One bit for each variation, and at least one of them.
    let chosen = random.within(1, (1 << variations.len()) - 1);
    for (_, vary) in variations.iter().enumerate().filter(|(bit, _)| chosen >> bit & 1 == 1) {
        vary(&mut scenario, &mut random);
    }
    scenario
}

/// Draws writes of up to a second, every order of magnitude alike.
fn disks(scenario: &mut Scenario, random: &mut Random) {
    // The safety of a synchronous protocol rests on writes within Δ.
    let most = match scenario.protocol.timing {
        TimingModel::Synchronous => scenario.network.delta_us,
        _ => (MS << random.within(1, 10)).min(bounds::DISK_US),
    };
    let max_us = random.within(most / 2, most);
    scenario.disk = Disk { min_us: if random.below(2) == 0 { max_us } else { random.below(max_us) }, max_us };
}

/// Draws each time of the protocol between an eighth and four times its default, until the protocol accepts them together.
fn timeouts(scenario: &mut Scenario, random: &mut Random) {
    const DRAWS: usize = 20;
    // Its safety rests on the length of a round.
    if scenario.protocol.timing == TimingModel::Synchronous {
        return;
    }
    for _ in 0..DRAWS {
        let mut varied = scenario.clone();
        let times = scenario.protocol.settings.iter().filter(|setting| setting.name.ends_with("_ms"));
        for setting in times.filter(|setting| !is_about_liars(setting.name)) {
            let eighths = random.within(4, 8) << random.below(5) >> 2;
            let value = match setting.kind {
                SettingKind::Timeout { default: (low, _), min, max } => {
                    let low = (low * eighths / 8).clamp(min, max);
                    SettingValue::Range(low, (low + low * random.below(5) / 2).min(max))
                }
                SettingKind::Integer { default, min, max } => {
                    SettingValue::Integer((default * eighths / 8).clamp(min, max))
                }
                SettingKind::Flag { .. } => continue,
            };
            varied.settings.retain(|(name, _)| *name != setting.name);
            varied.settings.push((setting.name, value));
        }
        if varied.protocol.cluster(&varied.setup()).is_ok() {
            *scenario = varied;
            return;
        }
    }
}

/// Leaves the cluster without requests until seconds after the last fault. Half of the logs get clients that cuts apply to.
fn idle(scenario: &mut Scenario, random: &mut Random) {
    let is_command = |step: &Step| matches!(&step.verb, Verb::Propose { value, .. } if !value.starts_with("add n") && !value.starts_with("remove n"));
    let calm = scenario.script.iter().filter_map(|step| step.at_us).max().unwrap_or(0);
    let from = calm.max(scenario.network.gst_us).next_multiple_of(MS) + random.within(1_000, 8_000) * MS;
    for step in scenario.script.iter_mut().filter(|step| is_command(step)) {
        step.at_us = Some(from + random.below(100) * MS);
    }
    if let Some(clients) = &mut scenario.clients {
        (clients.count, clients.operations) = (0, 0);
        clients.partitioned = scenario.protocol.problem == Problem::Replication && random.below(2) == 0;
    }
    // A node that can only send, as behind a broken firewall.
    let lasts = scenario.protocol.problem == Problem::Replication && scenario.network.model != Model::Synchronous;
    if lasts && random.below(3) == 0 {
        let to = faults::node(random, scenario.nodes);
        let cuts = NodeId::all(scenario.nodes.into()).filter(|from| *from != to).map(|from| Verb::Cut { from, to });
        scenario.script.extend(cuts.map(|verb| timed(calm, verb)));
    }
    scenario.script.sort_by_key(|step| step.at_us);
    scenario.stop.at_us = scenario.stop.at_us.map(|stop| stop + from);
}
