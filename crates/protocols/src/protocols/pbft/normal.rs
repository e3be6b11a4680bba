//! The normal case (§4.2): a command gets a number, is prepared, is committed, and is executed.

use super::disk::Write;
use super::variant::Broken;
use super::{Config, Message, Pbft, Phase, Vote, rule};
use crate::protocol::{Command, Context, LogEntry, NodeId, NodeSet, liars};

/// The primary keeps at most this many sequence numbers open.
const WINDOW: usize = 64;

impl Pbft {
    /// Begins to wait for `command`. Returns whether it is new.
    pub(super) fn keep(&mut self, command: Command, ctx: &mut Context<Self>) -> bool {
        let is_new = !self.clients.has(&command) && self.is_pending.insert(command);
        ctx.report(if is_new { rule::KEEP } else { rule::KNOWN_REQUEST }, command);
        self.pending.extend(is_new.then_some(command));
        is_new
    }

    /// Tells the primary of a command for which this backup waits, and would otherwise blame it.
    pub(super) fn forward(&self, command: Command, ctx: &mut Context<Self>) {
        if !self.disk.changing && !self.leads() {
            ctx.report(rule::FORWARD, (command, self.primary()));
            ctx.send(self.primary(), Message::Request { command });
        }
    }

    pub(super) fn on_vote(&mut self, from: NodeId, vote: Vote, ctx: &mut Context<Self>) {
        let Vote { number, view, command, .. } = vote;
        if view >= self.disk.view {
            self.reached[from.index()] = self.reached[from.index()].max(Some(number));
        }
        if number <= self.executed() || view < self.disk.view {
            return ctx.report(rule::OLD_VOTE, (number, view));
        }
        ctx.report(rule::COUNT, (from, command, number, view));
        self.count(vote, from);
    }

    pub(super) fn count(&mut self, vote: Vote, voter: NodeId) {
        self.votes.entry(vote).or_default().insert(voter);
    }

    /// Returns the replicas that are known to have voted for `command` at `number` in this view.
    pub fn voters(&self, number: u64, phase: Phase, command: Command) -> NodeSet {
        self.votes.get(&Vote { number, view: self.disk.view, phase, command }).copied().unwrap_or_default()
    }

    /// Returns whether it is prepared for `number` in this view.
    pub(super) fn is_prepared(&self, number: u64) -> bool {
        self.disk.prepared.get(&number).is_some_and(|(view, _)| *view == self.disk.view)
    }

    /// Returns its votes of this view on the numbers that it has not executed.
    pub(super) fn own_votes(&self) -> Vec<Vote> {
        let votes = |(&number, &command): (&u64, &Command)| {
            let phases = [Phase::Prepare].into_iter().chain(self.is_prepared(number).then_some(Phase::Commit));
            phases.map(move |phase| Vote { number, view: self.disk.view, phase, command })
        };
        self.disk.accepted.iter().flat_map(votes).collect()
    }

    /// Returns the message with one of its votes.
    pub(super) fn message(&self, Vote { number, view, phase, command }: Vote) -> Message {
        match phase {
            Phase::Prepare if self.leads() => Message::PrePrepare { view, number, command },
            Phase::Prepare => Message::Prepare { view, number, command },
            Phase::Commit => Message::Commit { view, number, command },
        }
    }

    pub(super) fn vote(&mut self, number: u64, phase: Phase, command: Command, ctx: &mut Context<Self>) {
        let vote = Vote { number, view: self.disk.view, phase, command };
        self.count(vote, self.me);
        ctx.send_each(self.others(), &self.message(vote));
    }

    /// Takes the steps of the normal case that are due.
    pub(super) fn order(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if self.leads() {
            self.give_numbers(ctx)
        } else {
            self.accept(ctx)
        }
        self.prepare(config, ctx);
        let was_full = self.leads() && self.disk.accepted.len() >= WINDOW;
        while let Some(command) = self.committed(config, ctx) {
            self.execute(LogEntry { epoch: self.disk.view, command }, ctx);
        }
        if was_full && self.disk.accepted.len() < WINDOW {
            self.order(config, ctx);
        }
    }

    fn give_numbers(&mut self, ctx: &mut Context<Self>) {
        while self.disk.accepted.len() < WINDOW
            && let Some(&command) = self.pending.iter().find(|&next| self.disk.accepted.values().all(|own| own != next))
        {
            let number = self.disk.accepted.last_key_value().map_or(self.executed(), |(last, _)| *last) + 1;
            ctx.report(rule::PRE_PREPARE, (command, number, self.disk.view));
            self.write(Write::Accept(number, command), ctx);
            self.vote(number, Phase::Prepare, command, ctx);
        }
    }

    /// Accepts the first command that the primary has given each number.
    fn accept(&mut self, ctx: &mut Context<Self>) {
        let is_open = |(vote, voters): &(&Vote, &NodeSet)| {
            (vote.view, vote.phase) == (self.disk.view, Phase::Prepare)
                && voters.contains(self.primary())
                && !self.disk.accepted.contains_key(&vote.number)
        };
        let mut proposed: Vec<Vote> = self.votes.iter().filter(is_open).map(|(vote, _)| *vote).collect();
        proposed.dedup_by_key(|vote| vote.number);
        for Vote { number, view, command, .. } in proposed {
            ctx.report(rule::ACCEPT, (command, number, view));
            self.write(Write::Accept(number, command), ctx);
            self.vote(number, Phase::Prepare, command, ctx);
        }
    }

    fn prepare(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let is_due = |(number, command): &(&u64, &Command)| {
            !self.is_prepared(**number) && self.voters(**number, Phase::Prepare, **command).len() >= config.quorum
        };
        let due: Vec<(u64, Command)> =
            self.disk.accepted.iter().filter(is_due).map(|(number, command)| (*number, *command)).collect();
        for (number, command) in due {
            let voters = self.voters(number, Phase::Prepare, command);
            let prepared = match config.broken {
                _ if voters.len() >= liars::quorum(config.nodes) => rule::PREPARED,
                Some(Broken::QuorumOfTwoF) => rule::PREPARED_BY_TWO_F,
                Some(Broken::MajorityQuorum) => rule::PREPARED_BY_MAJORITY,
                _ => rule::PREPARED,
            };
            ctx.report(prepared, (command, number, voters));
            self.write(Write::Prepare(number, command), ctx);
            if config.has_commit_round() {
                self.vote(number, Phase::Commit, command, ctx);
            }
        }
    }

    /// Returns the command of the next number, if that is committed.
    fn committed(&self, config: &Config, ctx: &mut Context<Self>) -> Option<Command> {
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

    fn execute(&mut self, entry: LogEntry, ctx: &mut Context<Self>) {
        let number = self.executed() + 1;
        ctx.report(rule::EXECUTE, (entry.command, number));
        self.write(Write::Execute(entry), ctx);
        ctx.deliver(number, entry.command);
        self.clients.insert(&entry.command);
        let is_done = |command: &Command| command.client == entry.command.client && self.clients.has(command);
        self.pending.retain(|command| !(is_done(command) && self.is_pending.remove(command)));
        self.votes.retain(|vote, _| vote.number > number);
        self.failures = 0;
    }

    /// Executes what it lacks of the `entries` that another replica has executed after the number `after`.
    pub(super) fn catch_up(&mut self, after: u64, entries: &[(u64, Command)], ctx: &mut Context<Self>) {
        let Some(known) = self.executed().checked_sub(after) else { return };
        for &(epoch, command) in entries.iter().skip(known as usize) {
            self.execute(LogEntry { epoch, command }, ctx);
        }
    }
}
