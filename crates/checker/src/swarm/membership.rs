//! Changes of the membership: a node is removed and added again, or added while it is down.

use super::faults::{self, MS};
use crate::checker::cluster::manual_run::timed;
use consensus_protocols::protocol::known_settings::INITIAL_MEMBERS;
use consensus_protocols::protocol::{NodeId, SettingValue};
use consensus_simulation::scenario::{Scenario, Verb};
use consensus_simulation::simulation::Random;

/// Adds changes of the membership to one scenario in four. All other faults have ended at `healed_at` µs.
pub fn add(scenario: &mut Scenario, healed_at: u64, seed: u64) {
    // A stream of its own, so that all other draws stay the same. The seeds of the golden recordings draw no changes.
    let mut random = Random::stream(seed, 0x6d65_6d62_6572_7302);

    if !scenario.protocol.can_change_members() || scenario.nodes < 2 || random.below(4) > 0 {
        return;
    }
    let nodes = scenario.nodes;
    let mut changes = Changes { scenario, random, healed_at };
    let kind = changes.random.below(3);
    if kind != 0 {
        changes.add_a_crashed_node(NodeId(nodes - 1));
    }
    if kind != 1 {
        let node = faults::node(&mut changes.random, nodes);
        changes.remove_and_add_again(node);
    }
    scenario.script.sort_by_key(|step| step.at_us);
}

struct Changes<'a> {
    scenario: &'a mut Scenario,
    random: Random,
    healed_at: u64,
}

impl Changes<'_> {
    /// The last node starts outside the cluster and crashes. In half of the runs it restarts after the request to add it.
    fn add_a_crashed_node(&mut self, node: NodeId) {
        self.scenario.settings.push((INITIAL_MEMBERS, SettingValue::Integer(node.0.into())));
        // A scenario lists its settings in the order in which the protocol declares them.
        let declared = self.scenario.protocol.settings;
        self.scenario.settings.sort_by_key(|(name, _)| declared.iter().position(|setting| setting.name == *name));
        self.scenario.script.retain(|step| !matches!(step.verb, Verb::Restart { node: other, .. } if other == node));
        let crashed_at = self.after(0);
        self.at(crashed_at, Verb::Crash { node });
        // The request can also come first, so that the node crashes while it catches up.
        let requested_at = self.after(crashed_at / 2);
        self.request(requested_at, format!("add {node}"));
        if self.random.below(2) == 0 {
            let restarted_at = self.after(requested_at.max(crashed_at));
            self.at(restarted_at, Verb::Restart { node, disk_lost: false });
        }
    }

    fn remove_and_add_again(&mut self, node: NodeId) {
        let removed_at = self.after(0);
        self.request(removed_at, format!("remove {node}"));
        let added_at = self.after(removed_at);
        self.request(added_at, format!("add {node}"));
    }

    /// Draws a time after `from`, by at most the length of the storm.
    fn after(&mut self, from: u64) -> u64 {
        (from / MS + 1 + self.random.below(self.healed_at / MS)) * MS
    }

    fn request(&mut self, at: u64, value: String) {
        let node = faults::node(&mut self.random, self.scenario.nodes);
        self.at(at, Verb::Propose { node, value });
    }

    fn at(&mut self, at: u64, verb: Verb) {
        self.scenario.script.push(timed(at, verb));
    }
}
