//! View changes (§4.4 and §4.5.2).

use super::disk::Write;
use super::message::Reports;
use super::variant::Broken;
use super::{Awaited, Config, Message, Pbft, Phase, Report, Timer, rule};
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The timeout doubles at most this often.
const DOUBLINGS: u8 = 3;

impl Pbft {
    /// Returns whether `view` has begun or is over, as far as this replica is concerned.
    pub(super) fn has_begun(&self, view: u64) -> bool {
        view < self.disk.view || view == self.disk.view && !self.disk.changing
    }

    pub(super) fn report(&self) -> Arc<Report> {
        let executed = self.disk.log.iter().map(|entry| (entry.epoch, entry.command)).collect();
        Arc::new(Report { executed, prepared: self.disk.prepared.clone() })
    }

    /// Returns the replicas that are known to have left for its view, or for a later one.
    pub(super) fn leavers(&self) -> NodeSet {
        self.changes.iter().filter(|(_, (view, _))| *view >= self.disk.view).map(|(node, _)| *node).collect()
    }

    /// Gives up its place in the present view, and forgets what is about views before `view`.
    fn move_to(&mut self, view: u64, ctx: &mut Context<Self>) {
        if self.leads() {
            ctx.observe(Fact::StepsDown);
        }
        ctx.observe(Fact::Epoch { epoch: view });
        self.votes.retain(|vote, _| vote.view >= view);
        self.changes.retain(|_, (of, _)| *of >= view);
        // A replica that has voted on an open number drops that vote with its view, and may never hear of the number again.
        let executed = Some(self.executed());
        self.reached.iter_mut().filter(|reached| **reached > executed).for_each(|reached| *reached = None);
    }

    pub(super) fn leave_for(&mut self, view: u64, ctx: &mut Context<Self>) {
        ctx.report(rule::LEAVE, (view, self.executed(), self.disk.prepared.len()));
        self.move_to(view, ctx);
        self.write(Write::Leave(view), ctx);
        self.failures = (self.failures + 1).min(DOUBLINGS + 1);
        let report = self.report();
        self.changes.insert(self.me, (view, report.clone()));
        ctx.send_each(self.others(), &Message::ViewChange { view, report });
    }

    pub(super) fn on_view_change(&mut self, from: NodeId, view: u64, report: Arc<Report>, ctx: &mut Context<Self>) {
        if self.has_begun(view) || self.changes.get(&from).is_some_and(|(known, _)| *known >= view) {
            return ctx.report(rule::OLD_VIEW_CHANGE, (from, view));
        }
        ctx.report(rule::NOTE_VIEW_CHANGE, (from, view));
        self.changes.insert(from, (view, report));
    }

    /// Follows f + 1 replicas into a later view, and as its primary begins a view for which a quorum has left.
    pub(super) fn change_views(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let mut later: Vec<u64> =
            self.changes.values().map(|(view, _)| *view).filter(|view| *view > self.disk.view).collect();
        later.sort_unstable();
        if let Some(&view) = later.iter().rev().nth(config.f) {
            ctx.report(rule::JOIN, (view, config.f + 1));
            self.leave_for(view, ctx);
        }
        if !self.disk.changing || self.primary() != self.me {
            return;
        }
        let view = self.disk.view;
        let of_view = self.changes.iter().filter(|(_, (of, _))| *of == view);
        let reports: Reports = of_view.map(|(node, (_, report))| (*node, report.clone())).collect();
        if reports.len() >= config.quorum {
            ctx.report(rule::ANNOUNCE, (view, reports.iter().map(|(node, _)| *node).collect::<NodeSet>()));
            self.begin(config, view, &reports, ctx);
            ctx.observe(Fact::Leads { epoch: view });
            ctx.send_each(self.others(), &Message::NewView { view, reports });
        }
    }

    pub(super) fn on_new_view(&mut self, config: &Config, view: u64, reports: &Reports, ctx: &mut Context<Self>) {
        // Its own view can only come from its other face, or from before it lost its disk.
        if self.has_begun(view) || self.primary_of(view) == self.me {
            return ctx.report(rule::OLD_NEW_VIEW, view);
        }
        // Any replica may pass the message on, so only a signature could show that the primary wrote it.
        let leavers: NodeSet = reports.iter().map(|(node, _)| *node).collect();
        if leavers.len() < config.quorum {
            return ctx.report(rule::TOO_FEW_REPORTS, (view, leavers));
        }
        ctx.report(rule::ENTER, view);
        self.begin(config, view, reports, ctx);
        for (number, command) in self.disk.accepted.clone() {
            self.vote(number, Phase::Prepare, command, ctx);
        }
        self.pending.iter().for_each(|&command| ctx.send(self.primary(), Message::Request { command }));
    }

    /// Begins a view with what its reports show. Every replica works that out for itself.
    fn begin(&mut self, config: &Config, view: u64, reports: &Reports, ctx: &mut Context<Self>) {
        let reports_of = || reports.iter().map(|(_, report)| report);
        let longest = reports_of().map(|report| &report.executed[..]).max_by_key(|executed| executed.len());
        ctx.report(rule::BEGIN, (view, longest.map_or(0, <[_]>::len)));
        self.catch_up(0, longest.unwrap_or_default(), ctx);
        let mut newest: BTreeMap<u64, (u64, Command)> = BTreeMap::new();
        for (&number, &prepared) in reports_of().flat_map(|report| report.prepared.range(self.executed() + 1..)) {
            newest.entry(number).and_modify(|known| *known = prepared.max(*known)).or_insert(prepared);
        }
        let ignores = config.broken == Some(Broken::IgnoreCertificates);
        let certificate = if ignores { rule::IGNORE_CERTIFICATE } else { rule::REPEAT_PREPARED };
        for (number, (of, command)) in &newest {
            ctx.report(certificate, (*command, *number, *of));
        }
        if ignores {
            newest.clear();
        }
        let numbers = self.executed() + 1..=newest.last_key_value().map_or(0, |(last, _)| *last);
        let command = |number| newest.get(&number).map_or(Command::NOOP, |(_, command)| *command);
        let accepted = numbers.map(|number| (number, command(number))).collect();
        self.move_to(view, ctx);
        self.write(Write::Begin(view, reports.clone(), accepted), ctx);
        self.changes.retain(|_, (of, _)| *of > view);
        // NEW-VIEW stands for the primary's PRE-PREPARE of each of these.
        self.own_votes().into_iter().for_each(|vote| self.count(vote, self.primary()));
    }

    /// Keeps the view timer of a backup running while it waits for a command, or with a quorum for a new view. Only the
    /// execution of its oldest request puts the timer off, so that a primary cannot pass that request over for ever.
    pub(super) fn watch_view(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let (view, oldest) = (self.disk.view, self.pending.first().copied());
        let awaited = if self.disk.changing {
            let new_view = Awaited { view, has_begun: false, oldest: None, executed: 0 };
            (self.leavers().len() >= config.quorum).then_some(new_view)
        } else if self.leads() || oldest.is_none() && self.disk.accepted.is_empty() {
            None
        } else {
            let executed = if oldest.is_some() { 0 } else { self.executed() };
            Some(Awaited { view, has_begun: true, oldest, executed })
        };
        if awaited == self.awaited {
            return;
        }
        self.awaited = awaited;
        let doublings = self.failures.saturating_sub(1);
        match awaited {
            Some(_) => {
                ctx.set_timer(Timer::View, config.view_timeout.0 << doublings, config.view_timeout.1 << doublings)
            }
            None => ctx.cancel_timer(Timer::View),
        }
    }
}
