//! Enumerates the logs that a Raft node may have had in the past, and precomputes the relations between them for the
//! backward search. A log's id is its index in the list.
//!
//! Most are prefixes of the known final logs. The others end in *vanished* entries, which no known log has any more.
//! Those matter because they make a log more up to date for a while, and overwrite other entries. A single vanished
//! entry represents every suffix that ends in the same [`Period`] of terms. This over-approximates Raft: no history is
//! missed, but each one found must be validated.

use super::periods::Period;
use super::set::{CAPACITY, LogSet};
use crate::position::Term;
use crate::raft::cluster::Cluster;
use crate::raft::history::{Log, last_term_and_index};

/// The id of the empty log.
pub const EMPTY: usize = 0;

/// All possible past logs: the prefixes of known logs in order of length, then the logs with a vanished entry.
pub struct PossibleLogs {
    pub logs: Vec<Log>,
    /// The number of logs without a vanished entry.
    surviving: usize,
    /// For each log, its prefixes, which a leader with that log can replicate to a follower.
    pub prefixes: Vec<LogSet>,
    /// For each log, the logs that an AppendEntries can turn into it.
    pub replaced: Vec<LogSet>,
    /// For each log, the logs of the nodes that would vote for it.
    pub voters: Vec<LogSet>,
}

impl PossibleLogs {
    /// Enumerates the logs, or returns `None` if there are more than [`CAPACITY`].
    pub fn new(cluster: &Cluster, periods: &[Period], with_vanished: bool) -> Option<PossibleLogs> {
        let prefixes = cluster.known().flat_map(|(_, log)| (1..=log.len()).map(|length| log[..length].to_vec()));
        let mut logs: Vec<Log> = prefixes.chain([Log::new()]).collect();
        logs.sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
        logs.dedup();
        let surviving = logs.len();
        if with_vanished {
            for period in periods {
                let written = cluster.written_in(period.first);
                let can_be_extended =
                    |log: &&Log| written.map_or(last_term_and_index(log).0 < period.first, |written| *log == written);
                let longer: Vec<Log> = logs[..surviving]
                    .iter()
                    .filter(can_be_extended)
                    .map(|log| [log, &[period.first][..]].concat())
                    .collect();
                logs.extend(longer);
            }
        }
        if logs.len() > CAPACITY {
            return None;
        }
        let ids = || 0..logs.len();
        let surviving_part = |log: usize| &logs[log][..logs[log].len() - usize::from(log >= surviving)];
        let is_prefix = |part: usize, log: usize| {
            if part < surviving {
                surviving_part(log).starts_with(&logs[part])
            } else {
                log >= surviving && surviving_part(part) == surviving_part(log) && part <= log
            }
        };
        // Vanished entries in a period without known entries have no fixed length or term, so such logs all tie in an
        // election.
        let is_ordered = |log: usize| {
            log < surviving || last_term_and_index(surviving_part(log)).0 == last_term_and_index(&logs[log]).0
        };
        let election_keys: Vec<_> = ids()
            .map(|log| (last_term_and_index(&logs[log]).0, if is_ordered(log) { logs[log].len() } else { 0 }))
            .collect();
        let relation = |holds: &dyn Fn(usize, usize) -> bool| -> Vec<LogSet> {
            ids().map(|log| ids().filter(|&other| holds(log, other)).collect()).collect()
        };
        let prefixes = relation(&|log, part| is_prefix(part, log));
        let replaced = relation(&|log, old| log >= surviving || !prefixes[old].contains(log));
        let voters = relation(&|log, voter| election_keys[voter] <= election_keys[log]);
        Some(PossibleLogs { logs, surviving, prefixes, replaced, voters })
    }

    /// Returns the id of `log`, which must be a prefix of a known log.
    pub fn id_of(&self, log: &[Term]) -> usize {
        self.logs.iter().position(|known| known == log).expect("a prefix of a known log")
    }

    /// Returns whether a log ends in a vanished entry.
    pub fn has_vanished(&self, log: usize) -> bool {
        log >= self.surviving
    }

    /// Returns the ids of the logs that satisfy `predicate`.
    pub fn matching(&self, predicate: impl Fn(&[Term]) -> bool) -> LogSet {
        (0..self.logs.len()).filter(|&log| predicate(&self.logs[log])).collect()
    }
}
