//! Shorthands that inspect a test cluster. They identify nodes by number and messages by kind.

use super::{Cluster, n};
use consensus_protocols::protocol::{Command, Inspect, LogEntry, Protocol};

impl<P: Protocol> Cluster<P> {
    /// Returns the messages on a link, the oldest first.
    pub fn between(&self, from: u8, to: u8) -> Vec<P::Message> {
        self.network.iter().filter(|m| m.goes(from, to)).map(|m| m.message.clone()).collect()
    }

    /// Counts the messages of this kind on a link.
    pub fn count(&self, kind: &str, from: u8, to: u8) -> usize {
        self.network.iter().filter(|m| m.is(kind) && m.goes(from, to)).count()
    }

    /// Counts the messages of this kind on all links.
    pub fn count_all(&self, kind: &str) -> usize {
        self.network.iter().filter(|m| m.is(kind)).count()
    }

    pub fn disk(&self, node: u8) -> &P::Stable {
        &self.slots[usize::from(node)].disk
    }

    /// Returns the shortest and the longest wait of an armed timer, µs.
    pub fn timer(&self, node: u8, timer: P::Timer) -> Option<(u64, u64)> {
        self.slots[usize::from(node)].timers.get(&timer).copied()
    }

    pub fn armed(&self, node: u8, timer: P::Timer) -> bool {
        self.timer(node, timer).is_some()
    }

    /// Returns the first command that a node has delivered since it started.
    pub fn decision(&self, node: u8) -> Option<Command> {
        self.delivered(n(node)).first().copied()
    }

    /// Returns the values that a node has delivered since it started.
    pub fn values(&self, node: u8) -> Vec<u32> {
        self.delivered(n(node)).iter().map(|command| command.value.0).collect()
    }
}

impl<P: Protocol + Inspect> Cluster<P> {
    pub fn role(&self, node: u8) -> &'static str {
        self.summary(n(node)).role
    }

    pub fn leads(&self, node: u8) -> bool {
        self.summary(n(node)).leads
    }

    /// Returns a node's term, ballot, view or round.
    pub fn epoch(&self, node: u8) -> u64 {
        self.summary(n(node)).epoch
    }

    pub fn committed(&self, node: u8) -> u64 {
        self.summary(n(node)).committed
    }

    /// Returns the node that leads the highest epoch. All nodes must be up.
    pub fn leader(&self) -> Option<u8> {
        self.nodes().map(|node| node.0).filter(|node| self.leads(*node)).max_by_key(|node| self.epoch(*node))
    }

    /// Returns the entries after a node's snapshot. The log must have no gap.
    pub fn log(&self, node: u8) -> Vec<LogEntry> {
        let (state, summary) = (self.node(n(node)), self.summary(n(node)));
        (summary.first..=summary.last).map(|position| state.log_entry(position).expect("an entry")).collect()
    }

    /// Returns the commands of the entries after a node's snapshot.
    pub fn commands(&self, node: u8) -> Vec<Command> {
        self.log(node).iter().map(|entry| entry.command).collect()
    }
}
