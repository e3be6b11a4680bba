//! Counts the log entries that each leader has committed, for the labels of the space–time diagram.

use consensus_protocols::protocol::NodeId;
use consensus_simulation::account::{Account, Commit};

/// The commit times of a run, collected incrementally so that each animation frame reads only what is new.
#[derive(Default)]
pub struct Commits {
    /// For each node, the times in µs at which it was the first to commit an entry.
    times: Vec<Vec<u64>>,
    commits_read: usize,
}

impl Commits {
    /// Records the commits that were added since the last call.
    pub fn read(&mut self, account: &Account) {
        let commits = account.commits();
        for Commit { first, .. } in commits.from(self.commits_read.min(commits.len())) {
            self.times.resize(self.times.len().max(first.node.index() + 1), Vec::new());
            self.times[first.node.index()].push(first.at);
        }
        self.commits_read = commits.len();
    }

    /// Returns how many entries `node` was the first to commit in `from_us..=to_us`. Entries that a successor commits
    /// in that interval do not count for a deposed leader.
    pub fn by(&self, node: NodeId, from_us: u64, to_us: u64) -> usize {
        let times = self.times.get(node.index()).map_or(&[][..], Vec::as_slice);
        times.partition_point(|time| *time <= to_us).saturating_sub(times.partition_point(|time| *time < from_us))
    }
}
