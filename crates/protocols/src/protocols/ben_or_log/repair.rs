//! Retransmission of lost messages. A run without losses and without long delays needs none.

use super::{BenOrLog, Config, Message, rule};
use crate::protocol::{Context, NodeId, NodeSet};
use crate::protocols::links::Retransmit;

/// The maximum number of steps that a node retransmits in reply to one `Status`.
const MAX_RESENT_STEPS: usize = 5;

/// Whether a status message asks for the receiver's status, or answers such a request.
#[derive(Clone, Copy)]
enum StatusKind {
    Request,
    Reply,
}

impl BenOrLog {
    /// Returns the peers whose message for the current step is missing, and those that may be in another epoch.
    fn out_of_sync_peers(&self) -> NodeSet {
        let senders: NodeSet = self.received().map(|(from, _)| from).collect();
        let is_awaited = |node: NodeId| !self.sent.is_empty() && !senders.contains(node);
        let is_in_other_epoch = |node: NodeId| self.decided_epochs[node.index()] + 1 != self.epoch;
        self.others().iter().filter(|&node| is_awaited(node) || is_in_other_epoch(node)).collect()
    }

    /// Keeps the retransmission timer armed while any peer may be out of sync. Progress restarts the timer.
    pub(super) fn update_retransmit_timer(&mut self, config: &Config, made_progress: bool, ctx: &mut Context<Self>) {
        let is_needed = !self.out_of_sync_peers().is_empty();
        if is_needed && (made_progress || !self.is_timer_armed) {
            ctx.set_timer(Retransmit, config.retry.0, config.retry.1);
        } else if self.is_timer_armed && !is_needed {
            ctx.cancel_timer(Retransmit);
        }
        self.is_timer_armed = is_needed;
    }

    fn status(&self, kind: StatusKind) -> Message {
        let asks = matches!(kind, StatusKind::Request);
        Message::Status { epoch: self.epoch, step: self.step(), length: self.log.len(), asks }
    }

    /// Sends a `Status` to each peer that may be out of sync, and asks for its `Status` in return.
    pub(super) fn request_retransmission(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let peers = self.out_of_sync_peers();
        ctx.report(rule::ASK, peers);
        ctx.send_each(peers, &self.status(StatusKind::Request));
        self.is_timer_armed = false;
        self.update_retransmit_timer(config, false, ctx);
    }

    /// Retransmits the log entries or steps that `from` lacks, and replies with a `Status` if `asks` is set.
    pub(super) fn on_status(
        &mut self,
        from: NodeId,
        epoch: u64,
        step: u32,
        length: u64,
        asks: bool,
        ctx: &mut Context<Self>,
    ) {
        ctx.report(rule::REPEAT, (from, step, epoch));
        self.record_decided(from, epoch.saturating_sub(1));
        if epoch < self.epoch {
            let after = length.min(self.log.len());
            ctx.send(from, Message::decided(self.epoch - 1, after, self.log.after(after)));
        } else if epoch == self.epoch {
            let missing = self.sent.iter().filter(|sent| sent.number >= step).take(MAX_RESENT_STEPS);
            for sent in missing {
                ctx.send(from, Message::Step(sent.clone()));
            }
        }
        if asks {
            ctx.send(from, self.status(StatusKind::Reply));
        }
    }
}
