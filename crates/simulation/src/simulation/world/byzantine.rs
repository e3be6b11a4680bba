//! Activates a run's Byzantine nodes, and detects when there are more than the protocol tolerates.
//!
//! The public API calls these nodes [liars](consensus_protocols::protocol::liars). From a configured time on, each one
//! equivocates by running two copies of the protocol, its *twins*.

use super::World;
use crate::scenario::Scenario;
use crate::simulation::fault_roles::ByzantineRole;
use consensus_protocols::protocol::liars::ByzantineConfig;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// Reports that a run has more Byzantine nodes than its protocol tolerates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TooManyByzantine {
    /// The assumption, as a sentence.
    pub sentence: &'static str,
    /// What has happened instead, as a clause.
    pub breach: &'static str,
    /// The cause, as in "1 Byzantine node among 3 nodes".
    pub by: String,
    /// The time at which the nodes turn Byzantine, in µs.
    pub at_us: u64,
    /// The text of the report's field `broken`. It must not change, because other tools match on it.
    pub(crate) in_report: &'static str,
}

impl TooManyByzantine {
    /// Returns the broken assumption if `scenario` configures more Byzantine nodes than its protocol tolerates.
    pub fn of(scenario: &Scenario) -> Option<TooManyByzantine> {
        let byzantine = ByzantineConfig::read(&scenario.setup()).ok()?;
        TooManyByzantine::check(scenario, byzantine.nodes.len(), byzantine.from_us)
    }

    fn check(scenario: &Scenario, count: usize, at_us: u64) -> Option<TooManyByzantine> {
        let nodes = usize::from(scenario.nodes);
        if count <= scenario.protocol.tolerated_byzantine_nodes(nodes) {
            return None;
        }
        let (sentence, breach, in_report) = if scenario.protocol.tolerates_byzantine_faults() {
            (
                "Fewer than a third of the nodes are Byzantine.",
                "at least a third of the nodes are Byzantine",
                "Fewer than a third of the nodes lie.",
            )
        } else {
            ("Nodes may crash, but none is Byzantine.", "a node is Byzantine", "A node may crash, but it never lies.")
        };
        let by = format!("{} among {nodes} nodes", describe_byzantine_count(count));
        Some(TooManyByzantine { sentence, breach, by, at_us, in_report })
    }
}

/// The first time that Byzantine nodes and crashes together left too few honest nodes for a quorum. This affects only
/// liveness.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoHonestQuorum {
    /// The assumption, as a sentence.
    pub sentence: &'static str,
    /// What has happened instead, as a clause.
    pub breach: &'static str,
    /// The cause, as in "1 Byzantine node and 1 crash among 4 nodes".
    pub by: String,
    /// The time, in µs.
    pub at_us: u64,
    /// The number of the event.
    pub event: u32,
}

fn describe_byzantine_count(count: usize) -> String {
    format!("{count} {}", if count == 1 { "Byzantine node" } else { "Byzantine nodes" })
}

/// The state of a run's Byzantine nodes.
#[derive(Clone)]
pub(super) struct ByzantineNodes {
    /// Which nodes turn Byzantine, and when.
    config: ByzantineConfig,
    /// The nodes that are currently Byzantine: none before that time.
    nodes: NodeSet,
    /// The node that led when they turned Byzantine.
    leader_at_start: Option<NodeId>,
    no_honest_quorum: Option<NoHonestQuorum>,
}

impl ByzantineNodes {
    pub(super) fn new(config: ByzantineConfig) -> Self {
        ByzantineNodes { config, nodes: NodeSet::default(), leader_at_start: None, no_honest_quorum: None }
    }

    /// Returns whether `node` is currently Byzantine.
    pub(super) fn contains(&self, node: NodeId) -> bool {
        self.nodes.contains(node)
    }

    /// Keeps all nodes honest, unless they have already turned Byzantine.
    pub(crate) fn cancel_if_pending(&mut self) {
        self.config.nodes = self.nodes;
    }

    /// Turns the configured nodes Byzantine if their time has come. Returns whether this call did so.
    #[inline]
    fn begin_if_due(&mut self, now: u64) -> bool {
        let begins = self.nodes != self.config.nodes && now >= self.config.from_us;
        if begins {
            self.nodes = self.config.nodes;
        }
        begins
    }
}

impl World {
    /// Returns the scenario's configuration of Byzantine nodes, even before it takes effect.
    pub fn byzantine_config(&self) -> &ByzantineConfig {
        &self.byzantine.config
    }

    /// Returns the nodes that are currently Byzantine.
    pub fn byzantine_nodes(&self) -> NodeSet {
        self.byzantine.nodes
    }

    /// Returns the Byzantine nodes and the leader at their start, once they have started.
    pub(crate) fn byzantine_role(&self) -> Option<ByzantineRole> {
        let ByzantineNodes { config, nodes, leader_at_start, .. } = self.byzantine;
        (!nodes.is_empty()).then_some(ByzantineRole { nodes, audiences: config.audiences, leader: leader_at_start })
    }

    /// Returns the broken assumption if more nodes are currently Byzantine than the protocol tolerates.
    pub fn too_many_byzantine(&self) -> Option<TooManyByzantine> {
        TooManyByzantine::check(&self.scenario, self.byzantine.nodes.len(), self.byzantine.config.from_us)
    }

    /// Returns the broken assumption if the Byzantine nodes alone were tolerable, but crashes then left no honest
    /// quorum.
    pub fn no_honest_quorum(&self) -> Option<&NoHonestQuorum> {
        self.byzantine.no_honest_quorum.as_ref()
    }

    /// Returns the number of crashed honest nodes if too few remain for a quorum. Returns `None` if there are no
    /// Byzantine nodes, or if they alone are too many.
    fn crashes_preventing_quorum(&self) -> Option<usize> {
        if self.byzantine.nodes.is_empty() || self.too_many_byzantine().is_some() {
            return None;
        }
        let down = NodeId::all(self.nodes.len()).filter(|node| self.started(*node) && !self.nodes[*node].up);
        let crashes = self.honest(down.collect()).len();
        let honest_and_up = self.nodes.len() - self.byzantine.nodes.len() - crashes;
        (honest_and_up < self.quorum()).then_some(crashes)
    }

    /// Records the first loss of an honest quorum, with the time `at_us`.
    pub(super) fn check_honest_quorum(&mut self, at_us: u64) {
        if self.byzantine.no_honest_quorum.is_some() {
            return;
        }
        let Some(crashes) = self.crashes_preventing_quorum() else { return };
        let byzantine = describe_byzantine_count(self.byzantine.nodes.len());
        let noun = if crashes == 1 { "crash" } else { "crashes" };
        self.byzantine.no_honest_quorum = Some(NoHonestQuorum {
            sentence: "A quorum is honest and up.",
            breach: "too few nodes are honest and up",
            by: format!("{byzantine} and {crashes} {noun} among {} nodes", self.nodes.len()),
            at_us,
            event: self.last_event(),
        });
    }

    /// Explains why progress is currently not guaranteed, if Byzantine nodes are the reason.
    pub(crate) fn byzantine_liveness_caveat(&self) -> Option<String> {
        if let Some(broken) = self.too_many_byzantine() {
            return Some(format!("progress is not promised with {}", broken.by));
        }
        self.crashes_preventing_quorum().map(|_| {
            let quorum = self.quorum();
            let nodes = self.nodes.len();
            format!("progress is not promised while fewer than {quorum} of the {nodes} nodes are honest and up")
        })
    }

    /// Returns `nodes` without the Byzantine ones.
    pub(crate) fn honest(&self, nodes: NodeSet) -> NodeSet {
        nodes.difference(self.byzantine.nodes)
    }

    /// Splits each Byzantine node that is up into twins, once the configured time has come.
    #[inline]
    pub(super) fn activate_byzantine_nodes(&mut self) {
        if self.byzantine.begin_if_due(self.now) {
            let leader = self.acting_leader();
            self.byzantine.leader_at_start = leader;
            if let Some(binder) = &mut self.script.binder {
                binder.begin_byzantine_fault(&self.byzantine.config, leader);
            }
            for node in self.byzantine.nodes.iter() {
                self.cluster.turn_byzantine(node);
            }
            let [.., last_fault_at] = self.disturbances.last_faults;
            self.check_honest_quorum(self.byzantine.config.from_us.max(last_fault_at));
        }
    }
}
