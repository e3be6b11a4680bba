//! Which nodes know the decision, and how long a node repeats it.

use super::config::Config;
use super::message::BenOrMessage;
use super::pseudocode as rule;
use super::stable::Write;
use super::variant::Broken;
use super::{BINARY, BenOr, Retry, command};
use crate::protocol::{Context, NodeId, NodeSet, Value};

/// A node that has decided waits this many times as long before it repeats its message.
const DECIDED_WAIT: u64 = 4;

impl BenOr {
    pub(super) fn decide(&mut self, config: &Config, value: Value, ctx: &mut Context<Self>) {
        self.learn(value, ctx);
        self.tell(config, ctx);
    }

    fn learn(&mut self, value: Value, ctx: &mut Context<Self>) {
        self.write(Write::Decided { value }, ctx);
        (self.reports, self.proposals) = Default::default();
        self.known.insert(self.me);
        ctx.deliver(1, command(value));
    }

    fn all_know(&self) -> bool {
        self.known.len() >= usize::from(self.n)
    }

    fn news(&self) -> Option<BenOrMessage> {
        self.disk.decided.map(|value| BenOrMessage::Decided { value, known: self.known })
    }

    /// Sends the decision to the nodes that may not know it, and arms the timer for a repeat.
    pub(super) fn tell(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if config.broken == Some(Broken::FallSilent) {
            ctx.report(rule::FALL_SILENT, ());
            return ctx.cancel_timer(Retry);
        }
        ctx.report(rule::TELL, self.known);
        if self.all_know() {
            return ctx.cancel_timer(Retry);
        }
        if let Some(news) = self.news() {
            ctx.send_each(self.all().difference(self.known), &news);
        }
        ctx.set_timer(Retry, DECIDED_WAIT * config.retry.0, DECIDED_WAIT * config.retry.1);
    }

    /// Sends the decision to a node that is still in a round.
    pub(super) fn answer_with_decision(&self, config: &Config, to: NodeId, ctx: &mut Context<Self>) {
        if to == self.me {
            ctx.report(rule::ALREADY_DECIDED, self.disk.decided);
        } else if config.broken == Some(Broken::FallSilent) {
            ctx.report(rule::FALL_SILENT, ());
        } else if let Some(news) = self.news() {
            ctx.report(rule::ANSWER_DECIDED, (to, self.disk.decided));
            ctx.send(to, news);
        }
    }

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
        let knew_all = self.all_know();
        if self.disk.decided.is_none() {
            ctx.report(rule::LEARN, (value, from));
            self.learn(value, ctx);
            // The sender already spreads the decision.
            ctx.set_timer(Retry, DECIDED_WAIT * config.retry.0, DECIDED_WAIT * config.retry.1);
        }
        self.known = self.known.union(known);
        self.known.insert(from);
        ctx.report(rule::NOTE_INFORMED, self.known);
        if self.all_know() && !knew_all {
            ctx.cancel_timer(Retry);
            // The first node that sees that all nodes know the decision says so, and then all nodes stop sending.
            if known.len() < usize::from(self.n)
                && let Some(news) = self.news()
            {
                return ctx.send_each(self.all().without(self.me), &news);
            }
        }
        if !known.contains(self.me) {
            self.answer_with_decision(config, from, ctx);
        }
    }
}
