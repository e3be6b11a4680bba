//! How many entries each leader has committed.

use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::{MilestoneKind, Trace};

/// The commits of a run. They are read once and kept from frame to frame.
#[derive(Default)]
pub struct Commits {
    /// By node: when it was the first to commit an entry, µs.
    times: Vec<Vec<u64>>,
    /// The number of milestones that have been read.
    read: usize,
}

impl Commits {
    /// Reads the new milestones.
    pub fn read(&mut self, trace: &Trace) {
        for mark in trace.milestones.from(self.read.min(trace.milestones.len())) {
            if let (MilestoneKind::Delivered { .. }, Some(event)) = (mark.kind, trace.events.get(mark.event as usize)) {
                self.times.resize(self.times.len().max(mark.node.index() + 1), Vec::new());
                self.times[mark.node.index()].push(event.at);
            }
        }
        self.read = trace.milestones.len();
    }

    /// Returns how many entries `node` was the first to commit from `from` to `to`, µs. A deposed leader gets no credit for
    /// what its successor commits meanwhile.
    pub fn by(&self, node: NodeId, from: u64, to: u64) -> usize {
        let times = self.times.get(node.index()).map_or(&[][..], Vec::as_slice);
        times.partition_point(|at| *at <= to).saturating_sub(times.partition_point(|at| *at < from))
    }
}
