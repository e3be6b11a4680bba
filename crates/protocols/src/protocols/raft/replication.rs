//! Log replication (§5.3) and the commit rule (§5.4.2).

use super::progress::LOSS_TIMEOUT_HEARTBEATS;
use super::{
    Broken, Change, Config, Entries, Entry, Index, Raft, RaftMessage, RaftTimer, Role, Term, Write, pseudocode as rule,
};
use crate::protocol::{Command, Context, Fact, NodeId};

/// The fields of an AppendEntries request, except for leaderId.
pub(super) struct AppendRequest {
    pub term: Term,
    pub prev_log_index: Index,
    pub prev_log_term: Term,
    pub entries: Entries,
    pub leader_commit: Index,
}

/// The hint in a rejected AppendEntries, which lets the leader skip conflicting entries (§5.3).
#[derive(Clone, Copy)]
pub(super) struct ConflictHint {
    /// The term of the follower's entry at prevLogIndex, or 0 if its log is too short.
    pub term: Term,
    /// The follower's first index of that term, or the index after its last entry if its log is too short.
    pub index: Index,
}

impl ConflictHint {
    /// No hint, for a request that is rejected because its term is stale.
    const NONE: ConflictHint = ConflictHint { term: 0, index: 0 };
}

/// The leader's side.
impl Raft {
    /// Appends `command` to the log and sends it to all followers (§5.3).
    pub(super) fn append_as_leader(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        ctx.report(rule::APPEND_COMMAND, (command, self.log.last_index() + 1, self.current_term));
        self.write_as_leader(Entry { term: self.current_term, command }, ctx);
        if command.value.membership().is_some() {
            self.refresh_members(config);
            ctx.report(rule::CHANGE_MEMBERS, self.members);
        }
        for peer in self.peers().iter() {
            self.send_new_entries(config, peer, ctx);
        }
        if self.is_sole_member() {
            self.maybe_commit(config, ctx);
        }
    }

    /// Appends an entry to the log. It is on the disk before any other node receives it.
    pub(super) fn write_as_leader(&mut self, entry: Entry, ctx: &mut Context<Self>) {
        self.log.push(entry);
        let first = self.log.last_index();
        ctx.persist(Write { vote: None, change: Change::Entries { first, entries: Entries::One(entry) } });
        observe_append(first, entry, ctx);
    }

    /// Sends new entries to `peer`, as far as the window allows.
    fn send_new_entries(&mut self, config: &Config, peer: NodeId, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = &mut leadership.peers[peer.index()];
        if progress.probing {
            return;
        }
        while progress.next_index <= self.log.last_index() && progress.in_flight.len() < config.max_in_flight as usize {
            let prev_log_index = progress.next_index - 1;
            let Some(prev_log_term) = self.log.term_at(prev_log_index) else {
                // A snapshot has replaced the entries that the follower needs.
                progress.probe_from(progress.next_index);
                return self.probe(config, peer, ctx);
            };
            let entries = self.log.slice(progress.next_index, config.max_batch);
            progress.next_index += entries.len() as Index;
            progress.in_flight.push_back(progress.next_index - 1);
            let append = RaftMessage::AppendEntries {
                term: self.current_term,
                leader_id: self.me,
                prev_log_index,
                prev_log_term,
                entries,
                leader_commit: self.commit_index,
            };
            ctx.send(peer, append);
        }
    }

    /// Sends `peer` a probe: AppendEntries from nextIndex, or the snapshot if the log no longer contains that index.
    /// nextIndex does not change until the follower answers.
    pub(super) fn probe(&mut self, config: &Config, peer: NodeId, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = &mut leadership.peers[peer.index()];
        let prev_log_index = progress.next_index - 1;
        if let (None, Some(snapshot)) = (self.log.term_at(prev_log_index), self.log.snapshot()) {
            ctx.report(rule::SEND_SNAPSHOT, (peer, progress.next_index, self.log.base()));
            progress.probe_carries(self.log.base());
            let install = RaftMessage::InstallSnapshot {
                term: self.current_term,
                leader_id: self.me,
                last_included_term: self.log.base_term(),
                last_config: self.log.members_to_keep(config.initial, self.log.base()),
                snapshot,
            };
            return ctx.send(peer, install);
        }
        let entries = self.log.slice(progress.next_index, config.max_batch);
        progress.probe_carries(prev_log_index + entries.len() as Index);
        ctx.send(peer, self.append_entries(prev_log_index, entries));
    }

    /// Returns the AppendEntries with the `entries` that follow `prev_log_index`.
    fn append_entries(&self, prev_log_index: Index, entries: Entries) -> RaftMessage {
        RaftMessage::AppendEntries {
            term: self.current_term,
            leader_id: self.me,
            prev_log_index,
            prev_log_term: self.log.term_at(prev_log_index).unwrap_or_default(),
            entries,
            leader_commit: self.commit_index,
        }
    }

    /// Sends heartbeats (§5.2), and retransmits lost entries until every follower has them (§5.3).
    pub(super) fn on_heartbeat_due(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if !matches!(self.role, Role::Leader(_)) {
            return ctx.report(rule::NOT_THE_LEADER, ());
        }
        ctx.report(rule::HEARTBEAT, (self.current_term, self.commit_index));
        ctx.set_timer(RaftTimer::Heartbeat, config.heartbeat, config.heartbeat);
        self.abort_stalled_catch_up(ctx);
        self.start_lease_round(config, ctx);
        for peer in self.peers().iter() {
            let Role::Leader(leadership) = &mut self.role else { return };
            let progress = &mut leadership.peers[peer.index()];
            progress.beat();
            if progress.probing {
                self.probe(config, peer, ctx);
            } else {
                let prev_log_index = progress.match_index.max(self.log.base());
                ctx.send(peer, self.append_entries(prev_log_index, Entries::None));
            }
        }
    }

    /// Handles the term of a response, and records its sender for the quorum check. Returns whether to process the
    /// response, which requires that this node is still the leader of that term.
    #[inline]
    pub(super) fn accept_response(
        &mut self,
        config: &Config,
        from: NodeId,
        term: Term,
        ctx: &mut Context<Self>,
    ) -> bool {
        if term != self.current_term {
            if self.adopt_term(config, term, ctx) {
                self.persist_term(config, ctx);
                return false;
            }
            // The follower may have lost these entries since it answered in an older term.
            if config.broken != Some(Broken::CountOldAnswers) {
                ctx.report(rule::STALE_ANSWER, (term, self.current_term));
                return false;
            }
        }
        let Role::Leader(leadership) = &mut self.role else {
            ctx.report(rule::NOT_THE_LEADER, ());
            return false;
        };
        if term < self.current_term {
            ctx.report(rule::STALE_ANSWER_COUNTED, (term, self.current_term));
        }
        leadership.heard.insert(from);
        true
    }

    /// Records that the follower's log matches up to `index` (Fig. 2).
    pub(super) fn on_match(&mut self, config: &Config, from: NodeId, index: Index, ctx: &mut Context<Self>) {
        let index = index.min(self.log.last_index());
        let Role::Leader(leadership) = &mut self.role else { return };
        let advanced = leadership.peers[from.index()].matched(index);
        ctx.report(if advanced { rule::MATCH } else { rule::KNOWN_MATCH }, (from, index));
        if advanced && index > self.commit_index {
            self.maybe_commit(config, ctx);
        }
        self.advance_change(config, ctx);
        self.send_new_entries(config, from, ctx);
    }

    /// Lowers nextIndex and tries again. The follower's hint lets the leader skip a whole term of conflicting entries (§5.3).
    pub(super) fn on_rejection(
        &mut self,
        config: &Config,
        from: NodeId,
        prev_log_index: Index,
        hint: ConflictHint,
        ctx: &mut Context<Self>,
    ) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = &mut leadership.peers[from.index()];
        if progress.probing && prev_log_index + 1 != progress.next_index {
            return ctx.report(rule::OUTDATED_REFUSAL, (from, prev_log_index));
        }
        if prev_log_index <= progress.match_index {
            // Usually this response was overtaken by later ones. But if the follower keeps rejecting, it has lost its
            // disk, and the leader must start again. Lowering matchIndex is always safe.
            if progress.silent < LOSS_TIMEOUT_HEARTBEATS {
                return ctx.report(rule::OUTDATED_REFUSAL, (from, prev_log_index));
            }
            ctx.report(rule::FOLLOWER_LOST_LOG, from);
            progress.match_index = 0;
        }
        // Resume after the leader's last entry of the conflicting term, or at the hinted index if it has none.
        let next_index = match hint.term {
            0 => hint.index,
            term => self.log.last_of_term(term, prev_log_index).map_or(hint.index, |last| last + 1),
        };
        let min_next = progress.match_index + 1;
        let max_next = prev_log_index.max(min_next);
        progress.probe_from(next_index.clamp(min_next, max_next));
        ctx.report(rule::BACK_UP, (from, prev_log_index, progress.next_index));
        self.probe(config, from, ctx);
    }

    /// Commits the highest entry that a majority stores, if it is of the leader's own term (§5.4.2).
    pub(super) fn maybe_commit(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &self.role else { return };
        let index = leadership.majority_match(self.me, self.log.last_index(), self.members);
        ctx.report(rule::MAJORITY_STORES, (self.majority(), self.members.len(), index, self.commit_index));
        if index <= self.commit_index {
            return;
        }
        let can_commit = leadership.counts(config, index);
        if index < leadership.term_start {
            let outcome = if can_commit { rule::OLDER_ENTRY_COUNTED } else { rule::OLDER_ENTRY };
            ctx.report(outcome, (index, self.log.term_at(index), self.current_term));
        }
        if can_commit {
            if ctx.is_reporting() {
                ctx.report(rule::COMMIT, (index, self.log.term_at(index)));
            }
            self.commit(config, index, ctx);
        }
    }
}

/// The follower's side.
impl Raft {
    pub(super) fn on_append_entries(
        &mut self,
        config: &Config,
        from: NodeId,
        append: AppendRequest,
        ctx: &mut Context<Self>,
    ) {
        if append.term < self.current_term {
            ctx.report(rule::STALE_LEADER, (append.term, self.current_term));
            return self.reject_append(from, append.prev_log_index, ConflictHint::NONE, ctx);
        }
        let term_changed = self.adopt_term(config, append.term, ctx);
        if !self.accept_leader(config, from, ctx) {
            return;
        }
        if let Some(hint) = self.find_conflict(append.prev_log_index, append.prev_log_term, ctx) {
            if term_changed {
                self.persist_term(config, ctx);
            }
            return self.reject_append(from, append.prev_log_index, hint, ctx);
        }
        let match_index = append.prev_log_index + append.entries.len() as Index;
        let response = RaftMessage::AppendEntriesResponse {
            term: self.current_term,
            success: true,
            prev_log_index: append.prev_log_index,
            match_index,
            conflict_term: 0,
            conflict_index: 0,
        };
        let acks_before_write = config.broken == Some(Broken::AcknowledgeBeforeFsync);
        if acks_before_write {
            ctx.send(from, response.clone());
        }
        self.write_as_follower(config, append.prev_log_index, append.entries, term_changed, ctx);
        ctx.report(rule::ANSWER_SUCCESS, match_index);
        if !acks_before_write {
            ctx.send(from, response);
        }
        if term_changed && config.broken == Some(Broken::EntriesBeforeTerm) {
            self.persist_term(config, ctx);
        }
        self.apply_leader_commit(config, append.leader_commit, match_index, ctx);
    }

    /// Advances commitIndex towards `leader_commit`, given that the log matches the leader's up to `match_index`.
    fn apply_leader_commit(
        &mut self,
        config: &Config,
        leader_commit: Index,
        match_index: Index,
        ctx: &mut Context<Self>,
    ) {
        // Entries after the last one in the request may differ from the leader's, so they must not be committed (Fig.
        // 2).
        let limit = if config.broken == Some(Broken::CommitToLogLength) { self.log.last_index() } else { match_index };
        let commit = leader_commit.min(limit);
        if leader_commit > self.commit_index {
            ctx.report(rule::LEARN_COMMIT, (leader_commit, self.commit_index));
            if commit > match_index.max(self.commit_index) {
                ctx.report(rule::COMMIT_UNCHECKED, (commit, match_index));
            } else if leader_commit > match_index {
                ctx.report(rule::CAP_COMMIT, match_index);
            }
        }
        self.commit(config, commit, ctx);
    }

    /// Runs the consistency check of §5.3. Returns a hint for the leader if the log has no entry of `prev_log_term` at
    /// `prev_log_index`.
    fn find_conflict(
        &self,
        prev_log_index: Index,
        prev_log_term: Term,
        ctx: &mut Context<Self>,
    ) -> Option<ConflictHint> {
        if prev_log_index > self.log.last_index() {
            ctx.report(rule::MISSING_PREVIOUS, (prev_log_index, self.log.last_index()));
            return Some(ConflictHint { term: 0, index: self.log.last_index() + 1 });
        }
        match self.log.term_at(prev_log_index) {
            // The entries of the snapshot are committed, so the leader has them too.
            None => None,
            Some(term) if term == prev_log_term => None,
            Some(term) => {
                ctx.report(rule::DIFFERENT_PREVIOUS, (prev_log_index, term, prev_log_term));
                Some(ConflictHint { term, index: self.log.first_of_term_at(prev_log_index) })
            }
        }
    }

    fn reject_append(&self, to: NodeId, prev_log_index: Index, hint: ConflictHint, ctx: &mut Context<Self>) {
        let rejection = RaftMessage::AppendEntriesResponse {
            term: self.current_term,
            success: false,
            prev_log_index,
            match_index: 0,
            conflict_term: hint.term,
            conflict_index: hint.index,
        };
        ctx.send(to, rejection);
    }

    /// Makes the log after `prev` match `entries`. Writes the change, and the term if it is new.
    fn write_as_follower(
        &mut self,
        config: &Config,
        prev: Index,
        entries: Entries,
        term_changed: bool,
        ctx: &mut Context<Self>,
    ) {
        let existing = self.count_existing(prev, &entries);
        let first = prev + 1 + existing as Index;
        let entries = entries.without_first(existing);
        let last = self.log.last_index();
        // This broken variant truncates the log even without a conflict.
        let force_truncate =
            config.broken == Some(Broken::TruncateUnconditionally) && first <= last && first > self.log.base();
        if ctx.is_reporting() {
            self.report_new_entries(config, first, &entries, force_truncate, ctx);
        }
        if entries.is_empty() && !force_truncate {
            if term_changed {
                self.persist_term(config, ctx);
            }
            return;
        }
        self.log.replace_from(first, &entries);
        let old_members = self.members;
        self.refresh_members(config);
        if self.members != old_members {
            ctx.report(rule::CHANGE_MEMBERS, self.members);
        }
        let vote = if term_changed { self.vote_to_write_with_entries(config, ctx) } else { None };
        ctx.persist(Write { vote, change: Change::Entries { first, entries: entries.clone() } });
        if term_changed {
            self.observe_term(ctx);
        }
        if first <= last {
            ctx.observe(Fact::Truncates { from: first.into() });
        }
        for (index, entry) in (first..).zip(entries.iter()) {
            observe_append(index, *entry, ctx);
        }
    }

    /// Returns the new term and vote to write together with entries, or `None` if a broken variant omits them.
    fn vote_to_write_with_entries(&self, config: &Config, ctx: &mut Context<Self>) -> Option<(Term, Option<NodeId>)> {
        if config.broken == Some(Broken::EntriesBeforeTerm) {
            ctx.report(rule::WRITE_TERM_LATE, self.current_term);
            return None;
        }
        let vote = self.vote_to_write(config, ctx)?;
        ctx.report(rule::WRITE_TERM_WITH_ENTRIES, self.current_term);
        Some(vote)
    }

    /// Reports the pseudocode rules for writing `entries` from index `first` on. `force_truncate` says whether the log
    /// is truncated there even without a conflict.
    fn report_new_entries(
        &self,
        config: &Config,
        first: Index,
        entries: &[Entry],
        force_truncate: bool,
        ctx: &mut Context<Self>,
    ) {
        let last = self.log.last_index();
        let end = first - 1 + entries.len() as Index;
        let Some(new) = entries.first() else {
            if force_truncate {
                ctx.report(rule::TRUNCATE_ANYWAY, first);
            } else if end < last {
                ctx.report(rule::KEEP_ENTRIES, (end, last));
            }
            return ctx.report(rule::NOTHING_NEW, end);
        };
        if first <= last {
            ctx.report(rule::TRUNCATE, (first, self.log.term_at(first), new.term));
        }
        ctx.report(rule::APPEND_ENTRIES, (last, end));
        let acks_before_write = config.broken == Some(Broken::AcknowledgeBeforeFsync);
        ctx.report(if acks_before_write { rule::ANSWER_EARLY } else { rule::WRITE_ENTRIES }, end);
    }

    /// Returns how many of `entries` the log already has after `prev`. Only the rest is written, so an old AppendEntries that
    /// comes late removes nothing (Fig. 2).
    fn count_existing(&self, prev: Index, entries: &[Entry]) -> usize {
        if prev == self.log.last_index() {
            return 0;
        }
        let in_snapshot = entries.len().min(self.log.base().saturating_sub(prev) as usize);
        let is_in_log =
            |&(index, entry): &(Index, &Entry)| self.log.get(index).is_some_and(|own| own.term == entry.term);
        let after_snapshot = (prev + 1 + in_snapshot as Index..).zip(&entries[in_snapshot..]);
        in_snapshot + after_snapshot.take_while(is_in_log).count()
    }

    /// Reports the entry at `index` to the property checks.
    pub(super) fn observe_entry(&self, index: Index, ctx: &mut Context<Self>) {
        if let Some(entry) = self.log.get(index) {
            observe_append(index, *entry, ctx);
        }
    }
}

#[inline]
fn observe_append(index: Index, entry: Entry, ctx: &mut Context<Raft>) {
    ctx.observe(Fact::Appends { position: index.into(), epoch: entry.term.into(), command: entry.command });
}
