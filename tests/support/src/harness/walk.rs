//! Random steps of a cluster: loss, duplication, reordering, timers at any moment, and crashes between any two writes.

use super::{Cluster, Random, command};
use consensus_protocols::protocol::{NodeId, Protocol};

/// What a step does to its node or its message. A move that is impossible does nothing.
#[derive(Clone, Copy, PartialEq)]
pub enum Move<T> {
    Deliver,
    Duplicate,
    Lose,
    /// One pending write is done.
    Write,
    /// Client 1 sends its next command.
    Request,
    Fire(T),
    Crash,
    Restart,
    CrashOrRestart,
    Nothing,
}

/// A step that is drawn and not yet taken.
pub struct Step<T> {
    pub node: NodeId,
    /// `None` if no message is in flight.
    pub message: Option<u64>,
    pub action: Move<T>,
}

/// Draws one of the messages in flight, and returns its id.
type Pick<P> = fn(&Cluster<P>, &mut Random) -> u64;

/// Draws a message, usually one of the oldest, so that runs make progress.
pub fn mostly_old<P: Protocol>(cluster: &Cluster<P>, random: &mut Random) -> u64 {
    let window = if random.per_mille(800) { cluster.network.len().min(6) } else { cluster.network.len() };
    cluster.network[random.below(window)].id
}

/// A cluster that takes random steps.
pub struct Walk<P: Protocol> {
    pub cluster: Cluster<P>,
    pub random: Random,
    pub crashes: u32,
    requests: u32,
}

impl<P: Protocol> Walk<P> {
    pub fn new(cluster: Cluster<P>, random: Random) -> Self {
        Walk { cluster, random, crashes: 0, requests: 0 }
    }

    /// Begins a walk in which every write is a step of its own.
    pub fn with_slow_disks(mut cluster: Cluster<P>, random: Random) -> Self {
        cluster.nodes().for_each(|node| cluster.hold_disk(node));
        Walk::new(cluster, random)
    }

    fn any_node(&mut self) -> NodeId {
        self.random.node(&self.cluster)
    }

    /// Draws a node, a message, and one of `moves` by its weight.
    pub fn draw(&mut self, pick: Pick<P>, moves: &[(usize, Move<P::Timer>)]) -> Step<P::Timer> {
        let node = self.any_node();
        let message = (!self.cluster.network.is_empty()).then(|| pick(&self.cluster, &mut self.random));
        let mut left = self.random.below(moves.iter().map(|(weight, _)| weight).sum());
        for &(weight, action) in moves {
            if left < weight {
                return Step { node, message, action };
            }
            left -= weight;
        }
        unreachable!("the number is below the sum of the weights")
    }

    pub fn take(&mut self, Step { node, message, action }: Step<P::Timer>) {
        let cluster = &mut self.cluster;
        match (action, message) {
            (Move::Deliver, Some(id)) => cluster.deliver(id),
            (Move::Duplicate, Some(id)) => cluster.deliver_copy(id),
            (Move::Lose, Some(id)) => cluster.lose_where(|m| m.id == id),
            (Move::Write, _) => _ = cluster.write_one(node),
            (Move::Request, _) => {
                self.requests += 1;
                cluster.request(node, command(1, self.requests));
            }
            (Move::Fire(timer), _) => _ = cluster.fire_if_armed(node, timer),
            (Move::Crash | Move::CrashOrRestart, _) if cluster.up(node) => {
                self.crashes += 1;
                cluster.crash(node);
            }
            (Move::Restart | Move::CrashOrRestart, _) if !cluster.up(node) => cluster.restart(node),
            _ => {}
        }
    }
}

impl Random {
    /// Draws a node of `cluster`.
    pub fn node<P: Protocol>(&mut self, cluster: &Cluster<P>) -> NodeId {
        NodeId(self.below(cluster.slots.len()) as u8)
    }
}
