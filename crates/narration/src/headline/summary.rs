//! The content of the headline (the text above the nodes) before it is rendered, and the queries used to build it.
//!
//! The content consists of *claims*: statements about the run, kept as data so that tests can verify them.

use super::faults::has_slowdown;
use super::suggestion::Suggestion;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::diagnosis::stall::Stall;
use consensus_simulation::simulation::World;
use consensus_views::claims::Claim;
use consensus_views::claims::nodes::{NodeClaim, QuorumSize};
use consensus_views::colour::Label;
use consensus_views::state::cluster::Cluster;
use consensus_views::state::{run, safety};

/// A key figure or a list of values, with its caption.
#[derive(Clone, Debug, PartialEq)]
pub enum Fact {
    Number(usize, &'static str),
    Values(Vec<Label>, &'static str),
}

/// The claims about one moment of a run, and the suggestions for what to try next.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Summary {
    pub title: Vec<Claim>,
    /// The emphasised claim, shown in bold below the title.
    pub(crate) stress: Option<Claim>,
    /// The claims that follow in normal type.
    pub(crate) body: Vec<Claim>,
    pub(crate) facts: Vec<Fact>,
    /// The things to try, the best one first.
    pub suggestions: Vec<Suggestion>,
    /// The stall that the claims explain, if there is one.
    pub stall: Option<Stall>,
}

impl Summary {
    /// Begins a summary with the first claim of its title.
    pub(crate) fn titled(claim: impl Into<Claim>) -> Summary {
        Summary::titled_all([claim])
    }

    /// Begins a summary with these claims as its title.
    pub(crate) fn titled_all(claims: impl IntoIterator<Item = impl Into<Claim>>) -> Summary {
        Summary { title: claims.into_iter().map(Into::into).collect(), ..Summary::default() }
    }

    /// Adds a claim to the title.
    pub(crate) fn and_title(mut self, claim: impl Into<Claim>) -> Summary {
        self.title.push(claim.into());
        self
    }

    /// Emphasises `claim`, if there is one. The previously emphasised claim moves to the start of the body.
    pub(crate) fn with_emphasis(mut self, claim: Option<impl Into<Claim>>) -> Summary {
        if let Some(claim) = claim {
            let previous = self.stress.replace(claim.into());
            self.body.splice(..0, previous);
        }
        self
    }

    /// Adds claims to the body.
    pub(crate) fn with_body(mut self, claims: impl IntoIterator<Item = impl Into<Claim>>) -> Summary {
        self.body.extend(claims.into_iter().map(Into::into));
        self
    }

    /// Adds the unavailable nodes and the cut links to the body.
    pub(crate) fn with_faults(self, situation: Situation<'_>) -> Summary {
        self.with_body(situation.unavailable_nodes()).with_body(situation.cut())
    }

    /// Appends suggestions, which rank below the existing ones.
    pub(crate) fn with_suggestions(mut self, suggestions: impl IntoIterator<Item = Suggestion>) -> Summary {
        self.suggestions.extend(suggestions);
        self
    }

    /// Returns all claims in reading order.
    pub fn claims(&self) -> impl Iterator<Item = &Claim> {
        self.title.iter().chain(&self.stress).chain(&self.body)
    }
}

/// The moment to summarise: the simulation's state, and the nodes as the page shows them.
#[derive(Clone, Copy)]
pub(crate) struct Situation<'a> {
    pub world: &'a World,
    pub cluster: &'a Cluster,
}

impl Situation<'_> {
    /// Returns the quorum size and the number of members. A protocol without quorums needs every member.
    pub(crate) fn quorum(self) -> QuorumSize {
        let members = self.world.members().len();
        QuorumSize { need: self.cluster.need.unwrap_or(members), members }
    }

    /// Returns the nodes of `among` that `node` reaches in both directions, itself included.
    pub(crate) fn reachable(self, node: NodeId, among: NodeSet) -> NodeSet {
        self.world.network().neighbors(node, among)
    }

    /// Returns whether the protocol is built in, and is not a deliberately broken variant.
    pub(crate) fn is_correct_protocol(self) -> bool {
        consensus_views::state::origin::is_correct_built_in(self.world.scenario())
    }

    /// Returns whether the protocol is correct and the run meets all assumptions that its safety depends on.
    pub(crate) fn is_safe(self) -> bool {
        let may_leave_model = safety::rests_on_bounds(self.world.scenario().protocol) && has_slowdown(self.world);
        self.is_correct_protocol() && !may_leave_model && safety::outside_model(self.world).is_none()
    }

    /// Returns whether a script is still delivering the messages, so that an intervention would break its later steps.
    pub(crate) fn follows_script(self) -> bool {
        self.cluster.manual && self.cluster.scripted
    }

    /// Returns which nodes are crashed, paused or recovering.
    pub(crate) fn unavailable_nodes(self) -> Vec<NodeClaim> {
        let crashed = self.cluster.crashed();
        let running = run::running(self.world);
        let paused = self.world.up().difference(running);
        let recovering = running.difference(self.world.recovered());
        let unless_empty = |nodes: NodeSet, claim: fn(NodeSet) -> NodeClaim| (!nodes.is_empty()).then(|| claim(nodes));
        let claims = [
            unless_empty(crashed, NodeClaim::Crashed),
            unless_empty(paused, NodeClaim::Paused),
            unless_empty(recovering, NodeClaim::Recovering),
        ];
        claims.into_iter().flatten().collect()
    }

    /// Describes the partition, if the nodes are split into disconnected groups.
    pub(crate) fn partition(self) -> Option<NodeClaim> {
        if self.cluster.divided() { self.cut() } else { None }
    }

    /// Describes any loss of connectivity: single cut links, an isolated node or a partition.
    pub(crate) fn cut(self) -> Option<NodeClaim> {
        match &self.cluster.sides[..] {
            [_] => (!self.cluster.cuts.is_empty()).then_some(NodeClaim::SomeCuts),
            [one, rest] | [rest, one] if one.nodes.len() == 1 && rest.nodes.len() > 1 => {
                one.nodes.iter().next().map(NodeClaim::CutOff)
            }
            _ => Some(NodeClaim::Partitioned),
        }
    }
}
