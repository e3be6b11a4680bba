//! Consensus on one value: Validity, Integrity, Agreement, and Termination (Cachin et al., UC1 to UC4).

use super::findings::Findings;
use super::liveness::{self, Pending};
use crate::properties::history::DecisionHistory;
use crate::properties::name::Name;
use crate::properties::observation::{Conditions, Moment};
use crate::properties::rules::{agreement, integrity, validity};
use crate::properties::run_history::decisions::Decisions;
use crate::properties::sentence::say;
use consensus_protocols::protocol::{Command, NodeId, NodeSet};

/// The monitor of a protocol that decides one value.
#[derive(Clone, Debug)]
pub struct ConsensusMonitor {
    history: Decisions,
    /// When a client first asked each node to propose, in µs.
    asked: Vec<Option<u64>>,
    /// When each node last started or resumed, in µs.
    active_since: Vec<u64>,
}

impl ConsensusMonitor {
    /// Creates the monitor of `nodes` nodes.
    pub fn new(nodes: usize) -> Self {
        ConsensusMonitor { history: Decisions::new(nodes), asked: vec![None; nodes], active_since: vec![0; nodes] }
    }

    /// A client asks `node` to propose `command`.
    pub fn request(&mut self, moment: &Moment, node: NodeId, command: Command) {
        self.history.propose(command.value);
        self.asked[node.index()].get_or_insert(moment.at);
    }

    /// `node` goes on after a pause.
    pub fn resumed(&mut self, moment: &Moment, node: NodeId) {
        self.active_since[node.index()] = moment.at;
    }

    /// `node` starts again.
    pub fn restarted(&mut self, moment: &Moment, node: NodeId) {
        self.history.restart(node);
        self.resumed(moment, node);
    }

    /// `node` decides `command`.
    pub fn delivered(&mut self, findings: &mut Findings, node: NodeId, command: Command) {
        if findings.is_open(Name::Validity) && validity::is_violated(&self.history, command) {
            let why = say!("{} decided {}, which no node had proposed", node, command);
            findings.report(Name::Validity, why);
        }
        if let Some(earlier) = integrity::violation(&self.history, node, command) {
            let why = if self.history.has_decided_since_start(node) {
                say!("{} decided twice: {} and then {}", node, earlier, command)
            } else {
                say!("{} decided {} after its restart, and {} before", node, command, earlier)
            };
            findings.report(Name::Integrity, why);
        }
        if let (Some(earlier), Some(other)) =
            (agreement::violation(&self.history, command), self.history.first_decider())
        {
            let why = say!("{} decided {} where {} had decided {}", node, command, other, earlier);
            findings.report(Name::Agreement, why);
        }
        self.history.decide(node, command);
    }

    /// Judges Termination: every node that is up and connected must decide once one of them has something to propose.
    pub fn judge(&self, findings: &mut Findings, conditions: &Conditions<'_>) {
        let undecided = || NodeId::all(self.asked.len()).filter(|node| self.history.decision(*node).is_none());
        let proposed =
            conditions.must_deliver.iter().filter_map(|n| self.asked.get(n.index()).copied().flatten()).min();
        let waiting = undecided().filter(|node| conditions.must_deliver.contains(*node)).zip(proposed);
        let pending = waiting.map(|(node, proposed)| (proposed.max(self.active_since[node.index()]), node)).min();
        if pending.is_some() || conditions.up.is_empty() {
            let pending = pending.map(|(since, node)| Pending { since, what: say!("{} has not decided", node) });
            return liveness::judge(findings, Name::Termination, pending, conditions);
        }
        // No connected node has anything to propose, or all of them have decided: the other nodes need not decide now.
        let others: NodeSet = undecided().filter(|node| conditions.up.contains(*node)).collect();
        let what = match proposed {
            Some(_) => say!("no decision yet at {}, which cannot take part", others),
            None => say!("no decision yet at {}, for lack of a proposal", others),
        };
        let pending = (!others.is_empty()).then_some(Pending { since: findings.now.at, what });
        liveness::judge(findings, Name::Termination, pending, &Conditions { promised: false, ..*conditions });
    }
}
