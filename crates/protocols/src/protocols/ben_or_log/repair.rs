//! The repair of lost messages. A run without losses and without long delays needs none.

use super::{BenOrLog, Config, Message, rule};
use crate::protocol::{Context, NodeId, NodeSet};
use crate::protocols::links::Retransmit;

/// The greatest number of steps that a node repeats at once.
const REPEATED_STEPS: usize = 5;

impl BenOrLog {
    /// Returns the nodes whose present step this node lacks, and those that may be in another epoch.
    fn unsettled(&self) -> NodeSet {
        let heard: NodeSet = self.received().map(|(from, _)| from).collect();
        let is_awaited = |node: NodeId| !self.sent.is_empty() && !heard.contains(node);
        self.others().iter().filter(|node| is_awaited(*node) || self.known[node.index()] + 1 != self.epoch).collect()
    }

    /// Keeps the timer armed for as long as something is unsettled. A step puts it off.
    pub(super) fn watch(&mut self, config: &Config, has_moved: bool, ctx: &mut Context<Self>) {
        let is_needed = !self.unsettled().is_empty();
        if is_needed && (has_moved || !self.is_armed) {
            ctx.set_timer(Retransmit, config.retry.0, config.retry.1);
        } else if self.is_armed && !is_needed {
            ctx.cancel_timer(Retransmit);
        }
        self.is_armed = is_needed;
    }

    fn status(&self, asks: bool) -> Message {
        Message::Status { epoch: self.epoch, step: self.step(), length: self.log.len(), asks }
    }

    pub(super) fn ask_for_repairs(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let unsettled = self.unsettled();
        ctx.report(rule::ASK, unsettled);
        ctx.send_each(unsettled, &self.status(true));
        self.is_armed = false;
        self.watch(config, false, ctx);
    }

    pub(super) fn on_status(
        &mut self,
        from: NodeId,
        (epoch, step, length): (u64, u32, u64),
        asks: bool,
        ctx: &mut Context<Self>,
    ) {
        ctx.report(rule::REPEAT, (from, step, epoch));
        self.note_decided(from, epoch.saturating_sub(1));
        if epoch < self.epoch {
            let after = length.min(self.log.len());
            ctx.send(from, Message::decided(self.epoch - 1, after, self.log.after(after)));
        } else if epoch == self.epoch {
            let lacking = self.sent.iter().filter(|own| own.number >= step).take(REPEATED_STEPS);
            lacking.for_each(|own| ctx.send(from, Message::Step(own.clone())));
        }
        if asks {
            ctx.send(from, self.status(false));
        }
    }
}
