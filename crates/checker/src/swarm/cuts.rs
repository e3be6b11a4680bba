//! What lasts until the end of a run: a quorum whose members all reach each other, and any links between all other pairs
//! of nodes, or a leader that has crashed. That must be enough for progress.

use super::faults::{self, MS};
use crate::checker::cluster::manual_run::timed;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, TimingModel};
use consensus_simulation::scenario::{LEADER, Links, Scenario, Step, Verb};
use consensus_simulation::simulation::Random;

/// Adds lasting cuts or a lasting crash to one scenario in three, half of them on links that keep the order of messages. The
/// cuts exist from the start, and again from `healed_at` µs on, when all other faults have ended. The crash comes after that.
pub fn add(scenario: &mut Scenario, healed_at: u64, seed: u64) {
    // A stream of its own, so that all other draws stay the same. The seeds of the golden recordings draw no cuts.
    let mut random = Random::stream(seed, 0x006c_6173_7469_6e67);
    let protocol = scenario.protocol;
    if protocol.timing == TimingModel::Synchronous || scenario.nodes < 3 || random.below(3) > 0 {
        return;
    }
    let nodes = usize::from(scenario.nodes);
    if random.below(2) == 0 {
        (scenario.network.links, scenario.network.duplication_ppm) = (Links::InOrder, 0);
    }
    if let Some(clients) = &mut scenario.clients {
        clients.asks_all = random.below(2) == 0;
    }
    let quorum = quorum(scenario, &mut random);
    // A leader that never restarts, or cuts: together, they could leave no quorum.
    let crashes = protocol.problem == Problem::Replication && quorum.len() < nodes && random.below(4) == 0;
    if crashes {
        let at_us = Some(healed_at + random.below(3_000) * MS);
        scenario.script.push(Step { at_us, verb: Verb::Crash { node: LEADER }, optional: true });
    }
    let density = if crashes { 0 } else { random.within(1, 3) };
    let mut cuts = Vec::new();
    for from in NodeId::all(nodes) {
        for to in NodeId::all(nodes).filter(|to| *to != from) {
            if !(quorum.contains(from) && quorum.contains(to)) && random.below(4) < density {
                cuts.push(Verb::Cut { from, to });
            }
        }
    }
    for at_us in [0, healed_at] {
        scenario.script.extend(cuts.iter().cloned().map(|verb| timed(at_us, verb)));
    }
    for request in 0..3 {
        // A decision needs a proposal inside the quorum. Clients of a replicated log find the leader from any node.
        let among = if protocol.problem == Problem::Consensus { quorum } else { NodeSet::all(nodes) };
        let node = among.iter().nth(random.below(among.len() as u64) as usize).expect("a node");
        let value = match protocol.values {
            [] => format!("after {request}"),
            values => random.one_of(values).to_owned(),
        };
        scenario.script.push(timed(healed_at + random.below(5_000) * MS, Verb::Propose { node, value }));
    }
    scenario.script.sort_by_key(|step| step.at_us);
}

/// Draws as many nodes as the protocol needs.
fn quorum(scenario: &Scenario, random: &mut Random) -> NodeSet {
    let (protocol, nodes, settings) = (scenario.protocol, usize::from(scenario.nodes), &scenario.settings);
    let size = protocol.quorum(nodes, settings).unwrap_or_else(|| random.within(2, nodes as u64) as usize);
    let mut quorum: NodeSet = protocol.needed_node(settings).into_iter().collect();
    while quorum.len() < size {
        quorum.insert(faults::node(random, nodes as u8));
    }
    quorum
}
