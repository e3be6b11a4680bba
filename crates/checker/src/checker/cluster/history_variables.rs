//! The history variables of a search: the facts about a run's past that safety properties refer to, such as decisions,
//! deliveries, leaders, proposals and acceptances.
//!
//! They are part of every state, so only those that a checked property reads are recorded.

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

/// A message that was broadcast.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct BroadcastVariables {
    pub command: Command,
    pub sender: NodeId,
    /// A vector clock: for each sender, the number of its messages in the causal past, including this message.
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
    pub(super) fn proposal(&self) -> Proposal {
        Proposal { position: self.position, ballot: self.ballot, command: self.command }
    }
}

/// The past of a run, as far as the checked properties depend on it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct HistoryVariables {
    /// The first command delivered at each log index. In single-value consensus, only the first decision.
    pub(super) order: Vec<Command>,
    /// For log replication: the last index that each node has delivered since it last started.
    pub(super) last_delivered: Vec<u64>,
    /// For single-value consensus: the first decision of each node.
    pub(super) decided: Vec<Option<Command>>,
    /// The first leader of each epoch, ascending.
    pub(super) leaders: Vec<Leader>,
    /// The committed log.
    pub(super) committed: Vec<Entry>,
    /// The highest epoch in which each entry was committed; 0 unless Leader Completeness is checked.
    pub(super) committed_in: Vec<u64>,
    /// All proposals, ascending.
    pub(super) proposed: Vec<Proposal>,
    /// All acceptances, ascending.
    pub(super) accepted: Vec<Acceptance>,
    /// The highest ballot that each node has promised.
    pub(super) promised: Vec<u64>,
    /// All broadcasts, in their order.
    pub(super) broadcasts: Vec<BroadcastVariables>,
    /// For each node, the indices in `broadcasts` of the messages that it has delivered since it last started, in
    /// order.
    pub(super) delivered: Vec<Vec<u8>>,
    /// The transactions that Zab's primaries have broadcast, and their deliveries.
    pub primaries: PrimaryVariables,
}

impl HistoryVariables {
    /// Creates the variables of a run in which nothing has happened.
    pub fn new(checked: &CheckedProperties) -> Self {
        let node_count = checked.nodes;
        let mut history = HistoryVariables::default();
        match checked.problem {
            Problem::Consensus => history.decided = vec![None; node_count],
            Problem::Broadcast => history.delivered = vec![Vec::new(); node_count],
            Problem::Replication => history.last_delivered = vec![0; node_count],
        }
        if checked.includes(Name::PromisesNeverDecrease) {
            history.promised = vec![0; node_count];
        }
        if checked.includes_any(PRIMARY_ORDER) {
            history.primaries.delivered = vec![(0, Vec::new()); node_count];
        }
        history
    }

    /// Returns the bit mask of the two coverage conditions, which show that a search is not vacuous: something was
    /// delivered or decided, and two epochs have had leaders. Their bits follow those of the checked properties.
    pub(crate) fn seen(&self, checked: &CheckedProperties) -> u64 {
        let coverage = u64::from(self.has_delivery()) | (u64::from(self.has_second_leader()) << 1);
        coverage << checked.judged.len()
    }

    pub(crate) fn has_delivery(&self) -> bool {
        !self.order.is_empty() || self.delivered.iter().any(|list| !list.is_empty())
    }

    pub(crate) fn has_second_leader(&self) -> bool {
        self.leaders.len() > 1
    }

    /// Returns whether a majority of `nodes` nodes has accepted one proposal.
    pub fn has_chosen(&self, nodes: usize) -> bool {
        let same_proposal =
            |one: &Acceptance, other: &Acceptance| (one.position, one.ballot) == (other.position, other.ballot);
        self.accepted.chunk_by(same_proposal).any(|acceptances| acceptances.len() >= majority(nodes))
    }

    /// Returns whether `command` was delivered or decided.
    pub(crate) fn has_delivered(&self, command: Command) -> bool {
        self.order.contains(&command)
    }

    /// Returns the first command delivered or decided at the zero-based `index`. Single-value consensus uses only 0.
    pub(crate) fn decision(&self, index: usize) -> Option<Command> {
        self.order.get(index).copied()
    }

    /// Returns the number of indices at which something was delivered.
    pub fn delivered_len(&self) -> usize {
        self.order.len()
    }

    /// Returns the committed log, which is empty unless a checked property reads it.
    pub(crate) fn committed(&self) -> &[Entry] {
        &self.committed
    }

    /// Returns a copy of the history with the node ids permuted.
    pub fn renamed(&self, permutation: &NodePermutation) -> HistoryVariables {
        let mut history = self.clone();
        permutation.list(&mut history.last_delivered);
        permutation.list(&mut history.decided);
        permutation.list(&mut history.promised);
        permutation.list(&mut history.delivered);
        permutation.list(&mut history.primaries.delivered);
        for leader in &mut history.leaders {
            leader.node = permutation.node(leader.node);
        }
        for acceptance in &mut history.accepted {
            acceptance.node = permutation.node(acceptance.node);
        }
        history.accepted.sort();
        for broadcast in &mut history.broadcasts {
            broadcast.sender = permutation.node(broadcast.sender);
            permutation.list(&mut broadcast.causal_past);
        }
        history
    }

    /// Sets the log that was committed before the search, each entry with the epoch in which it was committed.
    pub(crate) fn set_committed(&mut self, checked: &CheckedProperties, committed: Vec<(Entry, u64)>) {
        (self.committed, self.committed_in) = committed.into_iter().unzip();
        if !checked.includes_any(leader_completeness::NAMES) {
            self.committed_in.fill(0);
        }
    }

    /// Sets the transactions from before the search, and drops the parts that no checked property reads.
    pub(crate) fn set_primaries(&mut self, checked: &CheckedProperties, primaries: PrimaryVariables) {
        self.primaries = primaries;
        if !checked.includes_any(PRIMARY_ORDER) {
            self.primaries.delivered.clear();
        }
        if !checked.includes(Name::LocalPrimaryOrder) {
            self.primaries.broadcasts.clear();
        }
        if !checked.includes(Name::PrimaryIntegrity) {
            self.primaries.first_broadcasts.clear();
        }
    }
}
