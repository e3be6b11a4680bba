//! Checks two rules in an audited message log: a node has only entries that a leader gave it or that it created as a
//! leader, and entries with the same index and term have the same command.

use super::act::Act;
use super::auditor::{Auditor, CheckResult};
use super::origin::Origin;
use crate::class::Class;
use crate::message::Message;
use consensus_simulation::properties::local_rules::raft::EntryId;

impl Auditor<'_> {
    /// Returns whether the node may have `entry`. That is also the case if the message log is too incomplete to rule it
    /// out.
    pub(super) fn may_have(&mut self, entry: EntryId) -> bool {
        let initial = self.survey.initial;
        let is_initial =
            self.survey.begins_with_empty_disks && (entry.term < initial.term || entry.index <= initial.index);
        let has_leader = self.leaders.contains_key(&entry.term);
        let record = self.survey.terms.entry(self.me, entry.term);
        // A candidate can win, write entries, and crash before it sends them.
        let may_have_led = record.sends > 0 || (!has_leader && record.is_candidate);
        let node = &self.nodes[self.me];
        let mut pending = node.pending.requests.iter().filter(|request| request.origin != Origin::Stopped);
        is_initial
            || may_have_led
            || record.max_stored.max(node.max_stored) >= Some(entry.index)
            || pending.any(|request| request.message.may_contain(entry))
            || !self.survey.receives(Class::Append)
            || !self.require_fully_logged(entry.term)
    }

    /// Checks that a candidate can have obtained the entry that it reports as its last one.
    pub(super) fn check_candidate_entry(&mut self, last: EntryId) -> CheckResult {
        // Some programs report the length of their log in place of its last index.
        let adjusted = EntryId { index: last.index - self.log.conventions.last_index_excess, ..last };
        if last.term <= 0 || self.may_have(adjusted) || self.may_have(last) {
            return Ok(());
        }
        let max_stored = self.survey.terms.entry(self.me, last.term).max_stored;
        let evidence = match self.log_bound() {
            Some(bound) => bound.evidence().to_vec(),
            None => self.node().last_leader_request.into_iter().collect(),
        };
        Err(self.violation(Act::InventsEntry { last, max_stored }, &evidence))
    }

    /// Checks that each entry of an AppendEntries has the same command as in earlier messages.
    pub(super) fn compare_commands(&mut self, request: &Message) -> CheckResult {
        // If the runs in different files cannot be aligned, the messages may come from different clusters.
        if self.log.has_uneven_runs {
            return Ok(());
        }
        let Some(previous) = request.index else { return Ok(()) };
        // Each element is a run of entries with one term, as `(number of entries up to the run's end, term)`.
        let mut term_runs = request.entry_terms.iter().peekable();
        for (nth, command) in (1..).zip(&request.commands) {
            term_runs.next_if(|(run_end, _)| *run_end < nth);
            let Some((_, term)) = term_runs.peek().filter(|(_, term)| *term > 0) else { continue };
            let entry = EntryId { term: *term, index: previous + i64::from(nth) };
            let (known, first_event) = *self.commands.known.entry(entry).or_insert((*command, self.event as u32));
            if known.is_some() != command.is_some() {
                self.coverage.lacks_command.get_or_insert(self.event);
            } else if known != *command {
                return Err(self.violation(Act::ChangesCommand { entry }, &[first_event as usize]));
            }
        }
        Ok(())
    }
}
