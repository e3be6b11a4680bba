//! The [liars](consensus_protocols::protocol::liars) of a run: when they begin, and what the run then promises.

use super::World;
use crate::scenario::Scenario;
use consensus_protocols::protocol::liars::Liars;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// The assumption about liars that a run has broken.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TooManyLiars {
    /// The assumption, as a sentence.
    pub sentence: &'static str,
    /// What has happened instead, as a clause.
    pub breach: &'static str,
    /// The cause, as in "1 Byzantine node among 3 nodes".
    pub by: String,
    /// The time from which the liars lie, µs.
    pub at_us: u64,
    /// The released value of `broken` in a report, by which programs recognise the assumption.
    pub(crate) in_report: &'static str,
}

impl TooManyLiars {
    /// Returns the assumption that the liars of `scenario` break once they lie, if there are more than its protocol tolerates.
    #[doc(hidden)]
    pub fn of(scenario: &Scenario) -> Option<TooManyLiars> {
        let liars = Liars::read(&scenario.setup()).ok()?;
        TooManyLiars::among(scenario, liars.nodes.len(), liars.from_us)
    }

    fn among(scenario: &Scenario, count: usize, at_us: u64) -> Option<TooManyLiars> {
        let nodes = usize::from(scenario.nodes);
        let (sentence, breach, in_report) = if scenario.protocol.tolerates_liars() {
            (
                "Fewer than a third of the nodes are Byzantine.",
                "at least a third of the nodes are Byzantine",
                "Fewer than a third of the nodes lie.",
            )
        } else {
            ("Nodes may crash, but none is Byzantine.", "a node is Byzantine", "A node may crash, but it never lies.")
        };
        (count > scenario.protocol.tolerated_liars(nodes)).then(|| {
            let by = format!("{} among {nodes} nodes", counted_liars(count));
            TooManyLiars { sentence, breach, by, at_us, in_report }
        })
    }
}

/// The first moment at which liars and crashes together have left too few nodes for a quorum. Only progress depends on it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NoHonestQuorum {
    /// The assumption, as a sentence.
    pub sentence: &'static str,
    /// What has happened instead, as a clause.
    pub breach: &'static str,
    /// The cause, as in "1 Byzantine node and 1 crash among 4 nodes".
    pub by: String,
    /// The time, µs.
    pub at_us: u64,
    /// The number of the event.
    pub event: u32,
}

fn counted_liars(count: usize) -> String {
    format!("{count} {}", if count == 1 { "Byzantine node" } else { "Byzantine nodes" })
}

/// The liars of a run.
#[derive(Clone)]
pub(super) struct Lying {
    /// The liars of the scenario, and those that lie by now.
    liars: Liars,
    nodes: NodeSet,
    no_honest_quorum: Option<NoHonestQuorum>,
}

impl Lying {
    pub fn new(liars: Liars) -> Self {
        Lying { liars, nodes: NodeSet::default(), no_honest_quorum: None }
    }

    /// Returns whether `node` lies by now.
    pub fn contains(&self, node: NodeId) -> bool {
        self.nodes.contains(node)
    }

    /// Lets the liars begin once it is time. Returns whether they begin now.
    #[inline]
    fn begin_if_due(&mut self, now: u64) -> bool {
        let begins = self.nodes != self.liars.nodes && now >= self.liars.from_us;
        if begins {
            self.nodes = self.liars.nodes;
        }
        begins
    }
}

impl World {
    /// Returns the liars of the scenario, also before they begin to lie.
    pub fn liars(&self) -> &Liars {
        &self.lying.liars
    }

    /// Returns the nodes that lie by now.
    pub fn lying(&self) -> NodeSet {
        self.lying.nodes
    }

    /// Returns the assumption about liars that the run has broken, if there are more than the protocol tolerates.
    pub fn too_many_liars(&self) -> Option<TooManyLiars> {
        TooManyLiars::among(&self.scenario, self.lying.nodes.len(), self.lying.liars.from_us)
    }

    /// Returns the assumption that the run has broken, if the protocol tolerates its liars, but not together with its crashes.
    pub fn no_honest_quorum(&self) -> Option<&NoHonestQuorum> {
        self.lying.no_honest_quorum.as_ref()
    }

    /// Returns the number of honest nodes that are down, if that number and a tolerable number of liars leave no quorum.
    fn crashes_beside_liars(&self) -> Option<usize> {
        if self.lying.nodes.is_empty() || self.too_many_liars().is_some() {
            return None;
        }
        let down = NodeId::all(self.nodes.len()).filter(|node| self.started(*node) && !self.nodes[*node].up);
        let crashes = self.honest(down.collect()).len();
        (self.nodes.len() - self.lying.nodes.len() - crashes < self.quorum()).then_some(crashes)
    }

    /// Records that too few nodes have been honest and up since `at_us`, if that happens for the first time.
    pub(super) fn watch_honest_quorum(&mut self, at_us: u64) {
        let (None, Some(crashes)) = (&self.lying.no_honest_quorum, self.crashes_beside_liars()) else { return };
        let (liars, noun) = (counted_liars(self.lying.nodes.len()), if crashes == 1 { "crash" } else { "crashes" });
        self.lying.no_honest_quorum = Some(NoHonestQuorum {
            sentence: "A quorum is honest and up.",
            breach: "too few nodes are honest and up",
            by: format!("{liars} and {crashes} {noun} among {} nodes", self.nodes.len()),
            at_us,
            event: self.events.saturating_sub(1),
        });
    }

    /// Returns a clause that says how the liars end the promise of progress at present, if they do.
    pub(super) fn unpromised_by_liars(&self) -> Option<String> {
        if let Some(broken) = self.too_many_liars() {
            return Some(format!("progress is not promised with {}", broken.by));
        }
        self.crashes_beside_liars().map(|_| {
            let (quorum, nodes) = (self.quorum(), self.nodes.len());
            format!("progress is not promised while fewer than {quorum} of the {nodes} nodes are honest and up")
        })
    }

    /// Returns those of `nodes` that do not lie.
    pub(crate) fn honest(&self, nodes: NodeSet) -> NodeSet {
        nodes.difference(self.lying.nodes)
    }

    /// Gives each liar that is up its second face, once it is time.
    #[inline]
    pub(super) fn let_liars_lie(&mut self) {
        if self.lying.begin_if_due(self.now) {
            self.lying.nodes.iter().for_each(|liar| self.cluster.begin_to_lie(liar));
            self.watch_honest_quorum(self.lying.liars.from_us.max(self.disturbances.last_faults[2]));
        }
    }
}
