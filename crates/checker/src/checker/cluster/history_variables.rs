//! The history variables of a search: what was decided or delivered where, who led when, what was proposed and
//! accepted.
//!
//! They are part of every state, so they are kept small: only what a judged property reads is recorded.

use super::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use consensus_protocols::protocol::*;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::leader_completeness;
use consensus_simulation::properties::{Name, PrimaryVariables, Proposal};

/// A leader and its log when it was elected.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leader {
    pub epoch: u64,
    pub node: NodeId,
    pub log: Vec<Entry>,
}

/// A message of a broadcast.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct BroadcastVariables {
    pub command: Command,
    pub sender: NodeId,
    /// By sender: how many of its messages are in the causal past, this one included.
    pub causal_past: Vec<u8>,
}

/// A proposal that `node` has accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Acceptance {
    pub position: u64,
    pub ballot: u64,
    pub node: NodeId,
    pub command: Command,
}

impl Acceptance {
    pub fn proposal(&self) -> Proposal {
        Proposal { position: self.position, ballot: self.ballot, command: self.command }
    }
}

/// The history variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct HistoryVariables {
    /// By position: the first command that was delivered there. In consensus: the first decision.
    pub(super) order: Vec<Command>,
    /// By node, in replication: the last position that it has delivered since it last started.
    pub(super) last_delivered: Vec<u64>,
    /// By node, in consensus: its first decision.
    pub(super) decided: Vec<Option<Command>>,
    /// The first leader of each epoch, ascending.
    pub(super) leaders: Vec<Leader>,
    /// The committed log.
    pub(super) committed: Vec<Entry>,
    /// By committed position: the highest epoch in which it was committed, 0 if no property asks.
    pub(super) committed_in: Vec<u64>,
    /// All proposals, ascending.
    pub(super) proposed: Vec<Proposal>,
    /// All acceptances, ascending.
    pub(super) accepted: Vec<Acceptance>,
    /// By node: the highest ballot that it has promised.
    pub(super) promised: Vec<u64>,
    /// All broadcasts, in their order.
    pub(super) broadcasts: Vec<BroadcastVariables>,
    /// By node: the numbers of the broadcasts that it has delivered since it last started, in order.
    pub(super) delivered: Vec<Vec<u8>>,
    /// The transactions of primaries.
    pub primaries: PrimaryVariables,
}

impl HistoryVariables {
    /// Creates the variables of a run in which nothing has happened.
    pub fn new(checked: &CheckedProperties) -> Self {
        let n = checked.nodes;
        let mut history = HistoryVariables::default();
        match checked.problem {
            Problem::Consensus => history.decided = vec![None; n],
            Problem::Broadcast => history.delivered = vec![Vec::new(); n],
            Problem::Replication => history.last_delivered = vec![0; n],
        }
        if checked.judges(Name::PromisesNeverDecrease) {
            history.promised = vec![0; n];
        }
        if checked.judges_any(PRIMARY_ORDER) {
            history.primaries.delivered = vec![(0, Vec::new()); n];
        }
        history
    }

    /// Returns the marks of the two things that a search must see: something was delivered or decided, and two epochs have
    /// had leaders.
    pub fn seen(&self, checked: &CheckedProperties) -> u64 {
        (u64::from(self.has_delivery()) | u64::from(self.has_second_leader()) << 1) << checked.judged.len()
    }

    pub(crate) fn has_delivery(&self) -> bool {
        !self.order.is_empty() || self.delivered.iter().any(|list| !list.is_empty())
    }

    pub(crate) fn has_second_leader(&self) -> bool {
        self.leaders.len() > 1
    }

    /// Returns whether a majority of `nodes` nodes has accepted one proposal.
    pub fn has_chosen(&self, nodes: usize) -> bool {
        let same = |one: &Acceptance, other: &Acceptance| (one.position, one.ballot) == (other.position, other.ballot);
        self.accepted.chunk_by(same).any(|acceptances| acceptances.len() >= majority(nodes))
    }

    /// Returns whether `command` was delivered or decided.
    pub fn has_delivered(&self, command: Command) -> bool {
        self.order.contains(&command)
    }

    /// Returns what was delivered first at an index, or decided. Indices count from 0; in consensus there is no other.
    pub fn decision(&self, index: usize) -> Option<Command> {
        self.order.get(index).copied()
    }

    /// Returns the number of indices at which something was delivered.
    pub fn places(&self) -> usize {
        self.order.len()
    }

    /// Returns the committed log, if a judged property reads it.
    pub(crate) fn committed(&self) -> &[Entry] {
        &self.committed
    }

    /// Returns the same history with other names for the nodes.
    pub fn renamed(&self, names: &NodePermutation) -> HistoryVariables {
        let mut history = self.clone();
        names.list(&mut history.last_delivered);
        names.list(&mut history.decided);
        names.list(&mut history.promised);
        names.list(&mut history.delivered);
        names.list(&mut history.primaries.delivered);
        history.leaders.iter_mut().for_each(|leader| leader.node = names.node(leader.node));
        history.accepted.iter_mut().for_each(|acceptance| acceptance.node = names.node(acceptance.node));
        history.accepted.sort();
        history.broadcasts.iter_mut().for_each(|broadcast| {
            broadcast.sender = names.node(broadcast.sender);
            names.list(&mut broadcast.causal_past);
        });
        history
    }

    /// Sets the log that was committed before the search, each entry with the epoch in which it was committed.
    pub fn set_committed(&mut self, checked: &CheckedProperties, committed: Vec<(Entry, u64)>) {
        (self.committed, self.committed_in) = committed.into_iter().unzip();
        if !checked.judges_any(leader_completeness::NAMES) {
            self.committed_in.fill(0);
        }
    }

    /// Sets the transactions of primaries before the search, as far as a judged property reads them.
    pub fn set_primaries(&mut self, checked: &CheckedProperties, primaries: PrimaryVariables) {
        self.primaries = primaries;
        if !checked.judges_any(PRIMARY_ORDER) {
            self.primaries.delivered.clear();
        }
        if !checked.judges(Name::LocalPrimaryOrder) {
            self.primaries.broadcasts.clear();
        }
        if !checked.judges(Name::PrimaryIntegrity) {
            self.primaries.first_broadcasts.clear();
        }
    }
}
