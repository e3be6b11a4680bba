//! What the simulation knows of each node: whether it runs, its clock, timers and disk, and when it has led.

use super::clock::Clock;
use super::disks::Disk;
use super::queue::Entry;
use super::types::{LeadershipInterval, Stream};
use crate::scenario::{Model, Scenario};
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{NodeId, NodeSet};
use std::ops::{Index, IndexMut};

/// Under partial synchrony, each clock starts at a random time below this one, µs.
const CLOCK_OFFSETS_US: u64 = 1_000_000;

const TIMERS: usize = 8;

/// An armed timer of a node.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Armed {
    pub on: bool,
    /// The local time at which it fires. In the asynchronous model: true time.
    pub local: u64,
    /// The true time at which it fires.
    pub at: u64,
    /// The time at which it was armed.
    pub since: u64,
    /// The number of its newest entry in the queue.
    pub seq: u64,
    /// The number and time of the entry that is in the queue; the number is 0 if there is none. If the timer is armed
    /// again for a later time, this entry stays and is moved when it is due.
    pub queued: u64,
    pub queued_at: u64,
    /// The event that armed it.
    pub cause: u32,
}

/// The world's part of a node.
#[derive(Clone, Debug, Default)]
pub(super) struct Node {
    pub up: bool,
    pub paused: bool,
    pub clock: Clock,
    pub timers: [Armed; TIMERS],
    pub disk: Disk,
    /// Entries that were due while the node was paused.
    pub inbox: Vec<Entry>,
    /// The index of its leadership, while it leads.
    leads: Option<usize>,
    /// The leadership that its last crash has ended.
    led_at_crash: Option<usize>,
}

impl Node {
    /// Returns whether the node is up and not paused.
    pub fn is_running(&self) -> bool {
        self.up && !self.paused
    }

    /// Stops the node and its timers. It keeps its clock, and the role that it had.
    pub fn crash(&mut self) {
        (self.up, self.paused) = (false, false);
        self.led_at_crash = self.leads;
        self.timers = Default::default();
    }
}

/// All nodes of a run, indexed by their ids.
#[derive(Clone)]
pub(super) struct Nodes {
    nodes: Vec<Node>,
    leaderships: PersistentVec<LeadershipInterval>,
}

impl Nodes {
    /// Creates the nodes of `scenario` before they start.
    pub fn new(scenario: &Scenario) -> Self {
        let mut nodes = vec![Node::default(); usize::from(scenario.nodes)];
        if scenario.network.model == Model::PartiallySynchronous {
            let (mut random, drift) = (Stream::Clocks.of(scenario.seed), u64::from(scenario.network.drift_ppm));
            for node in &mut nodes {
                let ppm = random.within(0, 2 * drift) as i64 - drift as i64;
                node.clock = Clock::new(random.below(CLOCK_OFFSETS_US), ppm as i32);
            }
        }
        Nodes { nodes, leaderships: PersistentVec::default() }
    }

    pub fn len(&self) -> usize {
        self.nodes.len()
    }

    pub fn iter(&self) -> impl Iterator<Item = &Node> {
        self.nodes.iter()
    }

    /// Returns the nodes that are up.
    pub fn up(&self) -> NodeSet {
        NodeId::all(self.len()).filter(|node| self[*node].up).collect()
    }

    /// Returns the nodes that are up and not paused.
    pub fn running(&self) -> NodeSet {
        NodeId::all(self.len()).filter(|node| self[*node].is_running()).collect()
    }

    /// Returns whether the disk of a node that is not paused is writing.
    pub fn is_writing(&self) -> bool {
        self.iter().any(|node| node.disk.is_writing() && !node.paused)
    }

    /// Returns all intervals in which a node believed that it leads.
    pub fn leaderships(&self) -> &PersistentVec<LeadershipInterval> {
        &self.leaderships
    }

    /// Returns the present leadership of `node`.
    pub fn leadership(&self, node: NodeId) -> Option<&LeadershipInterval> {
        self[node].leads.and_then(|index| self.leaderships.get(index))
    }

    /// Returns the epoch that `node` leads. For a crashed node, returns the epoch that it led when it crashed.
    pub fn led_epoch(&self, node: NodeId) -> Option<u64> {
        let node = &self[node];
        let leadership = if node.up { node.leads } else { node.led_at_crash };
        leadership.map(|index| self.leaderships[index].epoch)
    }

    /// Records that `node` leads `epoch` from `now` on.
    pub fn begin_leadership(&mut self, node: NodeId, epoch: u64, now: u64) {
        self.end_leadership(node, now);
        self[node].leads = Some(self.leaderships.len());
        self.leaderships.push(LeadershipInterval { node, epoch, from: now, to: None });
    }

    /// Ends the leadership of `node`, if it leads.
    pub fn end_leadership(&mut self, node: NodeId, now: u64) {
        if let Some(index) = self[node].leads.take() {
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
