//! Checks Raft's Log Matching property between two *members* (a node's state, disk and timers). Many members have equal
//! logs, so the result is cached per pair of logs.

use super::{TransitionCache, pair_key};
use crate::checker::cluster::node_step::Member;
use consensus_simulation::properties::Name;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::log_matching;

impl TransitionCache {
    /// Returns the log to compare, with `None` for compacted entries. It is empty unless Log Matching is checked.
    pub(super) fn log(&self, member: &Member) -> Vec<Option<Entry>> {
        let Some(state) = member.state else { return Vec::new() };
        if !self.checked.includes(Name::LogMatching) {
            return Vec::new();
        }
        let entry = |position| self.handlers.log_entry(state, position).map(|row| (row.epoch, row.command));
        (1..=self.handlers.summary(state).last).map(entry).collect()
    }

    /// Returns whether the logs of two members satisfy Log Matching, or `None` if they have not been compared yet.
    #[inline]
    pub(crate) fn matched(&self, one: u32, other: u32) -> Option<bool> {
        let (one_log, other_log) = (self.member_logs[one as usize], self.member_logs[other as usize]);
        if one_log == other_log {
            return Some(true);
        }
        self.log_matches.get(pair_key(one_log, other_log)).map(|matches| matches == 1)
    }

    /// Checks Log Matching on the entries that both members still hold, and caches the result.
    pub(crate) fn find_match(&mut self, one: u32, other: u32) -> bool {
        if let Some(known) = self.matched(one, other) {
            return known;
        }
        let (one_log, other_log) = (self.member_logs[one as usize], self.member_logs[other as usize]);
        let pairs = self.logs.get(one_log).iter().zip(self.logs.get(other_log)).filter_map(|(a, b)| a.zip(*b));
        let (a, b): (Vec<Entry>, Vec<Entry>) = pairs.unzip();
        let matches = (1..=a.len() as u64).all(|position| log_matching::violation(&a[..], &b[..], position).is_none());
        self.log_matches.add(pair_key(one_log, other_log), u32::from(matches));
        matches
    }
}
