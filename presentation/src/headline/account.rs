//! The headline before it is put into words.

use super::suggestion::Suggestion;
use crate::claims::Claim;
use crate::claims::nodes::{NodeClaim, QuorumSize};
use crate::colour::Label;
use crate::state::cluster::Cluster;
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
pub struct Account {
    pub title: Vec<Claim>,
    /// The claim that stands out below the title.
    pub stress: Option<Claim>,
    /// The further claims.
    pub body: Vec<Claim>,
    pub facts: Vec<Fact>,
    /// The things to try, the best one first.
    pub suggestions: Vec<Suggestion>,
}

impl Account {
    /// Begins an account with the first claim of its title.
    pub(crate) fn titled(claim: impl Into<Claim>) -> Account {
        Account { title: vec![claim.into()], ..Account::default() }
    }

    /// Adds a claim to the title.
    pub(crate) fn and(mut self, claim: impl Into<Claim>) -> Account {
        self.title.push(claim.into());
        self
    }

    /// Lets a claim stand out, if there is one.
    pub(crate) fn stressing(mut self, claim: Option<impl Into<Claim>>) -> Account {
        if let Some(claim) = claim {
            let before = self.stress.replace(claim.into());
            self.body.splice(..0, before);
        }
        self
    }

    /// Adds claims to the body.
    pub(crate) fn saying(mut self, claims: impl IntoIterator<Item = impl Into<Claim>>) -> Account {
        self.body.extend(claims.into_iter().map(Into::into));
        self
    }

    /// Adds suggestions.
    pub(crate) fn suggesting(mut self, suggestions: impl IntoIterator<Item = Suggestion>) -> Account {
        self.suggestions.extend(suggestions);
        self
    }

    /// Returns all claims, in the order in which they are said.
    pub fn claims(&self) -> impl Iterator<Item = &Claim> {
        self.title.iter().chain(&self.stress).chain(&self.body)
    }
}

/// The moment of which an account is given.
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

    /// Returns the nodes that are up and not paused.
    pub fn running(self) -> NodeSet {
        self.world.up().iter().filter(|node| !self.world.paused(*node)).collect()
    }

    /// Returns the running members that are not recovering.
    pub fn taking_part(self) -> NodeSet {
        NodeSet(self.running().0 & self.world.members().0 & self.world.recovered().0)
    }

    /// Returns the nodes of `among` that `node` reaches in both directions, itself included.
    pub fn reached(self, node: NodeId, among: NodeSet) -> NodeSet {
        self.world.network().neighbors(node, among)
    }

    /// Returns whether the protocol is one of ours, and has all its rules.
    pub fn correct(self) -> bool {
        crate::state::origin::is_correct_built_in(self.world.scenario())
    }

    /// Returns which nodes are crashed, paused or recovering.
    pub fn absences(self) -> Vec<NodeClaim> {
        let (up, running) = (self.world.up(), self.running());
        let (crashed, paused) = (self.cluster.crashed(), NodeSet(up.0 & !running.0));
        let recovering = NodeSet(running.0 & !self.world.recovered().0);
        let some = |nodes: NodeSet, claim: fn(NodeSet) -> NodeClaim| (!nodes.is_empty()).then(|| claim(nodes));
        [some(crashed, NodeClaim::Crashed), some(paused, NodeClaim::Paused), some(recovering, NodeClaim::Recovering)]
            .into_iter()
            .flatten()
            .collect()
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
