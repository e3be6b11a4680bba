//! Counts the log entries that each leader has committed, for the labels of the space–time diagram.

use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::{MilestoneKind, Trace};

/// The commit times of a run, collected incrementally so that each animation frame reads only what is new.
#[derive(Default)]
pub struct Commits {
    /// For each node, the times in µs at which it was the first to commit an entry.
    times: Vec<Vec<u64>>,
    milestones_read: usize,
}

impl Commits {
    /// Records the commits among the trace's milestones (its notable events) that were added since the last call.
    pub fn read(&mut self, trace: &Trace) {
        for milestone in trace.milestones.from(self.milestones_read.min(trace.milestones.len())) {
            if matches!(milestone.kind, MilestoneKind::Delivered { .. })
                && let Some(event) = trace.events.get(milestone.event as usize)
            {
                self.times.resize(self.times.len().max(milestone.node.index() + 1), Vec::new());
                self.times[milestone.node.index()].push(event.at);
            }
        }
        self.milestones_read = trace.milestones.len();
    }

    /// Returns how many entries `node` was the first to commit in `from_us..=to_us`. Entries that a successor commits
    /// in that interval do not count for a deposed leader.
    pub fn by(&self, node: NodeId, from_us: u64, to_us: u64) -> usize {
        let times = self.times.get(node.index()).map_or(&[][..], Vec::as_slice);
        times.partition_point(|time| *time <= to_us).saturating_sub(times.partition_point(|time| *time < from_us))
    }
}
