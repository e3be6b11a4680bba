//! Adds permanent faults to a randomly generated scenario: either cut (blocked) links or a crashed leader.
//!
//! One quorum always stays fully connected, so the protocol must still make progress.

use super::faults::{self, MS};
use crate::checker::cluster::manual_run::timed;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, TimingModel};
use consensus_simulation::scenario::{LEADER, Links, Scenario, Step, Verb};
use consensus_simulation::simulation::Random;
use consensus_simulation::sorting::CompactSort;

/// A separate random stream, so that these faults do not affect the scenario's other draws. With this value, the seeds
/// of the golden recordings get no permanent faults.
const RANDOM_STREAM: u64 = 0x006c_6173_7469_6e67;
/// The leader crashes within this time after the temporary faults have ended.
const CRASH_WINDOW_MS: u64 = 3_000;
/// The number of requests that test for progress after the temporary faults have ended.
const FINAL_REQUESTS: u32 = 3;
const REQUEST_WINDOW_MS: u64 = 5_000;

/// Adds permanent faults to one scenario in three, and gives half of those FIFO links. `healed_at` is the time in µs at
/// which all temporary faults end.
pub(crate) fn add(scenario: &mut Scenario, healed_at: u64, seed: u64) {
    let mut random = Random::stream(seed, RANDOM_STREAM);
    let protocol = scenario.protocol;
    if protocol.timing == TimingModel::Synchronous || scenario.nodes < 3 || random.below(3) > 0 {
        return;
    }
    let nodes = usize::from(scenario.nodes);
    if random.below(2) == 0 {
        scenario.network.links = Links::InOrder;
        scenario.network.duplication_ppm = 0;
    }
    if let Some(clients) = &mut scenario.clients {
        clients.asks_all = random.below(2) == 0;
    }

    let quorum = random_quorum(scenario, &mut random);
    // Either crash the leader or cut links. Doing both could leave no connected quorum.
    let leader_crashes = protocol.problem == Problem::Replication && quorum.len() < nodes && random.below(4) == 0;
    if leader_crashes {
        let at_us = Some(healed_at + random.below(CRASH_WINDOW_MS) * MS);
        scenario.script.push(Step { at_us, verb: Verb::Crash { node: LEADER }, optional: true });
    }
    let cut_chance_in_quarters = if leader_crashes { 0 } else { random.within(1, 3) };
    add_cuts(scenario, quorum, cut_chance_in_quarters, healed_at, &mut random);
    add_final_requests(scenario, quorum, healed_at, &mut random);
    scenario.script.compact_sort_by_key(|step| step.at_us);
}

/// Cuts random one-way links for the whole run, but none within `quorum`.
fn add_cuts(
    scenario: &mut Scenario,
    quorum: NodeSet,
    cut_chance_in_quarters: u64,
    healed_at: u64,
    random: &mut Random,
) {
    let nodes = usize::from(scenario.nodes);
    let mut cuts = Vec::new();
    for from in NodeId::all(nodes) {
        for to in NodeId::all(nodes).filter(|to| *to != from) {
            let within_quorum = quorum.contains(from) && quorum.contains(to);
            if !within_quorum && random.below(4) < cut_chance_in_quarters {
                cuts.push(Verb::Cut { from, to });
            }
        }
    }
    // Healing restores all links, so the cuts must be applied again afterwards.
    for at_us in [0, healed_at] {
        scenario.script.extend(cuts.iter().cloned().map(|verb| timed(at_us, verb)));
    }
}

/// Adds the requests that test for progress after `healed_at`.
fn add_final_requests(scenario: &mut Scenario, quorum: NodeSet, healed_at: u64, random: &mut Random) {
    let protocol = scenario.protocol;
    let nodes = usize::from(scenario.nodes);
    for request in 0..FINAL_REQUESTS {
        // A decision needs a proposal inside the quorum. Clients of a replicated log find the leader from any node.
        let candidates = if protocol.problem == Problem::Consensus { quorum } else { NodeSet::all(nodes) };
        let choice = random.below(candidates.len() as u64) as usize;
        let node = candidates.iter().nth(choice).expect("a node");
        let value = match protocol.values {
            [] => format!("after {request}"),
            values => random.one_of(values).to_owned(),
        };
        let at_us = healed_at + random.below(REQUEST_WINDOW_MS) * MS;
        scenario.script.push(timed(at_us, Verb::Propose { node, value }));
    }
}

/// Picks a random set of nodes that suffices for progress, including any node that the protocol depends on.
fn random_quorum(scenario: &Scenario, random: &mut Random) -> NodeSet {
    let protocol = scenario.protocol;
    let nodes = usize::from(scenario.nodes);
    let settings = &scenario.settings;
    let size = protocol.quorum(nodes, settings).unwrap_or_else(|| random.within(2, nodes as u64) as usize);
    let mut quorum: NodeSet = protocol.needed_node(settings).into_iter().collect();
    while quorum.len() < size {
        quorum.insert(faults::node(random, nodes as u8));
    }
    quorum
}
