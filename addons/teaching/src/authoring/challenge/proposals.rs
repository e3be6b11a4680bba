//! Suggests goals for a challenge, a puzzle in which students steer a run. It simulates the scenario with and without
//! the lecturer's solution, and proposes the outcomes that only the solution reaches.
//!
//! For example, if the cluster is leaderless for 2.4 s with the solution and for 0.3 s without it, the proposal is "no
//! leader for 2 s".

use super::super::Draft;
use super::goal::Goal;
use super::review::without_goal;
use super::words;
use consensus_engine::evaluation::{self, holds};
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::{Challenge, solution};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::properties::{Name, Status};
use consensus_simulation::scenario::condition::Lists;
use consensus_simulation::scenario::{Condition, Scenario, Scheduler, Step};
use consensus_simulation::simulation::World;
use serde_json::Value;

/// The durations to propose, in order of preference.
const DURATIONS_MS: [u64; 8] = [5000, 2000, 1000, 500, 200, 100, 10_000, 20_000];

/// The maximum number of epochs that a proposed goal requires beyond those reached by doing nothing.
const MAX_EXTRA_EPOCHS: u64 = 3;

/// A goal that the solution reaches, and doing nothing does not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposal {
    pub goal: Goal,
    /// For a goal with a count or duration: the maximum reached with the solution, and by doing nothing.
    pub(crate) reached: Option<(u64, u64)>,
}

/// Returns the goals that the draft's solution reaches, the most interesting first.
pub fn proposals(draft: &Draft) -> Vec<Proposal> {
    let file = without_goal(draft);
    let Ok(Challenge { scenario, solution: Solution::Steps(steps), .. }) = Challenge::from_json(&file.to_string())
    else {
        return Vec::new();
    };
    let Some(solved) = run_to_end(&scenario, &steps) else { return Vec::new() };
    let Some(idle) = run_to_end(&scenario, &[]) else { return Vec::new() };
    let goals = candidates(solved.world());
    goals.iter().filter_map(|goal| propose(goal, solved.world(), idle.world())).collect()
}

/// Proposes `goal` with a threshold that the `solved` run reaches and the `idle` run does not, if there is one.
fn propose(goal: &Goal, solved: &World, idle: &World) -> Option<Proposal> {
    let achieved = max_reached(goal, solved);
    if achieved == 0 {
        return None;
    }
    let baseline = max_reached(goal, idle);
    if achieved <= baseline {
        return None;
    }
    let threshold = match goal {
        _ if goal.lasts() => DURATIONS_MS.into_iter().find(|ms| baseline < *ms && *ms <= achieved)?,
        // Failing elections raise the epoch until the run ends, but a few extra epochs already make the point.
        Goal::Epoch(_) => achieved.min(baseline + MAX_EXTRA_EPOCHS),
        // Any move changes the number of deliveries slightly, so require a large difference.
        Goal::Delivered(_) if achieved <= 2 * baseline => return None,
        // Having one leader is normal.
        Goal::Leaders(_) if achieved == 1 => return None,
        _ => achieved,
    };
    let reached = goal.number().is_some().then_some((achieved, baseline));
    Some(Proposal { goal: goal.with_number(threshold), reached })
}

/// Plays `steps` in the scenario, and then runs it to its end.
fn run_to_end(scenario: &Scenario, steps: &[Step]) -> Option<Session> {
    let mut session = Session::try_new(scenario.clone()).ok()?;
    solution::play(&mut session, steps).ok()?;
    session.run();
    Some(session)
}

/// Returns the properties that a run has violated.
pub(super) fn violated(world: &World) -> Vec<Name> {
    let violated =
        world.properties(None).into_iter().filter(|property| matches!(property.status, Status::Violated { .. }));
    violated.filter_map(|property| Name::of(property.name)).collect()
}

/// Returns the goals that apply to a finished run. Their counts and durations are placeholders.
fn candidates(world: &World) -> Vec<Goal> {
    let scenario = world.scenario();
    let protocol = scenario.protocol;
    let is_timed = scenario.network.scheduler != Scheduler::Manual;
    let has_leaders = protocol.problem == Problem::Replication && !protocol.is_leaderless_log();
    let is_consensus = protocol.problem == Problem::Consensus;
    let nodes = || NodeId::all(scenario.nodes.into());
    let mut goals: Vec<Goal> = violated(world).into_iter().map(Goal::Violated).collect();
    // Checking `Stuck` needs a diagnosis after every event, and active clients produce too many events for that.
    if !is_timed && scenario.clients.is_none() {
        let liveness = world.properties(None).into_iter().filter(|property| property.liveness);
        goals.extend(liveness.filter_map(|property| Name::of(property.name)).map(Goal::Stuck));
    }
    if !is_consensus {
        goals.push(Goal::Differ);
    }
    if has_leaders && is_timed {
        goals.push(Goal::NoLeader(0));
    }
    if has_leaders {
        goals.push(Goal::Leaders(0));
    }
    if is_timed {
        goals.extend([Goal::NoDelivery(0), Goal::Stalled(0)]);
    }
    if is_timed && protocol.problem == Problem::Broadcast {
        goals.push(Goal::Apart(0));
    }
    for first_delivery in nodes().filter_map(|node| world.application(node).delivered.iter().next()) {
        let goal = Goal::Decided(world.values().show(first_delivery.command.value));
        if is_consensus && !goals.contains(&goal) {
            goals.push(goal);
        }
    }
    if protocol.epoch_word.is_some() {
        goals.push(Goal::Epoch(0));
    }
    if !is_consensus {
        goals.push(Goal::Delivered(0));
    }
    if has_leaders {
        goals.extend(nodes().map(Goal::Leads));
    }
    goals
}

/// Returns the highest count or duration with which a finished run meets `goal`. For a goal that has neither, returns 1
/// if it is met and 0 otherwise.
fn max_reached(goal: &Goal, world: &World) -> u64 {
    let scenario = world.scenario();
    let nodes = NodeId::all(scenario.nodes.into());
    match goal {
        Goal::Differ => holds(&Condition::Lists(Lists::Differ), world).into(),
        Goal::Leaders(_) => max_simultaneous_leaders(world) as u64,
        Goal::Leads(node) => world.leaderships().iter().any(|tenure| tenure.node == *node).into(),
        Goal::Epoch(_) => nodes.filter_map(|node| Some(world.cluster().summary(node)?.epoch)).max().unwrap_or(0),
        Goal::Delivered(_) => nodes.map(|node| world.application(node).applied).max().unwrap_or(0),
        Goal::NoDelivery(_) => ms_without_delivery(world),
        _ if goal.lasts() => {
            let lasting = parse_condition(scenario, goal.with_number(1).condition(scenario));
            let longest = lasting.and_then(|condition| evaluation::longest_interval(&condition, world));
            longest.map_or(0, |interval| interval.length_us() / 1000)
        }
        // Once true, these conditions stay true, so checking the final state is enough.
        Goal::Violated(_) | Goal::Decided(_) => {
            parse_condition(scenario, goal.state()).is_some_and(|state| holds(&state, world)).into()
        }
        _ => {
            parse_condition(scenario, goal.condition(scenario)).is_some_and(|condition| holds(&condition, world)).into()
        }
    }
}

fn parse_condition(scenario: &Scenario, json: Value) -> Option<Condition> {
    Condition::from_json(&json.to_string(), scenario.nodes).ok()
}

fn max_simultaneous_leaders(world: &World) -> usize {
    let tenures = world.leaderships();
    let leaders_at =
        |time: u64| tenures.iter().filter(|tenure| tenure.from <= time && tenure.to.is_none_or(|to| to > time)).count();
    // The count rises only when a tenure begins.
    tenures.iter().map(|tenure| leaders_at(tenure.from)).max().unwrap_or(0)
}

/// Returns the time from when students take control until the first delivery, or else until the end of the run.
fn ms_without_delivery(world: &World) -> u64 {
    let end_us = match first_delivery_us(world) {
        // The goal's time window is inclusive, so it must end just before the delivery.
        Some(at_us) => at_us.saturating_sub(1),
        None => world.now(),
    };
    end_us.saturating_sub(world.scenario().opens_at_us.unwrap_or(0)) / 1000
}

/// Replays the run to find the time of its first delivery.
fn first_delivery_us(world: &World) -> Option<u64> {
    let has_delivered = parse_condition(world.scenario(), Goal::Delivered(1).state())?;
    let mut replay = world.at_start().ok()?;
    let is_reached = evaluation::run_until(has_delivered, &mut replay);
    is_reached.then(|| replay.now())
}

impl Proposal {
    /// Describes the result of the solution next to that of doing nothing. Empty for a goal without a number.
    pub fn comparison(&self) -> String {
        self.reached.map(|reached| words::reached(&self.goal, reached)).unwrap_or_default()
    }
}
