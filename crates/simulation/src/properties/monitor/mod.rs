//! The monitor of a run: hands each observation to the monitors that need it, and collects what they find.

mod ballots;
mod broadcast;
mod consensus;
mod eventual_delivery;
mod findings;
mod linearizability;
mod liveness;
mod logs;
mod replication;

use super::name::NameSet;
use super::newcomers::Newcomers;
use super::observation::{Conditions, Moment, Observation};
use super::run_history::snapshot::HistorySnapshot;
use super::sentence::{Sentence, Words};
use super::status::{Property, Violation};
use ballots::BallotMonitor;
use broadcast::BroadcastMonitor;
use consensus::ConsensusMonitor;
use consensus_protocols::protocol::{ClientId, Fact, NodeId, NodeSet, Problem, ProtocolInfo};
use findings::Findings;
use logs::LogMonitor;
use replication::ReplicationMonitor;

/// The monitor of the problem that the protocol solves.
#[derive(Clone, Debug)]
enum ProblemMonitor {
    Consensus(Box<ConsensusMonitor>),
    Broadcast(Box<BroadcastMonitor>),
    Replication(Box<ReplicationMonitor>),
}

/// Watches every property of the run's protocol.
///
/// A monitor is part of a checkpoint: a clone shares its history. Once a property is violated, it is not judged any
/// more.
#[derive(Clone, Debug)]
pub struct Monitor {
    findings: Findings,
    problem: ProblemMonitor,
    logs: Option<Box<LogMonitor>>,
    ballots: Option<Box<BallotMonitor>>,
    /// The nodes that lie, now or later.
    liars: NodeSet,
}

impl Monitor {
    /// Creates the monitor of a cluster of `nodes` nodes that runs the protocol `info`.
    pub fn new(info: &'static ProtocolInfo, nodes: usize) -> Self {
        let problem = match info.problem {
            Problem::Consensus => ProblemMonitor::Consensus(Box::new(ConsensusMonitor::new(nodes))),
            Problem::Broadcast => ProblemMonitor::Broadcast(Box::new(BroadcastMonitor::new(nodes, info.restarts))),
            Problem::Replication => ProblemMonitor::Replication(Box::new(ReplicationMonitor::new(nodes))),
        };
        Monitor {
            findings: Findings::new(info, NameSet::watched(info)),
            problem,
            logs: LogMonitor::new(info, nodes).map(Box::new),
            ballots: BallotMonitor::new(info, nodes).map(Box::new),
            liars: NodeSet::default(),
        }
    }

    /// Creates the monitor of a cluster with `liars`. Of the invariants of the protocol's own proof, it keeps one leader for
    /// each epoch, among the honest nodes. The others speak of the logs and votes of all nodes.
    pub(crate) fn among_liars(info: &'static ProtocolInfo, nodes: usize, liars: NodeSet) -> Self {
        let findings = Findings::new(info, NameSet::among_liars(info));
        Monitor { findings, ballots: None, liars, ..Monitor::new(info, nodes) }
    }

    /// Records an observation and judges it.
    pub fn observe(&mut self, moment: &Moment, observation: &Observation) {
        use ProblemMonitor::{Broadcast, Consensus, Replication};
        let findings = &mut self.findings;
        findings.now = *moment;
        match (*observation, &mut self.problem) {
            (Observation::Fact { node, fact }, _) => self.fact(node, fact),
            (Observation::Delivered { node, position, command, repeat }, problem) => match problem {
                Consensus(consensus) => consensus.delivered(findings, node, command),
                Broadcast(broadcast) => broadcast.delivered(findings, node, command),
                Replication(replication) => replication.delivered(findings, node, position, command, repeat),
            },
            (Observation::Request { node, command }, problem) => match problem {
                Consensus(consensus) => consensus.request(moment, node, command),
                Broadcast(broadcast) => broadcast.request(findings, node, command),
                Replication(replication) => replication.request(moment, node, command),
            },
            (Observation::Resumed { node }, problem) => match problem {
                Consensus(consensus) => consensus.resumed(moment, node),
                Broadcast(broadcast) => broadcast.resumed(moment, node),
                Replication(replication) => replication.resumed(moment, node),
            },
            (Observation::Crashed { node }, _) => self.crashed(node),
            (Observation::Restarted { node, disk_lost }, _) => self.restarted(moment, node, disk_lost),
            (Observation::Invoked { client, serial, operation }, Replication(log)) => {
                log.invoked(client, serial, operation)
            }
            (Observation::Returned { client, serial, reply }, Replication(log)) => {
                log.returned(findings, client, serial, reply)
            }
            (Observation::GaveUp { client, serial }, Replication(log)) => log.gave_up(client, serial),
            (Observation::SnapshotInstalled { node, from }, Replication(log)) => log.installed(node, from.position),
            // Only a replicated log has operations and snapshots.
            (_, Consensus(_) | Broadcast(_)) => {}
        }
    }

    /// Returns the history of leaders, logs and ballots, as far as the protocol promises something about them.
    pub fn snapshot(&self) -> HistorySnapshot {
        let mut snapshot = HistorySnapshot::default();
        if let Some(logs) = &self.logs {
            logs.add_to(&mut snapshot);
        }
        if let Some(ballots) = &self.ballots {
            ballots.add_to(&mut snapshot);
        }
        snapshot
    }

    #[inline]
    fn fact(&mut self, node: NodeId, fact: Fact) {
        if !self.liars.is_empty() && (self.liars.contains(node) || !fact.is_about_leader()) {
            return;
        }
        if let Some(logs) = &mut self.logs {
            logs.fact(&mut self.findings, node, fact);
        }
        if let Some(ballots) = &mut self.ballots {
            ballots.fact(&mut self.findings, node, fact);
        }
    }

    fn crashed(&mut self, node: NodeId) {
        if let ProblemMonitor::Broadcast(broadcast) = &mut self.problem {
            broadcast.crashed(node);
        }
        if let Some(logs) = &mut self.logs {
            logs.crashed(node);
        }
    }

    fn restarted(&mut self, moment: &Moment, node: NodeId, disk_lost: bool) {
        match &mut self.problem {
            ProblemMonitor::Consensus(consensus) => consensus.restarted(moment, node),
            ProblemMonitor::Broadcast(broadcast) => broadcast.restarted(moment, node),
            ProblemMonitor::Replication(replication) => replication.restarted(moment, node),
        }
        if let Some(logs) = &mut self.logs {
            logs.restarted(node, disk_lost);
        }
        if let Some(ballots) = &mut self.ballots {
            ballots.restarted(node, disk_lost);
        }
    }

    /// Judges the liveness properties by the model's bound. Call it before [`Monitor::properties`], and now and then in
    /// a run that is to stop at a violation. Costs O(n).
    pub fn judge(&mut self, moment: &Moment, conditions: &Conditions<'_>) {
        self.judge_with(moment, conditions, Newcomers::default());
    }

    /// Does the same as [`Monitor::judge`] in a cluster that need not add these `newcomers`.
    pub fn judge_with(&mut self, moment: &Moment, conditions: &Conditions<'_>, newcomers: Newcomers) {
        self.judge_clients(moment, conditions, newcomers, &|_| None);
    }

    /// Does the same as [`Monitor::judge_with`]. `out_of_reach` names a possible leader that a client does not reach.
    pub(crate) fn judge_clients(
        &mut self,
        moment: &Moment,
        conditions: &Conditions<'_>,
        newcomers: Newcomers,
        out_of_reach: &dyn Fn(ClientId) -> Option<NodeId>,
    ) {
        let findings = &mut self.findings;
        (findings.now, findings.longest_pending) = (*moment, None);
        match &mut self.problem {
            ProblemMonitor::Consensus(consensus) => consensus.judge(findings, conditions),
            ProblemMonitor::Broadcast(broadcast) => broadcast.judge(findings, conditions),
            ProblemMonitor::Replication(replication) => {
                replication.judge(findings, conditions, newcomers, out_of_reach)
            }
        }
    }

    /// Returns what had been pending for the longest time at the last judgement, and since when, in µs.
    pub(crate) fn longest_pending(&self) -> Option<(u64, Sentence)> {
        self.findings.longest_pending.clone()
    }

    /// Returns every watched property and how it stands.
    pub fn properties(&self, words: &Words<'_>) -> impl Iterator<Item = Property> {
        self.findings.properties(words)
    }

    /// Returns whether a search has given up on a promised property, which may or may not hold. Costs nothing.
    pub fn is_inconclusive(&self) -> bool {
        self.findings.is_inconclusive()
    }

    /// Returns the first violation of a promised property. Costs nothing.
    pub fn violated(&self) -> Option<&Violation> {
        self.findings.violated()
    }
}
