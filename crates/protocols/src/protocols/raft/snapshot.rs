//! Log compaction (§7): each node takes its own snapshots; a leader sends its own to a follower that is too far behind.

use super::{Change, Config, Index, Raft, RaftMessage, Term, Write, pseudocode as rule};
use crate::protocol::{Context, Fact, NodeId, NodeSet, SnapshotRef};

/// A leader's snapshot, with the term and the members at its last index.
pub(super) struct Snapshot {
    pub snapshot: SnapshotRef,
    pub term: Term,
    pub members: Option<NodeSet>,
}

impl Raft {
    /// Replaces the committed entries by a snapshot if there are enough of them (§7). To be called when everything up to
    /// commitIndex has been delivered.
    pub(super) fn compact_if_due(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if config.snapshot_every == 0 || self.commit_index.saturating_sub(self.log.base()) < config.snapshot_every {
            return;
        }
        let Some(term) = self.log.term_at(self.commit_index) else { return };
        let members = self.log.members_to_keep(config.initial, self.commit_index);
        ctx.report(rule::COMPACT, self.commit_index);
        let snapshot = ctx.take_snapshot(self.me, self.commit_index.into());
        self.log.compact(snapshot, term, members);
        ctx.persist(Write { vote: None, change: Change::Compact { snapshot, term, members } });
        ctx.observe(Fact::Compacts { position: snapshot.position });
    }

    pub(super) fn on_install_snapshot(
        &mut self,
        config: &Config,
        from: NodeId,
        term: Term,
        received: Snapshot,
        ctx: &mut Context<Self>,
    ) {
        let last_included_index = received.snapshot.position as Index;
        if term < self.current_term {
            ctx.report(rule::STALE_LEADER, (term, self.current_term));
            let response = RaftMessage::InstallSnapshotResponse { term: self.current_term, last_included_index: 0 };
            ctx.send(from, response);
            return;
        }
        let term_changed = self.adopt_term(config, term, ctx);
        if !self.accept_leader(config, from, ctx) {
            return;
        }
        let is_newer = last_included_index > self.commit_index;
        let outcome = if is_newer { rule::INSTALL_SNAPSHOT } else { rule::OLD_SNAPSHOT };
        ctx.report(outcome, (last_included_index, self.commit_index));
        if is_newer {
            self.install(config, received, term_changed, ctx);
        } else if term_changed {
            self.persist_term(config, ctx);
        }
        // An old snapshot is acknowledged too, because this node's committed entries match the leader's.
        ctx.send(from, RaftMessage::InstallSnapshotResponse { term: self.current_term, last_included_index });
    }

    /// Installs and persists a leader's snapshot. If `term_changed`, the same write includes the new term.
    fn install(&mut self, config: &Config, received: Snapshot, term_changed: bool, ctx: &mut Context<Self>) {
        let Snapshot { snapshot, term, members } = received;
        let (first, last) = (self.log.base() + 1, self.log.last_index());
        let snapshot_index = snapshot.position as Index;
        let keeps_suffix = self.log.term_at(snapshot_index) == Some(term);
        self.log.install(snapshot, term, members);
        self.refresh_members(config);
        self.commit_index = snapshot_index;
        let vote = if term_changed { self.vote_to_write(config, ctx) } else { None };
        ctx.persist(Write { vote, change: Change::Install { snapshot, term, members } });
        if term_changed {
            self.observe_term(ctx);
        }
        if !keeps_suffix && first <= last {
            // A log that conflicts with the snapshot is discarded as a whole (Fig. 13).
            ctx.observe(Fact::Truncates { from: first.into() });
        }
        ctx.observe(Fact::Compacts { position: snapshot.position });
        ctx.install_snapshot(snapshot);
        ctx.observe(Fact::Commits { position: snapshot.position });
        if let Some(members) = members {
            ctx.observe(Fact::Members { position: snapshot.position, members });
        }
    }
}
