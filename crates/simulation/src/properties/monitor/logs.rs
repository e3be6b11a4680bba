//! Checks the properties of leaders and logs during a run, and describes their violations.
//!
//! These are the properties in Raft's Figure 3, their equivalents in Viewstamped Replication, and Zab's primary order.
//! An *epoch* is a term or view, and a *position* is a log index. Two entries are *rivals* if they have the same
//! position and epoch, but differ in their command or in an earlier entry.
//!
//! Each rule's module only detects a violation. This file keeps the history up to date, calls the rules, and builds the
//! messages with `say!`, a `format!` whose arguments ([`Part`]s) are rendered later.

use super::findings::Findings;
use crate::properties::history::{Entry, Log, LogHistory, PrimaryHistory};
use crate::properties::name::{Name, NameSet};
use crate::properties::rules::{
    election_safety, global_primary_order, leader_append_only, leader_completeness, local_primary_order, log_matching,
    prefix_consistency, primary_integrity,
};
use crate::properties::run_history::log_tree::TreeLog;
use crate::properties::run_history::logs::Logs;
use crate::properties::run_history::snapshot::HistorySnapshot;
use crate::properties::sentence::{Part, Sentence, say};
use consensus_protocols::protocol::{Command, Fact, NodeId, ProtocolInfo};

/// Zab's primary order properties.
const PRIMARY_ORDER: NameSet =
    NameSet::of(&[Name::LocalPrimaryOrder, Name::GlobalPrimaryOrder, Name::PrimaryIntegrity]);

/// The other properties that this monitor checks.
const LEADERS_AND_LOGS: NameSet = NameSet::of(&[
    Name::ElectionSafety,
    Name::OnePrimaryPerView,
    Name::Leadership,
    Name::LeaderAppendOnly,
    Name::LogMatching,
    Name::LeaderCompleteness,
    Name::AcknowledgedWriteNotLost,
    Name::PrefixConsistency,
]);

/// The monitor of a protocol with leaders and logs.
#[derive(Clone, Debug)]
pub(crate) struct LogMonitor {
    history: Logs,
    /// The protocol's words: "term", "index".
    epoch_word: &'static str,
    position_word: &'static str,
}

impl LogMonitor {
    /// Creates the monitor of `nodes` nodes; `None` if the protocol promises none of these properties.
    pub(super) fn new(info: &ProtocolInfo, nodes: usize) -> Option<Self> {
        let promised = NameSet::promised(info);
        let is_watched = promised.any(PRIMARY_ORDER) || promised.any(LEADERS_AND_LOGS);
        if !is_watched {
            return None;
        }
        Some(LogMonitor { history: Logs::new(nodes), epoch_word: info.epoch_word(), position_word: info.position_word })
    }

    /// Adds leaders, the committed log and primaries to `snapshot`.
    pub(crate) fn add_to(&self, snapshot: &mut HistorySnapshot) {
        let leaders = self.history.leaders();
        snapshot.leaders = leaders.map(|(epoch, node, log)| (epoch, node, log.map(TreeLog::entries))).collect();
        snapshot.committed = self.history.committed_with_epochs();
        snapshot.primaries = self.history.primaries.variables(&self.history.tree);
    }

    fn epoch(&self, epoch: u64) -> Part {
        Part::Epoch(self.epoch_word, epoch)
    }

    fn position(&self, position: u64) -> Part {
        Part::Number(self.position_word, position)
    }

    /// Records and checks a change that `node` reports in its log, epoch or role.
    #[inline]
    pub(crate) fn on_fact(&mut self, findings: &mut Findings, node: NodeId, fact: Fact) {
        match fact {
            Fact::Appends { position, epoch, command } => {
                self.on_write(findings, node, position, (epoch, command));
            }
            Fact::Commits { position } => self.on_commit(findings, node, position),
            Fact::Truncates { from } => self.on_truncate(findings, node, from),
            Fact::Compacts { position } => self.history.compact(node, position),
            Fact::Epoch { epoch } => self.history.enter(node, epoch),
            Fact::Leads { epoch } => self.on_elected(findings, node, epoch),
            Fact::StepsDown => self.history.step_down(node),
            _ => {}
        }
    }

    /// Records a crash, which ends the node's leadership.
    pub(crate) fn on_crash(&mut self, node: NodeId) {
        self.history.step_down(node);
    }

    /// Records that `node` has restarted.
    pub(crate) fn on_restart(&mut self, node: NodeId, disk_lost: bool) {
        self.history.restart(node, disk_lost);
    }

    #[inline]
    fn on_write(&mut self, findings: &mut Findings, node: NodeId, position: u64, entry: Entry) {
        let log = self.history.node(node);
        let leader_epoch = log.leader_epoch;
        let overwrites = position <= log.last;
        if overwrites && leader_append_only::is_violated(leader_epoch) {
            self.check_overwrite(findings, node, position, entry);
        }
        let (epoch, command) = entry;
        let has_rivals = self.history.write(node, position, epoch, command);
        if has_rivals && findings.is_checking(Name::LogMatching) {
            self.check_log_matching(findings, node, position);
        }
        if leader_epoch == Some(epoch) && findings.is_checking_any(PRIMARY_ORDER) {
            self.on_broadcast(findings, node);
        }
    }

    /// Reports a violation of Leader Append-Only if a leader replaces an entry with a different one.
    fn check_overwrite(&self, findings: &mut Findings, node: NodeId, position: u64, entry: Entry) {
        let log = self.history.node(node);
        if position <= log.snapshot_position {
            return;
        }
        let Some(epoch) = log.leader_epoch else { return };
        let Some(old_entry) = self.history.log(node).and_then(|log| log.entry(position)) else { return };
        if old_entry == entry {
            return;
        }
        let (_, old) = old_entry;
        let (_, new) = entry;
        let why = say!(
            "{}, leader of {}, replaced {} at {} by {}",
            node,
            self.epoch(epoch),
            old,
            self.position(position),
            new
        );
        findings.report(Name::LeaderAppendOnly, why);
    }

    fn on_truncate(&mut self, findings: &mut Findings, node: NodeId, from: u64) {
        let leader_epoch = self.history.node(node).leader_epoch;
        let Some(from) = self.history.truncate(node, from) else { return };
        if leader_append_only::is_violated(leader_epoch) {
            let epoch = self.epoch(leader_epoch.unwrap_or(0));
            let from = self.position(from);
            let why = say!("{}, leader of {}, deleted its log from {} on", node, epoch, from);
            findings.report(Name::LeaderAppendOnly, why);
        }
    }

    /// Checks Log Matching for the entries of `node` from position `first` onwards. Only an entry with rivals can
    /// violate it, and only when the entry is written.
    fn check_log_matching(&self, findings: &mut Findings, node: NodeId, first: u64) {
        let Some(log) = self.history.log(node) else { return };
        for position in first..=log.last() {
            let prefix = log.up_to(position);
            for rival in self.history.tree.rivals(prefix.id) {
                let Some(other_node) = self.history.holder(rival) else { continue };
                let other_log = self.history.tree.log(rival);
                if let Some(fork) = log_matching::violation(prefix, other_log, position) {
                    let why = self.describe_log_mismatch(node, prefix, other_node, other_log, fork);
                    return findings.report(Name::LogMatching, why);
                }
            }
        }
    }

    /// Describes two logs whose last entries are rivals. `fork` is the first position at which the logs differ.
    fn describe_log_mismatch(
        &self,
        node: NodeId,
        log: TreeLog<'_>,
        other_node: NodeId,
        other_log: TreeLog<'_>,
        fork: u64,
    ) -> Sentence {
        let (last_epoch, ours) = entry_or_noop(log, log.last());
        let (_, theirs) = entry_or_noop(other_log, log.last());
        let position = self.position(log.last());
        let epoch = self.epoch(last_epoch);
        if ours != theirs {
            return say!("{} has {} at {} of {} where {} has {}", node, ours, position, epoch, other_node, theirs);
        }

        let (our_epoch, our_command) = entry_or_noop(log, fork);
        let (their_epoch, their_command) = entry_or_noop(other_log, fork);
        let fork_label = self.position(fork);
        let difference = if our_command == their_command {
            say!("their entries at {} are of {} and of {}", fork_label, self.epoch(our_epoch), self.epoch(their_epoch))
        } else {
            say!("differ at {}: {} and {}", fork_label, our_command, their_command)
        };
        say!("{} and {} have the same entry at {} of {}, but ", node, other_node, position, epoch).then(&difference)
    }

    fn on_elected(&mut self, findings: &mut Findings, node: NodeId, epoch: u64) {
        if let Some(other) = election_safety::violation(&self.history, node, epoch) {
            let why = say!("{} leads {}, which {} had led before", node, self.epoch(epoch), other);
            findings.report_all(election_safety::NAMES, &why);
        }
        self.history.lead(node, epoch);
        let Some(log) = self.history.log(node) else { return };
        if let Some(position) = leader_completeness::violation_by_election(&self.history, epoch, log)
            && let Some((_, command)) = self.history.committed(position).entry(position)
        {
            let committed_in = self.epoch(self.history.committed_in(position));
            let commit = say!(", which was committed at {} in {}", self.position(position), committed_in);
            let why = say!("{} leads {}, but its log lacks {}", node, self.epoch(epoch), command).then(&commit);
            findings.report_all(leader_completeness::NAMES, &why);
        }
    }

    #[inline]
    fn on_commit(&mut self, findings: &mut Findings, node: NodeId, position: u64) {
        if findings.is_checking_any(PRIMARY_ORDER) {
            self.deliver_up_to(findings, node, position);
        }
        if findings.is_checking(Name::PrefixConsistency) {
            self.check_prefix_consistency(findings, node, position);
        }
        if let Some(newest) = self.history.commit(node, position)
            && findings.is_checking_any(NameSet::of(leader_completeness::NAMES))
        {
            self.check_leader_completeness(findings, node, self.history.tree.log(newest));
        }
    }

    fn check_prefix_consistency(&self, findings: &mut Findings, node: NodeId, position: u64) {
        let Some(log) = self.history.log(node).map(|log| log.up_to(position)) else { return };
        let Some(fork) = prefix_consistency::violation(&self.history, log) else { return };
        if let Some((_, ours)) = log.entry(fork)
            && let Some((_, theirs)) = self.history.committed(fork).entry(fork)
        {
            let fork = self.position(fork);
            let why = say!("{} committed {} at {}, where {} had been committed", node, ours, fork, theirs);
            findings.report(Name::PrefixConsistency, why);
        }
    }

    /// Checks that the leaders of later epochs have `log`, which `node` is the first to commit.
    fn check_leader_completeness(&self, findings: &mut Findings, node: NodeId, log: TreeLog<'_>) {
        let epoch = self.history.node(node).epoch;
        if let Some((later, leader)) = leader_completeness::violation_by_commit(&self.history, epoch, log)
            && let Some((_, command)) = log.entry(log.last())
        {
            let position = self.position(log.last());
            let election = say!(", but {} was elected in {} without it", leader, self.epoch(later));
            let why = say!("{} committed {} at {} in {}", node, command, position, self.epoch(epoch)).then(&election);
            findings.report_all(leader_completeness::NAMES, &why);
        }
    }

    /// Records that the primary `node` has appended a transaction of its own epoch, and checks Primary integrity if it
    /// is the epoch's first.
    fn on_broadcast(&mut self, findings: &mut Findings, node: NodeId) {
        let Some(log) = self.history.log(node) else { return };
        let Some(entry @ (epoch, command)) = log.entry(log.last()) else { return };
        let id = log.id;
        let number_in_epoch = self.history.primaries.broadcast(entry);
        if number_in_epoch > 1 {
            return;
        }
        let delivered = self.history.tree.log(id).up_to(self.history.primaries.progress(node).position);
        if let Some((earlier, missing)) = primary_integrity::violation_by_broadcast(&self.history, epoch, delivered) {
            let (epoch, earlier) = (self.epoch(epoch), self.epoch(earlier));
            let why =
                say!("{} broadcast {} in {} without having delivered {} of {}", node, command, epoch, missing, earlier);
            findings.report(Name::PrimaryIntegrity, why);
        }
        let delivered = delivered.id;
        self.history.primaries.first_broadcasts.insert(epoch, (node, delivered));
    }

    /// Checks and records the transactions that `node` newly delivers by committing its log up to `position`.
    fn deliver_up_to(&mut self, findings: &mut Findings, node: NodeId, position: u64) {
        let log = self.history.node(node);
        let last_delivered = self.history.primaries.progress(node).position.max(log.snapshot_position);
        let position = position.min(log.last);
        if position <= last_delivered {
            return;
        }
        let Some(last) = log.id else { return };
        let last_committed = self.history.tree.ancestor_at(last, position);
        for id in self.history.tree.entries_after(last_committed, last_delivered) {
            self.check_primary_order(findings, node, self.history.tree.log(id));
            let entry = self.history.tree.entry(id);
            self.history.primaries.deliver(node, entry.epoch, entry.position.into());
        }
    }

    /// Checks the primary order properties when `node` delivers the last transaction of `log`.
    fn check_primary_order(&self, findings: &mut Findings, node: NodeId, log: TreeLog<'_>) {
        let Some(entry @ (epoch, command)) = log.entry(log.last()) else { return };
        let epoch_label = self.epoch(epoch);
        if let Some(later) = global_primary_order::violation(&self.history, node, entry) {
            let (_, before) = entry_or_noop(log, log.last() - 1);
            let why =
                say!("{} delivered {} of {} after {} of {}", node, command, epoch_label, before, self.epoch(later));
            findings.report(Name::GlobalPrimaryOrder, why);
        }
        if let Some(other) = local_primary_order::violation(&self.history, node, entry) {
            let number = self.history.delivered_of_epoch(node, epoch) + 1;
            let why = say!("{} delivered {} as number {} of {}", node, command, number, epoch_label)
                .then(&say!(", where its primary had broadcast {}", other));
            findings.report(Name::LocalPrimaryOrder, why);
        }
        if let Some(later) = primary_integrity::violation_by_delivery(&self.history, log)
            && let Some((primary, _)) = self.history.primaries.first_broadcasts.get(&later)
        {
            let broadcast = say!(", which {} had not delivered when it broadcast in {}", *primary, self.epoch(later));
            let why = say!("{} delivered {} of {}", node, command, epoch_label).then(&broadcast);
            findings.report(Name::PrimaryIntegrity, why);
        }
    }
}

/// Returns the entry at `position`, or a no-op of epoch 0 if there is none.
fn entry_or_noop(log: TreeLog<'_>, position: u64) -> Entry {
    log.entry(position).unwrap_or((0, Command::NOOP))
}
