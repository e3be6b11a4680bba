//! Simulates steps for the adversarial scheduler without changing the real run: a single step, or all steps of a
//! majority that is isolated from the other nodes.
//!
//! A `Configuration` holds the id of each node's state (`members`) and of each message in flight (`envelope`). The
//! `TransitionCache` maps a node's state and an event to the possible results, called transitions.

use super::Decision;
use super::configuration::{Configuration, InFlightMessage};
use super::majorities::{Majority, Preference};
use crate::checker::cluster::history_events::HistoryEvent;
use crate::checker::cluster::transition_cache::{Envelope, NodeEvent, Transition, TransitionCache};
use consensus_protocols::protocol::{NodeId, NodeSet};
use indexmap::IndexMap;

/// The maximum number of steps that an isolated majority gets to reach a decision.
const MAX_MAJORITY_STEPS: usize = 160;
/// How often an isolated majority may run out of messages before it counts as stalled.
const MAX_MAJORITY_TIMEOUTS: u32 = 6;

/// The result of a simulated step.
pub(super) struct StepOutcome {
    pub after: Configuration,
    pub decided: Option<Decision>,
    /// Whether a random choice gives the step several possible results.
    pub is_random: bool,
}

/// Why an isolated majority has not decided.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Undecided {
    /// It keeps running out of messages, although its timers fire.
    Stalled,
    /// It has taken [`MAX_MAJORITY_STEPS`] steps.
    StepLimit,
}

pub(super) struct Simulator<'a> {
    pub cache: &'a mut TransitionCache,
    pub steps_simulated: usize,
    /// Only decisions after this log index are reported.
    last_decided_index: u64,
    /// The results of [`Simulator::run_majority`]. Each depends only on the ids of the majority's own members and
    /// messages, which most steps of the other nodes leave unchanged.
    majority_runs: IndexMap<(Majority, Vec<u32>), MajorityRun>,
}

#[derive(Clone, Copy)]
struct MajorityRun {
    result: Result<Decision, Undecided>,
    steps: usize,
}

impl<'a> Simulator<'a> {
    pub(super) fn new(cache: &'a mut TransitionCache, last_decided_index: u64) -> Self {
        Simulator { cache, steps_simulated: 0, last_decided_index, majority_runs: IndexMap::new() }
    }

    /// Simulates one step from `config`. If it has several possible results, `preference` selects one.
    pub(super) fn step(
        &mut self,
        config: &Configuration,
        node: NodeId,
        event: NodeEvent,
        preference: Preference,
    ) -> StepOutcome {
        self.step_owned(config.clone(), node, event, preference)
    }

    fn step_owned(
        &mut self,
        mut after: Configuration,
        node: NodeId,
        event: NodeEvent,
        preference: Preference,
    ) -> StepOutcome {
        self.steps_simulated += 1;
        if let NodeEvent::Deliver(envelope) = event
            && let Some(index) = after.in_flight.iter().position(|message| message.envelope == envelope)
        {
            after.in_flight.remove(index);
        }

        let transitions_id = self.cache.find(after.members[node.index()], event);
        let transitions = self.cache.transitions(transitions_id);
        let Some(transition) = preference.choose(transitions.iter()) else {
            return StepOutcome { after, decided: None, is_random: false };
        };
        after.members[node.index()] = transition.member;
        after.in_flight.extend(transition.envelopes.iter().map(|&envelope| InFlightMessage { envelope, id: None }));
        StepOutcome { after, decided: self.new_decision(transition), is_random: transitions.len() > 1 }
    }

    /// Returns the first decision that `transition` makes after the last decided index.
    fn new_decision(&self, transition: &Transition) -> Option<Decision> {
        for event in self.cache.history_events(transition.history_events) {
            if let HistoryEvent::Delivered { position: index, command, .. } = *event
                && index > self.last_decided_index
            {
                // The no-ops of two leaders are different decisions, and only their epochs distinguish them.
                let state = self.cache.member(transition.member).state;
                let epoch = match state.and_then(|state| self.cache.handlers.log_entry(state, index)) {
                    Some(entry) if command.is_noop() => entry.epoch,
                    _ => 0,
                };
                return Some((epoch, command));
            }
        }
        None
    }

    /// Returns the decision of a majority if no other node takes a step.
    pub(crate) fn run_majority(&mut self, config: &Configuration, majority: Majority) -> Result<Decision, Undecided> {
        let mut config = config.clone();
        config.in_flight.retain(|message| self.is_within(*message, majority.group));
        let members = majority.group.iter().map(|node| config.members[node.index()]);
        let key = (majority, members.chain(config.in_flight.iter().map(|message| message.envelope)).collect());
        if let Some(known) = self.majority_runs.get(&key) {
            // The planner's budget counts these steps again, so that its plans do not depend on this table.
            self.steps_simulated += known.steps;
            return known.result;
        }
        let steps_before = self.steps_simulated;
        let result = self.simulate_majority(config, majority);
        self.majority_runs.insert(key, MajorityRun { result, steps: self.steps_simulated - steps_before });
        result
    }

    fn is_within(&self, message: InFlightMessage, group: NodeSet) -> bool {
        let Envelope { from, to, .. } = *self.cache.envelope(message.envelope);
        group.contains(from) && group.contains(to)
    }

    fn simulate_majority(&mut self, mut config: Configuration, majority: Majority) -> Result<Decision, Undecided> {
        let mut timeout_rounds = 0;
        let mut steps = 0;
        while timeout_rounds < MAX_MAJORITY_TIMEOUTS {
            if steps >= MAX_MAJORITY_STEPS {
                return Err(Undecided::StepLimit);
            }
            for (node, event) in self.next_majority_steps(&config, majority, None, &mut timeout_rounds) {
                steps += 1;
                let StepOutcome { after, decided, .. } = self.step_owned(config, node, event, majority.preference);
                if let Some(decision) = decided {
                    return Ok(decision);
                }
                config = after;
                config.in_flight.retain(|message| self.is_within(*message, majority.group));
            }
        }
        Err(Undecided::Stalled)
    }

    /// Returns the next steps of an isolated majority: the delivery of one message between its nodes, other than
    /// `withheld`. If there is no such message, increments `timeout_rounds` and returns timeouts instead, alternating
    /// between those of the leader and those of all its nodes.
    pub(crate) fn next_majority_steps(
        &self,
        config: &Configuration,
        majority: Majority,
        withheld: Option<InFlightMessage>,
        timeout_rounds: &mut u32,
    ) -> Vec<(NodeId, NodeEvent)> {
        let is_deliverable =
            |message: &&InFlightMessage| self.is_within(**message, majority.group) && Some(**message) != withheld;
        let deliverable = config.in_flight.iter().filter(is_deliverable);
        if let Some(message) = majority.preference.choose(deliverable) {
            return vec![self.delivery(*message)];
        }

        *timeout_rounds += 1;
        let nodes = if *timeout_rounds % 2 == 1 { NodeSet::of(majority.leader) } else { majority.group };
        self.timeouts(config, nodes)
    }

    /// Returns the step that delivers `message`.
    pub(super) fn delivery(&self, message: InFlightMessage) -> (NodeId, NodeEvent) {
        (self.cache.envelope(message.envelope).to, NodeEvent::Deliver(message.envelope))
    }

    /// Returns one step for each armed timer of `nodes`.
    pub(crate) fn timeouts(&self, config: &Configuration, nodes: NodeSet) -> Vec<(NodeId, NodeEvent)> {
        let mut steps = Vec::new();
        for node in nodes.iter() {
            let timers = &self.cache.member(config.members[node.index()]).timers;
            steps.extend(timers.iter().map(|armed| (node, NodeEvent::Fire(armed.timer))));
        }
        steps
    }
}
