//! Leaders, logs and primaries: the properties of Raft's Figure 3 and of Zab, and those of Viewstamped Replication that
//! say the same.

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
use crate::properties::sentence::{Part, say};
use consensus_protocols::protocol::{Command, Fact, NodeId, ProtocolInfo};

/// The properties of primaries.
const PRIMARY_ORDER: NameSet =
    NameSet::of(&[Name::LocalPrimaryOrder, Name::GlobalPrimaryOrder, Name::PrimaryIntegrity]);

/// The other properties that this monitor judges.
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
pub struct LogMonitor {
    history: Logs,
    /// The protocol's words: "term", "index".
    epoch_word: &'static str,
    position_word: &'static str,
}

impl LogMonitor {
    /// Creates the monitor of `nodes` nodes; `None` if the protocol promises none of these properties.
    pub fn new(info: &ProtocolInfo, nodes: usize) -> Option<Self> {
        let promised = NameSet::promised(info);
        let is_watched = promised.any(PRIMARY_ORDER) || promised.any(LEADERS_AND_LOGS);
        let (epoch_word, position_word) = (info.epoch_word(), info.position_word);
        is_watched.then(|| LogMonitor { history: Logs::new(nodes), epoch_word, position_word })
    }

    /// Adds leaders, the committed log and primaries to `snapshot`.
    pub fn add_to(&self, snapshot: &mut HistorySnapshot) {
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

    /// `node` states a fact.
    #[inline]
    pub fn fact(&mut self, findings: &mut Findings, node: NodeId, fact: Fact) {
        match fact {
            Fact::Appends { position, epoch, command } => {
                self.writes(findings, node, position, (epoch, command));
            }
            Fact::Commits { position } => self.commits(findings, node, position),
            Fact::Truncates { from } => self.truncates(findings, node, from),
            Fact::Compacts { position } => self.history.compact(node, position),
            Fact::Epoch { epoch } => self.history.enter(node, epoch),
            Fact::Leads { epoch } => self.leads(findings, node, epoch),
            Fact::StepsDown => self.history.step_down(node),
            _ => {}
        }
    }

    /// `node` crashes.
    pub fn crashed(&mut self, node: NodeId) {
        self.history.step_down(node);
    }

    /// `node` starts again.
    pub fn restarted(&mut self, node: NodeId, disk_lost: bool) {
        self.history.restart(node, disk_lost);
    }

    #[inline]
    fn writes(&mut self, findings: &mut Findings, node: NodeId, position: u64, entry: Entry) {
        let log = self.history.node(node);
        let (leads, overwrites) = (log.leads, position <= log.last);
        if overwrites && leader_append_only::is_violated(leads) {
            self.overwrites(findings, node, position, entry);
        }
        let (epoch, command) = entry;
        let has_rivals = self.history.write(node, position, epoch, command);
        if has_rivals && findings.is_open(Name::LogMatching) {
            self.log_matching(findings, node, position);
        }
        if leads == Some(epoch) && findings.any_open(PRIMARY_ORDER) {
            self.broadcasts(findings, node);
        }
    }

    /// A leader writes `entry` where its log has one.
    fn overwrites(&self, findings: &mut Findings, node: NodeId, position: u64, entry: Entry) {
        let log = self.history.node(node);
        let old = if position > log.base { self.history.log(node).and_then(|log| log.entry(position)) } else { None };
        if let (Some((_, old)), Some(epoch), (_, new)) = (old.filter(|old| *old != entry), log.leads, entry) {
            let (epoch, position) = (self.epoch(epoch), self.position(position));
            let why = say!("{}, leader of {}, replaced {} at {} by {}", node, epoch, old, position, new);
            findings.report(Name::LeaderAppendOnly, why);
        }
    }

    fn truncates(&mut self, findings: &mut Findings, node: NodeId, from: u64) {
        let leads = self.history.node(node).leads;
        let Some(from) = self.history.truncate(node, from) else { return };
        if leader_append_only::is_violated(leads) {
            let (epoch, from) = (self.epoch(leads.unwrap_or(0)), self.position(from));
            let why = say!("{}, leader of {}, deleted its log from {} on", node, epoch, from);
            findings.report(Name::LeaderAppendOnly, why);
        }
    }

    /// Judges the entries of `node` from `first` on. Only an entry that has rivals can break the rule, and only when it
    /// is written.
    fn log_matching(&self, findings: &mut Findings, node: NodeId, first: u64) {
        let Some(log) = self.history.log(node) else { return };
        for position in first..=log.last() {
            let log = log.up_to(position);
            let rivals = self.history.tree.rivals(log.id);
            let mut held = rivals.filter_map(|id| Some((self.history.holder(id)?, self.history.tree.log(id))));
            let violation = |(holder, other)| Some((holder, other, log_matching::violation(log, other, position)?));
            let Some((holder, other, fork)) = held.find_map(violation) else { continue };
            let command =
                |log: TreeLog<'_>, position| log.entry(position).map_or(Command::NOOP, |(_, command)| command);
            let (ours, theirs) = (command(log, position), command(other, position));
            let epoch = self.epoch(log.entry(position).map_or(0, |(epoch, _)| epoch));
            let place = self.position(position);
            let epoch_at_fork = |log: TreeLog<'_>| self.epoch(log.entry(fork).map_or(0, |(epoch, _)| epoch));
            let same = say!("{} and {} have the same entry at {} of {}, but ", node, holder, place, epoch);
            let why = if ours == theirs && command(log, fork) == command(other, fork) {
                let (fork, ours, theirs) = (self.position(fork), epoch_at_fork(log), epoch_at_fork(other));
                same.then(&say!("their entries at {} are of {} and of {}", fork, ours, theirs))
            } else if ours == theirs {
                let (fork, ours, theirs) = (self.position(fork), command(log, fork), command(other, fork));
                same.then(&say!("differ at {}: {} and {}", fork, ours, theirs))
            } else {
                say!("{} has {} at {} of {} where {} has {}", node, ours, place, epoch, holder, theirs)
            };
            return findings.report(Name::LogMatching, why);
        }
    }

    fn leads(&mut self, findings: &mut Findings, node: NodeId, epoch: u64) {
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
            let (epoch, position) = (self.epoch(epoch), self.position(position));
            let why = say!("{} leads {}, but its log lacks {}", node, epoch, command).then(&say!(
                ", which was committed at {} in {}",
                position,
                committed_in
            ));
            findings.report_all(leader_completeness::NAMES, &why);
        }
    }

    #[inline]
    fn commits(&mut self, findings: &mut Findings, node: NodeId, position: u64) {
        if findings.any_open(PRIMARY_ORDER) {
            self.delivers(findings, node, position);
        }
        if findings.is_open(Name::PrefixConsistency) {
            self.prefix_consistency(findings, node, position);
        }
        if let Some(newest) = self.history.commit(node, position)
            && findings.any_open(NameSet::of(leader_completeness::NAMES))
        {
            self.completeness(findings, node, self.history.tree.log(newest));
        }
    }

    fn prefix_consistency(&self, findings: &mut Findings, node: NodeId, position: u64) {
        let Some(log) = self.history.log(node).map(|log| log.up_to(position)) else { return };
        let Some(fork) = prefix_consistency::violation(&self.history, log) else { return };
        if let Some(((_, ours), (_, theirs))) = log.entry(fork).zip(self.history.committed(fork).entry(fork)) {
            let fork = self.position(fork);
            let why = say!("{} committed {} at {}, where {} had been committed", node, ours, fork, theirs);
            findings.report(Name::PrefixConsistency, why);
        }
    }

    /// `node` is the first to know that `log` is committed.
    fn completeness(&self, findings: &mut Findings, node: NodeId, log: TreeLog<'_>) {
        let epoch = self.history.node(node).epoch;
        if let Some((later, leader)) = leader_completeness::violation_by_commit(&self.history, epoch, log)
            && let Some((_, command)) = log.entry(log.last())
        {
            let (position, epoch, later) = (self.position(log.last()), self.epoch(epoch), self.epoch(later));
            let why = say!("{} committed {} at {} in {}", node, command, position, epoch).then(&say!(
                ", but {} was elected in {} without it",
                leader,
                later
            ));
            findings.report_all(leader_completeness::NAMES, &why);
        }
    }

    /// `node`, a primary, has appended a transaction of its own epoch.
    fn broadcasts(&mut self, findings: &mut Findings, node: NodeId) {
        let Some(log) = self.history.log(node) else { return };
        let Some(entry @ (epoch, command)) = log.entry(log.last()) else { return };
        let id = log.id;
        if self.history.primaries.broadcast(entry) > 1 {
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

    /// `node` commits its log up to `position`: it delivers the transactions that it has not delivered yet.
    fn delivers(&mut self, findings: &mut Findings, node: NodeId, position: u64) {
        let log = self.history.node(node);
        let known = self.history.primaries.progress(node).position.max(log.base);
        let position = position.min(log.last);
        let Some(last) = (if position > known { log.id } else { None }) else { return };
        for id in self.history.tree.after(self.history.tree.at(last, position), known) {
            self.primary_order(findings, node, self.history.tree.log(id));
            let entry = self.history.tree.entry(id);
            self.history.primaries.deliver(node, entry.epoch, entry.position.into());
        }
    }

    /// `node` delivers the last transaction of `log`.
    fn primary_order(&self, findings: &mut Findings, node: NodeId, log: TreeLog<'_>) {
        let Some(entry @ (epoch, command)) = log.entry(log.last()) else { return };
        let this = self.epoch(epoch);
        if let Some(later) = global_primary_order::violation(&self.history, node, entry) {
            let before = log.entry(log.last() - 1).map_or(Command::NOOP, |(_, command)| command);
            let why = say!("{} delivered {} of {} after {} of {}", node, command, this, before, self.epoch(later));
            findings.report(Name::GlobalPrimaryOrder, why);
        }
        if let Some(other) = local_primary_order::violation(&self.history, node, entry) {
            let number = self.history.delivered_of_epoch(node, epoch) + 1;
            let why = say!("{} delivered {} as number {} of {}", node, command, number, this)
                .then(&say!(", where its primary had broadcast {}", other));
            findings.report(Name::LocalPrimaryOrder, why);
        }
        if let Some(later) = primary_integrity::violation_by_delivery(&self.history, log)
            && let Some((primary, _)) = self.history.primaries.first_broadcasts.get(&later)
        {
            let (primary, later) = (*primary, self.epoch(later));
            let why = say!("{} delivered {} of {}", node, command, this).then(&say!(
                ", which {} had not delivered when it broadcast in {}",
                primary,
                later
            ));
            findings.report(Name::PrimaryIntegrity, why);
        }
    }
}
