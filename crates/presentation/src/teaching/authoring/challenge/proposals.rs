//! Suggests goals for a challenge, a puzzle in which students steer a run. It simulates the scenario with and without
//! the lecturer's solution, and proposes the outcomes that only the solution reaches.

use super::super::Draft;
use super::goal::Goal;
use super::review::without_goal;
use super::words;
use consensus_engine::evaluation::{self, holds};
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::{Challenge, solution};
use consensus_engine::properties::{Name, Status};
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::scenario::condition::Lists;
use consensus_engine::scenario::{Condition, Scenario, Scheduler, Step};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use serde_json::Value;

/// The durations to propose, in order of preference.
const DURATIONS_MS: [u64; 8] = [5000, 2000, 1000, 500, 200, 100, 10_000, 20_000];

/// The maximum number of epochs that a proposed goal requires beyond those reached by doing nothing.
const MAX_EXTRA_EPOCHS: u64 = 3;

/// A goal that the solution reaches, and doing nothing does not.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Proposal {
    pub goal: Goal,
    /// For a goal with a count or duration: the maximum reached with the solution, and by doing nothing.
    pub reached: Option<(u64, u64)>,
}

/// Returns the goals that the draft's solution reaches, the most interesting first.
pub fn proposals(draft: &Draft) -> Vec<Proposal> {
    let file = without_goal(draft);
    let Ok(Challenge { scenario, solution: Solution::Steps(steps), .. }) = Challenge::try_from_json(&file.to_string())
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
    solution::try_play(&mut session, steps).ok()?;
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
    let general = [
        (Goal::Differ, !is_consensus),
        (Goal::NoLeader(0), has_leaders && is_timed),
        (Goal::Leaders(0), has_leaders),
        (Goal::NoDelivery(0), is_timed),
        (Goal::Stalled(0), is_timed),
        (Goal::Apart(0), protocol.problem == Problem::Broadcast && is_timed),
    ];
    goals.extend(general.into_iter().filter_map(|(goal, applies)| applies.then_some(goal)));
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
    let parse = |json: Value| Condition::try_from_json(&json.to_string(), scenario.nodes).ok();
    let leaderships = || world.leaderships().iter();
    match goal {
        Goal::Differ => holds(&Condition::Lists(Lists::Differ), world).into(),
        Goal::Leaders(_) => {
            let leaders_at = |time: u64| {
                leaderships().filter(|tenure| tenure.from <= time && tenure.to.is_none_or(|to| to > time)).count()
            };
            leaderships().map(|tenure| leaders_at(tenure.from)).max().unwrap_or(0) as u64
        }
        Goal::Leads(node) => leaderships().any(|tenure| tenure.node == *node).into(),
        Goal::Epoch(_) => nodes.filter_map(|node| Some(world.cluster().summary(node)?.epoch)).max().unwrap_or(0),
        Goal::Delivered(_) => nodes.map(|node| world.application(node).applied).max().unwrap_or(0),
        Goal::NoDelivery(_) => {
            let opens_at_us = scenario.opens_at_us.unwrap_or(0);
            let first_delivery = parse(goal.state()).and_then(|delivers| {
                let mut replay = world.try_at_start().ok()?;
                evaluation::run_until(delivers, &mut replay).then(|| replay.now())
            });
            // The goal's time window is inclusive, so it must end just before the first delivery.
            first_delivery.map_or(world.now(), |at| at.saturating_sub(1)).saturating_sub(opens_at_us) / 1000
        }
        _ if goal.lasts() => {
            let lasting = parse(goal.with_number(1).condition(scenario));
            let longest = lasting.and_then(|condition| evaluation::longest_stretch(&condition, world));
            longest.map_or(0, |interval| interval.length_us() / 1000)
        }
        // Once true, these conditions stay true, so checking the final state is enough.
        Goal::Violated(_) | Goal::Decided(_) => parse(goal.state()).is_some_and(|state| holds(&state, world)).into(),
        _ => parse(goal.condition(scenario)).is_some_and(|condition| holds(&condition, world)).into(),
    }
}

impl Proposal {
    /// Describes the result of the solution next to that of doing nothing. Empty for a goal without a number.
    pub fn comparison(&self) -> String {
        self.reached.map(|reached| words::reached(&self.goal, reached)).unwrap_or_default()
    }
}
