//! State-space reductions for the model checker. They are optional: the checker searches a protocol without reductions
//! completely, but visits more states.

use super::{NodeId, NodeSet, Protocol};
use std::fmt::{self, Debug};

/// States and messages that the checker may merge or leave out. Every method has a default that merges nothing, so that
/// `impl Reductions for Mine {}` is enough.
///
/// A wrong answer hides counterexamples: leave a method out unless you can prove what it claims.
pub trait Reductions: Protocol {
    /// Returns a message without the parts that only tell its receiver of decisions, or `None` if nothing remains.
    ///
    /// Used only if [`Reductions::learning_is_passive`]. Example: Raft sets `leaderCommit` to 0, and single-decree Paxos
    /// removes `Accepted`, which only learners read.
    fn without_learning(message: Self::Message) -> Option<Self::Message> {
        Some(message)
    }

    /// Returns whether a node that learns of a decision does nothing but deliver it and stop sending.
    ///
    /// The checker then leaves learning out. It counts a value as decided when a majority has accepted it in one ballot
    /// ([`Fact::Accepts`](super::Fact::Accepts)), or when a leader knows that it is committed. Example: true in Paxos;
    /// false in Raft with snapshots, because a follower that learns of commits compacts its log.
    fn learning_is_passive(_config: &Self::Config) -> bool {
        false
    }

    /// Resets the parts of the state that no handler will read again, or that only influence the speed.
    ///
    /// States that differ in nothing else are then merged. Example: a Raft leader without the quorum check never reads
    /// which followers it has heard from.
    fn canonicalize(&mut self, _config: &Self::Config) {}

    /// Returns whether delivering `message` enables behaviour that is otherwise unreachable.
    ///
    /// Example: a rejection in Paxos is a [`DeliveryEffect::Shortcut`] to a higher ballot.
    fn delivery_effect(_config: &Self::Config, _message: &Self::Message) -> DeliveryEffect {
        DeliveryEffect::Essential
    }

    /// Returns whether `message` can never again change this node or anything that it sends, whatever else happens.
    ///
    /// The checker then drops the message. Example: in Raft a vote for a past term.
    fn is_obsolete(&self, _config: &Self::Config, _from: NodeId, _message: &Self::Message) -> bool {
        false
    }

    /// Returns whether sending `later` discards `earlier`, which is still in flight on the same link.
    ///
    /// Example: ZooKeeper's queues keep only the last notification of an election.
    fn supersedes(_config: &Self::Config, _later: &Self::Message, _earlier: &Self::Message) -> bool {
        false
    }

    /// Returns which nodes are interchangeable, or `None` if the protocol compares node ids.
    ///
    /// Example: `Some(Symmetry::new(Interchangeable::Unasked))` in Raft, whose followers differ only in their ids.
    fn symmetry(_config: &Self::Config) -> Option<Symmetry<Self>> {
        None
    }
}

/// The behaviour that delivering a message enables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryEffect {
    /// Behaviour that does not exist without the message.
    Essential,
    /// Nothing that the receiver cannot also reach without the message: it only gets there sooner. The checker does not
    /// send such messages.
    Shortcut,
    /// Essential behaviour, and perhaps an answer that is a [`DeliveryEffect::Shortcut`]. In a search that sends shortcuts,
    /// the message is never obsolete.
    AnsweredByShortcut,
}

/// Permutes node ids. Implemented for the state, the disk and the messages of a protocol with a [`Symmetry`].
pub trait Permute {
    /// Replaces every node id in the value by its new id, and reorders the lists that are indexed by node.
    fn permute(&mut self, names: &NodePermutation);
}

/// The nodes whose ids can be swapped to give an equivalent run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interchangeable {
    /// Purely reactive nodes: they receive no client requests, and none of their timers fires.
    Silent,
    /// Nodes that receive no client requests.
    Unasked,
    /// Nodes that receive requests for the same values.
    SameValues,
}

/// The symmetry of a protocol: which nodes are interchangeable, and how the parts of a configuration are permuted.
///
/// It exists only where state, disk and messages all implement [`Permute`], so that a forgotten part does not compile.
pub struct Symmetry<P: Protocol> {
    /// The interchangeable nodes.
    pub nodes: Interchangeable,
    /// Permutes a state.
    pub state: fn(&mut P, &NodePermutation),
    /// Permutes a disk.
    pub disk: fn(&mut P::Stable, &NodePermutation),
    /// Permutes a message.
    pub message: fn(&mut P::Message, &NodePermutation),
}

impl<P: Protocol + Permute> Symmetry<P>
where
    P::Stable: Permute,
    P::Message: Permute,
{
    /// Returns the symmetry of a protocol in which these nodes are interchangeable.
    pub fn new(nodes: Interchangeable) -> Self {
        Symmetry { nodes, state: P::permute, disk: P::Stable::permute, message: P::Message::permute }
    }
}

impl<P: Protocol> Debug for Symmetry<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.nodes.fmt(f)
    }
}

/// A permutation of the nodes: the new id of each node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodePermutation(pub Vec<NodeId>);

impl NodePermutation {
    /// Returns the new id of `node`.
    pub fn node(&self, node: NodeId) -> NodeId {
        self.0.get(node.index()).copied().unwrap_or(node)
    }

    /// Returns the set of the new ids.
    pub fn set(&self, nodes: NodeSet) -> NodeSet {
        nodes.iter().map(|node| self.node(node)).collect()
    }

    /// Moves each item of a list that is indexed by node to its new index.
    pub fn list<T: Clone>(&self, by_node: &mut [T]) {
        let old = by_node.to_vec();
        for (item, to) in old.into_iter().zip(&self.0) {
            by_node[to.index()] = item;
        }
    }
}
