//! The normal case (§4.2): a command gets a sequence number, is prepared, is committed, and is executed.

use super::disk::Write;
use super::variant::Broken;
use super::{Config, Message, Pbft, Phase, Vote, rule};
use crate::protocol::{Command, Context, LogEntry, NodeId, NodeSet, liars};

/// The primary assigns no further sequence number while this many are unexecuted.
const WINDOW: usize = 64;

impl Pbft {
    /// Adds `command` to the pending requests, unless it is already pending or executed. Returns whether it was added.
    pub(super) fn add_pending(&mut self, command: Command, ctx: &mut Context<Self>) -> bool {
        let is_new = !self.clients.has(&command) && self.pending_set.insert(command);
        ctx.report(if is_new { rule::KEEP } else { rule::KNOWN_REQUEST }, command);
        if is_new {
            self.pending.push(command);
        }
        is_new
    }

    /// Forwards a backup's pending command to the primary. Otherwise the backup could time out and suspect a primary
    /// that has never seen the command.
    pub(super) fn forward(&self, command: Command, ctx: &mut Context<Self>) {
        if !self.disk.changing && !self.is_active_primary() {
            ctx.report(rule::FORWARD, (command, self.primary()));
            ctx.send(self.primary(), Message::Request { command });
        }
    }

    /// Records a `PRE-PREPARE`, `PREPARE` or `COMMIT`, unless its view is over or its sequence number is executed.
    pub(super) fn on_vote(&mut self, from: NodeId, vote: Vote, ctx: &mut Context<Self>) {
        let Vote { number, view, command, .. } = vote;
        if view >= self.disk.view {
            self.progress[from.index()] = self.progress[from.index()].max(Some(number));
        }
        if number <= self.executed() || view < self.disk.view {
            return ctx.report(rule::OLD_VOTE, (number, view));
        }
        ctx.report(rule::COUNT, (from, command, number, view));
        self.record_vote(vote, from);
    }

    pub(super) fn record_vote(&mut self, vote: Vote, voter: NodeId) {
        self.votes.entry(vote).or_default().insert(voter);
    }

    /// Returns the replicas that are known to have voted for `command` at `number` in this view.
    pub fn voters(&self, number: u64, phase: Phase, command: Command) -> NodeSet {
        self.votes.get(&Vote { number, view: self.disk.view, phase, command }).copied().unwrap_or_default()
    }

    /// Returns whether this replica is prepared for `number` in the current view.
    pub(super) fn is_prepared(&self, number: u64) -> bool {
        self.disk.prepared.get(&number).is_some_and(|(view, _)| *view == self.disk.view)
    }

    /// Returns this replica's votes in the current view, for all unexecuted sequence numbers.
    pub(super) fn own_votes(&self) -> Vec<Vote> {
        let view = self.disk.view;
        let mut votes = Vec::new();
        for (&number, &command) in &self.disk.accepted {
            votes.push(Vote { number, view, phase: Phase::Prepare, command });
            if self.is_prepared(number) {
                votes.push(Vote { number, view, phase: Phase::Commit, command });
            }
        }
        votes
    }

    /// Returns the message that carries one of this replica's votes.
    pub(super) fn vote_message(&self, Vote { number, view, phase, command }: Vote) -> Message {
        match phase {
            Phase::Prepare if self.is_active_primary() => Message::PrePrepare { view, number, command },
            Phase::Prepare => Message::Prepare { view, number, command },
            Phase::Commit => Message::Commit { view, number, command },
        }
    }

    /// Records this replica's vote, and sends it to all other replicas.
    pub(super) fn cast_vote(&mut self, number: u64, phase: Phase, command: Command, ctx: &mut Context<Self>) {
        let vote = Vote { number, view: self.disk.view, phase, command };
        self.record_vote(vote, self.me);
        ctx.send_each(self.others(), &self.vote_message(vote));
    }

    /// Accepts, prepares and executes as many commands as the recorded votes allow.
    pub(super) fn advance_normal_case(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if self.is_active_primary() {
            self.assign_numbers(ctx)
        } else {
            self.accept_pre_prepares(ctx)
        }
        self.mark_prepared(config, ctx);
        let was_full = self.is_active_primary() && self.disk.accepted.len() >= WINDOW;
        while let Some(command) = self.next_committed(config, ctx) {
            self.execute(LogEntry { epoch: self.disk.view, command }, ctx);
        }
        // Execution has made room in the window, so the primary can assign further sequence numbers.
        if was_full && self.disk.accepted.len() < WINDOW {
            self.advance_normal_case(config, ctx);
        }
    }

    /// Returns the oldest pending command that has no sequence number in this view.
    fn next_unassigned(&self) -> Option<Command> {
        let is_assigned = |command: &Command| self.disk.accepted.values().any(|accepted| accepted == command);
        self.pending.iter().copied().find(|command| !is_assigned(command))
    }

    /// Assigns sequence numbers to pending commands until the window is full, and sends a `PRE-PREPARE` for each.
    fn assign_numbers(&mut self, ctx: &mut Context<Self>) {
        while self.disk.accepted.len() < WINDOW
            && let Some(command) = self.next_unassigned()
        {
            let number = self.disk.accepted.last_key_value().map_or(self.executed(), |(last, _)| *last) + 1;
            ctx.report(rule::PRE_PREPARE, (command, number, self.disk.view));
            self.write(Write::Accept(number, command), ctx);
            self.cast_vote(number, Phase::Prepare, command, ctx);
        }
    }

    /// Accepts the primary's first command for each sequence number, and sends a `PREPARE` for it.
    fn accept_pre_prepares(&mut self, ctx: &mut Context<Self>) {
        let is_new_pre_prepare = |(vote, voters): &(&Vote, &NodeSet)| {
            (vote.view, vote.phase) == (self.disk.view, Phase::Prepare)
                && voters.contains(self.primary())
                && !self.disk.accepted.contains_key(&vote.number)
        };
        let mut proposed: Vec<Vote> = self.votes.iter().filter(is_new_pre_prepare).map(|(vote, _)| *vote).collect();
        proposed.dedup_by_key(|vote| vote.number);
        for Vote { number, view, command, .. } in proposed {
            ctx.report(rule::ACCEPT, (command, number, view));
            self.write(Write::Accept(number, command), ctx);
            self.cast_vote(number, Phase::Prepare, command, ctx);
        }
    }

    /// Marks each accepted command with a quorum of `PREPARE` votes as prepared, and sends a `COMMIT` for it.
    fn mark_prepared(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let is_newly_prepared = |&(number, command): &(u64, Command)| {
            !self.is_prepared(number) && self.voters(number, Phase::Prepare, command).len() >= config.quorum
        };
        let accepted = self.disk.accepted.iter().map(|(&number, &command)| (number, command));
        let newly_prepared: Vec<(u64, Command)> = accepted.filter(is_newly_prepared).collect();
        for (number, command) in newly_prepared {
            let voters = self.voters(number, Phase::Prepare, command);
            let has_too_few = voters.len() < liars::quorum(config.nodes);
            let applied_rule = match config.broken {
                Some(Broken::QuorumOfTwoF) if has_too_few => rule::PREPARED_BY_TWO_F,
                Some(Broken::MajorityQuorum) if has_too_few => rule::PREPARED_BY_MAJORITY,
                _ => rule::PREPARED,
            };
            ctx.report(applied_rule, (command, number, voters));
            self.write(Write::Prepare(number, command), ctx);
            if config.has_commit_round() {
                self.cast_vote(number, Phase::Commit, command, ctx);
            }
        }
    }

    /// Returns the command at the first unexecuted sequence number, if it is committed.
    fn next_committed(&self, config: &Config, ctx: &mut Context<Self>) -> Option<Command> {
        let number = self.executed() + 1;
        let command = *self.disk.accepted.get(&number)?;
        if !self.is_prepared(number) {
            return None;
        }
        let voters = self.voters(number, Phase::Commit, command);
        if config.broken == Some(Broken::NoCommitRound) {
            ctx.report(rule::EXECUTE_PREPARED, (command, number));
        } else if voters.len() >= config.quorum {
            ctx.report(rule::COMMITTED, (command, number, voters));
        } else {
            return None;
        }
        Some(command)
    }

    /// Executes `entry` at the next sequence number, and discards the requests and votes that this makes obsolete.
    fn execute(&mut self, entry: LogEntry, ctx: &mut Context<Self>) {
        let number = self.executed() + 1;
        ctx.report(rule::EXECUTE, (entry.command, number));
        self.write(Write::Execute(entry), ctx);
        ctx.deliver(number, entry.command);
        self.clients.insert(&entry.command);
        self.pending.retain(|command| {
            let is_executed = command.client == entry.command.client && self.clients.has(command);
            let was_removed = is_executed && self.pending_set.remove(command);
            !was_removed
        });
        self.votes.retain(|vote, _| vote.number > number);
        self.failed_views = 0;
    }

    /// Executes the `entries` that this replica lacks. Another replica has executed them, starting at the sequence
    /// number `after + 1`. Does nothing if they would leave a gap.
    pub(super) fn catch_up(&mut self, after: u64, entries: &[(u64, Command)], ctx: &mut Context<Self>) {
        let Some(overlap) = self.executed().checked_sub(after) else { return };
        for &(epoch, command) in entries.iter().skip(overlap as usize) {
            self.execute(LogEntry { epoch, command }, ctx);
        }
    }
}
