//! Membership changes, one server at a time (thesis §4.1–§4.2). A change is an entry of the log like any other: a
//! command whose value is "add n3" or "remove n3".

use super::progress::{Leadership, PATIENCE};
use super::pseudocode as rule;
use super::{Broken, Config, Index, Raft, Role};
use crate::protocol::{Command, Context, Fact, Membership, NodeId, NodeSet, majority};

/// The number of unanswered heartbeats after which a leader gives a new member up. The client will ask again.
const GIVEN_UP: u8 = 10 * PATIENCE;

impl Raft {
    /// Returns whether `nodes` are a majority of the latest configuration in the node's own log (thesis §4.1).
    pub(super) fn is_majority(&self, nodes: NodeSet) -> bool {
        nodes.intersection(self.members).len() >= self.majority()
    }

    pub(super) fn majority(&self) -> usize {
        majority(self.members.len())
    }

    /// Returns whether the node alone is a majority.
    pub(super) fn alone(&self) -> bool {
        self.members == NodeSet::of(self.me)
    }

    /// Updates the members after a change of the log. A configuration applies as soon as it is in the log, until it is
    /// removed from the log (thesis §4.1).
    pub(super) fn take_configuration(&mut self, config: &Config) {
        self.members = self.log.members(config.initial, self.log.last_index());
    }

    /// Returns whether the node may stand for election. A removed node may until its removal is committed, because the
    /// cluster may need it for that (thesis §4.2.2).
    pub(super) fn may_stand(&self, config: &Config) -> bool {
        self.members.contains(self.me) || self.log.members(config.initial, self.commit_index).contains(self.me)
    }

    /// Handles the membership changes among the entries that have just been committed, from `first` on.
    pub(super) fn configurations_committed(&mut self, config: &Config, first: Index, ctx: &mut Context<Self>) {
        if self.log.last_change() < first {
            return;
        }
        for index in self.log.changes_within(first, self.commit_index) {
            let members = self.log.members(config.initial, index);
            ctx.observe(Fact::Members { position: index.into(), members });
        }
        // A leader steps down once its own removal is committed (thesis §4.2.2).
        if matches!(self.role, Role::Leader(_))
            && !self.members.contains(self.me)
            && self.log.last_change() <= self.commit_index
        {
            ctx.report(rule::REMOVED_LEADER, self.members);
            self.follow(config, None, ctx);
        }
    }

    /// Handles a request to change the membership. It waits until the change is allowed. Only one request can wait.
    pub(super) fn on_change_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        match leadership.change {
            None => leadership.change = Some(command),
            Some(other) if other != command => {
                ctx.report(rule::ANOTHER_CHANGE_WAITS, other);
                return ctx.redirect(command, None);
            }
            Some(_) => {}
        }
        self.advance_change(config, ctx);
    }

    /// Appends the waiting change if it is allowed now.
    pub(super) fn advance_change(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Role::Leader(Leadership { change: Some(command), term_start, .. }) = self.role else { return };
        // Only one change is under way at a time (thesis §4.1).
        if self.log.last_change() > self.commit_index {
            return ctx.report(rule::CHANGE_PENDING, self.log.last_change());
        }
        // Without a committed entry of its own term first, two leaders' changes can have disjoint majorities (D. Ongaro,
        // raft-dev, 10 July 2015).
        if self.commit_index < term_start {
            let waits = config.broken != Some(Broken::ChangeBeforeCommit);
            let early = if waits { rule::CHANGE_TOO_EARLY } else { rule::CHANGE_BEFORE_COMMIT };
            ctx.report(early, (term_start, self.commit_index));
            if waits {
                if self.log.last_index() < term_start {
                    self.append_as_leader(config, Command::NOOP, ctx);
                }
                return;
            }
        }
        if let Some(Membership::Add(node)) = command.value.membership()
            && !self.members.contains(node)
            && !self.caught_up(config, node, ctx)
        {
            return;
        }
        if let Role::Leader(leadership) = &mut self.role {
            (leadership.change, leadership.newcomer) = (None, None);
        }
        self.append_as_leader(config, command, ctx);
    }

    /// Returns whether the new member `node` has all entries that were committed when the client asked for it. Until then it
    /// receives entries, but does not count for a majority (thesis §4.2.1).
    fn caught_up(&mut self, config: &Config, node: NodeId, ctx: &mut Context<Self>) -> bool {
        let (goal, next) = (self.commit_index, self.log.last_index() + 1);
        let Role::Leader(leadership) = &mut self.role else { return false };
        let begins = leadership.newcomer.is_none_or(|(newcomer, _)| newcomer != node);
        if begins {
            leadership.newcomer = Some((node, goal));
            leadership.peers[node.index()].silent = 0;
            leadership.peers[node.index()].probe_from(next);
        }
        let goal = leadership.newcomer.map_or(goal, |(_, goal)| goal);
        let there = leadership.peers[node.index()].match_index >= goal;
        if !there {
            ctx.report(rule::NEWCOMER_BEHIND, (node, goal));
        }
        if begins && !there {
            self.probe(config, node, ctx);
        }
        there
    }

    /// Gives up a new member that does not answer, because it would block all other changes.
    pub(super) fn give_up_on_newcomer(&mut self, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        if let Some((node, _)) = leadership.newcomer
            && leadership.peers[node.index()].silent >= GIVEN_UP
        {
            ctx.report(rule::NEWCOMER_SILENT, node);
            (leadership.change, leadership.newcomer) = (None, None);
        }
    }
}
