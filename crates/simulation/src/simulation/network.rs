//! The three network models: whether a message arrives, and when.

use super::random::Random;
use super::types::Stream;
use crate::scenario::{Lateness, Links, Model, Network as NetworkConfig, Scheduler};
use consensus_protocols::protocol::{MAX_NODES, NodeId, NodeSet};

/// A message in flight. Each message has an id of its own and is never looked up by its content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// The id: messages are numbered from 0.
    pub id: u32,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The index of its kind in the protocol's message kinds.
    pub kind: u8,
    /// Whether this slot is in use.
    pub live: bool,
    /// Whether it waits for a manual delivery.
    pub held: bool,
    /// The time at which it was sent, µs.
    pub sent_at: u64,
    /// The time of its arrival, µs. Under a manual scheduler: the time from which it can be delivered.
    pub arrives_at: u64,
    /// The event in which it was sent.
    pub sent: u32,
    /// The number of its entry in the queue. Entries with other numbers are stale.
    pub seq: u64,
}

/// What the network does with a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transmission {
    /// The message arrives at this time.
    Arrives(u64),
    /// The message and a copy arrive at these times.
    Twice(u64, u64),
    /// The message is lost.
    Lost,
}

/// The greatest power of two by which a heavy tail multiplies a delay.
const TAIL: u32 = 10;

/// The network between the nodes.
#[derive(Clone, Debug)]
pub struct Network {
    pub(super) config: NetworkConfig,
    pub(super) random: Random,
    /// By sender: the nodes behind a partition.
    parted: [NodeSet; MAX_NODES],
    /// By sender: the nodes to which its link is cut.
    cut: [NodeSet; MAX_NODES],
    /// By node: the additional delay of its messages, µs.
    slow: [u64; MAX_NODES],
    /// By link: the additional delay of its messages, µs.
    slow_links: Vec<(NodeId, NodeId, u64)>,
    /// By link, if links are first-in, first-out: the latest arrival so far.
    latest: Option<Vec<u64>>,
    /// By link, if links are first-in, first-out: the id of the newest message that has arrived, plus one.
    arrived: Vec<u32>,
    /// The connections that a partition or a cut has stopped, if links are in order.
    pub(super) stopped: Vec<Stopped>,
    /// The delays that a `destabilize` step has set.
    pub(super) lateness: Option<Lateness>,
    /// The start and the end of each unstable period, µs. The last end is GST, which can lie ahead.
    pub(super) unstable: Vec<(u64, u64)>,
}

/// A connection that a partition or a cut has stopped.
#[derive(Clone, Copy, Debug)]
pub(super) struct Stopped {
    pub nodes: (NodeId, NodeId),
    /// The time at which it breaks, µs.
    pub breaks_at: u64,
}

impl Network {
    /// The network of a scenario. With `fifo`, links are first-in, first-out even if they lose messages.
    pub fn new(config: NetworkConfig, seed: u64, fifo: bool) -> Self {
        let fifo = fifo || config.links == Links::InOrder;
        Network {
            config,
            random: Stream::Network.of(seed),
            parted: Default::default(),
            cut: Default::default(),
            slow: [0; MAX_NODES],
            slow_links: Vec::new(),
            latest: fifo.then(|| vec![0; MAX_NODES * MAX_NODES]),
            arrived: if fifo { vec![0; MAX_NODES * MAX_NODES] } else { Vec::new() },
            stopped: Vec::new(),
            lateness: None,
            unstable: if config.gst_us > 0 { vec![(0, config.gst_us)] } else { Vec::new() },
        }
    }

    /// The configuration. Steps move its GST: [`World::stabilized_at`](super::World::stabilized_at) tells it.
    pub fn config(&self) -> &NetworkConfig {
        &self.config
    }

    /// Whether messages wait for a manual delivery, by a person, a script or an adversary.
    pub fn manual(&self) -> bool {
        self.config.scheduler != Scheduler::Random
    }

    /// Whether links deliver messages as TCP does.
    pub fn in_order(&self) -> bool {
        self.config.links == Links::InOrder
    }

    /// Switches to the manual scheduler, without random losses and duplicates, and with links in any order.
    pub fn take_over(&mut self) {
        self.config.scheduler = Scheduler::Manual;
        self.config.links = Links::AnyOrder;
        self.lateness = None;
        (self.config.loss_ppm, self.config.duplication_ppm) = (0, 0);
    }

    /// Whether an adversary delivers messages.
    pub fn adversarial(&self) -> bool {
        self.config.scheduler == Scheduler::Adversary
    }

    /// Whether messages from `from` to `to` are lost.
    #[inline]
    pub fn blocked(&self, from: NodeId, to: NodeId) -> bool {
        let cut = |from: NodeId, to| self.parted[from.index()].contains(to) || self.cut[from.index()].contains(to);
        from != to && (cut(from, to) || self.in_order() && cut(to, from))
    }

    /// Returns whether a partition separates two nodes. A cut of single links is no partition.
    pub fn is_parted(&self, one: NodeId, other: NodeId) -> bool {
        self.parted[one.index()].contains(other)
    }

    /// Returns whether a `cut` step has cut the link from `from` to `to`.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cut[from.index()].contains(to)
    }

    /// Returns the nodes of `among` that `node` reaches in both directions. They include `node` itself.
    pub fn neighbors(&self, node: NodeId, among: NodeSet) -> NodeSet {
        among.iter().filter(|other| !self.blocked(node, *other) && !self.blocked(*other, node)).collect()
    }

    /// Partitions the nodes. The nodes that no group names form another group.
    pub fn partition(&mut self, groups: &[NodeSet], n: usize) {
        let rest = groups.iter().copied().fold(NodeSet::all(n), NodeSet::difference);
        for group in groups.iter().copied().chain([rest]) {
            for node in group.iter() {
                self.parted[node.index()] = NodeSet::all(n).difference(group);
            }
        }
    }

    /// Returns when the connection between two nodes breaks if the present cut lasts, µs.
    pub(super) fn breaks_at(&self, from: NodeId, to: NodeId) -> Option<u64> {
        let nodes = (from.min(to), from.max(to));
        self.stopped.iter().find(|stopped| stopped.nodes == nodes).map(|stopped| stopped.breaks_at)
    }

    /// Ends all partitions and cuts.
    pub fn heal(&mut self) {
        self.parted = Default::default();
        self.cut = Default::default();
    }

    /// Cuts one direction of a link, or ends the cut.
    pub fn set_cut(&mut self, from: NodeId, to: NodeId, cut: bool) {
        if cut {
            self.cut[from.index()].insert(to);
        } else {
            self.cut[from.index()].remove(to);
        }
    }

    /// Delays all messages from and to `node` by `by` microseconds.
    pub fn set_slow(&mut self, node: NodeId, by: u64) {
        self.slow[node.index()] = by;
    }

    /// Delays all messages from `from` to `to` by `by` microseconds.
    pub fn set_slow_link(&mut self, from: NodeId, to: NodeId, by: u64) {
        self.slow_links.retain(|link| (link.0, link.1) != (from, to));
        if by > 0 {
            self.slow_links.push((from, to, by));
        }
    }

    /// The links that were slowed down: from, to, and the additional delay in microseconds.
    pub fn slow_links(&self) -> &[(NodeId, NodeId, u64)] {
        &self.slow_links
    }

    /// The additional delay of messages from `from` to `to`, µs.
    #[inline]
    pub fn slowness(&self, from: NodeId, to: NodeId) -> u64 {
        let link = self.slow_links.iter().find(|link| (link.0, link.1) == (from, to));
        self.slow[from.index()] + self.slow[to.index()] + link.map_or(0, |link| link.2)
    }

    /// Whether there is neither a partition nor a cut.
    pub fn whole(&self) -> bool {
        self.parted.iter().chain(&self.cut).all(|set| set.is_empty())
    }

    /// Decides whether and when a message arrives that is sent now.
    pub fn transmit(&mut self, now: u64, from: NodeId, to: NodeId) -> Transmission {
        if from == to {
            return Transmission::Arrives(now);
        }
        if self.blocked(from, to) {
            let waits = self.breaks_at(from, to).filter(|breaks_at| now < *breaks_at);
            return waits.map_or(Transmission::Lost, Transmission::Arrives);
        }
        if self.in_order() {
            let first = self.first_packet(now, from, to);
            return first.map_or(Transmission::Lost, |at| Transmission::Arrives(self.in_turn(from, to, at)));
        }
        let lossy = self.lossy(now);
        if lossy && self.random.chance(self.config.loss_ppm) {
            return Transmission::Lost;
        }
        let arrival = self.arrival(now, from, to);
        if lossy && self.random.chance(self.config.duplication_ppm) {
            return Transmission::Twice(arrival, self.arrival(now, from, to));
        }
        Transmission::Arrives(arrival)
    }

    /// Whether the model allows the loss of a message that is sent now.
    pub(super) fn lossy(&self, now: u64) -> bool {
        match self.config.model {
            Model::Synchronous => false,
            Model::PartiallySynchronous => now < self.config.gst_us,
            Model::Asynchronous => true,
        }
    }

    /// Draws the time of arrival of a message that is sent now.
    #[inline]
    pub fn arrival(&mut self, now: u64, from: NodeId, to: NodeId) -> u64 {
        let arrival = self.draw_late(now).unwrap_or_else(|| self.draw_arrival(now)) + self.slowness(from, to);
        self.in_turn(from, to, arrival)
    }

    /// Draws the time of arrival on a link that nothing has slowed down.
    pub(super) fn draw_arrival(&mut self, now: u64) -> u64 {
        let NetworkConfig { model, min_us, delta_us, gst_us, .. } = self.config;
        match model {
            _ if self.manual() => now + min_us,
            Model::Synchronous => now + self.random.within(min_us, delta_us),
            Model::PartiallySynchronous if now >= gst_us => now + self.random.within(min_us, delta_us),
            Model::PartiallySynchronous => {
                // Before GST delays have no bound, but a message in flight at GST arrives by GST + Δ (Dwork, Lynch and
                // Stockmeyer 1988, §2.1).
                let unbounded = now + min_us + self.tail(delta_us.max(1));
                let latest = gst_us + self.random.within(min_us, delta_us);
                unbounded.min(latest)
            }
            Model::Asynchronous => now + min_us + self.tail(self.usual_tail()),
        }
    }

    /// The usual greatest delay beyond the least one in the asynchronous model, µs.
    pub(super) fn usual_tail(&self) -> u64 {
        2 * self.config.min_us.max(500)
    }

    /// Returns when a message arrives that could arrive at `arrival`. On a first-in, first-out link, it waits for the
    /// messages before it.
    #[inline]
    pub(super) fn in_turn(&mut self, from: NodeId, to: NodeId, arrival: u64) -> u64 {
        let Some(latest) = &mut self.latest else { return arrival };
        let latest = &mut latest[from.index() * MAX_NODES + to.index()];
        *latest = arrival.max(*latest);
        *latest
    }

    /// Forgets the arrivals that were planned for a link.
    pub(super) fn forget_arrivals(&mut self, from: NodeId, to: NodeId) {
        if let Some(latest) = &mut self.latest {
            latest[from.index() * MAX_NODES + to.index()] = 0;
        }
    }

    /// Records the arrival of message `id`. Returns whether a newer message of this link has arrived before it.
    pub fn overtakes(&mut self, from: NodeId, to: NodeId, id: u32) -> bool {
        let Some(youngest) = self.arrived.get_mut(from.index() * MAX_NODES + to.index()) else { return false };
        let late = *youngest > id;
        *youngest = (*youngest).max(id + 1);
        late
    }

    fn tail(&mut self, base: u64) -> u64 {
        let span = base * self.random.doubling(TAIL);
        self.random.below(span)
    }

    /// Returns the delays that a `destabilize` step has set, until a `stabilize` step ends them.
    pub fn lateness(&self) -> Option<Lateness> {
        self.lateness
    }

    /// Returns the longest delay of a message that is on time, µs: Δ. The asynchronous model has no bound, and there it is
    /// twice the usual delay.
    pub fn late_after(&self) -> u64 {
        match self.config.model {
            Model::Asynchronous => 2 * self.usual_delay(),
            _ => self.config.delta_us,
        }
    }

    /// Returns Δ, or in the asynchronous model the delay within which most messages arrive, µs.
    pub(super) fn usual_delay(&self) -> u64 {
        match self.config.model {
            Model::Asynchronous => self.config.min_us + self.usual_tail(),
            _ => self.config.delta_us,
        }
    }

    /// Draws whether a message that is sent now is late, and if so returns the time of its arrival.
    #[inline]
    pub(super) fn draw_late(&mut self, now: u64) -> Option<u64> {
        let Lateness { share_ppm, min_us, max_us } = self.lateness?;
        self.random.chance(share_ppm).then(|| now + self.random.within(min_us, max_us))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Zab requires first-in, first-out links (Junqueira, Reed and Serafini 2011, §2.2).
    #[test]
    fn links_that_keep_order_let_nothing_overtake() {
        let config = NetworkConfig::asynchronous(1_000, Scheduler::Random);
        let (a, b) = (NodeId(0), NodeId(24));
        let overtaken = |fifo: bool| {
            let mut network = Network::new(config, 1, fifo);
            let arrivals: Vec<u64> = (0..200).map(|sent| network.arrival(sent * 100, a, b)).collect();
            arrivals.windows(2).filter(|pair| pair[1] < pair[0]).count()
        };
        assert_eq!(overtaken(true), 0);
        assert!(overtaken(false) > 20);

        let mut network = Network::new(config, 1, true);
        let late: Vec<bool> = [3, 5, 4, 5, 6].map(|id| network.overtakes(a, b, id)).to_vec();
        assert_eq!(late, [false, false, true, true, false], "4 comes after 5, and 5 a second time");
        assert!(!network.overtakes(b, a, 0), "the other direction is a link of its own");
        assert!(!Network::new(config, 1, false).overtakes(a, b, 0));
    }
}
