//! Membership changes, one server at a time (thesis §4.1–§4.2). A change is an entry of the log like any other: a
//! command whose value is "add n3" or "remove n3".

use super::progress::{LOSS_TIMEOUT_HEARTBEATS, Leadership};
use super::{Broken, Config, Index, Raft, Role, pseudocode as rule};
use crate::protocol::{Command, Context, Fact, Membership, NodeId, NodeSet, majority};

/// The number of unanswered heartbeats after which a leader stops trying to add a node. The client will retry.
const CATCH_UP_TIMEOUT_HEARTBEATS: u8 = 10 * LOSS_TIMEOUT_HEARTBEATS;

impl Raft {
    /// Returns whether `nodes` are a majority of the latest configuration in the node's own log (thesis §4.1).
    pub(super) fn is_majority(&self, nodes: NodeSet) -> bool {
        nodes.intersection(self.members).len() >= self.majority()
    }

    pub(super) fn majority(&self) -> usize {
        majority(self.members.len())
    }

    /// Returns whether this node is the only member, and therefore a majority by itself.
    pub(super) fn is_sole_member(&self) -> bool {
        self.members == NodeSet::of(self.me)
    }

    /// Updates the members after a change of the log. A configuration applies as soon as it is in the log, until it is
    /// removed from the log (thesis §4.1).
    pub(super) fn refresh_members(&mut self, config: &Config) {
        self.members = self.log.members(config.initial, self.log.last_index());
    }

    /// Returns whether the node may campaign. A removed node may do so until its removal is committed, because the
    /// cluster may need it to commit the removal (thesis §4.2.2).
    pub(super) fn may_campaign(&self, config: &Config) -> bool {
        self.members.contains(self.me) || self.log.members(config.initial, self.commit_index).contains(self.me)
    }

    /// Handles the membership changes among the entries that have just been committed, from `first` on.
    pub(super) fn on_changes_committed(&mut self, config: &Config, first: Index, ctx: &mut Context<Self>) {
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
            self.become_follower(config, None, ctx);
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
            let must_wait = config.broken != Some(Broken::ChangeBeforeCommit);
            let outcome = if must_wait { rule::CHANGE_TOO_EARLY } else { rule::CHANGE_BEFORE_COMMIT };
            ctx.report(outcome, (term_start, self.commit_index));
            if must_wait {
                if self.log.last_index() < term_start {
                    self.append_as_leader(config, Command::NOOP, ctx);
                }
                return;
            }
        }
        if let Some(Membership::Add(node)) = command.value.membership()
            && !self.members.contains(node)
            && !self.poll_catch_up(config, node, ctx)
        {
            return;
        }
        if let Role::Leader(leadership) = &mut self.role {
            leadership.change = None;
            leadership.newcomer = None;
        }
        self.append_as_leader(config, command, ctx);
    }

    /// Returns whether the new member `node` has all entries that were committed when its catch-up began. The first
    /// call starts the catch-up, during which the node receives entries but does not count towards a majority (thesis
    /// §4.2.1).
    fn poll_catch_up(&mut self, config: &Config, node: NodeId, ctx: &mut Context<Self>) -> bool {
        let Role::Leader(leadership) = &mut self.role else { return false };
        let starts_catch_up = leadership.newcomer.is_none_or(|(newcomer, _)| newcomer != node);
        if starts_catch_up {
            leadership.newcomer = Some((node, self.commit_index));
            leadership.peers[node.index()].silent = 0;
            leadership.peers[node.index()].probe_from(self.log.last_index() + 1);
        }
        let target_index = leadership.newcomer.map_or(self.commit_index, |(_, target_index)| target_index);
        if leadership.peers[node.index()].match_index >= target_index {
            return true;
        }
        ctx.report(rule::NEWCOMER_BEHIND, (node, target_index));
        if starts_catch_up {
            self.probe(config, node, ctx);
        }
        false
    }

    /// Abandons the addition of an unresponsive node, because it would block all other changes.
    pub(super) fn abort_stalled_catch_up(&mut self, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        if let Some((node, _)) = leadership.newcomer
            && leadership.peers[node.index()].silent >= CATCH_UP_TIMEOUT_HEARTBEATS
        {
            ctx.report(rule::NEWCOMER_SILENT, node);
            leadership.change = None;
            leadership.newcomer = None;
        }
    }
}
