//! Log replication (§5.3) and the commit rule (§5.4.2).

use super::progress::PATIENCE;
use super::pseudocode as rule;
use super::{Broken, Change, Config, Entries, Entry, Index, Raft, RaftMessage, RaftTimer, Role, Term, Write};
use crate::protocol::{Command, Context, Fact, NodeId};

/// An AppendEntries request without term and leader.
pub(super) struct Append {
    pub term: Term,
    pub prev_log_index: Index,
    pub prev_log_term: Term,
    pub entries: Entries,
    pub leader_commit: Index,
}

/// The leader's side.
impl Raft {
    /// Appends `command` to the log and sends it to all followers (§5.3).
    pub(super) fn append_as_leader(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        ctx.report(rule::APPEND_COMMAND, (command, self.log.last_index() + 1, self.current_term));
        self.write_as_leader(Entry { term: self.current_term, command }, ctx);
        if command.value.membership().is_some() {
            self.take_configuration(config);
            ctx.report(rule::CHANGE_MEMBERS, self.members);
        }
        for peer in self.peers().iter() {
            self.send_new(config, peer, ctx);
        }
        if self.alone() {
            self.commit_by_counting(config, ctx);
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
    fn send_new(&mut self, config: &Config, peer: NodeId, ctx: &mut Context<Self>) {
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
        let (term, leader_id, leader_commit) = (self.current_term, self.me, self.commit_index);
        let prev_log_term = self.log.term_at(prev_log_index).unwrap_or_default();
        RaftMessage::AppendEntries { term, leader_id, prev_log_index, prev_log_term, entries, leader_commit }
    }

    /// Sends heartbeats (§5.2), and sends lost entries again until every follower has them (§5.3).
    pub(super) fn on_heartbeat_due(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if !matches!(self.role, Role::Leader(_)) {
            return ctx.report(rule::NOT_THE_LEADER, ());
        }
        ctx.report(rule::HEARTBEAT, (self.current_term, self.commit_index));
        ctx.set_timer(RaftTimer::Heartbeat, config.heartbeat, config.heartbeat);
        self.give_up_on_newcomer(ctx);
        self.begin_round(config, ctx);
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

    /// Records the term and the sender of an answer. Returns whether this node still leads the term of the request.
    pub(super) fn answered(&mut self, config: &Config, from: NodeId, term: Term, ctx: &mut Context<Self>) -> bool {
        if term != self.current_term {
            if self.adopt(config, term, ctx) {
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
        let news = leadership.peers[from.index()].matched(index);
        ctx.report(if news { rule::MATCH } else { rule::KNOWN_MATCH }, (from, index));
        if news && index > self.commit_index {
            self.commit_by_counting(config, ctx);
        }
        self.advance_change(config, ctx);
        self.send_new(config, from, ctx);
    }

    /// Lowers nextIndex and tries again. The follower's hint lets the leader skip a whole term of conflicting entries (§5.3).
    pub(super) fn on_refusal(
        &mut self,
        config: &Config,
        from: NodeId,
        prev_log_index: Index,
        (conflict_term, conflict_index): (Term, Index),
        ctx: &mut Context<Self>,
    ) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = &mut leadership.peers[from.index()];
        if progress.probing && prev_log_index + 1 != progress.next_index {
            return ctx.report(rule::OUTDATED_REFUSAL, (from, prev_log_index));
        }
        if prev_log_index <= progress.match_index {
            // Usually this answer was overtaken by later ones. But if the node accepts nothing any more, it has lost
            // its disk, and the leader must start again. Lowering matchIndex is always safe.
            if progress.silent < PATIENCE {
                return ctx.report(rule::OUTDATED_REFUSAL, (from, prev_log_index));
            }
            ctx.report(rule::FOLLOWER_LOST_LOG, from);
            progress.match_index = 0;
        }
        let hint = match conflict_term {
            0 => conflict_index,
            term => self.log.last_of_term(term, prev_log_index).map_or(conflict_index, |last| last + 1),
        };
        let low = progress.match_index + 1;
        progress.probe_from(hint.clamp(low, prev_log_index.max(low)));
        ctx.report(rule::BACK_UP, (from, prev_log_index, progress.next_index));
        self.probe(config, from, ctx);
    }

    /// Commits the highest entry that a majority stores, if it is of the leader's own term (§5.4.2).
    pub(super) fn commit_by_counting(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &self.role else { return };
        let index = leadership.majority_match(self.me, self.log.last_index(), self.members);
        ctx.report(rule::MAJORITY_STORES, (self.majority(), self.members.len(), index, self.commit_index));
        if index <= self.commit_index {
            return;
        }
        let counts = leadership.counts(config, index);
        if index < leadership.term_start {
            let older = if counts { rule::OLDER_ENTRY_COUNTED } else { rule::OLDER_ENTRY };
            ctx.report(older, (index, self.log.term_at(index), self.current_term));
        }
        if counts {
            if ctx.is_reporting() {
                ctx.report(rule::COMMIT, (index, self.log.term_at(index)));
            }
            self.commit(config, index, ctx);
        }
    }
}

/// The follower's side.
impl Raft {
    pub(super) fn on_append_entries(&mut self, config: &Config, from: NodeId, append: Append, ctx: &mut Context<Self>) {
        if append.term < self.current_term {
            ctx.report(rule::STALE_LEADER, (append.term, self.current_term));
            return self.refuse(from, append.prev_log_index, (0, 0), ctx);
        }
        let adopted = self.adopt(config, append.term, ctx);
        if !self.accept_leader(config, from, ctx) {
            return;
        }
        if let Some(hint) = self.conflict(append.prev_log_index, append.prev_log_term, ctx) {
            if adopted {
                self.persist_term(config, ctx);
            }
            return self.refuse(from, append.prev_log_index, hint, ctx);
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
        let early = config.broken == Some(Broken::AcknowledgeBeforeFsync);
        if early {
            ctx.send(from, response.clone());
        }
        self.write_as_follower(config, append.prev_log_index, append.entries, adopted, ctx);
        ctx.report(rule::ANSWER_SUCCESS, match_index);
        if !early {
            ctx.send(from, response);
        }
        if adopted && config.broken == Some(Broken::EntriesBeforeTerm) {
            self.persist_term(config, ctx);
        }
        // The leader may not have this node's entries after the last one of the message (Fig. 2).
        let known = if config.broken == Some(Broken::CommitToLogLength) { self.log.last_index() } else { match_index };
        let commit = append.leader_commit.min(known);
        if append.leader_commit > self.commit_index {
            ctx.report(rule::LEARN_COMMIT, (append.leader_commit, self.commit_index));
            if commit > match_index.max(self.commit_index) {
                ctx.report(rule::COMMIT_UNCHECKED, (commit, match_index));
            } else if append.leader_commit > match_index {
                ctx.report(rule::CAP_COMMIT, match_index);
            }
        }
        self.commit(config, commit, ctx);
    }

    /// Returns a hint for the leader if the log lacks the entry before the new ones (§5.3): the term of the entry that is there
    /// instead and the first index of that term, or just the log's end when there is no entry.
    fn conflict(&self, prev_log_index: Index, prev_log_term: Term, ctx: &mut Context<Self>) -> Option<(Term, Index)> {
        if prev_log_index > self.log.last_index() {
            ctx.report(rule::MISSING_PREVIOUS, (prev_log_index, self.log.last_index()));
            return Some((0, self.log.last_index() + 1));
        }
        match self.log.term_at(prev_log_index) {
            // The entries of the snapshot are committed, so the leader has them too.
            None => None,
            Some(term) if term == prev_log_term => None,
            Some(term) => {
                ctx.report(rule::DIFFERENT_PREVIOUS, (prev_log_index, term, prev_log_term));
                Some((term, self.log.first_of_term_at(prev_log_index)))
            }
        }
    }

    fn refuse(&self, to: NodeId, prev_log_index: Index, (term, index): (Term, Index), ctx: &mut Context<Self>) {
        let refusal = RaftMessage::AppendEntriesResponse {
            term: self.current_term,
            success: false,
            prev_log_index,
            match_index: 0,
            conflict_term: term,
            conflict_index: index,
        };
        ctx.send(to, refusal);
    }

    /// Makes the log after `prev` match `entries`. Writes the change, and the term if it is new.
    fn write_as_follower(
        &mut self,
        config: &Config,
        prev: Index,
        entries: Entries,
        adopted: bool,
        ctx: &mut Context<Self>,
    ) {
        let known = self.already_there(prev, &entries);
        let first = prev + 1 + known as Index;
        let entries = entries.without_first(known);
        let last = self.log.last_index();
        // Only R3 truncates the log although it contains all entries.
        let cuts = config.broken == Some(Broken::TruncateUnconditionally) && first <= last && first > self.log.base();
        if ctx.is_reporting() {
            self.report_new_entries(config, first, &entries, cuts, ctx);
        }
        if entries.is_empty() && !cuts {
            if adopted {
                self.persist_term(config, ctx);
            }
            return;
        }
        self.log.replace_from(first, &entries);
        let members = self.members;
        self.take_configuration(config);
        if self.members != members {
            ctx.report(rule::CHANGE_MEMBERS, self.members);
        }
        // Only R7 writes the term after the entries.
        let late = config.broken == Some(Broken::EntriesBeforeTerm);
        let vote = if adopted && !late { self.vote_to_write(config, ctx) } else { None };
        if vote.is_some() {
            ctx.report(rule::WRITE_TERM_WITH_ENTRIES, self.current_term);
        } else if adopted && late {
            ctx.report(rule::WRITE_TERM_LATE, self.current_term);
        }
        ctx.persist(Write { vote, change: Change::Entries { first, entries: entries.clone() } });
        if adopted {
            self.observe_term(ctx);
        }
        if first <= last {
            ctx.observe(Fact::Truncates { from: first.into() });
        }
        for (index, entry) in (first..).zip(entries.iter()) {
            observe_append(index, *entry, ctx);
        }
    }

    /// Reports what becomes of the log, which is about to get the new `entries` from index `first` on. `cuts` says whether it
    /// loses its entries from there on even without a conflict.
    fn report_new_entries(
        &self,
        config: &Config,
        first: Index,
        entries: &[Entry],
        cuts: bool,
        ctx: &mut Context<Self>,
    ) {
        let (last, end) = (self.log.last_index(), first - 1 + entries.len() as Index);
        let Some(new) = entries.first() else {
            if cuts {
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
        let early = config.broken == Some(Broken::AcknowledgeBeforeFsync);
        ctx.report(if early { rule::ANSWER_EARLY } else { rule::WRITE_ENTRIES }, end);
    }

    /// Returns how many of `entries` the log already has after `prev`. Only the rest is written, so an old AppendEntries that
    /// comes late removes nothing (Fig. 2).
    fn already_there(&self, prev: Index, entries: &[Entry]) -> usize {
        if prev == self.log.last_index() {
            return 0;
        }
        let inside = entries.len().min(self.log.base().saturating_sub(prev) as usize);
        let same = |&(index, entry): &(Index, &Entry)| self.log.get(index).is_some_and(|own| own.term == entry.term);
        let following = (prev + 1 + inside as Index..).zip(&entries[inside..]);
        inside + following.take_while(same).count()
    }

    /// Reports the entry at `index` to the properties.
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
