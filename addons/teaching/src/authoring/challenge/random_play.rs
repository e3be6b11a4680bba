//! Simulates a student who makes random moves, such as crashes and partitions, to estimate how often a challenge's goal
//! is reached by luck.

use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::{Challenge, grade};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::{Action, Scheduler, Verb};
use consensus_simulation::simulation::{Random, World};

/// Selects a random stream that is independent of the simulation's streams. The value is "student" in ASCII.
const RANDOM_STREAM: u64 = 0x0073_7475_6465_6e74;

/// The minimum time over which the moves are spread.
const MIN_SPREAD_US: u64 = 1_000_000;

/// Random delays and clock offsets are multiples of this time.
const DELAY_UNIT_US: u64 = 200_000;

/// Runs until the goal holds, and returns whether the grader accepts the run.
pub(super) fn wins(challenge: &Challenge, session: &mut Session) -> bool {
    session.run_until(challenge.goal.clone()) && grade(challenge, &session.recording()).met
}

/// Plays between 1 and 2n + 1 random moves, where n is the length of the solution, and returns the run.
pub(super) fn attempt(challenge: &Challenge, seed: u64) -> Option<Session> {
    let Solution::Steps(steps) = &challenge.solution else { return None };
    let mut session = challenge.open().ok()?;
    let mut random = Random::stream(seed, RANDOM_STREAM);
    session.start_nodes();
    let opens_at_us = challenge.scenario.opens_at_us.unwrap_or(0);
    let last_step_us = steps.iter().filter_map(|step| step.at_us).max().unwrap_or(0);
    let spread_us = last_step_us.saturating_sub(opens_at_us).max(MIN_SPREAD_US);
    let move_count = random.within(1, 2 * steps.len() as u64 + 1);
    for _ in 0..move_count {
        if challenge.scenario.network.scheduler == Scheduler::Manual {
            session.run_pending_events();
        } else {
            let gap_us = random.below(spread_us / move_count + 1);
            session.advance(session.world().now().max(opens_at_us) + gap_us);
        }
        let verb = pick(&challenge.allow, &mut random)?;
        let action = random_action(verb, session.world(), &mut random);
        if let Some(action) = action.filter(|action| challenge.rejection(action, session.interventions()).is_none()) {
            session.act(action);
        }
    }
    session.run_pending_events();
    Some(session)
}

fn pick<T: Copy>(items: &[T], random: &mut Random) -> Option<T> {
    items.get(random.below(items.len().max(1) as u64) as usize).copied()
}

fn pick_node(nodes: &[NodeId], random: &mut Random, is_eligible: impl Fn(NodeId) -> bool) -> Option<NodeId> {
    let eligible: Vec<NodeId> = nodes.iter().copied().filter(|node| is_eligible(*node)).collect();
    pick(&eligible, random)
}

/// Assigns each node to one of two or three groups at random.
fn random_partition(nodes: &[NodeId], random: &mut Random) -> Verb {
    let mut groups = vec![NodeSet::default(); 3];
    let group_count = random.within(2, 3);
    for member in nodes {
        _ = groups[random.below(group_count) as usize].insert(*member);
    }
    groups.retain(|group| !group.is_empty());
    Verb::Partition { groups }
}

/// Returns a random move of the kind `verb`, or `None` if there is no node, message or timer to apply it to.
fn random_action(verb: &str, world: &World, random: &mut Random) -> Option<Action> {
    let nodes: Vec<NodeId> = NodeId::all(world.scenario().nodes.into()).collect();
    // Draw the common parameters first. Each verb uses only some of them.
    let node = pick_node(&nodes, random, |node| world.up().contains(node))?;
    let other = pick_node(&nodes, random, |other| other != node);
    let in_flight: Vec<_> = world.in_flight().map(|(_, message)| message.id).collect();
    let message_id = pick(&in_flight, random);
    let by_us = random.within(1, 5) * DELAY_UNIT_US;

    let step = match verb {
        "deliver" => return Some(Action::DeliverMessage { id: message_id? }),
        "drop" => return Some(Action::DropMessage { id: message_id? }),
        "duplicate" => return Some(Action::DuplicateMessage { id: message_id? }),
        "delay" => return Some(Action::DelayMessage { id: message_id?, by_us }),
        "hold" => return Some(Action::HoldMessage { id: message_id? }),
        "crash" => Verb::Crash { node },
        "restart" => {
            let crashed = pick_node(&nodes, random, |node| !world.up().contains(node))?;
            Verb::Restart { node: crashed, disk_lost: false }
        }
        "pause" => Verb::Pause { node },
        "resume" => Verb::Resume { node: pick_node(&nodes, random, |node| world.paused(node))? },
        "slow" => Verb::Slow { node, by_us },
        "skew" => Verb::Skew { node, by_us: by_us as i64, ppm: 0 },
        "partition" => random_partition(&nodes, random),
        "heal" => Verb::Heal,
        "cut" => Verb::Cut { from: node, to: other? },
        "join" => Verb::Join { from: node, to: other? },
        "propose" => {
            Verb::Propose { node, value: pick(world.scenario().protocol.values, random).unwrap_or("x").into() }
        }
        "fire" => {
            let timers: Vec<_> = world.timers(node).map(|(id, ..)| id).collect();
            Verb::Fire { node, timer: pick(&timers, random)? }
        }
        "settle" => Verb::Settle,
        _ => return None,
    };
    Some(Action::Step(step))
}
