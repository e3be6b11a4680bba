//! Checks single-value consensus during a run: Validity, Integrity, Agreement and Termination (Cachin et al., uniform
//! consensus, properties UC1 to UC4).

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
pub(crate) struct ConsensusMonitor {
    history: Decisions,
    /// When a client first asked each node to propose, in µs.
    requested_at: Vec<Option<u64>>,
    /// When each node last started or resumed, in µs.
    active_since: Vec<u64>,
}

impl ConsensusMonitor {
    /// Creates the monitor of `nodes` nodes.
    pub(super) fn new(nodes: usize) -> Self {
        ConsensusMonitor {
            history: Decisions::new(nodes),
            requested_at: vec![None; nodes],
            active_since: vec![0; nodes],
        }
    }

    /// Records that a client asks `node` to propose `command`.
    pub(super) fn on_request(&mut self, moment: &Moment, node: NodeId, command: Command) {
        self.history.propose(command.value);
        self.requested_at[node.index()].get_or_insert(moment.at);
    }

    /// Records that `node` has resumed after a pause.
    pub(crate) fn on_resume(&mut self, moment: &Moment, node: NodeId) {
        self.active_since[node.index()] = moment.at;
    }

    /// Records that `node` has restarted.
    pub(crate) fn on_restart(&mut self, moment: &Moment, node: NodeId) {
        self.history.restart(node);
        self.on_resume(moment, node);
    }

    /// Records that `node` decides `command`, and checks the safety properties.
    pub(crate) fn on_delivery(&mut self, findings: &mut Findings, node: NodeId, command: Command) {
        if findings.is_checking(Name::Validity) && validity::is_violated(&self.history, command) {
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
        if let Some(earlier) = agreement::violation(&self.history, command)
            && let Some(other) = self.history.first_decider()
        {
            let why = say!("{} decided {} where {} had decided {}", node, command, other, earlier);
            findings.report(Name::Agreement, why);
        }
        self.history.decide(node, command);
    }

    /// Checks Termination: every node that is up and connected must decide once one of them has something to propose.
    pub(crate) fn check_liveness(&self, findings: &mut Findings, conditions: &Conditions<'_>) {
        let nodes = NodeId::all(self.requested_at.len());
        let undecided: NodeSet = nodes.filter(|node| self.history.decision(*node).is_none()).collect();
        let proposed_at = self.earliest_request(conditions.must_deliver);

        if let Some(proposed_at) = proposed_at
            && let Some(node) = undecided
                .intersection(conditions.must_deliver)
                .iter()
                .min_by_key(|node| proposed_at.max(self.active_since[node.index()]))
        {
            let since = proposed_at.max(self.active_since[node.index()]);
            let pending = Pending { since, description: say!("{} has not decided", node) };
            return liveness::check(findings, Name::Termination, Some(pending), conditions);
        }

        let exempt = undecided.intersection(conditions.up);
        if exempt.is_empty() {
            return liveness::check(findings, Name::Termination, None, conditions);
        }

        // No connected node has anything to propose, or all of them have decided. The undecided nodes are shown as
        // pending, but their wait cannot violate the property.
        let description = match proposed_at {
            Some(_) => say!("no decision yet at {}, which cannot take part", exempt),
            None => say!("no decision yet at {}, for lack of a proposal", exempt),
        };
        let pending = Pending { since: findings.now.at, description };
        liveness::check(findings, Name::Termination, Some(pending), &Conditions { promised: false, ..*conditions });
    }

    /// Returns when a client first asked one of `nodes` to propose, in µs.
    fn earliest_request(&self, nodes: NodeSet) -> Option<u64> {
        nodes.iter().filter_map(|node| self.requested_at.get(node.index()).copied().flatten()).min()
    }
}
