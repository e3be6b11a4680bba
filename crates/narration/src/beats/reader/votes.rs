//! Tracks votes for the narration of an election like Zab's, in which a node changes its vote whenever it hears of a
//! better candidate.

use super::Reader;
use crate::beats::claim::{Merit, Vote};
use crate::beats::item::VoteRecord;
use crate::beats::reasons;
use consensus_simulation::trace::{TraceEvent, TraceMessage};
use consensus_views::protocols;
use consensus_views::protocols::narration::RuleUsage;
use indexmap::IndexMap;
use std::cmp::Ordering;

impl Reader {
    /// Returns the vote that `handler_call` cast with its `last` message, or `None` if it cast no new vote.
    pub(super) fn vote(&self, handler_call: &TraceEvent, last: &TraceMessage) -> Option<Vote> {
        let voting = self.narration().voting.as_ref()?;
        if !handler_call.rules.iter().any(|applied| voting.rules.contains(&applied.rule)) {
            return None;
        }
        let from = handler_call.event.node;
        let (candidate, candidate_history) = (voting.candidate)(last)?;
        // A Byzantine node runs as two copies, so it has no single history to compare.
        let is_honest = [from, candidate].iter().all(|node| !self.world().byzantine_nodes().contains(*node));
        let voter_history = if candidate != from && is_honest { (voting.history)(self.world(), from) } else { None };
        let has_fewer_losses = protocols::view(self.world().scenario().protocol).has_fewer_losses;
        // A history is the node's epoch, followed by the two parts of its last transaction id (zxid).
        let merit =
            voter_history.map(|voter_history| match (candidate_history.cmp(&voter_history), candidate > from) {
                _ if has_fewer_losses(self.world(), from, last) => Merit::FewerLosses,
                (Ordering::Greater, _) if candidate_history[0] > voter_history[0] => Merit::Epoch,
                (Ordering::Greater, _) => Merit::Zxid,
                (Ordering::Equal, true) => Merit::Id,
                _ => Merit::FewerLosses,
            });
        Some(Vote { from, candidate, merit })
    }

    /// Records the vote that a handler has cast, and why it has withdrawn the previous one.
    pub(super) fn record_vote(&mut self, handler_call: &TraceEvent, vote: Vote) {
        // The two copies of a Byzantine node vote independently, so their votes are not tracked.
        if self.world().byzantine_nodes().contains(vote.from) {
            self.votes.swap_remove(&vote.from);
            return;
        }
        let reason = reasons::first(self.world(), handler_call, RuleUsage::VoteChange);
        let record = self.votes.entry(vote.from).or_insert_with(|| VoteRecord { vote, withdrawn: IndexMap::new() });
        let former = std::mem::replace(&mut record.vote, vote).candidate;
        if former != vote.candidate {
            record.withdrawn.extend(reason.map(|reason| (former, reason)));
        }
    }
}
