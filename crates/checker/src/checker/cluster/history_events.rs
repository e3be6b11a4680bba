//! Records events such as elections, commits and decisions in the history variables of a search, and checks the safety
//! properties as it does so. The rules are those of simulated runs, from [`consensus_simulation::properties`].
//!
//! Each recording method returns *marks*: a bit mask of the properties that the event violates. A `position` is a log
//! index.
//!
//! `checked.marks_if(violated, names)` returns the bits of the checked properties among `names` if `violated` is true,
//! and otherwise 0.

use super::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use super::history_variables::{Acceptance, BroadcastVariables, HistoryVariables, Leader};
use super::history_view::HistoryView;
use consensus_protocols::protocol::*;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::*;
use consensus_simulation::properties::{Name, Proposal};

/// An event at a node that is relevant to a safety property.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum HistoryEvent {
    /// A client asks the node to broadcast `command`.
    Requested { command: Command },
    /// The node decides `command`, or delivers it to its application, which ignores repeats if `deduplicated` is set.
    Delivered { position: u64, command: Command, deduplicated: bool },
    /// The node installs a snapshot that covers the log up to `position`.
    Installed { position: u64 },
    /// The node becomes the leader of `epoch`, and holds `log` at that moment.
    Leads { epoch: u64, log: Vec<Entry> },
    /// The node learns in `epoch` that `log`, a prefix of its log, is committed.
    Commits { epoch: u64, log: Vec<Entry> },
    /// The leader of `epoch` appends `command` to `log` and broadcasts it.
    Broadcasts { epoch: u64, command: Command, log: Vec<Entry> },
    /// A proposer proposes `command` in `ballot`.
    Proposes { position: u64, ballot: u64, command: Command },
    /// An acceptor accepts `command` in `ballot`.
    Accepts { position: u64, ballot: u64, command: Command },
    /// The node promises this ballot.
    Promises { ballot: u64 },
    /// A leader deletes entries from its own log.
    LeaderTruncates,
    /// The node starts again.
    Restarted,
    /// The node has lost its disk.
    DiskLost,
}

/// Resets the entry of `node`, if there is one. The list is empty unless a checked property reads it.
fn reset<T: Default>(by_node: &mut [T], node: NodeId) {
    if let Some(variable) = by_node.get_mut(node.index()) {
        *variable = T::default();
    }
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
        let agreement_marks = self.choose(checked, command);
        checked.marks_if(invalid, &[Name::Validity]) | checked.marks_if(changed, &[Name::Integrity]) | agreement_marks
    }

    /// Records that `command` is decided somewhere, or that no other can be decided any more.
    fn choose(&mut self, checked: &CheckedProperties, command: Command) -> u64 {
        let violated = agreement::violation(&self.view(checked), command).is_some();
        if self.order.is_empty() {
            self.order.push(command);
        }
        checked.marks_if(violated, &[Name::Agreement])
    }

    /// Records that `node` applies a log entry. The first delivery at each index defines `order`, with which all later
    /// deliveries must agree.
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
        let never_requested = no_creation::is_violated(command, request);
        self.last_delivered[node.index()] = position;
        if position == self.order.len() as u64 + 1 {
            self.order.push(command);
        }
        let history = self.view(checked);
        let conflict = state_machine_safety::violation(&history, position, command).is_some();
        let repeated = !deduplicated && !conflict && no_duplication::earlier_position(&history, position).is_some();
        checked.marks_if(gap, &[Name::StateMachineSafety])
            | checked.marks_if(never_requested, &[Name::NoCreation])
            | checked.marks_if(conflict, state_machine_safety::NAMES)
            | checked.marks_if(repeated, &[Name::NoDuplication])
    }

    fn lead(&mut self, checked: &CheckedProperties, node: NodeId, epoch: u64, log: &[Entry]) -> u64 {
        let history = self.view(checked);
        let second_leader = election_safety::violation(&history, node, epoch).is_some();
        let incomplete = checked.includes_any(leader_completeness::NAMES)
            && leader_completeness::violation_by_election(&history, epoch, log).is_some();
        let index = self.leaders.partition_point(|leader| leader.epoch < epoch);
        if self.leaders.get(index).is_none_or(|leader| leader.epoch != epoch) {
            self.leaders.insert(index, Leader { epoch, node, log: log.to_vec() });
        }
        checked.marks_if(second_leader, election_safety::NAMES)
            | checked.marks_if(incomplete, leader_completeness::NAMES)
    }

    /// Checks the prefix `log` that `node` commits, and extends the cluster's committed log if the prefix is longer.
    fn commit(&mut self, checked: &CheckedProperties, node: NodeId, epoch: u64, log: &[Entry]) -> u64 {
        let differs = prefix_consistency::violation(&self.view(checked), log).is_some();
        let mut marks = checked.marks_if(differs, &[Name::PrefixConsistency]);
        if checked.includes_any(PRIMARY_ORDER) {
            marks |= self.deliver_transactions(checked, node, log);
        }
        let checks_completeness = checked.includes_any(leader_completeness::NAMES);
        let committed_len = self.committed.len();
        if log.len() <= committed_len {
            return marks;
        }

        // Only Leader Completeness reads the epoch of a commit. Omitting it otherwise lets more states compare equal.
        let commit_epoch = if checks_completeness { epoch } else { 0 };
        let committed_in = self.committed_in.last().copied().unwrap_or(0).max(commit_epoch);
        self.committed.extend(&log[committed_len..]);
        self.committed_in.resize(log.len(), committed_in);
        let incomplete =
            checks_completeness && leader_completeness::violation_by_commit(&self.view(checked), epoch, log).is_some();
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
        if checked.includes(Name::LocalPrimaryOrder) {
            self.append_transaction(epoch, command);
        }
        if !checked.includes(Name::PrimaryIntegrity) {
            return 0;
        }

        // Primary Integrity concerns only the first broadcast of each epoch.
        let first_broadcasts = &self.primaries.first_broadcasts;
        let index = first_broadcasts.partition_point(|(other_epoch, _)| *other_epoch < epoch);
        if first_broadcasts.get(index).is_some_and(|(other_epoch, _)| *other_epoch == epoch) {
            return 0;
        }
        let delivered = &log[..self.delivered_count(node).min(log.len())];
        let violated = primary_integrity::violation_by_broadcast(&self.view(checked), epoch, delivered).is_some();
        self.primaries.first_broadcasts.insert(index, (epoch, delivered.to_vec()));
        checked.marks_if(violated, &[Name::PrimaryIntegrity])
    }

    /// Stores `command` with the next sequence number of `epoch`.
    fn append_transaction(&mut self, epoch: u64, command: Command) {
        let broadcasts = &mut self.primaries.broadcasts;
        let index = broadcasts.partition_point(|(other_epoch, ..)| *other_epoch <= epoch);
        let number = match broadcasts[..index].last() {
            Some(&(previous_epoch, previous_number, _)) if previous_epoch == epoch => previous_number + 1,
            _ => 1,
        };
        broadcasts.insert(index, (epoch, number, command));
    }

    /// Records that `node` has delivered one more transaction of `epoch`.
    fn count_delivery(&mut self, node: NodeId, epoch: u64) {
        let (last_epoch, counts) = &mut self.primaries.delivered[node.index()];
        *last_epoch = epoch;
        match counts.binary_search_by_key(&epoch, |(other_epoch, _)| *other_epoch) {
            Ok(index) => {
                let (_, count) = &mut counts[index];
                *count += 1;
            }
            Err(index) => counts.insert(index, (epoch, 1)),
        }
    }

    /// Returns how many transactions `node` has delivered since it last started.
    fn delivered_count(&self, node: NodeId) -> usize {
        let (_, counts_by_epoch) = &self.primaries.delivered[node.index()];
        counts_by_epoch.iter().map(|(_, count)| *count as usize).sum()
    }

    /// Records that `node` delivers the transactions of `log` that it has not delivered yet.
    fn deliver_transactions(&mut self, checked: &CheckedProperties, node: NodeId, log: &[Entry]) -> u64 {
        let mut marks = 0;
        for position in self.delivered_count(node) + 1..=log.len() {
            let entry @ (epoch, _) = log[position - 1];
            let history = self.view(checked);
            let violates_global = global_primary_order::violation(&history, node, entry).is_some();
            let violates_local = local_primary_order::violation(&history, node, entry).is_some();
            let violates_integrity = primary_integrity::violation_by_delivery(&history, &log[..position]).is_some();
            marks |= checked.marks_if(violates_global, &[Name::GlobalPrimaryOrder])
                | checked.marks_if(violates_local, &[Name::LocalPrimaryOrder])
                | checked.marks_if(violates_integrity, &[Name::PrimaryIntegrity]);
            self.count_delivery(node, epoch);
        }
        marks
    }

    fn propose(&mut self, checked: &CheckedProperties, proposal: Proposal) -> u64 {
        let marks = self.check_one_value_per_ballot(checked, proposal);
        if let Err(index) = self.proposed.binary_search(&proposal) {
            self.proposed.insert(index, proposal);
        }
        let Proposal { position, ballot, command } = proposal;
        let violates_p2c = checked.includes(Name::P2c)
            && p2c::violation_by_proposal(&self.view(checked), position, ballot, command).is_some();
        marks | checked.marks_if(violates_p2c, &[Name::P2c])
    }

    fn accept(&mut self, checked: &CheckedProperties, acceptance: Acceptance) -> u64 {
        let proposal @ Proposal { position, ballot, command } = acceptance.proposal();
        let marks = self.check_one_value_per_ballot(checked, proposal);
        if let Err(index) = self.accepted.binary_search(&acceptance) {
            self.accepted.insert(index, acceptance);
        }
        let violates_p2c = checked.includes(Name::P2c)
            && p2c::violation_by_acceptance(&self.view(checked), position, ballot).is_some();
        let acceptors = self.accepted.iter().filter(|other| other.proposal() == proposal);
        // With `checked.chosen`, the search omits messages to learners, so a majority's acceptance counts as a
        // decision.
        let is_chosen = checked.chosen && acceptors.count() >= majority(checked.nodes);
        let agreement_marks = if is_chosen { self.choose(checked, command) } else { 0 };
        marks | checked.marks_if(violates_p2c, &[Name::P2c]) | agreement_marks
    }

    /// Checks that no other command was proposed or accepted for the same position and ballot.
    fn check_one_value_per_ballot(
        &self,
        checked: &CheckedProperties,
        Proposal { position, ballot, command }: Proposal,
    ) -> u64 {
        let proposals = self.proposed.iter().copied().chain(self.accepted.iter().map(Acceptance::proposal));
        let same_ballot = proposals.filter(|other| (other.position, other.ballot) == (position, ballot));
        let violated = one_value_per_ballot::violation(same_ballot.map(|other| other.command), command).is_some();
        checked.marks_if(violated, one_value_per_ballot::NAMES)
    }

    fn broadcast(&mut self, checked: &CheckedProperties, sender: NodeId, command: Command) -> u64 {
        if self.broadcasts.iter().any(|broadcast| broadcast.command == command) {
            return 0;
        }
        // Merge the vector clocks of all messages that the sender has broadcast or delivered.
        let mut causal_past = vec![0; checked.nodes];
        for (id, earlier) in (0..).zip(&self.broadcasts) {
            if earlier.sender == sender || self.delivered[sender.index()].contains(&id) {
                for (count, earlier_count) in causal_past.iter_mut().zip(&earlier.causal_past) {
                    *count = (*count).max(*earlier_count);
                }
            }
        }
        causal_past[sender.index()] += 1;
        self.broadcasts.push(BroadcastVariables { command, sender, causal_past });
        0
    }

    fn deliver_broadcast(&mut self, checked: &CheckedProperties, node: NodeId, command: Command) -> u64 {
        let history = self.view(checked);
        let message = history.message(command);
        let never_requested = no_creation::is_violated(command, message.as_ref());
        let Some(message) = message else { return checked.marks_if(never_requested, &[Name::NoCreation]) };
        if no_duplication::is_violated(&message, node) {
            return checked.mark(Name::NoDuplication);
        }
        let violates_fifo = fifo_order::violation(&history, node, &message).is_some();
        let violates_causal = causal_order::violation(&history, node, &message).is_some();
        let violates_total = total_order::violation(&history, node, &message).is_some();
        self.delivered[node.index()].push(message.id as u8);
        checked.marks_if(violates_fifo, &[Name::FifoOrder])
            | checked.marks_if(violates_causal, &[Name::CausalOrder])
            | checked.marks_if(violates_total, &[Name::TotalOrder])
    }
}
