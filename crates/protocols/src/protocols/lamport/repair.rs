//! Retransmission of lost messages. A run without losses and without long delays needs none.

use super::{Config, Lamport, Message, rule};
use crate::protocol::{Context, NodeId, NodeSet};
use crate::protocols::links::{Retransmit, WINDOW};

impl Lamport {
    /// Returns the nodes whose messages this node may have missed, or which may have missed a broadcast of this node.
    fn out_of_sync_peers(&self) -> NodeSet {
        let awaited = self.awaited();
        let is_out_of_sync = |node: &NodeId| {
            let peer = self.peers[node.index()];
            let may_lack_data = peer.confirmed < self.last_data;
            // After a restart, this node no longer has the messages that it acknowledged.
            let must_resend = peer.processed < peer.acknowledged;
            awaited.contains(*node) || may_lack_data || must_resend
        };
        self.others().iter().filter(is_out_of_sync).collect()
    }

    /// Keeps the retransmission timer armed while any peer may be out of sync. A delivery restarts the timer.
    pub(super) fn update_retransmit_timer(&mut self, config: &Config, has_delivered: bool, ctx: &mut Context<Self>) {
        let is_needed = !self.out_of_sync_peers().is_empty();
        if is_needed && (has_delivered || !self.is_timer_armed) {
            ctx.set_timer(Retransmit, config.retransmit.0, config.retransmit.1);
        } else if self.is_timer_armed && !is_needed {
            ctx.cancel_timer(Retransmit);
        }
        self.is_timer_armed = is_needed;
    }

    /// Sends a `Status` to each peer that may be out of sync, and asks for its `Status` in return.
    pub(super) fn request_retransmission(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let peers = self.out_of_sync_peers();
        ctx.report(rule::ASK, peers);
        for node in peers.iter() {
            ctx.send(node, Message::Status { taken: self.peers[node.index()].processed, asks: true });
        }
        self.is_timer_armed = false;
        self.update_retransmit_timer(config, false, ctx);
    }

    /// Retransmits up to [`WINDOW`] messages after the number `taken`, and replies with a `Status` if `asks` is set.
    pub(super) fn on_status(&mut self, config: &Config, from: NodeId, taken: u64, asks: bool, ctx: &mut Context<Self>) {
        ctx.report(rule::REPEAT, (from, taken, self.sent.len()));
        let first = taken.min(self.sent.len() as u64) as usize;
        for message in self.sent.from(first).take(WINDOW as usize) {
            ctx.send(from, *message);
        }
        let peer = &mut self.peers[from.index()];
        peer.confirmed = peer.confirmed.max(taken);
        if asks {
            ctx.send(from, Message::Status { taken: peer.processed, asks: false });
        }
        self.update_retransmit_timer(config, false, ctx);
    }
}
