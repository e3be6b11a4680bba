//! Deciding, and announcing the decision until all nodes know it.

use super::config::Config;
use super::message::BenOrMessage;
use super::stable::Write;
use super::variant::Broken;
use super::{BINARY, BenOr, Retry, command, pseudocode as rule};
use crate::protocol::{Context, NodeId, NodeSet, Value};

/// The factor by which the retransmission timeout grows once a node has decided.
const DECIDED_RETRY_FACTOR: u64 = 4;

impl BenOr {
    /// Decides `value`, and announces it to the other nodes.
    pub(super) fn decide(&mut self, config: &Config, value: Value, ctx: &mut Context<Self>) {
        self.learn(value, ctx);
        self.announce_decision(config, ctx);
    }

    /// Persists and delivers the decision.
    fn learn(&mut self, value: Value, ctx: &mut Context<Self>) {
        self.write(Write::Decided { value }, ctx);
        self.clear_votes();
        self.known.insert(self.me);
        ctx.deliver(1, command(value));
    }

    fn all_decided(&self) -> bool {
        self.known.len() >= usize::from(self.n)
    }

    fn decision_message(&self) -> Option<BenOrMessage> {
        self.disk.decided.map(|value| BenOrMessage::Decided { value, known: self.known })
    }

    /// Sends the decision to the nodes that may not know it, and arms the timer for a retransmission.
    pub(super) fn announce_decision(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if config.broken == Some(Broken::FallSilent) {
            ctx.report(rule::FALL_SILENT, ());
            return ctx.cancel_timer(Retry);
        }
        ctx.report(rule::TELL, self.known);
        if self.all_decided() {
            return ctx.cancel_timer(Retry);
        }
        if let Some(message) = self.decision_message() {
            ctx.send_each(self.all_nodes().difference(self.known), &message);
        }
        arm_announcement_timer(config, ctx);
    }

    /// Sends the decision to a node that is still in a round.
    pub(super) fn answer_with_decision(&self, config: &Config, to: NodeId, ctx: &mut Context<Self>) {
        if to == self.me {
            ctx.report(rule::ALREADY_DECIDED, self.disk.decided);
        } else if config.broken == Some(Broken::FallSilent) {
            ctx.report(rule::FALL_SILENT, ());
        } else if let Some(message) = self.decision_message() {
            ctx.report(rule::ANSWER_DECIDED, (to, self.disk.decided));
            ctx.send(to, message);
        }
    }

    /// Adopts the sender's decision, and merges `known`, the nodes that the sender knows to have decided.
    pub(super) fn on_decided(
        &mut self,
        config: &Config,
        from: NodeId,
        value: Value,
        known: NodeSet,
        ctx: &mut Context<Self>,
    ) {
        if !BINARY.contains(&value) {
            return;
        }
        let all_decided_before = self.all_decided();
        if self.disk.decided.is_none() {
            ctx.report(rule::LEARN, (value, from));
            self.learn(value, ctx);
            // The sender is already announcing the decision, so this node waits for its timer.
            arm_announcement_timer(config, ctx);
        }
        self.known = self.known.union(known);
        self.known.insert(from);
        ctx.report(rule::NOTE_INFORMED, self.known);
        if self.all_decided() && !all_decided_before {
            ctx.cancel_timer(Retry);
            // The first node to learn that all nodes have decided informs the others, so that they stop retransmitting.
            if known.len() < usize::from(self.n)
                && let Some(message) = self.decision_message()
            {
                return ctx.send_each(self.all_nodes().without(self.me), &message);
            }
        }
        if !known.contains(self.me) {
            self.answer_with_decision(config, from, ctx);
        }
    }
}

/// Schedules the next announcement of the decision.
fn arm_announcement_timer(config: &Config, ctx: &mut Context<BenOr>) {
    let (min_us, max_us) = config.retry;
    ctx.set_timer(Retry, DECIDED_RETRY_FACTOR * min_us, DECIDED_RETRY_FACTOR * max_us);
}
