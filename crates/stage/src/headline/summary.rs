//! The headline before it is put into words.

use super::faults::has_slowdown;
use super::suggestion::Suggestion;
use crate::claims::Statement;
use crate::claims::nodes::{NodeClaim, QuorumSize};
use crate::colour::Label;
use crate::state::cluster::Cluster;
use crate::state::{run, safety};
use consensus_engine::internal::stall::Stall;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::World;

/// A number or some values, and what they say.
#[derive(Clone, Debug, PartialEq)]
pub enum Fact {
    Number(usize, &'static str),
    Values(Vec<Label>, &'static str),
}

/// What is going on, as claims, and what to try.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Summary {
    pub title: Vec<Statement>,
    /// The claim that stands out below the title.
    pub stress: Option<Statement>,
    /// The further claims.
    pub body: Vec<Statement>,
    pub facts: Vec<Fact>,
    /// The things to try, the best one first.
    pub suggestions: Vec<Suggestion>,
    /// The stall that the claims explain, if there is one.
    pub stall: Option<Stall>,
}

impl Summary {
    /// Begins a summary with the first claim of its title.
    pub(crate) fn titled(claim: impl Into<Statement>) -> Summary {
        Summary::titled_all([claim])
    }

    /// Begins a summary with these claims as its title.
    pub(crate) fn titled_all(claims: impl IntoIterator<Item = impl Into<Statement>>) -> Summary {
        Summary { title: claims.into_iter().map(Into::into).collect(), ..Summary::default() }
    }

    /// Adds a claim to the title.
    pub(crate) fn and(mut self, claim: impl Into<Statement>) -> Summary {
        self.title.push(claim.into());
        self
    }

    /// Lets a claim stand out, if there is one.
    pub(crate) fn stressing(mut self, claim: Option<impl Into<Statement>>) -> Summary {
        if let Some(claim) = claim {
            let before = self.stress.replace(claim.into());
            self.body.splice(..0, before);
        }
        self
    }

    /// Adds claims to the body.
    pub(crate) fn saying(mut self, claims: impl IntoIterator<Item = impl Into<Statement>>) -> Summary {
        self.body.extend(claims.into_iter().map(Into::into));
        self
    }

    /// Adds the absent nodes and the cut to the body.
    pub(crate) fn saying_faults(self, situation: Situation<'_>) -> Summary {
        self.saying(situation.absences()).saying(situation.cut())
    }

    /// Adds suggestions.
    pub(crate) fn suggesting(mut self, suggestions: impl IntoIterator<Item = Suggestion>) -> Summary {
        self.suggestions.extend(suggestions);
        self
    }

    /// Returns all claims, in the order in which they are said.
    pub fn claims(&self) -> impl Iterator<Item = &Statement> {
        self.title.iter().chain(&self.stress).chain(&self.body)
    }
}

/// The moment of which a summary is given.
#[derive(Clone, Copy)]
pub(crate) struct Situation<'a> {
    pub world: &'a World,
    pub cluster: &'a Cluster,
}

impl Situation<'_> {
    pub fn quorum(self) -> QuorumSize {
        let members = self.world.members().len();
        QuorumSize { need: self.cluster.need.unwrap_or(members), members }
    }

    /// Returns the nodes of `among` that `node` reaches in both directions, itself included.
    pub fn reached(self, node: NodeId, among: NodeSet) -> NodeSet {
        self.world.network().neighbors(node, among)
    }

    /// Returns whether the protocol is one of ours, and has all its rules.
    pub fn correct(self) -> bool {
        crate::state::origin::is_correct_built_in(self.world.scenario())
    }

    /// Returns whether the protocol is correct, and the run stays within the model on which its safety rests.
    pub fn is_safe(self) -> bool {
        let may_leave_model = safety::rests_on_bounds(self.world.scenario().protocol) && has_slowdown(self.world);
        self.correct() && !may_leave_model && safety::outside_model(self.world).is_none()
    }

    /// Returns whether a change would spoil the steps that are still to come, because a script delivers the messages.
    pub fn follows_script(self) -> bool {
        self.cluster.manual && self.cluster.scripted
    }

    /// Returns which nodes are crashed, paused or recovering.
    pub fn absences(self) -> Vec<NodeClaim> {
        let (crashed, running) = (self.cluster.crashed(), run::running(self.world));
        let (paused, recovering) = (self.world.up().difference(running), running.difference(self.world.recovered()));
        let some = |nodes: NodeSet, claim: fn(NodeSet) -> NodeClaim| (!nodes.is_empty()).then(|| claim(nodes));
        let claims = [
            some(crashed, NodeClaim::Crashed),
            some(paused, NodeClaim::Paused),
            some(recovering, NodeClaim::Recovering),
        ];
        claims.into_iter().flatten().collect()
    }

    /// Returns how the network is divided, if it has several sides.
    pub fn partition(self) -> Option<NodeClaim> {
        if self.cluster.divided() { self.cut() } else { None }
    }

    /// Returns how the network is cut, if it is.
    pub fn cut(self) -> Option<NodeClaim> {
        match &self.cluster.sides[..] {
            [_] => (!self.cluster.cuts.is_empty()).then_some(NodeClaim::SomeCuts),
            [one, rest] | [rest, one] if one.nodes.len() == 1 && rest.nodes.len() > 1 => {
                one.nodes.iter().next().map(NodeClaim::CutOff)
            }
            _ => Some(NodeClaim::Partitioned),
        }
    }
}
