//! The simulator's state for each node: whether it is running, its clock, timers and disk, and the epochs (terms,
//! ballots or views) in which it was leader. The protocol's own state is in the `Cluster`.

use super::clock::Clock;
use super::disks::Disk;
use super::queue::Entry;
use super::types::{LeadershipInterval, Stream};
use crate::scenario::{Model, Scenario};
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{NodeId, NodeSet};
use std::ops::{Index, IndexMut};

/// Under partial synchrony, each clock starts with a random offset below this limit, in µs.
const MAX_CLOCK_OFFSET_US: u64 = 1_000_000;

const MAX_TIMERS: usize = 8;

/// The state of one of a node's timers. All times are in µs.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TimerState {
    pub is_armed: bool,
    /// The local time at which it fires. In the asynchronous model: true time.
    pub local: u64,
    /// The true time at which it fires.
    pub at: u64,
    /// The time at which it was armed.
    pub since: u64,
    /// The shortest and the longest duration that the node has asked for.
    pub range: (u64, u64),
    /// The sequence number reserved in the event queue when the timer was last armed.
    pub seq: u64,
    /// The sequence number of the timer's entry in the event queue, or 0 if it has none. Re-arming the timer for a
    /// later time leaves that entry in place; it is rescheduled when it becomes due.
    pub queued_seq: u64,
    /// The time at which that entry is due.
    pub queued_at: u64,
    /// The event that armed it.
    pub cause: u32,
}

/// A node has begun to wait for a leader or a quorum with another timeout than before.
#[derive(Clone, Copy, Debug)]
pub struct TimeoutChange {
    pub at: u64,
    pub node: NodeId,
    /// The shortest and the longest duration.
    pub range_us: (u64, u64),
}

/// The simulator's state for one node.
#[derive(Clone, Debug, Default)]
pub(super) struct Node {
    pub up: bool,
    pub paused: bool,
    pub clock: Clock,
    pub timers: [TimerState; MAX_TIMERS],
    /// The range of its last [`TimeoutChange`].
    pub timeout_us: (u64, u64),
    pub disk: Disk,
    /// The event queue entries that became due while the node was paused.
    pub inbox: Vec<Entry>,
    /// The index of its current interval in `Nodes::leaderships`, while it is leader.
    leadership: Option<usize>,
    /// The value of `leadership` when the node last crashed.
    leadership_at_crash: Option<usize>,
}

impl Node {
    /// Returns whether the node is up and not paused.
    pub(crate) fn is_running(&self) -> bool {
        self.up && !self.paused
    }

    /// Stops the node and its timers, and remembers whether it was leader. Its clock keeps running.
    pub(super) fn crash(&mut self) {
        self.up = false;
        self.paused = false;
        self.leadership_at_crash = self.leadership;
        self.timers = Default::default();
    }
}

/// All nodes of a run, indexed by their ids.
#[derive(Clone)]
pub(super) struct Nodes {
    nodes: Vec<Node>,
    leaderships: PersistentVec<LeadershipInterval>,
    /// The timer with which the protocol detects failures, once a node has armed it for that purpose.
    pub election_timer: Option<u8>,
    pub timeout_changes: PersistentVec<TimeoutChange>,
}

impl Nodes {
    /// Creates the nodes of `scenario` before they start.
    pub(super) fn new(scenario: &Scenario) -> Self {
        let mut nodes = vec![Node::default(); usize::from(scenario.nodes)];
        if scenario.network.model == Model::PartiallySynchronous {
            let mut random = Stream::Clocks.of(scenario.seed);
            let drift = u64::from(scenario.network.drift_ppm);
            for node in &mut nodes {
                let ppm = random.within(0, 2 * drift) as i64 - drift as i64;
                node.clock = Clock::new(random.below(MAX_CLOCK_OFFSET_US), ppm as i32);
            }
        }
        Nodes {
            nodes,
            leaderships: PersistentVec::default(),
            election_timer: None,
            timeout_changes: PersistentVec::default(),
        }
    }

    pub(super) fn len(&self) -> usize {
        self.nodes.len()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Node> {
        self.nodes.iter()
    }

    /// Returns the nodes that are up.
    pub(super) fn up(&self) -> NodeSet {
        NodeId::all(self.len()).filter(|node| self[*node].up).collect()
    }

    /// Returns the nodes that are up and not paused.
    pub(super) fn running(&self) -> NodeSet {
        NodeId::all(self.len()).filter(|node| self[*node].is_running()).collect()
    }

    /// Returns whether the disk of a node that is not paused is writing.
    pub(crate) fn is_writing(&self) -> bool {
        self.iter().any(|node| node.disk.is_writing() && !node.paused)
    }

    /// Returns all intervals in which a node considered itself the leader.
    pub(super) fn leaderships(&self) -> &PersistentVec<LeadershipInterval> {
        &self.leaderships
    }

    /// Returns the current leadership of `node`.
    pub(crate) fn leadership(&self, node: NodeId) -> Option<&LeadershipInterval> {
        self[node].leadership.and_then(|index| self.leaderships.get(index))
    }

    /// Returns the epoch that `node` leads. For a crashed node, returns the epoch that it led when it crashed.
    pub(crate) fn led_epoch(&self, node: NodeId) -> Option<u64> {
        let node = &self[node];
        let leadership = if node.up { node.leadership } else { node.leadership_at_crash };
        leadership.map(|index| self.leaderships[index].epoch)
    }

    /// Records that `node` leads `epoch` from `now` on.
    pub(crate) fn begin_leadership(&mut self, node: NodeId, epoch: u64, now: u64) {
        self.end_leadership(node, now);
        self[node].leadership = Some(self.leaderships.len());
        self.leaderships.push(LeadershipInterval { node, epoch, from: now, to: None });
    }

    /// Ends the leadership of `node`, if it leads.
    pub(crate) fn end_leadership(&mut self, node: NodeId, now: u64) {
        if let Some(index) = self[node].leadership.take() {
            self.leaderships[index].to = Some(now);
        }
    }
}

impl Index<NodeId> for Nodes {
    type Output = Node;

    #[inline]
    fn index(&self, node: NodeId) -> &Node {
        &self.nodes[node.index()]
    }
}

impl IndexMut<NodeId> for Nodes {
    #[inline]
    fn index_mut(&mut self, node: NodeId) -> &mut Node {
        &mut self.nodes[node.index()]
    }
}
