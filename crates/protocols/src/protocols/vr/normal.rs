//! Normal operation (§4.1), in which only replicas with the status normal take part.

use super::{Broken, Config, Entry, OpNumber, Status, ViewNumber, Vr, VrMessage, VrTimer, pseudocode as rule};
use crate::protocol::{Command, Context, NodeId, reached_by_majority};

/// The fields of a PREPARE message.
pub(super) struct Prepare {
    pub view: ViewNumber,
    pub entry: Entry,
    pub op_number: OpNumber,
    pub commit: OpNumber,
}

/// The primary's side.
impl Vr {
    pub(super) fn on_client_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        if !self.is_primary() {
            // In the paper, a backup ignores a request (§4.1). Here it redirects the client to the primary.
            let primary = self.is_normal().then(|| self.primary(self.view));
            match primary {
                Some(primary) => ctx.report(rule::REDIRECT, (self.view, primary)),
                None => ctx.report(rule::NO_PRIMARY, ()),
            }
            return ctx.redirect(command, primary);
        }
        match self.log.most_recent(command.client) {
            Some((latest_serial, op_number)) if command.serial <= latest_serial => {
                ctx.report(rule::KNOWN_REQUEST, (command.serial, latest_serial, op_number));
                if command.serial == latest_serial && op_number <= self.commit {
                    ctx.reply(command);
                }
            }
            _ => self.propose(config, command, ctx),
        }
    }

    /// Appends a new request, and sends it to the backups (§4.1, step 3).
    fn propose(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        self.append(Entry { view: self.view, command }, ctx);
        ctx.report(rule::ORDER, (command, self.log.op_number(), self.view));
        if let Some(prepare) = self.last_prepare() {
            ctx.send_each(self.others(), &prepare);
        }
        if config.quorum() == 1 {
            self.commit_prepared(ctx);
        }
    }

    /// Returns the PREPARE message for the last request, or `None` if the log is empty.
    fn last_prepare(&self) -> Option<VrMessage> {
        let op_number = self.log.op_number();
        self.log.get(op_number).map(|entry| VrMessage::Prepare {
            v: self.view,
            m: *entry,
            n: op_number,
            k: self.commit,
        })
    }

    pub(super) fn on_prepare_ok(
        &mut self,
        config: &Config,
        from: NodeId,
        view: ViewNumber,
        op_number: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        if view != self.view || !self.is_primary() {
            return ctx.report(rule::NOT_PRIMARY_OF, view);
        }
        // Each backup counts once (§4.1, step 5). The broken variant credits the message to any backup not yet counted.
        let counted = match config.broken {
            Some(Broken::CountMessages) => {
                self.others().iter().find(|other| self.prepared[other.index()] < op_number).unwrap_or(from)
            }
            _ => from,
        };
        let prepared = &mut self.prepared[counted.index()];
        if counted == self.me || op_number <= *prepared {
            return ctx.report(rule::COUNTED_BEFORE, (from, op_number));
        }
        if counted == from {
            ctx.report(rule::COUNT_BACKUP, (from, op_number));
        } else {
            ctx.report(rule::COUNT_MESSAGE, (from, counted));
        }
        *prepared = op_number;
        self.commit_prepared(ctx);
    }

    /// Commits all entries that a majority has prepared (§4.1, step 5).
    pub(super) fn commit_prepared(&mut self, ctx: &mut Context<Self>) {
        let nodes = NodeId::all(self.prepared.len()).zip(&self.prepared);
        let prepared = nodes.map(|(node, op_number)| if node == self.me { self.log.op_number() } else { *op_number });
        let op_number = reached_by_majority(prepared);
        ctx.report(rule::MAJORITY_PREPARED, (op_number, self.commit));
        self.execute(op_number, ctx);
    }

    /// Sends the commit-number to the backups (§4.1, step 6), or the last PREPARE to those whose answer is overdue. A
    /// primary that has committed nothing for too long starts a view change instead.
    pub(super) fn on_commit_due(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if !self.is_primary() {
            return ctx.report(rule::OLD_TIMER, ());
        }
        let resend_up_to = std::mem::replace(&mut self.resend_up_to, self.log.op_number());
        let has_overdue_request = resend_up_to > self.commit;
        if has_overdue_request {
            self.stalled_intervals += 1;
            let stalled_us = self.stalled_intervals * config.commit;
            if stalled_us > config.longest_view_change() * ctx.timeout_factor() {
                ctx.report(rule::PRIMARY_STALLED, (self.commit + 1, stalled_us / 1000));
                ctx.grow_timeouts();
                return self.start_view_change(config, self.view + 1, ctx);
            }
        }
        ctx.report(rule::SEND_COMMIT, (self.view, self.commit));
        ctx.set_timer(VrTimer::Commit, config.commit, config.commit);
        for backup in self.others().iter() {
            let needs_resend = has_overdue_request && self.prepared[backup.index()] < resend_up_to;
            let commit = VrMessage::Commit { v: self.view, k: self.commit };
            let prepare = if needs_resend { self.last_prepare() } else { None };
            ctx.send(backup, prepare.unwrap_or(commit));
        }
    }
}

/// The backup's side.
impl Vr {
    /// Appends and acknowledges the next request, or requests a state transfer if entries are missing (§4.1, step 4).
    pub(super) fn on_prepare(&mut self, config: &Config, from: NodeId, prepare: Prepare, ctx: &mut Context<Self>) {
        let Prepare { view, entry, op_number, commit } = prepare;
        // A replica that has begun a view change must prepare nothing more in earlier views (§8.1).
        let has_left_view = matches!(self.status, Status::ViewChange(_)) && view == self.last_normal_view;
        let serves_old_view = has_left_view && config.broken == Some(Broken::AnswersOldPrimary);
        if serves_old_view {
            ctx.report(rule::SERVE_OLD_VIEW, (view, self.view));
        } else if !self.check_view(config, from, view, op_number, ctx) {
            return;
        }
        if op_number == self.log.op_number() + 1 {
            self.append(entry, ctx);
            ctx.report(rule::PREPARE, (entry.command, op_number));
        } else if op_number <= self.log.op_number() {
            ctx.report(rule::PREPARED_BEFORE, op_number);
        }
        if op_number <= self.log.op_number() {
            ctx.send(from, VrMessage::PrepareOk { v: view, n: op_number, i: self.me });
        } else if !serves_old_view {
            // The log must have no gaps, so fetch the earlier entries first.
            self.request_state(config, from, view, op_number, ctx);
        }
        if commit > self.commit {
            ctx.report(rule::HEAR_COMMIT, (view, commit, self.commit));
        }
        self.execute(commit, ctx);
    }

    /// Executes what is committed, and asks for the committed entries that are missing (§4.1, step 7).
    pub(super) fn on_commit(
        &mut self,
        config: &Config,
        from: NodeId,
        view: ViewNumber,
        commit: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        if !self.check_view(config, from, view, commit, ctx) {
            return;
        }
        ctx.report(rule::HEAR_COMMIT, (view, commit, self.commit));
        self.execute(commit, ctx);
        if commit > self.log.op_number() {
            self.request_state(config, from, view, commit, ctx);
        }
    }

    /// Returns whether to process a PREPARE or COMMIT of `view`, which only a backup in that view does (§4.1).
    ///
    /// Restarts the view-change timer if the message is from the primary of the current view or a later one. If the
    /// replica has not entered `view` yet, requests a state transfer up to at least `op_number`.
    fn check_view(
        &mut self,
        config: &Config,
        from: NodeId,
        view: ViewNumber,
        op_number: OpNumber,
        ctx: &mut Context<Self>,
    ) -> bool {
        if view < self.view {
            ctx.report(rule::OLD_VIEW, (view, self.view));
            return false;
        }
        if self.is_primary() && view == self.view {
            ctx.report(rule::OWN_VIEW, view);
            return false;
        }
        if from == self.primary(view) {
            self.reset_view_change_timer(config, ctx);
        }
        if view == self.view && self.is_normal() {
            return true;
        }
        self.request_state(config, from, view, op_number, ctx);
        false
    }
}
