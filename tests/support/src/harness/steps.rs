//! Shorthands that drive a test cluster. They identify nodes by number and messages by kind.

use super::{Cluster, n};
use consensus_protocols::protocol::{NodeId, Protocol, Stable};

impl<P: Protocol> Cluster<P> {
    /// Delivers the messages of this kind that are on the link now. Returns their number.
    pub fn pass(&mut self, kind: &str, from: u8, to: u8) -> usize {
        self.deliver_where(|m| m.is(kind) && m.goes(from, to))
    }

    /// Delivers the only message of this kind on the link.
    #[track_caller]
    pub fn pass_only(&mut self, kind: &str, from: u8, to: u8) {
        assert_eq!(self.pass(kind, from, to), 1, "{kind} from n{from} to n{to}");
    }

    /// Delivers the oldest message of this kind on the link.
    #[track_caller]
    pub fn pass_oldest(&mut self, kind: &str, from: u8, to: u8) {
        self.deliver(self.oldest(kind, from, to));
    }

    /// Delivers the oldest message of this kind on the link, and leaves it in flight.
    #[track_caller]
    pub fn pass_copy(&mut self, kind: &str, from: u8, to: u8) {
        self.deliver_copy(self.oldest(kind, from, to));
    }

    #[track_caller]
    fn oldest(&self, kind: &str, from: u8, to: u8) -> u64 {
        let oldest = self.network.iter().find(|m| m.is(kind) && m.goes(from, to));
        let Some(oldest) = oldest else {
            panic!("no {kind} from n{from} to n{to} is in flight, only {:#?}", self.network)
        };
        oldest.id
    }

    /// Delivers the messages of this kind that are in flight now. There must be one.
    #[track_caller]
    pub fn pass_all(&mut self, kind: &str) {
        assert!(self.deliver_where(|m| m.is(kind)) > 0, "no {kind} is in flight");
    }

    /// Loses all messages of these kinds.
    pub fn lose(&mut self, kinds: &[&str]) {
        self.lose_where(|m| kinds.iter().any(|kind| m.is(kind)));
    }

    /// Takes the messages of `from` out of the network, and returns them with their receivers.
    pub fn take_from(&mut self, from: u8) -> Vec<(u8, P::Message)> {
        self.network.extract_if(.., |m| m.from == n(from)).map(|m| (m.to.0, m.message)).collect()
    }

    /// Fires a timer if it is armed. Returns whether it was.
    pub fn fire_if_armed(&mut self, node: NodeId, timer: P::Timer) -> bool {
        let armed = self.armed(node.0, timer);
        if armed {
            self.fire(node, timer);
        }
        armed
    }

    /// Fires a timer at each node that has it armed.
    pub fn fire_all(&mut self, timer: P::Timer) {
        self.nodes().for_each(|node| _ = self.fire_if_armed(node, timer));
    }

    /// Fires a timer, and delivers everything that follows.
    pub fn fire_and_settle(&mut self, node: u8, timer: P::Timer) {
        self.fire(n(node), timer);
        self.settle();
    }

    /// Crashes a node, and restarts it from its disk.
    pub fn bounce(&mut self, node: u8) {
        self.crash(n(node));
        self.restart(n(node));
    }

    /// Crashes a node, and restarts it from this disk.
    pub fn start_from(&mut self, node: u8, disk: P::Stable) {
        self.crash(n(node));
        self.restart_with(n(node), disk);
    }

    /// Crashes a node, and restarts it with a new disk in place of the lost one.
    pub fn wipe(&mut self, node: u8) {
        self.start_from(node, P::Stable::lost());
    }

    /// Starts all nodes again from these disks, and forgets what has happened before.
    pub fn start_all_from(&mut self, disks: impl IntoIterator<Item = P::Stable>) {
        self.lose_all();
        self.history.clear();
        (0..).zip(disks).for_each(|(node, disk)| self.start_from(node, disk));
    }

    /// Ends all faults: loses what is in flight, completes pending writes, and restarts the crashed nodes.
    pub fn heal(&mut self) {
        self.lose_all();
        for node in self.nodes() {
            self.release_disk(node);
            if !self.up(node) {
                self.restart(node);
            }
        }
    }
}
