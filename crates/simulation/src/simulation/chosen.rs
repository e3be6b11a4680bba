//! Tracks which entry is *chosen* at each log index: accepted by a quorum in one epoch (a term, ballot or view),
//! whether or not any node knows that yet.
//!
//! The current state of the nodes cannot always show this: an acceptor overwrites the ballot in which it accepted, and
//! a crashed replica of Viewstamped Replication forgets its log. The acceptances are therefore counted when they
//! happen.

use consensus_protocols::erased::cluster::Cluster;
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::acceptance::{AcceptanceScope, Acceptances};
use consensus_protocols::protocol::{Command, LogEntry, MAX_NODES, NodeId, NodeSet, reached_by};

/// A command that was proposed for one log index in one epoch. Proposals sort by index first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Proposal {
    index: u64,
    epoch: u64,
    command: Command,
}

/// The chosen entries of a run, and the acceptances that may choose more.
#[derive(Clone, Default)]
pub(super) struct ChosenEntries {
    /// The entry for log index `i` is at offset `i - 1`. A protocol that decides each slot independently can leave
    /// gaps.
    entries: PersistentVec<Option<LogEntry>>,
    /// By epoch and node: the longest prefix that the node has accepted in that epoch.
    prefixes: PersistentMap<u64, [u32; MAX_NODES]>,
    /// The nodes that have accepted each proposal. Delivered indexes are removed.
    acceptors: PersistentMap<Proposal, NodeSet>,
    /// By node: the proposal that was last counted at each undelivered index, in order. It spares most lookups in
    /// `acceptors`.
    counted: [Vec<Option<Proposal>>; MAX_NODES],
}

impl ChosenEntries {
    pub(super) fn get(&self, index: u64) -> Option<LogEntry> {
        let offset = usize::try_from(index.checked_sub(1)?).ok()?;
        *self.entries.get(offset)?
    }

    /// Returns the highest index at which an entry is chosen, or 0.
    pub(super) fn last(&self) -> u64 {
        self.entries.len() as u64
    }

    /// Records the entries that `node` has accepted, and marks those with a quorum as chosen. `delivered` is the
    /// highest index that any node has delivered.
    ///
    /// A node accepts either a whole prefix of the log, as in Raft, or each slot separately, as in Multi-Paxos. If
    /// three nodes have accepted prefixes of lengths 5, 4 and 2 in one epoch, the first four entries are chosen.
    pub(crate) fn count_acceptances(&mut self, cluster: &dyn Cluster, node: NodeId, delivered: u64) {
        let Some(acceptances) = cluster.acceptances(node) else { return };
        let entry_at = |index| cluster.accepted_entry(node, index);
        match acceptances.scope {
            AcceptanceScope::Prefix { epoch } => {
                let last_chosen = self.count_prefix(node, epoch, acceptances);
                for index in self.last() + 1..=last_chosen {
                    self.set(index, entry_at(index));
                }
            }
            AcceptanceScope::Slot => {
                self.counted[node.index()].resize(acceptances.last.saturating_sub(delivered) as usize, None);
                for (offset, index) in (delivered + 1..=acceptances.last).enumerate() {
                    if self.get(index).is_none()
                        && let Some(entry @ LogEntry { epoch, command }) = entry_at(index)
                    {
                        let proposal = Proposal { index, epoch, command };
                        if self.counted[node.index()][offset].replace(proposal) != Some(proposal) {
                            self.count_slot(node, proposal, entry, acceptances);
                        }
                    }
                }
            }
        }
    }

    /// Records the log prefix that `node` has accepted in `epoch`. Returns how much of it a quorum has accepted in that
    /// epoch, or 0 if there is no quorum or the prefix adds nothing.
    fn count_prefix(&mut self, node: NodeId, epoch: u64, acceptances: Acceptances) -> u64 {
        let Acceptances { last, voters, need: quorum_size, .. } = acceptances;
        if last <= self.last() {
            return 0;
        }
        let (lengths, _) = self.prefixes.entry(epoch, [0; MAX_NODES]);
        if last <= lengths[node.index()].into() {
            return 0;
        }
        // A run has too few events for a longer log.
        lengths[node.index()] = last as u32;
        last.min(reached_by(voters.iter().map(|voter| lengths[voter.index()]), |_| quorum_size).into())
    }

    fn count_slot(&mut self, node: NodeId, proposal: Proposal, entry: LogEntry, acceptances: Acceptances) {
        let (acceptors, _) = self.acceptors.entry(proposal, NodeSet::default());
        acceptors.insert(node);
        if acceptors.intersection(acceptances.voters).len() >= acceptances.need {
            self.set(proposal.index, Some(entry));
        }
    }

    /// Records the first delivery at `index`. The command counts as chosen even if no quorum was seen to accept it,
    /// which happens in deliberately broken variants and in protocols that report no acceptances.
    pub(crate) fn note_delivery(&mut self, cluster: &dyn Cluster, node: NodeId, index: u64, command: Command) {
        // A faulty user-written protocol can deliver at any index. Ignore deliveries after a gap, to bound memory use.
        let follows_gap = index > self.last() + 1;
        let is_recorded = self.get(index).is_some_and(|chosen| chosen.command == command);
        if !follows_gap && !is_recorded {
            let logged = cluster.log_entry(node, index).filter(|entry| entry.command == command);
            self.set(index, Some(logged.unwrap_or(LogEntry { epoch: 0, command })));
        }

        // Acceptances up to a delivered index are no longer needed.
        while let Some(proposal) = self.acceptors.first_key().filter(|proposal| proposal.index <= index).copied() {
            self.acceptors.remove(&proposal);
        }
    }

    fn set(&mut self, index: u64, entry: Option<LogEntry>) {
        while self.last() < index {
            self.entries.push(None);
        }
        self.entries[index as usize - 1] = entry;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    #[test]
    fn a_delivery_after_a_gap_is_not_recorded() {
        let json = r#"{"version": 1, "protocol": "raft", "nodes": 3, "network": {"model": "synchronous"}, "stop": {"at_ms": 1}}"#;
        let scenario = Scenario::try_from_json(json).unwrap();
        let cluster = scenario.protocol.cluster(&scenario.setup()).unwrap();
        let mut chosen = ChosenEntries::default();
        for index in [1, 1_000_000] {
            chosen.note_delivery(&*cluster, NodeId(0), index, Command::NOOP);
        }
        assert_eq!(chosen.last(), 1);
    }
}
