//! Checks a protocol's properties during a simulated run.
//!
//! [`Monitor`] passes each event that the simulation reports to the specialised monitors, and collects their findings.
//! Safety is checked on every event, and liveness on request.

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
/// A clone shares the recorded history, so a monitor is cheap to store in a checkpoint. A violated property is no
/// longer checked.
#[derive(Clone, Debug)]
pub struct Monitor {
    findings: Findings,
    problem: ProblemMonitor,
    logs: Option<Box<LogMonitor>>,
    ballots: Option<Box<BallotMonitor>>,
    /// The nodes that are Byzantine at any point in the run.
    byzantine: NodeSet,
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
            byzantine: NodeSet::default(),
        }
    }

    /// Creates a monitor for a cluster with Byzantine nodes. Of the protocol's internal invariants, it checks only that
    /// each epoch has at most one honest leader. The others depend on the logs and votes of all nodes.
    pub(crate) fn with_byzantine_nodes(info: &'static ProtocolInfo, nodes: usize, byzantine: NodeSet) -> Self {
        let findings = Findings::new(info, NameSet::watched_with_byzantine_nodes(info));
        Monitor { findings, ballots: None, byzantine, ..Monitor::new(info, nodes) }
    }

    /// Records an observation and checks the safety properties.
    pub fn observe(&mut self, moment: &Moment, observation: &Observation) {
        use ProblemMonitor::{Broadcast, Consensus, Replication};
        let findings = &mut self.findings;
        findings.now = *moment;
        match (observation, &mut self.problem) {
            (&Observation::Fact { node, fact }, _) => self.on_fact(node, fact),
            (&Observation::Delivered { node, position, command, repeat }, problem) => match problem {
                Consensus(consensus) => consensus.on_delivery(findings, node, command),
                Broadcast(broadcast) => broadcast.on_delivery(findings, node, command),
                Replication(replication) => replication.on_delivery(findings, node, position, command, repeat),
            },
            (&Observation::Request { node, command }, problem) => match problem {
                Consensus(consensus) => consensus.on_request(moment, node, command),
                Broadcast(broadcast) => broadcast.on_request(findings, node, command),
                Replication(replication) => replication.on_request(moment, node, command),
            },
            (&Observation::Resumed { node }, problem) => match problem {
                Consensus(consensus) => consensus.on_resume(moment, node),
                Broadcast(broadcast) => broadcast.on_resume(moment, node),
                Replication(replication) => replication.on_resume(moment, node),
            },
            (&Observation::Crashed { node }, _) => self.on_crash(node),
            (&Observation::Restarted { node, disk_lost }, _) => self.on_restart(moment, node, disk_lost),
            (&Observation::Invoked { client, serial, operation }, Replication(replication)) => {
                replication.invoked(client, serial, operation)
            }
            (&Observation::Returned { client, serial, reply }, Replication(replication)) => {
                replication.returned(findings, client, serial, reply)
            }
            (&Observation::GaveUp { client, serial }, Replication(replication)) => {
                replication.on_give_up(client, serial)
            }
            (&Observation::SnapshotInstalled { node, from }, Replication(replication)) => {
                replication.on_snapshot(node, from.position)
            }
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
    fn on_fact(&mut self, node: NodeId, fact: Fact) {
        // In a run with Byzantine nodes, only the leadership of honest nodes is checked.
        if !self.byzantine.is_empty() && (self.byzantine.contains(node) || !fact.is_about_leader()) {
            return;
        }
        if let Some(logs) = &mut self.logs {
            logs.on_fact(&mut self.findings, node, fact);
        }
        if let Some(ballots) = &mut self.ballots {
            ballots.on_fact(&mut self.findings, node, fact);
        }
    }

    fn on_crash(&mut self, node: NodeId) {
        if let ProblemMonitor::Broadcast(broadcast) = &mut self.problem {
            broadcast.on_crash(node);
        }
        if let Some(logs) = &mut self.logs {
            logs.on_crash(node);
        }
    }

    fn on_restart(&mut self, moment: &Moment, node: NodeId, disk_lost: bool) {
        match &mut self.problem {
            ProblemMonitor::Consensus(consensus) => consensus.on_restart(moment, node),
            ProblemMonitor::Broadcast(broadcast) => broadcast.on_restart(moment, node),
            ProblemMonitor::Replication(replication) => replication.on_restart(moment, node),
        }
        if let Some(logs) = &mut self.logs {
            logs.on_restart(node, disk_lost);
        }
        if let Some(ballots) = &mut self.ballots {
            ballots.on_restart(node, disk_lost);
        }
    }

    /// Checks the liveness properties against the time bound in `conditions`, in O(n). Call this before
    /// [`Monitor::properties`], and periodically in a run that should stop at a violation.
    ///
    /// It does not require that `newcomers` are added to the cluster, and exempts the requests of each client for which
    /// `unreachable_leader` returns a possible leader that the client cannot reach.
    pub fn check_liveness(
        &mut self,
        moment: &Moment,
        conditions: &Conditions<'_>,
        newcomers: Newcomers,
        unreachable_leader: &dyn Fn(ClientId) -> Option<NodeId>,
    ) {
        let findings = &mut self.findings;
        findings.now = *moment;
        findings.longest_pending = None;
        match &mut self.problem {
            ProblemMonitor::Consensus(consensus) => consensus.check_liveness(findings, conditions),
            ProblemMonitor::Broadcast(broadcast) => broadcast.check_liveness(findings, conditions),
            ProblemMonitor::Replication(replication) => {
                replication.check_liveness(findings, conditions, newcomers, unreachable_leader)
            }
        }
    }

    /// Returns the start time (in µs) and description of the longest-pending event at the last liveness check.
    pub(crate) fn longest_pending(&self) -> Option<(u64, Sentence)> {
        self.findings.longest_pending.clone()
    }

    /// Returns every watched property with its status.
    pub fn properties(&self, words: &Words<'_>) -> impl Iterator<Item = Property> {
        self.findings.properties(words)
    }

    /// Returns whether a search has given up on a property that the protocol promises. This is a cheap lookup.
    pub fn is_inconclusive(&self) -> bool {
        self.findings.is_inconclusive()
    }

    /// Returns the first violation of a property that the protocol promises. This is a cheap lookup.
    pub fn violated(&self) -> Option<&Violation> {
        self.findings.violated()
    }
}
