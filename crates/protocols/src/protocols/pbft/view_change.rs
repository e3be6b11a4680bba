//! View changes (§4.4 and §4.5.2).

use super::disk::Write;
use super::message::Reports;
use super::variant::Broken;
use super::{AwaitedProgress, Config, Message, Pbft, Phase, Report, Timer, rule};
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The maximum number of times that the view timeout doubles.
const MAX_DOUBLINGS: u8 = 3;

impl Pbft {
    /// Returns whether this replica has entered `view` or moved past it.
    pub(super) fn has_begun(&self, view: u64) -> bool {
        view < self.disk.view || (view == self.disk.view && !self.disk.changing)
    }

    pub(super) fn view_change_report(&self) -> Arc<Report> {
        let executed = self.disk.log.iter().map(|entry| (entry.epoch, entry.command)).collect();
        Arc::new(Report { executed, prepared: self.disk.prepared.clone() })
    }

    /// Returns the replicas that have sent a `VIEW-CHANGE` for this replica's view or a later one.
    pub(super) fn view_change_senders(&self) -> NodeSet {
        self.view_changes.iter().filter(|(_, (view, _))| *view >= self.disk.view).map(|(node, _)| *node).collect()
    }

    /// Steps down if this replica is the primary, and discards the messages of all views before `view`.
    fn abandon_views_before(&mut self, view: u64, ctx: &mut Context<Self>) {
        if self.is_active_primary() {
            ctx.observe(Fact::StepsDown);
        }
        ctx.observe(Fact::Epoch { epoch: view });
        self.votes.retain(|vote, _| vote.view >= view);
        self.view_changes.retain(|_, (target_view, _)| *target_view >= view);
        // A peer drops its votes on unexecuted sequence numbers when it changes views, and may never see those numbers
        // again. Its progress is therefore unknown.
        let executed = Some(self.executed());
        for progress in &mut self.progress {
            if *progress > executed {
                *progress = None;
            }
        }
    }

    /// Leaves the current view, and broadcasts a `VIEW-CHANGE` for `view`.
    pub(super) fn start_view_change(&mut self, view: u64, ctx: &mut Context<Self>) {
        ctx.report(rule::LEAVE, (view, self.executed(), self.disk.prepared.len()));
        self.abandon_views_before(view, ctx);
        self.write(Write::Leave(view), ctx);
        self.failed_views = (self.failed_views + 1).min(MAX_DOUBLINGS + 1);
        let report = self.view_change_report();
        self.view_changes.insert(self.me, (view, report.clone()));
        ctx.send_each(self.others(), &Message::ViewChange { view, report });
    }

    pub(super) fn on_view_change(&mut self, from: NodeId, view: u64, report: Arc<Report>, ctx: &mut Context<Self>) {
        if self.has_begun(view) || self.view_changes.get(&from).is_some_and(|(known_view, _)| *known_view >= view) {
            return ctx.report(rule::OLD_VIEW_CHANGE, (from, view));
        }
        ctx.report(rule::NOTE_VIEW_CHANGE, (from, view));
        self.view_changes.insert(from, (view, report));
    }

    /// Joins a view change once f + 1 replicas have moved to later views. If this replica is the new primary, starts
    /// the view once it has a quorum of `VIEW-CHANGE` messages.
    pub(super) fn advance_view_change(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let mut later_views: Vec<u64> =
            self.view_changes.values().map(|(view, _)| *view).filter(|view| *view > self.disk.view).collect();
        later_views.sort_unstable();
        // At least one honest replica has reached the (f + 1)-th highest view.
        if let Some(&view) = later_views.iter().rev().nth(config.f) {
            ctx.report(rule::JOIN, (view, config.f + 1));
            self.start_view_change(view, ctx);
        }
        if !self.disk.changing || self.primary() != self.me {
            return;
        }
        let view = self.disk.view;
        let matching = self.view_changes.iter().filter(|(_, (target_view, _))| *target_view == view);
        let reports: Reports = matching.map(|(node, (_, report))| (*node, report.clone())).collect();
        if reports.len() >= config.quorum {
            ctx.report(rule::ANNOUNCE, (view, reports.iter().map(|(node, _)| *node).collect::<NodeSet>()));
            self.enter_view(config, view, &reports, ctx);
            ctx.observe(Fact::Leads { epoch: view });
            ctx.send_each(self.others(), &Message::NewView { view, reports });
        }
    }

    /// Enters `view` as a backup, votes for the commands that it carries over, and forwards the pending requests.
    pub(super) fn on_new_view(&mut self, config: &Config, view: u64, reports: &Reports, ctx: &mut Context<Self>) {
        // A `NEW-VIEW` for a view that this replica leads can only come from its Byzantine twin, or from before it lost
        // its disk.
        if self.has_begun(view) || self.primary_of(view) == self.me {
            return ctx.report(rule::OLD_NEW_VIEW, view);
        }
        // The sender is not checked: any replica may forward the message, so only a signature could prove that the
        // primary created it.
        let senders: NodeSet = reports.iter().map(|(node, _)| *node).collect();
        if senders.len() < config.quorum {
            return ctx.report(rule::TOO_FEW_REPORTS, (view, senders));
        }
        ctx.report(rule::ENTER, view);
        self.enter_view(config, view, reports, ctx);
        for (number, command) in self.disk.accepted.clone() {
            self.cast_vote(number, Phase::Prepare, command, ctx);
        }
        for &command in &self.pending {
            ctx.send(self.primary(), Message::Request { command });
        }
    }

    /// Enters `view`: catches up with the longest executed log in `reports`, and accepts the commands that they show as
    /// prepared. Every replica computes this state for itself.
    fn enter_view(&mut self, config: &Config, view: u64, reports: &Reports, ctx: &mut Context<Self>) {
        let logs = reports.iter().map(|(_, report)| report.executed.as_slice());
        let longest_log = logs.max_by_key(|log| log.len()).unwrap_or_default();
        ctx.report(rule::BEGIN, (view, longest_log.len()));
        self.catch_up(0, longest_log, ctx);
        let accepted = self.carried_over_commands(config, reports, ctx);
        self.abandon_views_before(view, ctx);
        self.write(Write::Begin(view, reports.clone(), accepted), ctx);
        self.view_changes.retain(|_, (target_view, _)| *target_view > view);
        // The NEW-VIEW counts as the primary's PRE-PREPARE for each accepted command.
        for vote in self.own_votes() {
            self.record_vote(vote, self.primary());
        }
    }

    /// Returns, for each unexecuted sequence number, the command that was prepared in the highest view. No-ops fill the
    /// gaps. This is the paper's set O.
    fn carried_over_commands(
        &self,
        config: &Config,
        reports: &Reports,
        ctx: &mut Context<Self>,
    ) -> BTreeMap<u64, Command> {
        let first = self.executed() + 1;
        let mut certificates: BTreeMap<u64, (u64, Command)> = BTreeMap::new();
        for (_, report) in reports.iter() {
            for (&number, &prepared) in report.prepared.range(first..) {
                let newest = certificates.entry(number).or_insert(prepared);
                *newest = prepared.max(*newest);
            }
        }
        let ignores_certificates = config.broken == Some(Broken::IgnoreCertificates);
        let applied_rule = if ignores_certificates { rule::IGNORE_CERTIFICATE } else { rule::REPEAT_PREPARED };
        for (&number, &(view, command)) in &certificates {
            ctx.report(applied_rule, (command, number, view));
        }
        if ignores_certificates {
            return BTreeMap::new();
        }
        let last = certificates.last_key_value().map_or(0, |(number, _)| *number);
        let command_at = |number| certificates.get(&number).map_or(Command::NOOP, |(_, command)| *command);
        (first..=last).map(|number| (number, command_at(number))).collect()
    }

    /// Returns what the view timer should wait for, or `None` if it should not run.
    ///
    /// A backup waits for a command to be executed, or for `NEW-VIEW` once a quorum has sent `VIEW-CHANGE`. While
    /// requests are pending, only the execution of the oldest restarts the timer, so that the primary cannot starve it.
    fn awaited_progress(&self, config: &Config) -> Option<AwaitedProgress> {
        let view = self.disk.view;
        if self.disk.changing {
            let has_quorum = self.view_change_senders().len() >= config.quorum;
            return has_quorum.then_some(AwaitedProgress { view, has_begun: false, oldest: None, executed: 0 });
        }
        let is_idle = self.pending.is_empty() && self.disk.accepted.is_empty();
        if self.is_active_primary() || is_idle {
            return None;
        }
        let oldest = self.pending.first().copied();
        let executed = if oldest.is_some() { 0 } else { self.executed() };
        Some(AwaitedProgress { view, has_begun: true, oldest, executed })
    }

    /// Restarts or cancels the view timer if the replica now waits for something different.
    pub(super) fn update_view_timer(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let awaited = self.awaited_progress(config);
        if awaited == self.awaited {
            return;
        }
        self.awaited = awaited;
        if awaited.is_none() {
            return ctx.cancel_timer(Timer::View);
        }
        let factor = ctx.timeout_factor().max(1 << self.failed_views.saturating_sub(1));
        let (min_us, max_us) = config.view_timeout;
        ctx.set_timer(Timer::View, min_us * factor, max_us * factor);
    }
}
