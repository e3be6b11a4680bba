//! The events that history variables record. Each is judged as it is recorded, by the rules that [`consensus_simulation::properties`]
//! has for a run. A violation is a mark on the step.

use super::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use super::history_variables::{Acceptance, BroadcastVariables, HistoryVariables, Leader};
use super::history_view::HistoryView;
use consensus_protocols::protocol::*;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::*;
use consensus_simulation::properties::{Name, Proposal};

/// An event at a node that some property needs to know.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum HistoryEvent {
    /// A client asks the node to broadcast this.
    Requested { command: Command },
    /// The node hands this to its application, which leaves out repeats if it is `deduplicated`; or it decides this.
    Delivered { position: u64, command: Command, deduplicated: bool },
    /// The state of the node's application is replaced by the one after this position.
    Installed { position: u64 },
    /// The node leads this epoch, with this log.
    Leads { epoch: u64, log: Vec<Entry> },
    /// The node, in this epoch, knows this prefix of its log to be committed.
    Commits { epoch: u64, log: Vec<Entry> },
    /// The node, which leads this epoch, broadcasts this after its log.
    Broadcasts { epoch: u64, command: Command, log: Vec<Entry> },
    /// A proposer proposes this.
    Proposes { position: u64, ballot: u64, command: Command },
    /// An acceptor accepts this.
    Accepts { position: u64, ballot: u64, command: Command },
    /// The node promises this ballot.
    Promises { ballot: u64 },
    /// The node, which leads, deletes entries of its log.
    LeaderTruncates,
    /// The node starts again.
    Restarted,
    /// The node has lost its disk.
    DiskLost,
}

/// Resets the variable of `node`. A variable that no judged property reads is an empty list.
fn reset<T: Default>(by_node: &mut [T], node: NodeId) {
    by_node.get_mut(node.index()).map(std::mem::take);
}

impl HistoryVariables {
    /// Records `event` at `node`. Returns the marks of the properties that it violates.
    pub fn record(&mut self, checked: &CheckedProperties, node: NodeId, event: &HistoryEvent) -> u64 {
        match *event {
            HistoryEvent::Requested { command } => self.broadcast(checked, node, command),
            HistoryEvent::Delivered { position, command, deduplicated } => match checked.problem {
                Problem::Consensus => self.decide(checked, node, command),
                Problem::Broadcast => self.deliver_broadcast(checked, node, command),
                Problem::Replication => self.deliver(checked, node, position, command, deduplicated),
            },
            HistoryEvent::Installed { position } => {
                self.last_delivered[node.index()] = position;
                0
            }
            HistoryEvent::Leads { epoch, ref log } => self.lead(checked, node, epoch, log),
            HistoryEvent::Commits { epoch, ref log } => self.commit(checked, node, epoch, log),
            HistoryEvent::Broadcasts { epoch, command, ref log } => {
                self.broadcast_transaction(checked, node, (epoch, command), log)
            }
            HistoryEvent::Proposes { position, ballot, command } => {
                self.propose(checked, Proposal { position, ballot, command })
            }
            HistoryEvent::Accepts { position, ballot, command } => {
                self.accept(checked, Acceptance { position, ballot, node, command })
            }
            HistoryEvent::Promises { ballot } => {
                let promised = &mut self.promised[node.index()];
                let violated = promises_never_decrease::is_violated(*promised, ballot);
                *promised = ballot.max(*promised);
                checked.marks_if(violated, &[Name::PromisesNeverDecrease])
            }
            HistoryEvent::LeaderTruncates => checked.mark(Name::LeaderAppendOnly),
            HistoryEvent::DiskLost => {
                reset(&mut self.promised, node);
                0
            }
            HistoryEvent::Restarted => {
                reset(&mut self.primaries.delivered, node);
                reset(&mut self.last_delivered, node);
                reset(&mut self.delivered, node);
                0
            }
        }
    }

    fn view<'a>(&'a self, checked: &'a CheckedProperties) -> HistoryView<'a> {
        HistoryView { history: self, checked }
    }

    fn decide(&mut self, checked: &CheckedProperties, node: NodeId, command: Command) -> u64 {
        let history = self.view(checked);
        let invalid = validity::is_violated(&history, command);
        let changed = integrity::violation(&history, node, command).is_some();
        self.decided[node.index()].get_or_insert(command);
        checked.marks_if(invalid, &[Name::Validity])
            | checked.marks_if(changed, &[Name::Integrity])
            | self.choose(checked, command)
    }

    /// Records that `command` is decided somewhere, or that no other can be decided any more.
    fn choose(&mut self, checked: &CheckedProperties, command: Command) -> u64 {
        let violated = agreement::violation(&self.view(checked), command).is_some();
        if self.order.is_empty() {
            self.order.push(command);
        }
        checked.marks_if(violated, &[Name::Agreement])
    }

    fn deliver(
        &mut self,
        checked: &CheckedProperties,
        node: NodeId,
        position: u64,
        command: Command,
        deduplicated: bool,
    ) -> u64 {
        let gap = state_machine_safety::gap(&self.view(checked), node, position).is_some();
        let request = checked.requests().find(|request| **request == command);
        let created = no_creation::is_violated(command, request);
        self.last_delivered[node.index()] = position;
        if position == self.order.len() as u64 + 1 {
            self.order.push(command);
        }
        let history = self.view(checked);
        let conflict = state_machine_safety::violation(&history, position, command).is_some();
        let repeated = !deduplicated && !conflict && no_duplication::earlier_position(&history, position).is_some();
        checked.marks_if(gap, &[Name::StateMachineSafety])
            | checked.marks_if(created, &[Name::NoCreation])
            | checked.marks_if(conflict, state_machine_safety::NAMES)
            | checked.marks_if(repeated, &[Name::NoDuplication])
    }

    fn lead(&mut self, checked: &CheckedProperties, node: NodeId, epoch: u64, log: &[Entry]) -> u64 {
        let history = self.view(checked);
        let second = election_safety::violation(&history, node, epoch).is_some();
        let incomplete = checked.judges_any(leader_completeness::NAMES)
            && leader_completeness::violation_by_election(&history, epoch, log).is_some();
        let at = self.leaders.partition_point(|leader| leader.epoch < epoch);
        if self.leaders.get(at).is_none_or(|leader| leader.epoch != epoch) {
            self.leaders.insert(at, Leader { epoch, node, log: log.to_vec() });
        }
        checked.marks_if(second, election_safety::NAMES) | checked.marks_if(incomplete, leader_completeness::NAMES)
    }

    fn commit(&mut self, checked: &CheckedProperties, node: NodeId, epoch: u64, log: &[Entry]) -> u64 {
        let differs = prefix_consistency::violation(&self.view(checked), log).is_some();
        let mut marks = checked.marks_if(differs, &[Name::PrefixConsistency]);
        if checked.judges_any(PRIMARY_ORDER) {
            marks |= self.deliver_transactions(checked, node, log);
        }
        let completeness = checked.judges_any(leader_completeness::NAMES);
        let known = self.committed.len();
        if log.len() <= known {
            return marks;
        }
        let committed_in = self.committed_in.last().copied().unwrap_or(0).max(if completeness { epoch } else { 0 });
        self.committed.extend(&log[known..]);
        self.committed_in.resize(log.len(), committed_in);
        let incomplete =
            completeness && leader_completeness::violation_by_commit(&self.view(checked), epoch, log).is_some();
        marks | checked.marks_if(incomplete, leader_completeness::NAMES)
    }

    /// Records that `node`, a primary, broadcasts an entry after `log`.
    fn broadcast_transaction(
        &mut self,
        checked: &CheckedProperties,
        node: NodeId,
        (epoch, command): Entry,
        log: &[Entry],
    ) -> u64 {
        if checked.judges(Name::LocalPrimaryOrder) {
            let broadcasts = &mut self.primaries.broadcasts;
            let at = broadcasts.partition_point(|(other, ..)| *other <= epoch);
            let before = broadcasts[..at].last().filter(|(other, ..)| *other == epoch);
            let number = before.map_or(1, |(_, number, _)| number + 1);
            broadcasts.insert(at, (epoch, number, command));
        }
        let first = &self.primaries.first_broadcasts;
        let at = first.partition_point(|(other, _)| *other < epoch);
        if !checked.judges(Name::PrimaryIntegrity) || first.get(at).is_some_and(|(other, _)| *other == epoch) {
            return 0;
        }
        let delivered = &log[..self.transactions(node).min(log.len())];
        let violated = primary_integrity::violation_by_broadcast(&self.view(checked), epoch, delivered).is_some();
        self.primaries.first_broadcasts.insert(at, (epoch, delivered.to_vec()));
        checked.marks_if(violated, &[Name::PrimaryIntegrity])
    }

    /// Returns how many transactions `node` has delivered since it last started.
    fn transactions(&self, node: NodeId) -> usize {
        self.primaries.delivered[node.index()].1.iter().map(|(_, count)| *count as usize).sum()
    }

    /// Records that `node` delivers the transactions of `log` that it has not delivered yet.
    fn deliver_transactions(&mut self, checked: &CheckedProperties, node: NodeId, log: &[Entry]) -> u64 {
        let mut marks = 0;
        for last in self.transactions(node) + 1..=log.len() {
            let entry @ (epoch, _) = log[last - 1];
            let history = self.view(checked);
            let global = global_primary_order::violation(&history, node, entry).is_some();
            let local = local_primary_order::violation(&history, node, entry).is_some();
            let integrity = primary_integrity::violation_by_delivery(&history, &log[..last]).is_some();
            marks |= checked.marks_if(global, &[Name::GlobalPrimaryOrder])
                | checked.marks_if(local, &[Name::LocalPrimaryOrder])
                | checked.marks_if(integrity, &[Name::PrimaryIntegrity]);
            let (last_epoch, counts) = &mut self.primaries.delivered[node.index()];
            *last_epoch = epoch;
            match counts.binary_search_by_key(&epoch, |(other, _)| *other) {
                Ok(at) => counts[at].1 += 1,
                Err(at) => counts.insert(at, (epoch, 1)),
            }
        }
        marks
    }

    fn propose(&mut self, checked: &CheckedProperties, proposal: Proposal) -> u64 {
        let marks = self.judge_ballot(checked, proposal);
        if let Err(at) = self.proposed.binary_search(&proposal) {
            self.proposed.insert(at, proposal);
        }
        let Proposal { position, ballot, command } = proposal;
        let refuted = checked.judges(Name::P2c)
            && p2c::violation_by_proposal(&self.view(checked), position, ballot, command).is_some();
        marks | checked.marks_if(refuted, &[Name::P2c])
    }

    fn accept(&mut self, checked: &CheckedProperties, acceptance: Acceptance) -> u64 {
        let proposal @ Proposal { position, ballot, command } = acceptance.proposal();
        let marks = self.judge_ballot(checked, proposal);
        if let Err(at) = self.accepted.binary_search(&acceptance) {
            self.accepted.insert(at, acceptance);
        }
        let refuted =
            checked.judges(Name::P2c) && p2c::violation_by_acceptance(&self.view(checked), position, ballot).is_some();
        let acceptors = self.accepted.iter().filter(|other| other.proposal() == proposal);
        let is_chosen = checked.chosen && acceptors.count() >= majority(checked.nodes);
        marks | checked.marks_if(refuted, &[Name::P2c]) | if is_chosen { self.choose(checked, command) } else { 0 }
    }

    /// Judges that a proposal is issued or accepted.
    fn judge_ballot(&self, checked: &CheckedProperties, Proposal { position, ballot, command }: Proposal) -> u64 {
        let all = self.proposed.iter().copied().chain(self.accepted.iter().map(Acceptance::proposal));
        let of_ballot = all.filter(|other| (other.position, other.ballot) == (position, ballot));
        let violated = one_value_per_ballot::violation(of_ballot.map(|other| other.command), command).is_some();
        checked.marks_if(violated, one_value_per_ballot::NAMES)
    }

    fn broadcast(&mut self, checked: &CheckedProperties, sender: NodeId, command: Command) -> u64 {
        if self.broadcasts.iter().any(|broadcast| broadcast.command == command) {
            return 0;
        }
        // What the sender broadcast or delivered before, and the causal past of that.
        let mut causal_past = vec![0; checked.nodes];
        for (id, earlier) in (0..).zip(&self.broadcasts) {
            if earlier.sender == sender || self.delivered[sender.index()].contains(&id) {
                causal_past.iter_mut().zip(&earlier.causal_past).for_each(|(own, other)| *own = (*own).max(*other));
            }
        }
        causal_past[sender.index()] += 1;
        self.broadcasts.push(BroadcastVariables { command, sender, causal_past });
        0
    }

    fn deliver_broadcast(&mut self, checked: &CheckedProperties, node: NodeId, command: Command) -> u64 {
        let history = self.view(checked);
        let message = history.message(command);
        let created = no_creation::is_violated(command, message.as_ref());
        let Some(message) = message else { return checked.marks_if(created, &[Name::NoCreation]) };
        if no_duplication::is_violated(&message, node) {
            return checked.mark(Name::NoDuplication);
        }
        let fifo = fifo_order::violation(&history, node, &message).is_some();
        let causal = causal_order::violation(&history, node, &message).is_some();
        let total = total_order::violation(&history, node, &message).is_some();
        self.delivered[node.index()].push(message.id as u8);
        checked.marks_if(fifo, &[Name::FifoOrder])
            | checked.marks_if(causal, &[Name::CausalOrder])
            | checked.marks_if(total, &[Name::TotalOrder])
    }
}
