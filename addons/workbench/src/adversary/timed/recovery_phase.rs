//! The second phase of a timed random run: the injected faults are repaired, and the program must make progress.
//!
//! The exercise can add two conditions: `goal` must hold at the deadline, and `stays` must hold from then on.

use super::fault_phase::FaultPhase;
use crate::adversary::budget::{Fault, FaultBudget};
use crate::adversary::draw::{Chance, choose};
use crate::adversary::run::{MS, Run};
use crate::adversary::{Ending, Suspect};
use crate::cluster::Nodes;
use crate::deadline::deadline_ms;
use consensus_engine::evaluation::holds;
use consensus_engine::missing_progress::missing_progress;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::condition::Time;
use consensus_simulation::scenario::{Condition, Step, Stop, Verb};
use consensus_simulation::simulation::Random;

/// The interval at which the run is polled to see whether it can end early.
const POLL_INTERVAL_MS: u64 = 200;
/// A run gets this multiple of the exercise's deadline, because a correct program can be unlucky with its random
/// timeouts in one of hundreds of runs.
pub(crate) const DEADLINE_FACTOR: u64 = 2;

/// A timed run after fault injection has ended.
pub(crate) struct RecoveryPhase {
    pub run: Run,
    /// The number of final script steps that shrinking must keep: the repairs, and the exercise's steps after them.
    kept_steps: usize,
    next_poll_us: u64,
    /// The time by which progress is required.
    deadline_us: u64,
    /// The end of the run. It is after the deadline if there is a `stays` condition to watch.
    end_us: u64,
    /// Whether the run ends as soon as nothing is pending.
    ends_early: bool,
    /// Whether the run has violated the `stays` condition, or has reached its event limit.
    has_failed: bool,
    /// Whether the run has ended early, with all required progress made.
    is_settled: bool,
}

impl RecoveryPhase {
    /// Schedules the repair of the injected faults, and sets the deadline. Some crashed nodes may stay down.
    pub(crate) fn after(mut faults: FaultPhase, budget: &FaultBudget) -> RecoveryPhase {
        let (stay_down, victim) = choose_permanent_crashes(&mut faults.run, budget, &mut faults.random);
        let mut repairs = repair_steps(&faults, stay_down, budget);
        let FaultPhase { mut run, mut random, profile, .. } = faults;
        repairs.extend(final_proposal(&mut run, stay_down, budget, &mut random));

        // An exercise's own goal assumes its own timing, so wait for the end of its fault period. Otherwise repair at
        // the next whole millisecond.
        let earliest_repair_us = if budget.has_specific_goal { budget.until_ms * MS } else { 0 };
        let repair_us = (run.now() + 1).next_multiple_of(MS).max(earliest_repair_us);
        let last_step_us = run.last_exercise_step_us().unwrap_or(0).next_multiple_of(MS);
        let mut kept_steps = repairs.len();
        // Keep the script in time order: the exercise's earlier steps, then the repairs, then its remaining steps.
        run.add_exercise_steps(repair_us - 1);
        if let Some(node) = victim {
            run.add_at(repair_us, Verb::Crash { node });
        }
        for verb in repairs {
            run.add_at(repair_us, verb);
        }
        kept_steps += run.add_exercise_steps(u64::MAX);

        // The deadline counts from the last disturbance: a repair, a scripted step or the network's stabilisation
        // (GST).
        let mut stable_us = repair_us.max(last_step_us).max(run.world.scenario().network.gst_us);
        let mut allowed_ms = budget.deadline_ms();
        if budget.goal.is_none() {
            // Without an explicit goal, allow extra time for delayed messages and for many commands.
            let last_arrival_us = run.world.in_flight().map(|(_, flight)| flight.arrives_at).max().unwrap_or(0);
            stable_us = stable_us.max(last_arrival_us.next_multiple_of(MS));
            allowed_ms = deadline_ms(&run.world);
        }
        let deadline_us = stable_us + DEADLINE_FACTOR * allowed_ms * MS;
        let watch_us = if budget.stays.is_some() { budget.deadline_ms() * MS } else { 0 };
        RecoveryPhase {
            run,
            kept_steps,
            next_poll_us: stable_us + POLL_INTERVAL_MS * MS,
            deadline_us,
            end_us: deadline_us + watch_us,
            ends_early: !profile.runs_to_deadline && budget.goal.is_none(),
            has_failed: false,
            is_settled: false,
        }
    }

    /// Executes one event, or polls the run if no event is due before the next poll. Returns `false` if
    /// the run is over.
    pub(crate) fn step(&mut self, budget: &FaultBudget) -> bool {
        let until_us = self.next_poll_us.min(self.end_us);
        let stepped = self.run.advance(until_us);
        let world = &self.run.world;
        let stays_holds = || budget.stays.as_ref().is_none_or(|condition| holds(condition, world));
        let now = if stepped { world.now() } else { until_us };
        let violates_stays = now >= self.deadline_us && !stays_holds();
        self.has_failed = violates_stays || u64::from(world.events()) >= self.run.max_events(budget);
        if !stepped {
            self.is_settled =
                self.ends_early && world.clients().all_answered() && stays_holds() && self.liveness_holds();
            self.next_poll_us += POLL_INTERVAL_MS * MS;
        }
        let has_time_left = stepped || until_us < self.end_us;
        !self.has_failed && !self.is_settled && has_time_left
    }

    /// Returns whether every promised liveness property is already satisfied.
    fn liveness_holds(&self) -> bool {
        let properties = self.run.world.required_properties();
        properties
            .iter()
            .filter(|property| property.liveness)
            .all(|property| matches!(property.status, Status::Holds | Status::NotPromised { .. }))
    }

    /// Returns whether the finished run may have failed, and must be replayed and checked.
    pub(crate) fn is_suspect(&self, budget: &FaultBudget) -> bool {
        if self.is_settled {
            return false;
        }
        let world = &self.run.world;
        // The simulated clock stops at the last event. If that is before the deadline, a missed deadline
        // goes unnoticed.
        let stopped_early = world.now() < self.deadline_us;
        // Only the replay evaluates `goal`, so a run with a goal is always suspect.
        self.has_failed || budget.goal.is_some() || missing_progress(world).is_some() || stopped_early
    }

    /// Returns a scenario that replays the whole run, and checks `goal` and `stays` in `expect` steps.
    pub(crate) fn to_suspect(&self, budget: &FaultBudget) -> Suspect {
        let ending = Ending { kept_steps: self.kept_steps, has_general_goals: !budget.has_specific_goal };
        let mut suspect = Suspect { ending, ..self.run.to_suspect(budget) };
        let stays = budget.stays.clone().map(|condition| Condition::Over {
            time: Time::Always,
            condition: Box::new(condition),
            from_us: self.deadline_us,
            to_us: None,
        });
        for (at_us, condition) in [(self.deadline_us, budget.goal.clone()), (self.end_us, stays)] {
            let Some(condition) = condition else { continue };
            let step = Step { at_us: Some(at_us), verb: Verb::Expect { condition }, optional: false };
            suspect.scenario.script.push(step);
            suspect.ending.kept_steps += 1;
        }
        suspect.scenario.stop = Stop { at_us: Some(self.end_us), events: None, quiescent: false };
        suspect
    }
}

/// Chooses the nodes that stay down for the rest of the run. Also returns the one among them that has yet to be
/// crashed, if any.
fn choose_permanent_crashes(run: &mut Run, budget: &FaultBudget, random: &mut Random) -> (NodeSet, Option<NodeId>) {
    let up = run.world.up();
    let max_down = budget.max_down(run.size());
    let count = if Chance::HALF.occurs(random) { max_down } else { random.within(0, max_down) } as usize;
    let mut stay_down: NodeSet = run.nodes().filter(|node| !up.contains(*node)).take(count).collect();

    // Crash a spare node, so that the quorum depends on the remaining ones. This exposes a node that is stuck.
    let crashes_another = stay_down.len() < count && budget.allows(Fault::Crash) && Chance::HALF.occurs(random);
    if let Some(victim) = choose_victim(run, random)
        && crashes_another
        && run.try_spend_fault(budget)
    {
        stay_down.insert(victim);
        return (stay_down, Some(victim));
    }
    (stay_down, None)
}

/// Chooses a running node to crash: the leader half of the time, and otherwise preferably a node that is not idle.
fn choose_victim(run: &Run, random: &mut Random) -> Option<NodeId> {
    if let Some(leader) = run.leaders().pop()
        && Chance::HALF.occurs(random)
    {
        return Some(leader);
    }
    let up = run.world.up();
    let active = up.iter().filter(|node| !run.is_idle(*node));
    choose(random, active).or_else(|| choose(random, up.iter()))
}

/// Returns the steps that heal the network, resume paused nodes, and restart crashed nodes other than `stay_down`.
fn repair_steps(faults: &FaultPhase, stay_down: NodeSet, budget: &FaultBudget) -> Vec<Verb> {
    let mut steps = Vec::new();
    if faults.has_cut {
        steps.push(Verb::Heal);
    }
    steps.extend(faults.paused.iter().map(|node| Verb::Resume { node }));
    if budget.restarts() {
        steps.extend(faults.crashed.difference(stay_down).iter().map(|node| Verb::Restart { node, disk_lost: false }));
    }
    steps
}

/// Returns a proposal for a node that stays up, if none of these nodes has one. A node forgets its proposal in a crash,
/// and consensus need not terminate without a proposal.
fn final_proposal(run: &mut Run, stay_down: NodeSet, budget: &FaultBudget, random: &mut Random) -> Option<Verb> {
    let members = &Nodes::of(&run.world)?.members;
    let running = run.nodes().filter(|node| !stay_down.contains(*node));
    let has_proposal = running.clone().any(|node| members[node.index()].has_request);
    let node = choose(random, running)?;
    if budget.problem() != Problem::Consensus || has_proposal || run.commands >= budget.requests {
        return None;
    }
    Some(Verb::Propose { node, value: run.next_command(node, budget, random) })
}
