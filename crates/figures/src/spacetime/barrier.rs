//! Partitions and cuts, as far as a diagram shows them: where they stop a message, and where their lines run.

use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::{MessageRecord, World};
use consensus_stage::state::run;

/// The partition or cut in the way of a message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Barrier {
    /// The event since which it stops the message, and the one that has removed it.
    pub since: u32,
    pub until: Option<u32>,
    /// The nodes behind it, as seen from the sender.
    beyond: NodeSet,
}

impl Barrier {
    /// Returns what is in the way of a message after the last event of `world`.
    pub fn of(world: &World, MessageRecord { from, to, .. }: MessageRecord) -> Option<Barrier> {
        let network = world.network();
        network.blocked(from, to).then(|| Barrier {
            since: world.events().saturating_sub(1),
            until: None,
            beyond: run::nodes(world).filter(|node| *node == to || network.is_parted(from, *node)).collect(),
        })
    }

    pub fn removed_in(self, event: u32) -> Barrier {
        Barrier { until: Some(event), ..self }
    }

    /// Returns what it has done before the event `end`.
    pub fn before(self, end: u32) -> Option<Barrier> {
        (self.since < end).then(|| Barrier { until: self.until.filter(|until| *until < end), ..self })
    }

    /// Returns the height at which it stops an arrow from the height `from` to the height `to`: halfway before the first
    /// line behind it. `rows` are the heights of the nodes' lines.
    pub fn height(&self, rows: &[f64], from: f64, to: f64) -> f64 {
        let side = (to - from).signum();
        let ahead = |y: &f64| (y - from) * side;
        let behind = self.beyond.iter().filter_map(|node| rows.get(node.index())).map(ahead);
        let first = behind.filter(|distance| *distance > 0.0).fold(ahead(&to), f64::min);
        let last = rows.iter().map(ahead).filter(|distance| *distance < first).fold(0.0, f64::max);
        from + side * (first + last) / 2.0
    }
}

/// The sides of the network from an event on. A whole network has one side.
#[derive(Clone, Debug)]
pub(crate) struct Division {
    pub since: u32,
    /// In the order of their lowest nodes.
    pub sides: Vec<NodeSet>,
}

impl Division {
    /// Returns the sides after the last event of `world`.
    pub fn of(world: &World) -> Division {
        let mut sides: Vec<NodeSet> = Vec::new();
        for node in run::nodes(world) {
            if !sides.iter().any(|side| side.contains(node)) {
                sides.push(run::nodes(world).filter(|other| !world.network().is_parted(node, *other)).collect());
            }
        }
        Division { since: world.events().saturating_sub(1), sides }
    }

    /// Returns the heights of the lines between the sides. There are none if the nodes of a side are not neighbours in
    /// `rows`, since messages within that side would cross them.
    pub fn borders(&self, rows: &[f64]) -> Vec<f64> {
        let side = |node: NodeId| self.sides.iter().position(|side| side.contains(node));
        let mut lines: Vec<_> = rows.iter().zip(NodeId::all(rows.len())).map(|(y, node)| (*y, side(node))).collect();
        lines.sort_by(|a, b| a.0.total_cmp(&b.0));
        let apart = lines.windows(2).filter(|pair| pair[0].1 != pair[1].1);
        let borders: Vec<f64> = apart.map(|pair| (pair[0].0 + pair[1].0) / 2.0).collect();
        if borders.len() < self.sides.len() { borders } else { Vec::new() }
    }
}
