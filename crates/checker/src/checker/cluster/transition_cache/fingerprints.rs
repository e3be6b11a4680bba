//! Computes and looks up the fingerprints (`prints`) of the parts of a search's states, such as *members* (a node's
//! state, disk and timers) and *envelopes* (addressed messages).
//!
//! Each part has one fingerprint per permutation of the interchangeable nodes, so that the search can recognise
//! symmetric states.

use super::{Envelope, TransitionCache};
use crate::checker::cluster::node_step::{ArmedTimer, Member};
use crate::checker::cluster::used_budget::UsedBudget;
use consensus_protocols::fingerprint::{self, Fingerprinter};
use std::hash::Hasher;

/// An arbitrary constant that separates the fingerprints of a [`UsedBudget`] from those of a state's other parts.
const BUDGET_SALT: u64 = 0x5bd1_e995_0000_0000;

impl TransitionCache {
    /// Returns the fingerprints of a node, one per permutation.
    #[inline]
    pub(crate) fn member_prints(&self, id: u32) -> &[u64] {
        self.row(&self.member_prints, id)
    }

    /// Returns the fingerprint of a message under a permutation.
    #[inline]
    pub(crate) fn envelope_fingerprint(&self, id: u32, permutation: usize) -> u64 {
        self.envelope_prints[id as usize * self.permutations.len() + permutation]
    }

    /// Returns the fingerprints of a message, one per permutation.
    #[inline]
    pub(crate) fn envelope_prints(&self, id: u32) -> &[u64] {
        self.row(&self.envelope_prints, id)
    }

    #[inline]
    fn row<'a>(&self, prints: &'a [u64], id: u32) -> &'a [u64] {
        &prints[id as usize * self.permutations.len()..][..self.permutations.len()]
    }

    /// Returns the fingerprints of a history, one per permutation.
    #[inline]
    pub(crate) fn history_prints(&self, id: u32) -> &[u64] {
        self.row(&self.history_prints, id)
    }

    /// Combines `sums` with the fingerprints of the budget used so far, one per permutation.
    #[inline]
    pub(crate) fn combine_used_prints(&self, sums: &mut [u64], used: UsedBudget, combine: impl Fn(u64, u64) -> u64) {
        let hash = |UsedBudget(used)| fingerprint::scramble(u64::from(used) ^ BUDGET_SALT);
        let unpermuted = hash(used);
        for (sum, permutation) in sums.iter_mut().zip(&self.permutations) {
            let print = if permutation.moves_commands {
                hash(used.permuted(|requests| permutation.commands(requests)))
            } else {
                unpermuted
            };
            *sum = combine(*sum, print);
        }
    }

    /// Hashes `member` under the permutation with this index. Index 0 is the identity.
    pub(super) fn member_fingerprint(&self, member: &Member, index: usize) -> u64 {
        let nodes = &self.permutations[index].nodes;
        let node = nodes.node(member.node);
        let permutation = (index > 0).then_some(nodes);
        let mut hasher = Fingerprinter::default();
        hasher.write_u64((u64::from(node.0) << 32) | u64::from(member.fired));
        hasher.write_u64(member.state.map_or(0, |state| self.handlers.state_print(state, permutation)));
        hasher.write_u64(self.handlers.disk_print(member.disk, permutation));
        for ArmedTimer { timer, range: (min, max) } in &member.timers {
            hasher.write_u64(u64::from(*timer) + 1);
            hasher.write_u64(*min);
            hasher.write_u64(*max);
        }
        hasher.finish()
    }

    /// Hashes `envelope` under the permutation with this index.
    pub(super) fn compute_envelope_fingerprint(&self, envelope: Envelope, index: usize) -> u64 {
        let nodes = &self.permutations[index].nodes;
        let permutation = (index > 0).then_some(nodes);
        let content = self.handlers.message_print(envelope.message, permutation);
        // Mix the sender and the receiver into separate bytes of the hash.
        let from = u64::from(nodes.node(envelope.from).0);
        let to = u64::from(nodes.node(envelope.to).0);
        fingerprint::scramble(content ^ (from << 48) ^ (to << 40))
    }
}
