//! Safety properties over the facts that nodes report. They share no code with the engine's monitors, so that each
//! checks the other. An oracle reads each fact once, however often `check` is called.

use super::Cluster;
use consensus_protocols::protocol::{Command, Fact, NodeId, NodeSet, Problem, Protocol, majority};
use std::collections::{BTreeMap, BTreeSet};

/// The log of one node, as its facts describe it.
#[derive(Clone, Default)]
struct Log {
    epoch: u64,
    /// By position: the epoch and the command.
    entries: BTreeMap<u64, (u64, Command)>,
    /// A snapshot has replaced the entries up to this position.
    compacted: u64,
}

impl Log {
    fn lacks(&self, position: u64, entry: (u64, Command)) -> bool {
        position > self.compacted && self.entries.get(&position) != Some(&entry)
    }
}

/// Checks leaders and logs against the safety properties in Figure 3 of the Raft paper.
#[derive(Default)]
pub struct LogOracle {
    read: usize,
    logs: BTreeMap<NodeId, Log>,
    /// Each leader with its epoch, and its log when it began to lead.
    leaders: Vec<(NodeId, u64, Log)>,
    /// By position: the entry that was committed first, and the epoch of that commit.
    committed: BTreeMap<u64, ((u64, Command), u64)>,
    violations: BTreeMap<&'static str, String>,
}

impl LogOracle {
    /// Returns the properties that are violated by now, each with its first violation.
    pub fn check<P: Protocol>(&mut self, cluster: &Cluster<P>) -> Vec<(&'static str, String)> {
        cluster.history[self.read..].iter().for_each(|&(node, fact)| self.record(node, fact));
        self.read = cluster.history.len();
        let disorder = cluster.disorder.clone().map(|why| ("State Machine Safety", why));
        self.violations.clone().into_iter().chain(disorder).collect()
    }

    fn record(&mut self, node: NodeId, fact: Fact) {
        let log = self.logs.entry(node).or_default();
        let mut report = |name, why| _ = self.violations.entry(name).or_insert(why);
        let lacking = |leader, epoch, position| format!("{leader} leads epoch {epoch} without the entry at {position}");
        match fact {
            Fact::Epoch { epoch } => log.epoch = epoch,
            Fact::Appends { position, epoch, command } => _ = log.entries.insert(position, (epoch, command)),
            Fact::Truncates { from } => _ = log.entries.split_off(&from),
            Fact::Compacts { position } => log.compacted = position,
            Fact::Commits { position } => {
                for (&position, &entry) in log.entries.range(..=position) {
                    if self.committed.contains_key(&position) {
                        continue;
                    }
                    self.committed.insert(position, (entry, log.epoch));
                    let mut later = self.leaders.iter().filter(|(_, epoch, _)| *epoch > log.epoch);
                    if let Some((leader, epoch, _)) = later.find(|(.., other)| other.lacks(position, entry)) {
                        report("Leader Completeness", lacking(*leader, *epoch, position));
                    }
                }
            }
            Fact::Leads { epoch } => {
                if let Some((other, ..)) = self.leaders.iter().find(|(other, led, _)| *led == epoch && *other != node) {
                    report("Election Safety", format!("{other} and {node} lead epoch {epoch}"));
                }
                let mut earlier = self.committed.iter().filter(|(_, (_, committed_in))| *committed_in < epoch);
                if let Some((position, _)) = earlier.find(|(position, (entry, _))| log.lacks(**position, *entry)) {
                    report("Leader Completeness", lacking(node, epoch, *position));
                }
                self.leaders.push((node, epoch, log.clone()));
            }
            _ => {}
        }
    }
}

/// Checks the safety properties of Paxos. A command counts as chosen as soon as a majority has it on disk in one
/// ballot, even if no node learns that.
#[derive(Default)]
pub struct BallotOracle {
    read: usize,
    /// By position and ballot.
    proposed: BTreeMap<(u64, u64), Command>,
    accepted: BTreeMap<(u64, u64, Command), NodeSet>,
    /// By position: the command that was chosen first, and its ballot.
    chosen: BTreeMap<u64, (Command, u64)>,
    promised: BTreeMap<NodeId, u64>,
    violated: BTreeSet<&'static str>,
}

impl BallotOracle {
    pub fn chosen(&self, position: u64) -> Option<Command> {
        self.chosen.get(&position).map(|(command, _)| *command)
    }

    /// Returns the properties that are violated by now. A node that `has_lost_disk` need not keep its promises.
    pub fn check<P: Protocol>(
        &mut self,
        cluster: &Cluster<P>,
        has_lost_disk: fn(&P::Stable) -> bool,
    ) -> Vec<&'static str> {
        let agreement = if P::INFO.problem == Problem::Consensus { "Agreement" } else { "State Machine Safety" };
        for &(node, fact) in &cluster.history[self.read..] {
            let mut report = |name, is_violated: bool| self.violated.extend(is_violated.then_some(name));
            match fact {
                Fact::Proposes { position, ballot, command } => {
                    report(
                        "One value per ballot",
                        *self.proposed.entry((position, ballot)).or_insert(command) != command,
                    );
                    report(
                        "P2c",
                        self.chosen.get(&position).is_some_and(|&(chosen, under)| chosen != command && under < ballot),
                    );
                }
                Fact::Accepts { position, ballot, command } => {
                    let acceptors = self.accepted.entry((position, ballot, command)).or_default();
                    acceptors.insert(node);
                    if acceptors.len() >= majority(cluster.slots.len()) {
                        let (chosen, _) = *self.chosen.entry(position).or_insert((command, ballot));
                        report(agreement, chosen != command);
                    }
                }
                Fact::Learns { position, command, .. } => {
                    report(agreement, self.chosen.get(&position).is_none_or(|(chosen, _)| *chosen != command));
                }
                Fact::Epoch { epoch } => {
                    let has_decreased = self.promised.insert(node, epoch).is_some_and(|before| epoch < before);
                    report("Promises never decrease", has_decreased && !has_lost_disk(cluster.disk(node.0)));
                }
                _ => {}
            }
        }
        self.read = cluster.history.len();
        let is_unchosen = |(position, command): (&u64, &Command)| self.chosen(*position) != Some(*command);
        if cluster.disorder.is_some() || cluster.order.iter().any(is_unchosen) {
            self.violated.insert(agreement);
        }
        self.violated.iter().copied().collect()
    }
}
