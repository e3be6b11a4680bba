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
use crate::raft::history::{Log, last_term};

/// The id of the empty log.
pub(super) const EMPTY: usize = 0;

/// All possible past logs: the prefixes of known logs in order of length, then the logs with a vanished entry.
pub(super) struct PossibleLogs {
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
    pub(super) fn new(cluster: &Cluster, periods: &[Period], with_vanished: bool) -> Option<PossibleLogs> {
        let prefixes = cluster.known().flat_map(|(_, log)| (1..=log.len()).map(|length| log[..length].to_vec()));
        let mut logs: Vec<Log> = prefixes.chain([Log::new()]).collect();
        logs.sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
        logs.dedup();
        let surviving = logs.len();
        if with_vanished {
            for period in periods {
                let extended = with_vanished_entry(&logs[..surviving], cluster, period.first);
                logs.extend(extended);
            }
        }
        if logs.len() > CAPACITY {
            return None;
        }

        let mut possible =
            PossibleLogs { logs, surviving, prefixes: Vec::new(), replaced: Vec::new(), voters: Vec::new() };
        let election_keys = Vec::from_iter((0..possible.logs.len()).map(|log| possible.election_key(log)));
        possible.prefixes = possible.tabulate(|log, prefix| possible.starts_with(log, prefix));
        // An AppendEntries does not truncate a log that already has all its entries.
        possible.replaced =
            possible.tabulate(|log, old| possible.has_vanished(log) || !possible.prefixes[old].contains(log));
        possible.voters = possible.tabulate(|log, voter| election_keys[voter] <= election_keys[log]);
        Some(possible)
    }

    /// Returns, for each log, the set of other logs for which `relation(log, other)` holds.
    fn tabulate(&self, relation: impl Fn(usize, usize) -> bool) -> Vec<LogSet> {
        let count = self.logs.len();
        (0..count).map(|log| (0..count).filter(|&other| relation(log, other)).collect()).collect()
    }

    /// Returns a log without its vanished entry.
    fn surviving_part(&self, log: usize) -> &[Term] {
        let entries = self.logs[log].as_slice();
        if self.has_vanished(log) { &entries[..entries.len() - 1] } else { entries }
    }

    fn starts_with(&self, log: usize, prefix: usize) -> bool {
        if !self.has_vanished(prefix) {
            return self.surviving_part(log).starts_with(&self.logs[prefix]);
        }
        // A vanished suffix can begin with the vanished suffix of an earlier period, which has a lower id.
        prefix <= log && self.surviving_part(prefix) == self.surviving_part(log)
    }

    /// Returns the last term and the length by which a log is compared in an election.
    fn election_key(&self, log: usize) -> (Term, usize) {
        let term = last_term(&self.logs[log]);
        // Vanished entries in a period without known entries have no fixed length or term, so such logs all tie in an
        // election.
        let has_known_length = last_term(self.surviving_part(log)) == term;
        if has_known_length { (term, self.logs[log].len()) } else { (term, 0) }
    }

    /// Returns the id of `log`, which must be a prefix of a known log.
    pub(crate) fn id_of(&self, log: &[Term]) -> usize {
        self.logs.iter().position(|known| known == log).expect("a prefix of a known log")
    }

    /// Returns whether a log ends in a vanished entry.
    pub(crate) fn has_vanished(&self, log: usize) -> bool {
        log >= self.surviving
    }

    /// Returns the ids of the logs that satisfy `predicate`.
    pub(crate) fn matching(&self, predicate: impl Fn(&[Term]) -> bool) -> LogSet {
        (0..self.logs.len()).filter(|&log| predicate(&self.logs[log])).collect()
    }
}

/// Appends a vanished entry of `term` to each of `logs` that the leader of that term may have had.
fn with_vanished_entry(logs: &[Log], cluster: &Cluster, term: Term) -> Vec<Log> {
    let written = cluster.longest_prefix_ending_in(term);
    let leader_logs = logs.iter().filter(|log| match written {
        Some(written) => log.as_slice() == written,
        None => last_term(log) < term,
    });
    leader_logs.map(|log| [log.as_slice(), &[term][..]].concat()).collect()
}
