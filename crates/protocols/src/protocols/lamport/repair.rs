//! The repair of lost messages. A run without losses and without long delays needs none.

use super::{Config, Lamport, Message, rule};
use crate::protocol::{Context, NodeId, NodeSet};
use crate::protocols::links::{Retransmit, WINDOW};

impl Lamport {
    /// Returns the nodes whose messages this node may have missed, or which may have missed a broadcast of this node.
    fn unsettled(&self) -> NodeSet {
        let awaited = self.awaited();
        let is_unsettled = |node: &NodeId| {
            let peer = self.peers[node.index()];
            awaited.contains(*node) || peer.has < self.last_data || peer.taken < peer.acknowledged
        };
        self.others().iter().filter(is_unsettled).collect()
    }

    /// Keeps the timer armed for as long as something is unsettled. A delivery puts it off.
    pub(super) fn watch(&mut self, config: &Config, has_delivered: bool, ctx: &mut Context<Self>) {
        let is_needed = !self.unsettled().is_empty();
        if is_needed && (has_delivered || !self.is_armed) {
            ctx.set_timer(Retransmit, config.retransmit.0, config.retransmit.1);
        } else if self.is_armed && !is_needed {
            ctx.cancel_timer(Retransmit);
        }
        self.is_armed = is_needed;
    }

    pub(super) fn ask_for_repairs(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let unsettled = self.unsettled();
        ctx.report(rule::ASK, unsettled);
        for node in unsettled.iter() {
            ctx.send(node, Message::Status { taken: self.peers[node.index()].taken, asks: true });
        }
        self.is_armed = false;
        self.watch(config, false, ctx);
    }

    pub(super) fn on_status(&mut self, config: &Config, from: NodeId, taken: u64, asks: bool, ctx: &mut Context<Self>) {
        ctx.report(rule::REPEAT, (from, taken, self.sent.len()));
        let first = taken.min(self.sent.len() as u64) as usize;
        self.sent.from(first).take(WINDOW as usize).for_each(|message| ctx.send(from, *message));
        let peer = &mut self.peers[from.index()];
        peer.has = peer.has.max(taken);
        if asks {
            ctx.send(from, Message::Status { taken: peer.taken, asks: false });
        }
        self.watch(config, false, ctx);
    }
}
