//! View changes (§4.2), which replace a primary that seems to have failed.

use super::config::MAX_TIMEOUT_FACTOR;
use super::message::Report;
use super::{
    Broken, Config, Disk, Entry, OpNumber, Status, ViewNumber, Vr, VrMessage, VrTimer, pseudocode as rule, senders,
};
use crate::protocol::{Context, NodeId, NodeSet};

/// The progress of a view change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Change {
    /// The replicas that have sent STARTVIEWCHANGE for the new view, including this one.
    pub(crate) started: NodeSet,
    /// Whether DOVIEWCHANGE was sent.
    pub(crate) sent: bool,
    /// At the primary of the new view: the last DOVIEWCHANGE of each sender.
    pub(crate) reports: Vec<(NodeId, Report)>,
}

impl Vr {
    /// Restarts the view-change timer. The timeout grows with the number of view changes since the last normal view.
    pub(super) fn reset_view_change_timer(&self, config: &Config, ctx: &mut Context<Self>) {
        let (min, max) = config.view_change;
        let attempts = self.view.saturating_sub(self.last_normal_view);
        let factor = u64::from(attempts.clamp(1, MAX_TIMEOUT_FACTOR)).max(ctx.timeout_factor());
        ctx.set_timer(VrTimer::ViewChange, min * factor, max * factor);
    }

    /// Starts a view change because the primary is silent, or because the current view change has not finished (§4.2).
    ///
    /// A view change is given up only if f others have joined it. Otherwise an isolated replica would keep raising its
    /// view-number.
    pub(super) fn on_view_change_timeout(&mut self, config: &Config, ctx: &mut Context<Self>) {
        match &self.status {
            Status::ViewChange(change) if !change.sent => {
                ctx.report(rule::WAIT_FOR_OTHERS, self.view);
                self.reset_view_change_timer(config, ctx);
            }
            Status::Normal if self.is_primary() => ctx.report(rule::OLD_TIMER, ()),
            Status::Recovering(_) => ctx.report(rule::STILL_RECOVERING, ()),
            _ => {
                ctx.grow_timeouts();
                self.start_view_change(config, self.view + 1, ctx);
            }
        }
    }

    /// Leaves the current view for `view`, and sends STARTVIEWCHANGE to all other replicas (§4.2, step 1).
    pub(super) fn start_view_change(&mut self, config: &Config, view: ViewNumber, ctx: &mut Context<Self>) {
        ctx.report(rule::START_VIEW_CHANGE, (self.view, view, self.primary(view)));
        self.stop_leading(ctx);
        self.view = view;
        self.status = Status::ViewChange(Change { started: NodeSet::of(self.me), ..Change::default() });
        self.observe_view(ctx);
        ctx.send_each(self.others(), &VrMessage::StartViewChange { v: view, i: self.me });
        self.reset_view_change_timer(config, ctx);
        ctx.set_timer(VrTimer::Resend, config.resend, config.resend);
        self.try_send_do_view_change(config, ctx);
    }

    pub(super) fn on_start_view_change(
        &mut self,
        config: &Config,
        from: NodeId,
        view: ViewNumber,
        ctx: &mut Context<Self>,
    ) {
        if view > self.view {
            self.start_view_change(config, view, ctx);
        }
        let is_primary = self.is_primary();
        match &mut self.status {
            Status::ViewChange(change) if view == self.view => {
                change.started.insert(from);
                ctx.report(rule::COUNT_JOINED, (change.started, view, config.quorum()));
                self.try_send_do_view_change(config, ctx);
            }
            // The sender is behind and does not hear the primary: tell it the current view.
            Status::Normal if view < self.view || !is_primary => {
                ctx.report(rule::TELL_VIEW, (from, self.view));
                ctx.send(from, VrMessage::Commit { v: self.view, k: self.commit });
            }
            _ => ctx.report(rule::OLD_VIEW_CHANGE, view),
        }
    }

    /// Sends DOVIEWCHANGE to the new primary once f other replicas have left for its view (§4.2, step 2).
    fn try_send_do_view_change(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Status::ViewChange(change) = &mut self.status else { return };
        let has_quorum = change.started.len() >= config.quorum();
        let may_send = has_quorum || config.broken == Some(Broken::OneExchange);
        if change.sent || !may_send {
            return;
        }
        change.sent = true;
        if !has_quorum {
            ctx.report(rule::ONE_EXCHANGE, (change.started, self.view));
        }
        if !config.keeps_view_number() {
            let published = config.broken == Some(Broken::AsPublished);
            ctx.report(if published { rule::VOLATILE_VIEW } else { rule::UNWRITTEN_VIEW }, self.view);
        }
        // DOVIEWCHANGE is a promise to prepare nothing more in earlier views, and a replica that restarts must not
        // break it (§8.2).
        if config.keeps_view_number() && self.view > self.disk.view_number {
            ctx.report(rule::WRITE_VIEW, self.view);
            self.disk = Disk { view_number: self.view, ..self.disk };
            ctx.persist(self.disk);
        }
        self.send_do_view_change(ctx);
    }

    fn send_do_view_change(&self, ctx: &mut Context<Self>) {
        ctx.report(rule::DO_VIEW_CHANGE, (self.primary(self.view), self.last_normal_view, self.log.op_number()));
        let report = Report { normal: self.last_normal_view, l: self.log.after(0), k: self.commit };
        ctx.send(self.primary(self.view), VrMessage::DoViewChange { v: self.view, report, i: self.me });
    }

    /// Retransmits STARTVIEWCHANGE, and also DOVIEWCHANGE if it was sent to another replica.
    pub(super) fn resend_view_change(&self, ctx: &mut Context<Self>) {
        let Status::ViewChange(change) = &self.status else { return };
        ctx.send_each(self.others(), &VrMessage::StartViewChange { v: self.view, i: self.me });
        if change.sent && self.primary(self.view) != self.me {
            self.send_do_view_change(ctx);
        }
    }

    pub(super) fn on_do_view_change(
        &mut self,
        config: &Config,
        from: NodeId,
        view: ViewNumber,
        report: Report,
        ctx: &mut Context<Self>,
    ) {
        if view > self.view {
            self.start_view_change(config, view, ctx);
        }
        let change = match &mut self.status {
            Status::ViewChange(change) if view == self.view => change,
            _ => return ctx.report(rule::LATE_LOG, view),
        };
        change.reports.retain(|(sender, _)| *sender != from);
        change.reports.push((from, report));
        let senders = senders(&change.reports);
        ctx.report(rule::COUNT_LOGS, (senders, view, config.quorum()));
        if senders.len() >= config.quorum() && senders.contains(self.me) {
            let reports = std::mem::take(&mut change.reports);
            self.start_view(config, &reports, ctx);
        }
    }

    /// Starts the view with the longest log of the latest normal view, and the largest commit-number (§4.2, step 3).
    fn start_view(&mut self, config: &Config, reports: &[(NodeId, Report)], ctx: &mut Context<Self>) {
        let (best_sender, best) = most_recent_report(config, reports);
        let commit = reports.iter().map(|(_, report)| report.k).fold(self.commit, OpNumber::max);
        let latest_normal_view = reports.iter().map(|(_, report)| report.normal).max().unwrap_or(0);

        if best.normal == latest_normal_view {
            ctx.report(rule::LATEST_VIEW, latest_normal_view);
        } else {
            ctx.report(rule::VIEW_IGNORED, (best.normal, latest_normal_view));
        }
        ctx.report(rule::START_VIEW, (self.view, best_sender, best.n(), commit));
        self.replace_log_after(0, &best.l, ctx);
        self.become_primary(config, ctx);
        ctx.send_each(self.others(), &VrMessage::StartView { v: self.view, l: best.l.clone(), k: commit });
        self.execute(commit, ctx);
        if config.quorum() == 1 {
            self.commit_prepared(ctx);
        }
    }

    /// Returns whether `view` is a later view, or the one that this replica is waiting to enter as a backup.
    pub(super) fn can_enter_as_backup(&self, view: ViewNumber) -> bool {
        view > self.view || (view == self.view && !self.is_normal() && self.primary(view) != self.me)
    }

    /// Enters a new view with the log of its primary (§4.2, step 5).
    pub(super) fn on_start_view(
        &mut self,
        config: &Config,
        view: ViewNumber,
        entries: &[Entry],
        commit: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        if self.can_enter_as_backup(view) {
            ctx.report(rule::ENTER_VIEW, (view, self.log.op_number(), entries.len()));
            self.enter_as_backup(config, view, 0, entries, commit, ctx);
        } else {
            ctx.report(rule::OLD_START_VIEW, (view, self.view));
        }
    }
}

/// Returns the report with the longest log of the latest normal view, and its sender. The first one wins a tie.
fn most_recent_report<'a>(config: &Config, reports: &'a [(NodeId, Report)]) -> (NodeId, &'a Report) {
    let ignores_view = config.broken == Some(Broken::LongestLog);
    let (first_sender, first_report) = &reports[0];
    let mut best_sender = *first_sender;
    let mut best = first_report;
    for (sender, report) in reports {
        let is_more_recent = if ignores_view || report.normal == best.normal {
            report.n() > best.n()
        } else {
            report.normal > best.normal
        };
        if is_more_recent {
            best_sender = *sender;
            best = report;
        }
    }
    (best_sender, best)
}
