//! Detects a *dead end*: a state from which a learner can no longer reach the goal of a challenge or a lesson's tasks.
//!
//! The check does not search, so it reports only what is certain: past events rule out a part of the goal, no action is
//! left, or the state matches a dead end that the author has listed. A challenge lists the actions that it allows. For
//! a lesson, the check assumes the kinds of action that the author's solution uses.

use super::course::Activity;
use super::words;
use consensus_engine::evaluation::{Evaluation, actual, holds};
use consensus_engine::learning::Challenge;
use consensus_engine::learning::challenge::{Limits, Solution, verb};
use consensus_engine::learning::lesson::Exercise;
use consensus_protocols::protocol::{NodeId, NodeRole, Value};
use consensus_simulation::scenario::condition::{List, Quantity, Time, Which};
use consensus_simulation::scenario::{Action, Condition};
use consensus_simulation::simulation::World;
use consensus_views::state::names::name_value;

impl Activity {
    /// Returns why the attempt can no longer succeed from `world`, if that is certain. `tasks_done` has one flag per
    /// task of a lesson.
    pub fn dead_end(&self, world: &World, tasks_done: &[bool]) -> Option<String> {
        if self.helped().watching {
            return None;
        }
        let check = match self {
            Activity::Lesson(progress) => {
                let Exercise::Tasks { tasks, solution, .. } = progress.exercise() else { return None };
                let goals = tasks.iter().zip(tasks_done).filter(|(_, done)| !**done).map(|(task, _)| &task.done);
                let verbs = solution.iter().map(|step| verb(&Action::Step(step.verb.clone())));
                GoalCheck { world, goals: goals.collect(), allowed_actions: verbs.collect(), limits: Limits::default() }
            }
            Activity::Challenge(attempt) => {
                let challenge = &attempt.challenge;
                if attempt.met() || matches!(challenge.solution, Solution::Impossible { .. }) {
                    return None;
                }
                if let Some(broken) = broken_assumption(challenge, world) {
                    return Some(broken);
                }
                GoalCheck {
                    world,
                    goals: vec![&challenge.goal],
                    allowed_actions: challenge.allow.clone(),
                    limits: challenge.limits,
                }
            }
        };
        let listed_by_author = self.help()?.dead_ends.iter().find(|dead_end| holds(&dead_end.when, world));
        // Prefer the author's explanation to a generated one.
        let cause = match listed_by_author {
            Some(dead_end) => dead_end.text.clone(),
            None => check.why_lost()?,
        };
        let has_unmet_goal = check.goals.iter().any(|goal| !holds(goal, world));
        has_unmet_goal.then_some(cause)
    }
}

/// Describes the first assumption that the challenge requires and the run has broken.
fn broken_assumption(challenge: &Challenge, world: &World) -> Option<String> {
    let broken = world.ledger().broken().iter().find(|broken| challenge.keep.contains(&broken.assumption))?;
    Some(format!("This challenge requires “{}”, and that is broken ({}).", broken.assumption.name(), broken.by))
}

/// A run, with the learner's remaining goals and the actions available to reach them.
struct GoalCheck<'a> {
    world: &'a World,
    goals: Vec<&'a Condition>,
    allowed_actions: Vec<&'a str>,
    limits: Limits,
}

impl GoalCheck<'_> {
    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        NodeId::all(self.world.scenario().nodes.into())
    }

    /// Returns whether a node can still lose its state. If so, even a term or a delivery count can decrease.
    fn can_lose_state(&self) -> bool {
        self.allowed_actions.contains(&"crash") || self.allowed_actions.contains(&"restart")
    }

    fn at_least(&self, quantity: Quantity, min: u64) -> bool {
        holds(&Condition::Number { of: quantity, min, max: u64::MAX }, self.world)
    }

    /// Returns why a specific goal is unreachable, or else why the run cannot continue at all.
    fn why_lost(&self) -> Option<String> {
        if let Some(cause) = self.goals.iter().find_map(|goal| self.why_unreachable(goal)) {
            return Some(cause);
        }
        self.why_stuck().map(str::to_owned)
    }

    /// Returns a message if no event is scheduled and the learner cannot cause one.
    fn why_stuck(&self) -> Option<&'static str> {
        let world = self.world;
        if world.clone().next_at().is_some() {
            return None;
        }
        if !world.network().manual() {
            return Some(words::RUN_ENDED);
        }
        if self.is_used_up(Quantity::Interventions, self.limits.interventions) {
            return Some(words::NO_MOVE_LEFT);
        }
        let can_continue =
            world.in_flight().next().is_some() || self.allowed_actions.iter().any(|verb| self.can_perform(verb));
        if can_continue { None } else { Some(words::NO_MESSAGE_LEFT) }
    }

    fn is_used_up(&self, quantity: Quantity, limit: Option<usize>) -> bool {
        limit.is_some_and(|limit| self.at_least(quantity, limit as u64))
    }

    /// Returns whether the action named `verb` is available in the current state.
    fn can_perform(&self, verb: &str) -> bool {
        let world = self.world;
        match verb {
            "deliver" | "drop" | "duplicate" | "delay" | "hold" | "settle" => world.in_flight().next().is_some(),
            "fire" => world.up().iter().any(|node| world.timers(node).next().is_some()),
            "crash" => !self.is_used_up(Quantity::Crashes, self.limits.crashes),
            "restart" => self.nodes().any(|node| !world.up().contains(node)),
            _ => true,
        }
    }

    /// Returns why `goal` can never hold again, or `None` if it still might.
    ///
    /// Only irreversible facts count: a missed deadline, a delivery, or a counter that cannot decrease. For example,
    /// "n0 decides red" is unreachable once n0 has decided blue.
    fn why_unreachable(&self, goal: &Condition) -> Option<String> {
        match goal {
            Condition::All(parts) => parts.iter().find_map(|part| self.why_unreachable(part)),
            Condition::Any(parts) => first_cause_if_all(parts.iter().map(|part| self.why_unreachable(part))),
            Condition::Over { .. } => self.why_window_failed(goal),
            Condition::Lasting { .. } => self.why_too_late(goal),
            // A log entry can still be overwritten, unlike a delivery.
            Condition::Has { list: List::Logged, .. } => None,
            Condition::Has { node, list, value, position } => {
                let conflicting_delivery = |node| self.conflicting_delivery(node, *list, value, *position);
                match node {
                    Which::One(node) => self.nodes().find(|id| id == node).and_then(conflicting_delivery),
                    Which::Any => first_cause_if_all(self.nodes().map(conflicting_delivery)),
                    Which::Every if self.can_lose_state() => None,
                    Which::Every => self.world.up().iter().find_map(conflicting_delivery),
                }
            }
            Condition::Leader { node: Which::One(node), epoch: Some(epoch) } => self.why_cannot_lead(*node, *epoch),
            Condition::Number { of, max, .. } => self.why_over_limit(*of, *max),
            _ => None,
        }
    }

    /// Returns why a goal of the form "never, always, once or finally within a time window" can no longer hold.
    fn why_window_failed(&self, goal: &Condition) -> Option<String> {
        let Condition::Over { time, condition, from_us, to_us } = goal else { return None };
        let has_held = |condition: &Condition| {
            let condition = Box::new(condition.clone());
            holds(&Condition::Over { time: Time::Once, condition, from_us: *from_us, to_us: *to_us }, self.world)
        };
        let window_has_ended = to_us.is_some_and(|end| self.world.now() > end);
        let is_contradicted = match time {
            Time::Never => has_held(condition),
            Time::Always => has_held(&Condition::Not(condition.clone())),
            Time::Once if window_has_ended => !has_held(condition),
            Time::Once => {
                let cause = self.why_unreachable(condition)?;
                return if has_held(condition) { None } else { Some(cause) };
            }
            Time::Finally => window_has_ended && !holds(goal, self.world),
        };
        is_contradicted.then(|| words::contradicted(&goal.in_words(), &actual(goal, self.world)))
    }

    /// Returns a message if `goal` requires a state to last for some time, and its deadline is too close for that.
    fn why_too_late(&self, goal: &Condition) -> Option<String> {
        let Condition::Lasting { condition, held, for_us, to_us: Some(deadline), .. } = goal else { return None };
        if self.world.now() + for_us <= *deadline {
            return None;
        }
        // It is too late to start a new interval, so only a past or an ongoing one can be long enough.
        let mut evaluation = Evaluation::before(goal.clone(), self.world);
        let is_met = evaluation.holds(self.world);
        let (_, intervals) = evaluation.intervals().next()?;
        let can_finish = intervals.present.is_some_and(|ongoing| ongoing.from_us + for_us <= *deadline);
        if is_met || can_finish {
            return None;
        }
        Some(words::too_late(&condition.as_a_state(*held), *for_us, *deadline))
    }

    /// Returns a message if `quantity` exceeds `max` and cannot decrease again.
    fn why_over_limit(&self, quantity: Quantity, max: u64) -> Option<String> {
        let protocol = self.world.scenario().protocol;
        let message = match quantity {
            Quantity::Crashes => format!("There were more crashes than the {max} that the goal allows."),
            Quantity::Interventions => format!("There were more interventions than the {max} that the goal allows."),
            _ if self.can_lose_state() => return None,
            Quantity::Epoch => format!("A node is already beyond {} {max}.", protocol.epoch_word()),
            Quantity::Delivered if max == 0 => "A node has already delivered or decided a value.".to_owned(),
            _ => return None,
        };
        self.at_least(quantity, max.checked_add(1)?).then_some(message)
    }

    /// Returns a message if `node` has already delivered or decided something else instead of `value`.
    fn conflicting_delivery(&self, node: NodeId, list: List, value: &str, position: Option<u64>) -> Option<String> {
        let delivered = self.world.application(node).delivered.iter().filter(|delivery| delivery.applied);
        let mut delivered = delivered.map(|delivery| (delivery.position, delivery.command.value));
        let differs = |other: Value| self.world.values().show(other) != value;
        if list == List::Decided {
            let (_, decided) = delivered.next().filter(|(_, decided)| differs(*decided))?;
            return Some(format!("{node} has already decided {}.", name_value(decided, self.world)));
        }
        let position = position?;
        let (_, other) = delivered.find(|(index, other)| *index == position && differs(*other))?;
        Some(format!("{node} has already delivered “{}” at position {position}.", name_value(other, self.world)))
    }

    /// Returns why `node` can no longer be the leader of `epoch` (a term, ballot or view).
    fn why_cannot_lead(&self, node: NodeId, epoch: u64) -> Option<String> {
        let scenario = self.world.scenario();
        // The arguments below assume that epochs never decrease, and that each has at most one leader.
        if self.can_lose_state() || scenario.variant != "correct" || self.nodes().all(|id| id != node) {
            return None;
        }
        let epoch_name = scenario.protocol.epoch_word();
        let rival =
            self.world.leaderships().iter().find(|leadership| leadership.epoch == epoch && leadership.node != node);
        if let Some(rival) = rival {
            return Some(format!(
                "{} has won {epoch_name} {epoch}, and each {epoch_name} has at most one leader.",
                rival.node
            ));
        }
        let current_epoch = self.world.cluster().summary(node)?.epoch;
        if current_epoch == epoch && self.world.cluster().role(node) == Some(NodeRole::Follower) {
            return Some(format!(
                "{node} is already a follower in {epoch_name} {epoch}, so it can only lead a later one."
            ));
        }
        (current_epoch > epoch).then(|| format!("{node} is already in {epoch_name} {current_epoch}."))
    }
}

/// Returns the first cause if every alternative is ruled out, and otherwise `None`.
fn first_cause_if_all(causes: impl Iterator<Item = Option<String>>) -> Option<String> {
    causes.collect::<Option<Vec<_>>>()?.into_iter().next()
}
