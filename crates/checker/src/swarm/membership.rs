//! Adds membership changes to a randomly generated scenario: a node is removed and added again, or is added while it is
//! down. All times are in µs.

use super::faults::{self, MS};
use crate::checker::cluster::manual_run::timed;
use consensus_protocols::protocol::known_settings::INITIAL_MEMBERS;
use consensus_protocols::protocol::{NodeId, SettingValue};
use consensus_simulation::scenario::{Scenario, Verb};
use consensus_simulation::simulation::Random;
use consensus_simulation::sorting::CompactSort;

/// A separate random stream, so that these changes do not affect the scenario's other draws. With this value, the seeds
/// of the golden recordings get no membership changes.
const RANDOM_STREAM: u64 = 0x6d65_6d62_6572_7302;

/// Adds membership changes to one scenario in four. `healed_at` is the time at which the temporary faults end.
pub(crate) fn add(scenario: &mut Scenario, healed_at: u64, seed: u64) {
    let mut random = Random::stream(seed, RANDOM_STREAM);

    if !scenario.protocol.can_change_members() || scenario.nodes < 2 || random.below(4) > 0 {
        return;
    }
    let nodes = scenario.nodes;
    let mut generator = ChangeGenerator { scenario, random, healed_at };
    let last_node = NodeId(nodes - 1);
    match generator.random.below(3) {
        0 => generator.remove_and_add_random_node(),
        1 => generator.add_crashed_node(last_node),
        _ => {
            generator.add_crashed_node(last_node);
            generator.remove_and_add_random_node();
        }
    }
    scenario.script.compact_sort_by_key(|step| step.at_us);
}

struct ChangeGenerator<'a> {
    scenario: &'a mut Scenario,
    random: Random,
    healed_at: u64,
}

impl ChangeGenerator<'_> {
    /// Makes `node`, which must be the last node, start as a non-member, crashes it, and requests that it be added. In
    /// half of the scenarios, it restarts after that request.
    fn add_crashed_node(&mut self, node: NodeId) {
        self.scenario.settings.push((INITIAL_MEMBERS, SettingValue::Integer(node.0.into())));
        // A scenario lists its settings in the order in which the protocol declares them.
        let declared = self.scenario.protocol.settings;
        self.scenario
            .settings
            .compact_sort_by_key(|(name, _)| declared.iter().position(|setting| setting.name == *name));
        self.scenario.script.retain(|step| !matches!(step.verb, Verb::Restart { node: other, .. } if other == node));
        let crashed_at = self.random_time_after(0);
        self.schedule(crashed_at, Verb::Crash { node });
        // The request can also come first, so that the node crashes while it catches up.
        let requested_at = self.random_time_after(crashed_at / 2);
        self.request(requested_at, format!("add {node}"));
        if self.random.below(2) == 0 {
            let restarted_at = self.random_time_after(requested_at.max(crashed_at));
            self.schedule(restarted_at, Verb::Restart { node, disk_lost: false });
        }
    }

    fn remove_and_add_random_node(&mut self) {
        let node = faults::node(&mut self.random, self.scenario.nodes);
        let removed_at = self.random_time_after(0);
        self.request(removed_at, format!("remove {node}"));
        let added_at = self.random_time_after(removed_at);
        self.request(added_at, format!("add {node}"));
    }

    /// Draws a time that is later than `from` by at most the length of the fault period.
    fn random_time_after(&mut self, from: u64) -> u64 {
        (from / MS + 1 + self.random.below(self.healed_at / MS)) * MS
    }

    /// Schedules a client request to a random node.
    fn request(&mut self, at: u64, value: String) {
        let node = faults::node(&mut self.random, self.scenario.nodes);
        self.schedule(at, Verb::Propose { node, value });
    }

    fn schedule(&mut self, at: u64, verb: Verb) {
        self.scenario.script.push(timed(at, verb));
    }
}
