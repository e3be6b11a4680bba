//! Reconstructs each Paxos ballot ([`Attempt`]) from the recorded states of the nodes: what its proposer sent, and what
//! each acceptor promised and accepted. Constants such as `PROMISED` select a variable of a recorded state.

use super::{ACCEPTED, ACCEPTED_IN, Acceptor, Attempt, BALLOT, DECIDED, PHASE, PROMISED, PROMISES, PROPOSAL};
use crate::colour::Label;
use crate::protocols::past::NodeState;
use crate::state::run;
use consensus_protocols::protocol::{NodeId, NodeSet, Value};
use consensus_protocols::protocols::ballot::Ballot;
use consensus_protocols::protocols::paxos::owners::Owners as BallotOwners;
use consensus_simulation::simulation::{MessageRecord, MessageStatus, World};
use std::collections::BTreeMap;

/// Returns the label of the value in `variable`, if it holds one.
fn label(world: &World, state: &NodeState, variable: usize) -> Option<Label> {
    state.datum(variable).value().map(|value| Label::value(value, world.values()))
}

/// Reconstructs the ballots from the sequence of recorded node states.
pub(super) struct Ballots<'a> {
    world: &'a World,
    owners: BallotOwners,
    /// The value that was proposed in each ballot.
    proposed: BTreeMap<u64, Value>,
    pub attempts: BTreeMap<u64, Attempt>,
    /// For each ballot in phase 2, the promises with which its proposer began that phase.
    promisers: BTreeMap<u64, NodeSet>,
    /// The event in which a ballot entered phase 2, by its proposer and its number.
    phase_two_starts: BTreeMap<(NodeId, u64), u32>,
    latest_states: Vec<Option<&'a NodeState>>,
}

impl<'a> Ballots<'a> {
    pub(super) fn new(world: &'a World, nodes: usize) -> Ballots<'a> {
        let proposed = world.monitor().snapshot().proposed.into_iter();
        let proposed = proposed.map(|(_, ballot, _, command)| (ballot, command.value)).collect();
        let owners = BallotOwners::read(&world.scenario().setup()).expect("the settings of a run");
        Ballots {
            world,
            owners,
            proposed,
            attempts: BTreeMap::new(),
            promisers: BTreeMap::new(),
            phase_two_starts: BTreeMap::new(),
            latest_states: vec![None; nodes],
        }
    }

    pub(super) fn latest_label(&self, node: NodeId, variable: usize) -> Option<Label> {
        label(self.world, self.latest_states[node.index()]?, variable)
    }

    fn latest_number(&self, node: NodeId, variable: usize) -> u64 {
        self.latest_states[node.index()].map_or(0, |state| state.number(variable))
    }

    /// Returns a node's last accepted ballot and value. A node that has accepted nothing contributes its own proposal.
    pub(super) fn candidate_value(&self, node: NodeId) -> (u64, Option<Label>) {
        let value = self.latest_label(node, ACCEPTED).or_else(|| self.latest_label(node, PROPOSAL));
        (self.latest_number(node, ACCEPTED_IN), value)
    }

    /// Sets the fields of `attempt` that can be computed only after all states have been recorded.
    pub(super) fn fill_in_outcome(&self, attempt: &mut Attempt, quorum: usize) {
        let proposed = attempt.proposes.clone();
        let is_proposed = |value: &Option<Label>| proposed.is_some() && *value == proposed;
        attempt.accepted = attempt.acceptors.iter().filter(|acceptor| is_proposed(&acceptor.accepted)).count();
        attempt.chosen = attempt.accepted >= quorum;
        let promisers = self.promisers.get(&attempt.ballot);
        let missed = self.missed_by_accept(attempt.proposer, attempt.ballot);
        for (acceptor, node) in attempt.acceptors.iter_mut().zip(NodeId::all(self.latest_states.len())) {
            acceptor.unheard = acceptor.promised && promisers.is_some_and(|promisers| !promisers.contains(node));
            acceptor.missed_accept = acceptor.accepted.is_none() && missed.contains(node);
            acceptor.too_late = acceptor.accepted.is_none()
                && self.latest_number(node, PROMISED) > attempt.ballot
                && !acceptor.missed_accept;
            acceptor.knows = is_proposed(&self.latest_label(node, DECIDED));
        }
    }

    /// Returns the nodes to which each Accept of a ballot has been lost.
    fn missed_by_accept(&self, proposer: NodeId, ballot: u64) -> NodeSet {
        let Some(&from) = self.phase_two_starts.get(&(proposer, ballot)) else { return NodeSet::default() };
        // The trace does not keep the ballot of a message, but a proposer sends the Accepts of one ballot at a time.
        let mut later = self.phase_two_starts.range((proposer, ballot)..=(proposer, u64::MAX)).skip(1);
        let until = later.next().map_or(u32::MAX, |(_, event)| *event);
        let messages = &self.world.trace().messages;
        let sent = messages.from(messages.partition_point(|message| message.sent < from));
        let is_accept = |message: &&MessageRecord| {
            message.from == proposer && run::message_kind(self.world, message.kind).name == "Accept"
        };
        let mut lost = NodeSet::default();
        let mut reached = NodeSet::of(proposer);
        for accept in sent.take_while(|message| message.sent < until).filter(is_accept) {
            let arrives = matches!(accept.status, MessageStatus::Arrived | MessageStatus::InFlight);
            if arrives { &mut reached } else { &mut lost }.insert(accept.to);
        }
        lost.difference(reached)
    }

    /// Returns the entry for `ballot`. A missing entry is created, with `event` as its start.
    fn attempt(&mut self, ballot: u64, event: u32) -> &mut Attempt {
        let nodes = self.latest_states.len();
        self.attempts.entry(ballot).or_insert_with(|| Attempt {
            ballot,
            number: 0,
            began: event,
            proposer: self.owners.owner(Ballot(ballot)),
            wanted: None,
            proposes: None,
            acceptors: vec![Acceptor::default(); nodes],
            accepted: 0,
            chosen: false,
        })
    }

    /// Updates the ballots with a node's next state, first as a proposer and then as an acceptor.
    pub(super) fn record(&mut self, state: &'a NodeState) {
        let previous = self.latest_states[state.node.index()].replace(state);
        self.record_proposer(previous, state);
        self.record_acceptor(previous, state);
    }

    fn record_proposer(&mut self, previous: Option<&NodeState>, state: &NodeState) {
        let world = self.world;
        let own_ballot = state.number(BALLOT);
        if own_ballot > 0 && !self.promisers.contains_key(&own_ballot) {
            self.attempt(own_ballot, state.event).wanted = label(world, state, PROPOSAL);
            if state.number(PHASE) == 2 {
                // The promise that has just arrived completes the quorum.
                let mut promisers = previous.map(|previous| previous.datum(PROMISES).nodes()).unwrap_or_default();
                promisers.insert(world.trace().events[state.event as usize].peer);
                self.promisers.insert(own_ballot, promisers);
                self.phase_two_starts.insert((state.node, own_ballot), state.event);
                let value = self.proposed.get(&own_ballot).map(|value| Label::value(*value, world.values()));
                self.attempt(own_ballot, state.event).proposes = value;
            }
        }
    }

    fn record_acceptor(&mut self, previous: Option<&NodeState>, state: &NodeState) {
        let world = self.world;
        let node = state.node.index();
        let previous_promise = previous.map_or(0, |previous| previous.number(PROMISED));
        let promise = state.number(PROMISED);
        let accepted_in = state.number(ACCEPTED_IN);

        // An acceptance raises the promise as well, but it sends no Promise.
        if promise > previous_promise && promise != accepted_in {
            let acceptor = &mut self.attempt(promise, state.event).acceptors[node];
            acceptor.promised = true;
            acceptor.had = label(world, state, ACCEPTED).map(|value| (value, accepted_in));
        }
        if accepted_in > 0 {
            let attempt = self.attempt(accepted_in, state.event);
            let value = label(world, state, ACCEPTED);
            if attempt.proposes.is_none() {
                attempt.proposes.clone_from(&value);
            }
            // A proposer that has forgotten a ballot may propose a second value in it. The table shows the first value.
            let accepted = &mut attempt.acceptors[node].accepted;
            if *accepted != attempt.proposes {
                *accepted = value;
            }
        }
    }
}
