//! Finds the votes of an election in which a node changes its vote whenever it hears of a better candidate.

use super::Reader;
use crate::beats::claim::{Merit, Vote};
use crate::beats::item::VoteRecord;
use crate::beats::reasons;
use crate::protocols::narration::Use;
use consensus_engine::internal::trace::{TraceEvent, TraceMessage};
use indexmap::IndexMap;
use std::cmp::Ordering;

impl Reader {
    /// Returns the vote that a handler has cast with its `last` message. Returns `None` if it has only repeated one.
    pub(super) fn vote(&self, handler: &TraceEvent, last: &TraceMessage) -> Option<Vote> {
        let (voting, from) = (self.narration().voting.as_ref()?, handler.event.node);
        handler.rules.iter().find(|applied| voting.rules.contains(&applied.rule))?;
        let (candidate, theirs) = (voting.candidate)(last)?;
        // Each face of a liar has a history of its own.
        let is_honest = [from, candidate].iter().all(|node| !self.world().lying().contains(*node));
        let own = if candidate != from && is_honest { (voting.history)(self.world(), from) } else { None };
        let merit = own.map(|own| match (theirs.cmp(&own), candidate > from) {
            (Ordering::Greater, _) if theirs[0] > own[0] => Merit::Epoch,
            (Ordering::Greater, _) => Merit::Zxid,
            (Ordering::Equal, true) => Merit::Id,
            _ => Merit::FewerLosses,
        });
        Some(Vote { from, candidate, merit })
    }

    /// Records the vote that a handler has cast, and why it has withdrawn the previous one.
    pub(super) fn record_vote(&mut self, handler: &TraceEvent, vote: Vote) {
        // The two faces of a liar vote independently.
        if self.world().lying().contains(vote.from) {
            self.votes.swap_remove(&vote.from);
            return;
        }
        let reason = reasons::first(self.world(), handler, Use::VoteChange);
        let record = self.votes.entry(vote.from).or_insert_with(|| VoteRecord { vote, withdrawn: IndexMap::new() });
        let former = std::mem::replace(&mut record.vote, vote).candidate;
        if former != vote.candidate {
            record.withdrawn.extend(reason.map(|reason| (former, reason)));
        }
    }
}
