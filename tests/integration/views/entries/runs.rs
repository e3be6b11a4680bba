//! Generates random runs of a replicated log with short client timeouts, in which leaders are cut off, crash and
//! restart.

use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Model, Scenario, Verb};
use consensus_simulation::simulation::{Random, World};
use consensus_views::setup;

/// The number of times that a run draws a fault or a repair.
const FAULTS: u32 = 6;

pub(super) fn scenario(protocol: &str, seed: u64) -> Scenario {
    let mut random = Random::stream(seed, 1);
    let protocol = registry::find(protocol).unwrap();
    let nodes = [3, 3, 4, 4, 5, 5, 6, 2, 1][random.below(9) as usize];
    let model = match random.below(4) {
        _ if protocol.id == "floodset-log" => Model::Synchronous,
        0 => Model::Asynchronous,
        _ => Model::PartiallySynchronous,
    };
    let mut scenario = setup::run_of(protocol, model, nodes, seed);
    if let Some(clients) = &mut scenario.clients {
        clients.think_us = random.within(100_000, 500_000);
        clients.timeout_us = random.within(150_000, 400_000);
    }
    scenario.disk.min_us = 0;
    scenario.disk.max_us = [0, 0, 8_000][random.below(3) as usize];
    scenario
}

/// Plays a run. After each event, it calls `visit` and says whether the moment should be examined.
pub(super) fn play(scenario: Scenario, mut visit: impl FnMut(&Session, bool)) -> Session {
    let mut random = Random::stream(scenario.seed, 2);
    let nodes = u64::from(scenario.nodes);
    let mut session = Session::try_new(scenario).unwrap();
    for _ in 0..FAULTS {
        // A short interval lets a fault hit an election, or the first messages after a repair.
        let max_events = if random.below(3) == 0 { 4 * nodes } else { 70 * nodes };
        for events_since_fault in 0..random.within(nodes, max_events) {
            if session.next_at().is_none() || !session.step() {
                break;
            }
            visit(&session, random.below(if events_since_fault < 10 { 4 } else { 30 }) == 0);
        }
        if random_fault_or_repair(&mut random, session.world()).is_some_and(|verb| session.perform(verb)) {
            visit(&session, true);
        }
    }
    session
}

/// Draws a fault or a repair within the protocol's fault model.
fn random_fault_or_repair(random: &mut Random, world: &World) -> Option<Verb> {
    let count = usize::from(world.scenario().nodes);
    let any = NodeId(random.below(count as u64) as u8);
    let leader = world.leaderships().last().map_or(any, |leadership| leadership.node);
    let down = NodeSet::all(count).difference(world.up()).iter().next();
    // FloodSet assumes links that lose nothing, and one crash fewer than it has rounds.
    if world.scenario().protocol.id == "floodset-log" {
        return (count > 2 && down.is_none() && random.below(3) == 0).then_some(Verb::Crash { node: any });
    }
    Some(match (random.below(8), down) {
        (0..=4, _) if !world.network().is_fully_connected() => Verb::Heal,
        (0..=4, Some(node)) if world.scenario().protocol.restarts => Verb::Restart { node, disk_lost: false },
        (0..=2 | 5, _) => {
            let side: NodeSet = NodeId::all(count).filter(|node| *node == leader || random.below(5) == 0).collect();
            Verb::Partition { groups: vec![(side.len() < count).then_some(side)?] }
        }
        (3 | 4 | 6, _) => Verb::Crash { node: leader },
        _ => Verb::Crash { node: any },
    })
}
