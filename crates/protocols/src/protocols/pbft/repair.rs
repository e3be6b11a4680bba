//! The repair of lost messages. A run without faults and without long delays needs none.

use super::{Config, Message, Pbft, Timer, rule};
use crate::protocol::{Context, NodeId, NodeSet};

impl Pbft {
    /// Returns all others while it has unfinished work, and otherwise those that may be ahead or behind.
    fn unsettled(&self) -> NodeSet {
        let is_busy = self.disk.changing || !self.pending.is_empty() || !self.votes.is_empty();
        self.others().iter().filter(|node| is_busy || self.reached[node.index()] != Some(self.executed())).collect()
    }

    /// Keeps the retry timer armed for as long as something is unsettled. An execution puts it off.
    pub(super) fn watch_losses(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let retrying = (!self.unsettled().is_empty()).then(|| self.executed());
        match retrying {
            _ if retrying == self.retrying => {}
            Some(_) => ctx.set_timer(Timer::Retry, config.retry.0, config.retry.1),
            None => ctx.cancel_timer(Timer::Retry),
        }
        self.retrying = retrying;
    }

    fn status(&self, asks: bool) -> Message {
        Message::Status { view: self.disk.view, changing: self.disk.changing, executed: self.executed(), asks }
    }

    pub(super) fn ask_for_repairs(&mut self, ctx: &mut Context<Self>) {
        self.retrying = None;
        let unsettled = self.unsettled();
        ctx.report(rule::ASK, unsettled);
        ctx.send_each(unsettled, &self.status(true));
        // In the paper, the client sends its request to all replicas, so that they all begin to wait for it.
        if let Some(&command) = self.pending.first() {
            ctx.send_each(self.others(), &Message::Request { command });
        }
    }

    pub(super) fn on_status(
        &mut self,
        from: NodeId,
        (view, changing, executed): (u64, bool, u64),
        asks: bool,
        ctx: &mut Context<Self>,
    ) {
        ctx.report(rule::REPEAT, (from, view, executed));
        self.reached[from.index()] = Some(executed);
        if executed < self.executed() {
            let entries = self.disk.log.from(executed as usize).map(|entry| (entry.epoch, entry.command)).collect();
            ctx.send(from, Message::Executed { after: executed, entries });
        }
        let own = self.disk.view;
        if view < own || view == own && changing {
            if let Some(reports) = self.disk.new_view.clone() {
                ctx.send(from, Message::NewView { view: own, reports });
            } else if let Some((view, report)) = self.changes.get(&self.me).cloned() {
                ctx.send(from, Message::ViewChange { view, report });
            }
        } else if view == own {
            let open = self.own_votes().into_iter().filter(|vote| vote.number > executed);
            open.for_each(|vote| ctx.send(from, self.message(vote)));
        }
        if asks {
            ctx.send(from, self.status(false));
        }
    }
}
