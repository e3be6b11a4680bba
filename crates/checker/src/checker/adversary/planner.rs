//! Plans one *stage* of the adversarial scheduler: some steps of its choice, then the delivery of the oldest message.
//!
//! The configuration after the stage should be *bivalent*, meaning that two different decisions remain possible.
//!
//! For example, if the oldest message is the last Accept that Paxos needs to choose x, a stage may first let its
//! receiver promise a higher ballot. The message is then delivered, but decides nothing.

use super::Decision;
use super::configuration::{Configuration, InFlightMessage};
use super::majorities::{Majority, Preference, majorities};
use super::simulator::{Simulator, StepOutcome};
use crate::checker::cluster::NodeEvent;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::Pick;
use indexmap::IndexSet;
use std::collections::VecDeque;

/// The maximum number of configurations in the breadth-first search for a stage.
const MAX_SEARCH_CONFIGURATIONS: usize = 120;
/// The maximum number of steps that this search takes before the delivery that ends the stage.
const MAX_SEARCH_DEPTH: usize = 6;
/// The maximum number of steps that a rival majority takes before the delivery that ends the stage.
const MAX_RIVAL_STEPS: usize = 24;
/// How often a rival majority may run out of messages and fire its timers.
const MAX_RIVAL_TIMEOUTS: u32 = 4;
/// The maximum number of steps that are simulated to plan one stage.
const MAX_PLANNED_STEPS: usize = 30_000;

/// The steps of a stage. `None` is the delivery of a message that the real run has not sent yet.
type Picks = Vec<Option<Pick>>;

/// The first steps of a stage, and the configuration after them.
struct StagePrefix {
    config: Configuration,
    picks: Picks,
}

/// Plans a stage that leaves the run undecided. Returns as many of its steps as can be scheduled now.
pub(super) fn plan_stage(simulator: Simulator<'_>, start: &Configuration, is_overdue: bool) -> Option<Vec<Pick>> {
    let oldest = start.in_flight.first().copied();
    let mut planner = Planner { simulator, oldest, is_overdue, witnesses: Vec::new(), fallback: None };
    let bivalent_stage = planner.find_bivalent_stage(start);
    let picks = bivalent_stage.or(planner.fallback)?;
    // A message has no id until it is sent. The rest of the stage is planned again at that point.
    Some(picks.into_iter().map_while(|pick| pick).collect())
}

struct Planner<'a> {
    simulator: Simulator<'a>,
    /// The message whose delivery ends the stage; `None` if nothing is in flight.
    oldest: Option<InFlightMessage>,
    /// Whether this plan must deliver the oldest message, without replanning first.
    is_overdue: bool,
    /// The two majorities that decided differently in the last bivalent configuration.
    witnesses: Vec<Majority>,
    /// The first plan found that decides nothing, although it is not known to keep the run bivalent.
    fallback: Option<Picks>,
}

impl Planner<'_> {
    /// Tries three strategies, from the simplest to the most general.
    fn find_bivalent_stage(&mut self, start: &Configuration) -> Option<Picks> {
        let empty_prefix = StagePrefix { config: start.clone(), picks: Vec::new() };
        if let Some(picks) = self.try_end_stage(&empty_prefix) {
            return Some(picks);
        }
        for majority in majorities(start.members.len()) {
            if let Some(picks) = self.run_rival_majority(start, majority) {
                return Some(picks);
            }
        }
        self.search_breadth_first(empty_prefix)
    }

    fn has_budget(&self) -> bool {
        self.simulator.steps_simulated < MAX_PLANNED_STEPS
    }

    /// Withholds the oldest message and runs `majority` in isolation, so that it works towards a rival decision. Stops
    /// as soon as delivering the message would leave the configuration bivalent.
    fn run_rival_majority(&mut self, start: &Configuration, majority: Majority) -> Option<Picks> {
        let mut prefix = StagePrefix { config: start.clone(), picks: Vec::new() };
        let mut timeout_rounds = 0;
        let mut steps = VecDeque::new();
        while prefix.picks.len() < MAX_RIVAL_STEPS && timeout_rounds < MAX_RIVAL_TIMEOUTS && self.has_budget() {
            if steps.is_empty() {
                steps.extend(self.simulator.next_majority_steps(
                    &prefix.config,
                    majority,
                    self.oldest,
                    &mut timeout_rounds,
                ));
            }
            let Some((node, event)) = steps.pop_front() else { continue };
            let outcome = self.simulator.step(&prefix.config, node, event, Preference::First);
            if outcome.decided.is_some() || outcome.is_random {
                return None;
            }

            prefix.picks.push(prefix.config.pick_for(node, event));
            prefix.config = outcome.after;
            if let Some(picks) = self.try_end_stage(&prefix) {
                return Some(picks);
            }
        }
        None
    }

    /// Searches all short sequences of steps for a stage that ends in a bivalent configuration.
    fn search_breadth_first(&mut self, empty_prefix: StagePrefix) -> Option<Picks> {
        let mut seen = IndexSet::from([empty_prefix.config.fingerprint(self.simulator.cache)]);
        let mut queue = VecDeque::from([empty_prefix]);
        let mut explored = 0;
        while let Some(prefix) = queue.pop_front() {
            if explored >= MAX_SEARCH_CONFIGURATIONS || prefix.picks.len() >= MAX_SEARCH_DEPTH || !self.has_budget() {
                break;
            }
            for (node, event) in self.candidate_steps(&prefix.config) {
                explored += 1;
                let Some(extended) = self.extend_prefix(&prefix, node, event) else { continue };
                if let Some(picks) = self.try_end_stage(&extended) {
                    return Some(picks);
                }
                if seen.insert(extended.config.fingerprint(self.simulator.cache)) {
                    queue.push_back(extended);
                }
            }
        }
        None
    }

    /// Returns all timeouts, then the deliveries from the newest message back, without that of the oldest message.
    fn candidate_steps(&self, config: &Configuration) -> Vec<(NodeId, NodeEvent)> {
        let mut steps = self.simulator.timeouts(config, NodeSet::all(config.members.len()));
        for &message in config.in_flight.iter().rev() {
            if Some(message) != self.oldest {
                steps.push(self.simulator.delivery(message));
            }
        }
        steps
    }

    /// Appends a step to a copy of `prefix`. Returns `None` if the step decides, or if its result is random.
    fn extend_prefix(&mut self, prefix: &StagePrefix, node: NodeId, event: NodeEvent) -> Option<StagePrefix> {
        let StepOutcome { after, decided, is_random } =
            self.simulator.step(&prefix.config, node, event, Preference::First);
        if decided.is_some() {
            return None;
        }

        let mut picks = prefix.picks.clone();
        picks.push(prefix.config.pick_for(node, event));
        if is_random {
            // The result cannot be predicted, so a plan must end with this step.
            if !self.is_overdue {
                self.fallback.get_or_insert(picks);
            }
            return None;
        }
        Some(StagePrefix { config: after, picks })
    }

    /// Completes `prefix` with the delivery of the oldest message, and returns the steps if the result is bivalent. If
    /// it is merely undecided, the steps may become the fallback.
    fn try_end_stage(&mut self, prefix: &StagePrefix) -> Option<Picks> {
        let Some(message) = self.oldest else { return self.try_end_stage_without_delivery(prefix) };
        let needs_replanning = prefix.picks.iter().any(Option::is_none);
        if self.is_overdue && needs_replanning {
            return None;
        }

        let (node, event) = self.simulator.delivery(message);
        let outcome = self.simulator.step(&prefix.config, node, event, Preference::First);
        if outcome.decided.is_some() {
            return None;
        }

        let mut picks = prefix.picks.clone();
        picks.push(message.id.map(Pick::Deliver));
        if !outcome.is_random && self.try_prove_bivalent(&outcome.after) {
            return Some(picks);
        }
        self.fallback.get_or_insert(picks);
        None
    }

    /// Ends a stage that began with nothing in flight. Such a stage only has to take at least one step.
    fn try_end_stage_without_delivery(&mut self, prefix: &StagePrefix) -> Option<Picks> {
        if prefix.picks.is_empty() {
            return None;
        }
        if self.try_prove_bivalent(&prefix.config) {
            return Some(prefix.picks.clone());
        }
        self.fallback.get_or_insert_with(|| prefix.picks.clone());
        None
    }

    /// Returns whether two runs from `config` decide differently. The two majorities that did so last time are tried
    /// first.
    fn try_prove_bivalent(&mut self, config: &Configuration) -> bool {
        let mut first: Option<(Majority, Decision)> = None;
        let node_count = config.members.len();
        let witnesses = self.witnesses.clone();
        for majority in witnesses.into_iter().chain(majorities(node_count)) {
            let Ok(decision) = self.simulator.run_majority(config, majority) else { continue };
            let (first_majority, first_decision) = *first.get_or_insert((majority, decision));
            if first_decision != decision {
                self.witnesses = vec![first_majority, majority];
                return true;
            }
        }
        false
    }
}
