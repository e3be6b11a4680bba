//! Simulates disk latency. While a node's disk is writing, the later effects of its handlers, such as sending a
//! message, wait in an outbox. The stored data itself is in the `Cluster`.

use super::random::Random;
use super::types::Stream;
use crate::scenario::Scenario;
use consensus_protocols::protocol::{Effect, NodeId, NodeSet};

/// The write latency that all disks share, and the nodes that have lost their disk.
#[derive(Clone)]
pub(super) struct Disks {
    min_us: u64,
    max_us: u64,
    random: Random,
    wiped: NodeSet,
}

impl Disks {
    pub(super) fn new(scenario: &Scenario) -> Self {
        Disks {
            min_us: scenario.disk.min_us,
            max_us: scenario.disk.max_us,
            random: Stream::Disks.of(scenario.seed),
            wiped: NodeSet::default(),
        }
    }

    /// Returns whether writes take no time.
    pub(crate) fn are_instant(&self) -> bool {
        self.max_us == 0
    }

    /// Draws the duration of a write, in µs.
    pub(crate) fn draw_duration(&mut self) -> u64 {
        self.random.within(self.min_us, self.max_us)
    }

    /// Returns the nodes that have lost a disk.
    pub(crate) fn wiped(&self) -> NodeSet {
        self.wiped
    }

    pub(crate) fn note_wiped(&mut self, node: NodeId) {
        self.wiped.insert(node);
    }
}

/// The disk of one node.
#[derive(Clone, Debug, Default)]
pub(super) struct Disk {
    /// The effects that wait for the disk, each with the event that caused it.
    pub outbox: Vec<(Effect, u32)>,
    /// The sequence number of the event queue entry that completes the write in progress.
    write: Option<u64>,
    /// The number of outbox entries when that write started. Later requests to persist need another write.
    covered: usize,
}

impl Disk {
    pub(crate) fn is_writing(&self) -> bool {
        self.write.is_some()
    }

    /// Returns whether the queue entry `seq` ends the current write.
    pub(crate) fn expects(&self, seq: u64) -> bool {
        self.write == Some(seq)
    }

    /// Returns the first event whose effects wait for the disk.
    pub(crate) fn oldest_waiting(&self) -> Option<u32> {
        self.outbox.first().map(|(_, event)| *event)
    }

    /// Starts a write that covers the whole outbox, and ends with the queue entry `seq`.
    pub(crate) fn start_write(&mut self, seq: u64) {
        self.write = Some(seq);
        self.covered = self.outbox.len();
    }

    /// Ends the current write, and returns the number of outbox entries that it covers.
    pub(crate) fn finish_write(&mut self) -> usize {
        self.write.take().expect("a write under way");
        self.covered
    }

    /// Cancels the current write, and returns the effects that waited for it.
    pub(crate) fn cancel_write(&mut self) -> impl Iterator<Item = Effect> {
        self.write = None;
        self.outbox.drain(..).map(|(effect, _)| effect)
    }
}
