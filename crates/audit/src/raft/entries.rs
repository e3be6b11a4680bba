//! Judges where the entries of a log come from.

use super::act::Act;
use super::auditor::{Auditor, Judgement};
use super::origin::Origin;
use crate::class::Class;
use crate::message::Message;
use consensus_simulation::properties::local_rules::raft::EntryId;

impl Auditor<'_> {
    /// Returns whether the node may have `entry` in its log.
    pub(super) fn may_have(&mut self, entry: EntryId) -> bool {
        let given = self.survey.given;
        let is_given = self.survey.is_fresh && (entry.term < given.term || entry.index <= given.index);
        let has_leader = self.leaders.contains_key(&entry.term);
        let record = self.survey.terms.of(self.me, entry.term);
        // A candidate can win, write entries, and crash before it sends them.
        let may_have_led = record.sendings > 0 || !has_leader && record.is_candidate;
        let node = &self.nodes[self.me];
        let mut pending = node.pending.requests.iter().filter(|request| request.origin != Origin::Foreign);
        is_given
            || may_have_led
            || record.offered.max(node.offered) >= Some(entry.index)
            || pending.any(|request| request.message.may_bring(entry))
            || !self.survey.receives(Class::Append)
            || !self.sees(entry.term)
    }

    /// Judges the last entry of a candidate's log.
    pub(super) fn claim(&mut self, last: EntryId) -> Judgement {
        let least = EntryId { index: last.index - self.log.conventions.vote_excess, ..last };
        if last.term <= 0 || self.may_have(least) || self.may_have(last) {
            return Ok(());
        }
        let offered = self.survey.terms.of(self.me, last.term).offered;
        let evidence = self.held().map(|held| held.evidence().to_vec()).or(self.node().led_by.map(|event| vec![event]));
        Err(self.breach(Act::Invents { last, offered }, &evidence.unwrap_or_default()))
    }

    /// Judges the commands in a leader's AppendEntries.
    pub(super) fn compare_commands(&mut self, request: &Message) -> Judgement {
        let Some(previous) = request.index.filter(|_| !self.log.has_uneven_runs) else { return Ok(()) };
        let mut terms = request.entry_terms.iter().peekable();
        for (nth, command) in (1..).zip(&request.commands) {
            terms.next_if(|(last, _)| *last < nth);
            let Some((_, term)) = terms.peek().filter(|(_, term)| *term > 0) else { continue };
            let entry = EntryId { term: *term, index: previous + i64::from(nth) };
            let (known, first) = *self.commands.known.entry(entry).or_insert((*command, self.event as u32));
            if known != *command {
                return Err(self.breach(Act::Rewrites { entry }, &[first as usize]));
            }
        }
        Ok(())
    }
}
