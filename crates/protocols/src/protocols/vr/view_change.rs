//! View changes (§4.2), which replace a primary that seems to have failed.

use super::config::LONGEST_WAIT;
use super::message::Report;
use super::pseudocode as rule;
use super::{Broken, Config, Disk, Entry, OpNumber, Status, ViewNumber, Vr, VrMessage, VrTimer, senders};
use crate::protocol::{Context, NodeId, NodeSet};

/// How far a view change is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Change {
    /// The replicas that have left for the view, this one included.
    pub started: NodeSet,
    /// Whether DOVIEWCHANGE was sent.
    pub sent: bool,
    /// At the primary of the new view: what came in DOVIEWCHANGE, by sender.
    pub reports: Vec<(NodeId, Report)>,
}

impl Vr {
    /// Waits for the primary, or for the end of a view change: longer, the more of them have failed.
    pub(super) fn arm_view_change(&self, config: &Config, ctx: &mut Context<Self>) {
        let (low, high) = config.view_change;
        let factor = u64::from((self.view - self.normal.min(self.view)).clamp(1, LONGEST_WAIT));
        ctx.set_timer(VrTimer::ViewChange, low * factor, high * factor);
    }

    /// Starts a view change when the primary is silent, or a further one when a view change does not end (§4.2): but only when f
    /// others have joined that one, or this replica would count views alone.
    pub(super) fn on_view_change_timeout(&mut self, config: &Config, ctx: &mut Context<Self>) {
        match &self.status {
            Status::ViewChange(change) if !change.sent => {
                ctx.report(rule::WAIT_FOR_OTHERS, self.view);
                self.arm_view_change(config, ctx);
            }
            Status::Normal if self.leads() => ctx.report(rule::OLD_TIMER, ()),
            Status::Recovering(_) => ctx.report(rule::STILL_RECOVERING, ()),
            _ => self.start_view_change(config, self.view + 1, ctx),
        }
    }

    /// Leaves the present view for `v`, and tells all other replicas (§4.2, step 1).
    pub(super) fn start_view_change(&mut self, config: &Config, v: ViewNumber, ctx: &mut Context<Self>) {
        ctx.report(rule::START_VIEW_CHANGE, (self.view, v, self.primary(v)));
        self.stop_leading(ctx);
        self.view = v;
        self.status = Status::ViewChange(Change { started: NodeSet::of(self.me), ..Change::default() });
        self.observe_view(ctx);
        ctx.send_each(self.others(), &VrMessage::StartViewChange { v, i: self.me });
        self.arm_view_change(config, ctx);
        ctx.set_timer(VrTimer::Resend, config.resend, config.resend);
        self.report_if_due(config, ctx);
    }

    pub(super) fn on_start_view_change(
        &mut self,
        config: &Config,
        from: NodeId,
        v: ViewNumber,
        ctx: &mut Context<Self>,
    ) {
        if v > self.view {
            self.start_view_change(config, v, ctx);
        }
        let leads = self.leads();
        match &mut self.status {
            Status::ViewChange(change) if v == self.view => {
                change.started.insert(from);
                ctx.report(rule::COUNT_JOINED, (change.started, v, config.quorum()));
                self.report_if_due(config, ctx);
            }
            // The sender is behind and does not hear the primary: tell it the current view.
            Status::Normal if v < self.view || !leads => {
                ctx.report(rule::TELL_VIEW, (from, self.view));
                ctx.send(from, VrMessage::Commit { v: self.view, k: self.commit });
            }
            _ => ctx.report(rule::OLD_VIEW_CHANGE, v),
        }
    }

    /// Sends DOVIEWCHANGE to the new primary once f other replicas have left for its view (§4.2, step 2).
    fn report_if_due(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Status::ViewChange(change) = &mut self.status else { return };
        let joined = change.started.len() >= config.quorum() || config.broken == Some(Broken::OneExchange);
        if change.sent || !joined {
            return;
        }
        change.sent = true;
        if change.started.len() < config.quorum() {
            ctx.report(rule::ONE_EXCHANGE, (change.started, self.view));
        }
        if !config.keeps_view_number() {
            let published = config.broken == Some(Broken::AsPublished);
            ctx.report(if published { rule::VOLATILE_VIEW } else { rule::UNWRITTEN_VIEW }, self.view);
        }
        // DOVIEWCHANGE is a promise to prepare nothing more in earlier views, and a replica that restarts must not break it
        // (§8.2).
        if config.keeps_view_number() && self.view > self.disk.view_number {
            ctx.report(rule::WRITE_VIEW, self.view);
            self.disk = Disk { view_number: self.view, ..self.disk };
            ctx.persist(self.disk);
        }
        self.report(ctx);
    }

    fn report(&self, ctx: &mut Context<Self>) {
        ctx.report(rule::DO_VIEW_CHANGE, (self.primary(self.view), self.normal, self.log.op_number()));
        let report = Report { normal: self.normal, l: self.log.after(0), k: self.commit };
        ctx.send(self.primary(self.view), VrMessage::DoViewChange { v: self.view, report, i: self.me });
    }

    /// Says again what may have been lost.
    pub(super) fn repeat_view_change(&self, ctx: &mut Context<Self>) {
        let Status::ViewChange(change) = &self.status else { return };
        ctx.send_each(self.others(), &VrMessage::StartViewChange { v: self.view, i: self.me });
        if change.sent && self.primary(self.view) != self.me {
            self.report(ctx);
        }
    }

    pub(super) fn on_do_view_change(
        &mut self,
        config: &Config,
        from: NodeId,
        v: ViewNumber,
        report: Report,
        ctx: &mut Context<Self>,
    ) {
        if v > self.view {
            self.start_view_change(config, v, ctx);
        }
        let me = self.me;
        let change = match &mut self.status {
            Status::ViewChange(change) if v == self.view => change,
            _ => return ctx.report(rule::LATE_LOG, v),
        };
        change.reports.retain(|(sender, _)| *sender != from);
        change.reports.push((from, report));
        let senders = senders(&change.reports);
        ctx.report(rule::COUNT_LOGS, (senders, v, config.quorum()));
        if senders.len() >= config.quorum() && senders.contains(me) {
            let reports = std::mem::take(&mut change.reports);
            self.start_view(config, &reports, ctx);
        }
    }

    /// Starts the view with the longest log of the latest normal view, and the largest commit-number (§4.2, step 3).
    fn start_view(&mut self, config: &Config, reports: &[(NodeId, Report)], ctx: &mut Context<Self>) {
        let rank = |report: &Report| match config.broken {
            Some(Broken::LongestLog) => (0, report.n()),
            _ => (report.normal, report.n()),
        };
        let mut k = self.commit;
        let (mut owner, mut best) = (reports[0].0, &reports[0].1);
        let mut latest = 0;
        for (sender, report) in reports {
            k = k.max(report.k);
            latest = latest.max(report.normal);
            if rank(report) > rank(best) {
                (owner, best) = (*sender, report);
            }
        }
        if best.normal == latest {
            ctx.report(rule::LATEST_VIEW, latest);
        } else {
            ctx.report(rule::VIEW_IGNORED, (best.normal, latest));
        }
        ctx.report(rule::START_VIEW, (self.view, owner, best.n(), k));
        self.replace(0, &best.l, ctx);
        self.lead(config, ctx);
        ctx.send_each(self.others(), &VrMessage::StartView { v: self.view, l: best.l.clone(), k });
        self.execute(k, ctx);
        if config.quorum() == 1 {
            self.commit_prepared(ctx);
        }
    }

    /// Enters a new view with the log of its primary (§4.2, step 5).
    pub(super) fn on_start_view(
        &mut self,
        config: &Config,
        v: ViewNumber,
        l: &[Entry],
        k: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        if v > self.view || v == self.view && !self.is_normal() && self.primary(v) != self.me {
            ctx.report(rule::ENTER_VIEW, (v, self.log.op_number(), l.len()));
            self.enter(config, v, (0, l), k, ctx);
        } else {
            ctx.report(rule::OLD_START_VIEW, (v, self.view));
        }
    }
}
