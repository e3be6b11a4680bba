//! Retransmission of lost messages. A run without faults and without long delays needs none.

use super::{Config, Message, Pbft, Timer, rule};
use crate::protocol::{Context, NodeId, NodeSet};

/// Whether a status message asks for the receiver's status, or answers such a request.
#[derive(Clone, Copy)]
enum StatusKind {
    Request,
    Reply,
}

impl Pbft {
    /// Returns all peers while this replica has unfinished work, and otherwise those that may be ahead or behind.
    fn out_of_sync_peers(&self) -> NodeSet {
        let is_busy = self.disk.changing || !self.pending.is_empty() || !self.votes.is_empty();
        if is_busy {
            return self.others();
        }
        self.others().iter().filter(|node| self.progress[node.index()] != Some(self.executed())).collect()
    }

    /// Keeps the retry timer armed while any peer may be out of sync. Executing a command restarts the timer.
    pub(super) fn update_retry_timer(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let armed_at = if self.out_of_sync_peers().is_empty() { None } else { Some(self.executed()) };
        if armed_at == self.retry_armed_at {
            return;
        }
        match armed_at {
            Some(_) => ctx.set_timer(Timer::Retry, config.retry.0, config.retry.1),
            None => ctx.cancel_timer(Timer::Retry),
        }
        self.retry_armed_at = armed_at;
    }

    fn status(&self, kind: StatusKind) -> Message {
        let asks = matches!(kind, StatusKind::Request);
        Message::Status { view: self.disk.view, changing: self.disk.changing, executed: self.executed(), asks }
    }

    /// Exchanges a `STATUS` with each peer that may be out of sync, and broadcasts the oldest pending request.
    pub(super) fn request_retransmission(&mut self, ctx: &mut Context<Self>) {
        self.retry_armed_at = None;
        let peers = self.out_of_sync_peers();
        ctx.report(rule::ASK, peers);
        ctx.send_each(peers, &self.status(StatusKind::Request));
        // In the paper, the client sends its request to all replicas, so that they all begin to wait for it.
        if let Some(&command) = self.pending.first() {
            ctx.send_each(self.others(), &Message::Request { command });
        }
    }

    /// Retransmits the executed commands, view-change messages or votes that `from` lacks, and replies with a `STATUS`
    /// if `asks` is set.
    pub(super) fn on_status(
        &mut self,
        from: NodeId,
        view: u64,
        changing: bool,
        executed: u64,
        asks: bool,
        ctx: &mut Context<Self>,
    ) {
        ctx.report(rule::REPEAT, (from, view, executed));
        self.progress[from.index()] = Some(executed);
        if executed < self.executed() {
            let entries = self.disk.log.from(executed as usize).map(|entry| (entry.epoch, entry.command)).collect();
            ctx.send(from, Message::Executed { after: executed, entries });
        }
        let own_view = self.disk.view;
        if view < own_view || (view == own_view && changing) {
            if let Some(reports) = self.disk.new_view.clone() {
                ctx.send(from, Message::NewView { view: own_view, reports });
            } else if let Some((view, report)) = self.view_changes.get(&self.me).cloned() {
                ctx.send(from, Message::ViewChange { view, report });
            }
        } else if view == own_view {
            let unexecuted = self.own_votes().into_iter().filter(|vote| vote.number > executed);
            for vote in unexecuted {
                ctx.send(from, self.vote_message(vote));
            }
        }
        if asks {
            ctx.send(from, self.status(StatusKind::Reply));
        }
    }
}
