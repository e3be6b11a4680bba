//! Whether an attempt at a challenge or at the tasks of a lesson can no longer succeed, and why.
//!
//! The test never searches. It reports what is certain from the goal and the run: a part of the goal that the past has ruled out,
//! or no move left. Authors name further dead ends in their files. The moves are those that a challenge allows; for tasks, they
//! are the kinds that the author's solution uses.

use super::course::Activity;
use super::words;
use consensus_engine::evaluation::{Evaluation, actual, holds};
use consensus_engine::learning::Challenge;
use consensus_engine::learning::challenge::{Limits, Solution, verb};
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::protocol::{NodeId, NodeRole, Value};
use consensus_engine::scenario::condition::{List, Quantity, Time, Which};
use consensus_engine::scenario::{Action, Condition};
use consensus_engine::simulation::World;
use consensus_stage::state::names::name_value;

impl Activity {
    /// Returns why the attempt can no longer succeed from `world` on, if that is certain. `held`: for each task of a lesson,
    /// whether it is done.
    pub fn dead_end(&self, world: &World, held: &[bool]) -> Option<String> {
        let (goals, verbs, limits): (Vec<&Condition>, Vec<&str>, Limits) = match self {
            _ if self.helped().watching => return None,
            Activity::Lesson(progress) => {
                let Exercise::Tasks { tasks, solution, .. } = progress.exercise() else { return None };
                let open = tasks.iter().zip(held).filter(|(_, held)| !**held).map(|(task, _)| &task.done);
                let verbs = solution.iter().map(|step| verb(&Action::Step(step.verb.clone())));
                (open.collect(), verbs.collect(), Limits::default())
            }
            Activity::Challenge(attempt) => {
                let challenge = &attempt.challenge;
                if attempt.met() || matches!(challenge.solution, Solution::Impossible { .. }) {
                    return None;
                }
                if let Some(broken) = broken_assumption(challenge, world) {
                    return Some(broken);
                }
                (vec![&challenge.goal], challenge.allow.clone(), challenge.limits)
            }
        };
        let run = Run { world, verbs, limits };
        let named = self.help()?.dead_ends.iter().find(|dead_end| holds(&dead_end.when, world));
        let cause = named
            .map(|dead_end| dead_end.text.clone())
            .or_else(|| goals.iter().find_map(|goal| run.rules_out(goal)))
            .or_else(|| run.no_move().map(str::to_owned))?;
        goals.iter().any(|goal| !holds(goal, world)).then_some(cause)
    }
}

fn broken_assumption(challenge: &Challenge, world: &World) -> Option<String> {
    let broken = world.ledger().broken().iter().find(|broken| challenge.keep.contains(&broken.assumption))?;
    Some(format!("This challenge requires “{}”, and that is broken ({}).", broken.assumption.name(), broken.by))
}

/// A run, and what the learner may do to it.
struct Run<'a> {
    world: &'a World,
    verbs: Vec<&'a str>,
    limits: Limits,
}

impl Run<'_> {
    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        NodeId::all(self.world.scenario().nodes.into())
    }

    /// Returns whether a node can still lose its memory, so that a number can go down.
    fn can_forget(&self) -> bool {
        self.verbs.contains(&"crash") || self.verbs.contains(&"restart")
    }

    fn at_least(&self, of: Quantity, least: u64) -> bool {
        holds(&Condition::Number { of, least, most: u64::MAX }, self.world)
    }

    /// Returns why the run can go on neither by itself nor by a move.
    fn no_move(&self) -> Option<&'static str> {
        let world = self.world;
        if world.clone().next_at().is_some() {
            return None;
        }
        if !world.network().manual() {
            return Some(words::RUN_ENDED);
        }
        let used_up = |of, most: Option<usize>| most.is_some_and(|most| self.at_least(of, most as u64));
        if used_up(Quantity::Interventions, self.limits.interventions) {
            return Some(words::NO_MOVE_LEFT);
        }
        let possible = |verb: &&str| match *verb {
            "deliver" | "drop" | "duplicate" | "delay" | "hold" | "settle" => world.in_flight().next().is_some(),
            "fire" => world.up().iter().any(|node| world.timers(node).next().is_some()),
            "crash" => !used_up(Quantity::Crashes, self.limits.crashes),
            "restart" => self.nodes().any(|node| !world.up().contains(node)),
            _ => true,
        };
        (world.in_flight().next().is_none() && !self.verbs.iter().any(possible)).then_some(words::NO_MESSAGE_LEFT)
    }

    /// Returns the fact because of which `goal` can never hold again.
    fn rules_out(&self, goal: &Condition) -> Option<String> {
        match goal {
            Condition::All(parts) => parts.iter().find_map(|part| self.rules_out(part)),
            Condition::Any(parts) => every(parts.iter().map(|part| self.rules_out(part))),
            Condition::Over { time, condition, from_us, to_us } => {
                let happened = |condition: Condition| {
                    let (condition, from_us, to_us) = (Box::new(condition), *from_us, *to_us);
                    holds(&Condition::Over { time: Time::Once, condition, from_us, to_us }, self.world)
                };
                let inner = || (**condition).clone();
                let contradicted = || words::contradicted(&goal.in_words(), &actual(goal, self.world));
                let has_passed = to_us.is_some_and(|to| self.world.now() > to);
                match time {
                    Time::Never => happened(inner()).then(contradicted),
                    Time::Always => happened(Condition::Not(condition.clone())).then(contradicted),
                    Time::Once if has_passed => (!happened(inner())).then(contradicted),
                    Time::Once => self.rules_out(condition).and_then(|cause| (!happened(inner())).then_some(cause)),
                    Time::Finally => (has_passed && !holds(goal, self.world)).then(contradicted),
                }
            }
            Condition::Lasting { condition, held, for_us, to_us: Some(to), .. } if self.world.now() + for_us > *to => {
                let mut evaluation = Evaluation::before(goal.clone(), self.world);
                let is_met = evaluation.holds(self.world);
                let fits =
                    evaluation.stretches().next()?.1.present.is_some_and(|present| present.from_us + for_us <= *to);
                (!is_met && !fits).then(|| words::too_late(&condition.as_a_state(*held), *for_us, *to))
            }
            Condition::Has { list: List::Logged, .. } => None,
            Condition::Has { node, list, value, position } => {
                let taken = |node| self.taken(node, *list, value, *position);
                match node {
                    Which::One(node) => self.nodes().find(|own| own == node).and_then(taken),
                    Which::Any => every(self.nodes().map(taken)),
                    Which::Every if self.can_forget() => None,
                    Which::Every => self.world.up().iter().find_map(taken),
                }
            }
            Condition::Leader { node: Which::One(node), epoch: Some(epoch) } => self.cannot_lead(*node, *epoch),
            Condition::Number { of, most, .. } => {
                let protocol = self.world.scenario().protocol;
                let fact = match of {
                    Quantity::Crashes => format!("There were more crashes than the {most} that the goal allows."),
                    Quantity::Interventions => {
                        format!("There were more interventions than the {most} that the goal allows.")
                    }
                    _ if self.can_forget() => return None,
                    Quantity::Epoch => format!("A node is already beyond {} {most}.", protocol.epoch_word()),
                    Quantity::Delivered if *most == 0 => "A node has already delivered or decided a value.".to_owned(),
                    _ => return None,
                };
                self.at_least(*of, most.checked_add(1)?).then_some(fact)
            }
            _ => None,
        }
    }

    /// Returns what `node` has delivered or decided in place of `value`.
    fn taken(&self, node: NodeId, list: List, value: &str, position: Option<u64>) -> Option<String> {
        let delivered = self.world.application(node).delivered.iter().filter(|delivery| delivery.applied);
        let mut delivered = delivered.map(|delivery| (delivery.position, delivery.command.value));
        let differs = |other: Value| self.world.values().show(other) != value;
        if list == List::Decided {
            let (_, decided) = delivered.next().filter(|(_, decided)| differs(*decided))?;
            return Some(format!("{node} has already decided {}.", name_value(decided, self.world)));
        }
        let position = position?;
        let (_, other) = delivered.find(|(at, other)| *at == position && differs(*other))?;
        Some(format!("{node} has already delivered “{}” at position {position}.", name_value(other, self.world)))
    }

    /// Returns why `node` can no longer lead in `epoch`.
    fn cannot_lead(&self, node: NodeId, epoch: u64) -> Option<String> {
        let scenario = self.world.scenario();
        if self.can_forget() || scenario.variant != "correct" || self.nodes().all(|own| own != node) {
            return None;
        }
        let word = scenario.protocol.epoch_word();
        let rival = self.world.leaderships().iter().find(|led| led.epoch == epoch && led.node != node);
        if let Some(rival) = rival {
            return Some(format!("{} has won {word} {epoch}, and each {word} has at most one leader.", rival.node));
        }
        let own = self.world.cluster().summary(node)?.epoch;
        if own == epoch && self.world.cluster().role(node) == Some(NodeRole::Follower) {
            return Some(format!("{node} is already a follower in {word} {epoch}, so it can only lead a later one."));
        }
        (own > epoch).then(|| format!("{node} is already in {word} {own}."))
    }
}

/// Returns the first cause if each alternative has one.
fn every(causes: impl Iterator<Item = Option<String>>) -> Option<String> {
    causes.collect::<Option<Vec<_>>>()?.into_iter().next()
}
