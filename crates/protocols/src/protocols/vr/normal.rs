//! Normal operation (§4.1), in which only replicas with the status normal take part.

use super::pseudocode as rule;
use super::{Broken, Config, Entry, OpNumber, Status, ViewNumber, Vr, VrMessage, VrTimer};
use crate::protocol::{Command, Context, NodeId, reached_by_majority};

/// The primary's side.
impl Vr {
    pub(super) fn on_client_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        if !self.leads() {
            // The paper's backups ignore a request (§4.1). Ours name the primary.
            if self.is_normal() {
                ctx.report(rule::REDIRECT, (self.view, self.primary(self.view)));
            } else {
                ctx.report(rule::NO_PRIMARY, ());
            }
            return ctx.redirect(command, self.is_normal().then(|| self.primary(self.view)));
        }
        match self.log.most_recent(command.client) {
            Some((s, n)) if command.serial <= s => {
                ctx.report(rule::KNOWN_REQUEST, (command.serial, s, n));
                if command.serial == s && n <= self.commit {
                    ctx.reply(command);
                }
            }
            _ => self.order(config, command, ctx),
        }
    }

    /// Appends a new request, and sends it to the backups (§4.1, step 3).
    fn order(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        self.append(Entry { view: self.view, command }, ctx);
        ctx.report(rule::ORDER, (command, self.log.op_number(), self.view));
        if let Some(prepare) = self.prepare_last() {
            ctx.send_each(self.others(), &prepare);
        }
        if config.quorum() == 1 {
            self.commit_prepared(ctx);
        }
    }

    /// PREPARE of the last request.
    fn prepare_last(&self) -> Option<VrMessage> {
        let n = self.log.op_number();
        self.log.get(n).map(|m| VrMessage::Prepare { v: self.view, m: *m, n, k: self.commit })
    }

    pub(super) fn on_prepare_ok(
        &mut self,
        config: &Config,
        from: NodeId,
        v: ViewNumber,
        n: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        if v != self.view || !self.leads() {
            return ctx.report(rule::NOT_PRIMARY_OF, v);
        }
        let me = self.me;
        // A second message of one backup does not count (§4.1, step 5).
        let counted = match config.broken {
            Some(Broken::CountMessages) => {
                self.others().iter().find(|other| self.prepared[other.index()] < n).unwrap_or(from)
            }
            _ => from,
        };
        let prepared = &mut self.prepared[counted.index()];
        if counted == me || n <= *prepared {
            return ctx.report(rule::COUNTED_BEFORE, (from, n));
        }
        if counted == from {
            ctx.report(rule::COUNT_BACKUP, (from, n));
        } else {
            ctx.report(rule::COUNT_MESSAGE, (from, counted));
        }
        *prepared = n;
        self.commit_prepared(ctx);
    }

    /// Commits all that a majority has (§4.1, step 5).
    pub(super) fn commit_prepared(&mut self, ctx: &mut Context<Self>) {
        let nodes = NodeId::all(self.prepared.len()).zip(&self.prepared);
        let prepared = nodes.map(|(node, n)| if node == self.me { self.log.op_number() } else { *n });
        let n = reached_by_majority(prepared);
        ctx.report(rule::MAJORITY_PREPARED, (n, self.commit));
        self.execute(n, ctx);
    }

    /// Tells the backups the commit-number (§4.1, step 6). What is not prepared by now is sent again. A primary that has
    /// committed nothing for too long starts a view change.
    pub(super) fn on_commit_due(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if !self.leads() {
            return ctx.report(rule::OLD_TIMER, ());
        }
        let waited = std::mem::replace(&mut self.waited, self.log.op_number());
        if waited > self.commit {
            self.stalled += 1;
            if self.stalled * config.commit > config.longest_view_change() {
                ctx.report(rule::PRIMARY_STALLED, (self.commit + 1, self.stalled * config.commit / 1000));
                return self.start_view_change(config, self.view + 1, ctx);
            }
        }
        ctx.report(rule::SEND_COMMIT, (self.view, self.commit));
        ctx.set_timer(VrTimer::Commit, config.commit, config.commit);
        for other in self.others().iter() {
            let lost = waited > self.commit && self.prepared[other.index()] < waited;
            let commit = VrMessage::Commit { v: self.view, k: self.commit };
            let prepare = if lost { self.prepare_last() } else { None };
            ctx.send(other, prepare.unwrap_or(commit));
        }
    }
}

/// The backup's side.
impl Vr {
    pub(super) fn on_prepare(
        &mut self,
        config: &Config,
        from: NodeId,
        v: ViewNumber,
        (m, n, k): (Entry, OpNumber, OpNumber),
        ctx: &mut Context<Self>,
    ) {
        // A replica that has begun a view change must prepare nothing more in earlier views (§8.1).
        let leaving = matches!(self.status, Status::ViewChange(_)) && v == self.normal;
        let late = leaving && config.broken == Some(Broken::AnswersOldPrimary);
        if late {
            ctx.report(rule::SERVE_OLD_VIEW, (v, self.view));
        } else if !self.hears(config, from, v, n, ctx) {
            return;
        }
        if n == self.log.op_number() + 1 {
            self.append(m, ctx);
            ctx.report(rule::PREPARE, (m.command, n));
        } else if n <= self.log.op_number() {
            ctx.report(rule::PREPARED_BEFORE, n);
        }
        if n <= self.log.op_number() {
            ctx.send(from, VrMessage::PrepareOk { v, n, i: self.me });
        } else if !late {
            // A log has no gaps (§4.1, step 4).
            self.lacks(config, from, v, n, ctx);
        }
        if k > self.commit {
            ctx.report(rule::HEAR_COMMIT, (v, k, self.commit));
        }
        self.execute(k, ctx);
    }

    /// Executes what is committed, and asks for the committed entries that are missing (§4.1, step 7).
    pub(super) fn on_commit(
        &mut self,
        config: &Config,
        from: NodeId,
        v: ViewNumber,
        k: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        if !self.hears(config, from, v, k, ctx) {
            return;
        }
        ctx.report(rule::HEAR_COMMIT, (v, k, self.commit));
        self.execute(k, ctx);
        if k > self.log.op_number() {
            self.lacks(config, from, v, k, ctx);
        }
    }

    /// Returns whether a message of view `v`, which has got to op-number `n`, is to be processed: only in that view. A later view
    /// calls for a state transfer (§4.1).
    fn hears(&mut self, config: &Config, from: NodeId, v: ViewNumber, n: OpNumber, ctx: &mut Context<Self>) -> bool {
        if v < self.view {
            ctx.report(rule::OLD_VIEW, (v, self.view));
            return false;
        }
        if self.leads() && v == self.view {
            ctx.report(rule::OWN_VIEW, v);
            return false;
        }
        if from == self.primary(v) {
            self.arm_view_change(config, ctx);
        }
        if v == self.view && self.is_normal() {
            return true;
        }
        self.lacks(config, from, v, n, ctx);
        false
    }
}
