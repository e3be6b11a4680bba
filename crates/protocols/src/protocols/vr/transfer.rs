//! State transfer (§5.2), by which a replica that has fallen behind without a crash catches up.

use super::pseudocode as rule;
use super::{Broken, Config, Entry, OpNumber, Status, ViewNumber, Vr, VrMessage, VrTimer};
use crate::protocol::{Context, NodeId};

/// What this replica has heard of and lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    /// The view.
    pub v: ViewNumber,
    /// How far the view's log is, at least.
    pub n: OpNumber,
    /// The replica that was asked last.
    pub asked: NodeId,
}

impl Vr {
    /// A message of view `v`, this one or a later one, shows that there is something up to op-number `n` that is not
    /// here.
    pub(super) fn lacks(&mut self, config: &Config, from: NodeId, v: ViewNumber, n: OpNumber, ctx: &mut Context<Self>) {
        if self.primary(v) == self.me {
            // It can only have been here, in a life that is forgotten: the others will move on.
            return ctx.report(rule::OWN_VIEW, v);
        }
        ctx.report(rule::LACKS_STATE, (v, n, self.normal, self.log.op_number()));
        if v > self.view && config.goes_ahead() {
            self.go_ahead(config, v, ctx);
        } else if v > self.view {
            ctx.report(rule::KEEP_LOG, (self.view, v));
        }
        if let Some(transfer) = self.wanted()
            && transfer.v >= v
        {
            return; // asked for already
        }
        self.ask(config, Transfer { v, n, asked: from }, ctx);
    }

    /// What is lacking still.
    pub(super) fn wanted(&self) -> Option<Transfer> {
        let there = |&Transfer { v, n, .. }: &Transfer| {
            self.view > v || self.view == v && self.is_normal() && self.log.op_number() >= n
        };
        self.transfer.filter(|transfer| !there(transfer))
    }

    /// Sends GETSTATE to one replica (§5.2). Within its view, the replica needs only what follows its log. Of a later view it needs
    /// all after its commit-number, because the view change may have replaced the entries there.
    fn ask(&mut self, config: &Config, transfer: Transfer, ctx: &mut Context<Self>) {
        self.transfer = Some(transfer);
        let same = self.is_normal() && transfer.v == self.view;
        let n = if same { self.log.op_number() } else { self.commit };
        ctx.report(rule::ASK_STATE, (transfer.asked, transfer.v, n));
        ctx.send(transfer.asked, VrMessage::GetState { v: transfer.v, n, i: self.me });
        ctx.set_timer(VrTimer::Resend, config.resend, config.resend);
    }

    /// V2, and the paper (§5.2): enters the later view at once, and removes all entries after the commit-number. What it had
    /// prepared is gone, and v′ says the opposite.
    fn go_ahead(&mut self, config: &Config, v: ViewNumber, ctx: &mut Context<Self>) {
        let published = config.broken == Some(Broken::AsPublished);
        let departure = if published { rule::TRUNCATE_AS_PUBLISHED } else { rule::TRUNCATE_EARLY };
        ctx.report(departure, (v, self.log.op_number(), self.commit));
        self.stop_leading(ctx);
        (self.view, self.normal, self.status) = (v, v, Status::Normal);
        self.observe_view(ctx);
        self.replace(self.commit, &[], ctx);
        self.arm_view_change(config, ctx);
    }

    /// Answers with the log after op-number `n`, if the status is normal in view `v` (§5.2).
    pub(super) fn on_get_state(&self, from: NodeId, v: ViewNumber, n: OpNumber, ctx: &mut Context<Self>) {
        if self.is_normal() && v == self.view && n <= self.log.op_number() {
            ctx.report(rule::SEND_STATE, (from, n, self.log.op_number()));
            let (l, n) = (self.log.after(n), self.log.op_number());
            ctx.send(from, VrMessage::NewState { v, l, n, k: self.commit });
        } else {
            ctx.report(rule::NO_STATE, (v, n));
        }
    }

    /// Appends the entries that were missing (§5.2). If they are of a later view, what the replica has after the log that both
    /// share gives way now, and not before.
    pub(super) fn on_new_state(
        &mut self,
        config: &Config,
        v: ViewNumber,
        (l, n): (&[Entry], OpNumber),
        k: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        let first = n.saturating_sub(l.len() as OpNumber);
        let op_number = self.log.op_number();
        if v == self.view && self.is_normal() {
            if !self.leads() && first <= op_number && op_number < n {
                ctx.report(rule::TAKE_STATE, (op_number, v, n));
                for entry in &l[(op_number - first) as usize..] {
                    self.append(*entry, ctx);
                }
                self.acknowledge(k, ctx);
            } else {
                ctx.report(rule::OLD_STATE, (v, n));
            }
            return self.execute(k, ctx);
        }
        let news = v > self.view || v == self.view && self.primary(v) != self.me;
        if news && first <= self.commit && self.commit <= n {
            ctx.report(rule::TAKE_STATE, (op_number, v, n));
            self.enter(config, v, (first, l), k, ctx);
        } else {
            ctx.report(rule::OLD_STATE, (v, n));
        }
    }

    /// Nothing has come: asks again, for a state the next replica.
    pub(super) fn ask_again(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let waits = !self.is_normal() || self.wanted().is_some();
        ctx.report(if waits { rule::REPEAT } else { rule::NOTHING_TO_REPEAT }, ());
        match &self.status {
            Status::Normal => {}
            Status::ViewChange(_) => self.repeat_view_change(ctx),
            Status::Recovering(_) => self.ask_to_recover(ctx),
        }
        if let Some(transfer) = self.wanted() {
            let next = |node: NodeId| NodeId((node.0 + 1) % self.nodes);
            let asked = Some(next(transfer.asked)).filter(|node| *node != self.me).unwrap_or(next(self.me));
            self.ask(config, Transfer { asked, ..transfer }, ctx);
        } else if !self.is_normal() {
            ctx.set_timer(VrTimer::Resend, config.resend, config.resend);
        }
    }
}
