//! State transfer (§5.2), by which a replica that has fallen behind without a crash catches up.

use super::{Broken, Config, Entry, OpNumber, Status, ViewNumber, Vr, VrMessage, VrTimer, pseudocode as rule};
use crate::protocol::{Context, NodeId};

/// A state transfer that this replica has requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Transfer {
    /// The view whose log is requested.
    pub v: ViewNumber,
    /// An op-number that the log of that view is known to have reached.
    pub n: OpNumber,
    /// The replica that was asked last.
    pub asked: NodeId,
}

impl Vr {
    /// Requests a state transfer after a message has shown that `view`, the current view or a later one, has reached
    /// `op_number`.
    pub(super) fn request_state(
        &mut self,
        config: &Config,
        from: NodeId,
        view: ViewNumber,
        op_number: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        if self.primary(view) == self.me {
            // This replica must have led that view before a crash, and has lost its log. The others will change the
            // view.
            return ctx.report(rule::OWN_VIEW, view);
        }
        ctx.report(rule::LACKS_STATE, (view, op_number, self.last_normal_view, self.log.op_number()));
        if view > self.view && config.goes_ahead() {
            self.enter_without_log(config, view, ctx);
        } else if view > self.view {
            ctx.report(rule::KEEP_LOG, (self.view, view));
        }
        if let Some(transfer) = self.pending_transfer()
            && transfer.v >= view
        {
            return; // A request for this view or a later one is already pending.
        }
        self.send_get_state(config, Transfer { v: view, n: op_number, asked: from }, ctx);
    }

    /// Returns the requested state transfer, unless the replica has caught up or moved to a later view since.
    pub(super) fn pending_transfer(&self) -> Option<Transfer> {
        let transfer = self.transfer?;
        let has_caught_up = self.view == transfer.v && self.is_normal() && self.log.op_number() >= transfer.n;
        if self.view > transfer.v || has_caught_up {
            return None;
        }
        Some(transfer)
    }

    /// Sends GETSTATE to one replica (§5.2).
    ///
    /// Within its own view, the replica needs only the entries after its log. For a later view it needs all entries
    /// after its commit-number, because the view change may have replaced the uncommitted ones.
    fn send_get_state(&mut self, config: &Config, transfer: Transfer, ctx: &mut Context<Self>) {
        self.transfer = Some(transfer);
        let is_same_view = self.is_normal() && transfer.v == self.view;
        let op_number = if is_same_view { self.log.op_number() } else { self.commit };
        ctx.report(rule::ASK_STATE, (transfer.asked, transfer.v, op_number));
        ctx.send(transfer.asked, VrMessage::GetState { v: transfer.v, n: op_number, i: self.me });
        ctx.set_timer(VrTimer::Resend, config.resend, config.resend);
    }

    /// Enters the later `view` at once and truncates the log to the commit-number, as the paper does (§5.2).
    ///
    /// Only broken variants do this. The replica loses entries that it had prepared, while its last normal view claims
    /// that its log is up to date.
    fn enter_without_log(&mut self, config: &Config, view: ViewNumber, ctx: &mut Context<Self>) {
        let published = config.broken == Some(Broken::AsPublished);
        let applied_rule = if published { rule::TRUNCATE_AS_PUBLISHED } else { rule::TRUNCATE_EARLY };
        ctx.report(applied_rule, (view, self.log.op_number(), self.commit));
        self.stop_leading(ctx);
        self.view = view;
        self.last_normal_view = view;
        self.status = Status::Normal;
        self.observe_view(ctx);
        self.replace_log_after(self.commit, &[], ctx);
        self.reset_view_change_timer(config, ctx);
    }

    /// Answers with the log after `op_number`, if the status is normal in `view` (§5.2).
    pub(super) fn on_get_state(&self, from: NodeId, view: ViewNumber, op_number: OpNumber, ctx: &mut Context<Self>) {
        if self.is_normal() && view == self.view && op_number <= self.log.op_number() {
            ctx.report(rule::SEND_STATE, (from, op_number, self.log.op_number()));
            let entries = self.log.after(op_number);
            ctx.send(from, VrMessage::NewState { v: view, l: entries, n: self.log.op_number(), k: self.commit });
        } else {
            ctx.report(rule::NO_STATE, (view, op_number));
        }
    }

    /// Appends the missing `entries`, which end at `op_number` (§5.2). If they are from a later view, the replica
    /// enters that view, and only now discards its conflicting entries.
    pub(super) fn on_new_state(
        &mut self,
        config: &Config,
        view: ViewNumber,
        entries: &[Entry],
        op_number: OpNumber,
        commit: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        let prev_op_number = op_number.saturating_sub(entries.len() as OpNumber);
        let own_op_number = self.log.op_number();
        if view == self.view && self.is_normal() {
            let extends_log = (prev_op_number..op_number).contains(&own_op_number);
            if !self.is_primary() && extends_log {
                ctx.report(rule::TAKE_STATE, (own_op_number, view, op_number));
                for entry in &entries[(own_op_number - prev_op_number) as usize..] {
                    self.append(*entry, ctx);
                }
                self.acknowledge(commit, ctx);
            } else {
                ctx.report(rule::OLD_STATE, (view, op_number));
            }
            return self.execute(commit, ctx);
        }
        let continues_committed_prefix = (prev_op_number..=op_number).contains(&self.commit);
        if self.can_enter_as_backup(view) && continues_committed_prefix {
            ctx.report(rule::TAKE_STATE, (own_op_number, view, op_number));
            self.enter_as_backup(config, view, prev_op_number, entries, commit, ctx);
        } else {
            ctx.report(rule::OLD_STATE, (view, op_number));
        }
    }

    /// Retransmits the unanswered messages. A repeated GETSTATE goes to the next replica.
    pub(super) fn on_resend_timeout(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let is_waiting = !self.is_normal() || self.pending_transfer().is_some();
        ctx.report(if is_waiting { rule::REPEAT } else { rule::NOTHING_TO_REPEAT }, ());
        match &self.status {
            Status::Normal => {}
            Status::ViewChange(_) => self.resend_view_change(ctx),
            Status::Recovering(_) => self.send_recovery(ctx),
        }
        if let Some(transfer) = self.pending_transfer() {
            let next = |node: NodeId| NodeId((node.0 + 1) % self.nodes);
            let mut asked = next(transfer.asked);
            if asked == self.me {
                asked = next(asked);
            }
            self.send_get_state(config, Transfer { asked, ..transfer }, ctx);
        } else if !self.is_normal() {
            ctx.set_timer(VrTimer::Resend, config.resend, config.resend);
        }
    }
}
