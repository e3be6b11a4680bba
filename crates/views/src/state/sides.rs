//! Builds the note shown beside each side of a network partition, such as "Two of five: no quorum".
//!
//! The note counts the *active* nodes: members that are up, not paused and not recovering.

use super::cluster::{Cluster, Node, Side, Status};
use crate::english::{number, upper};
use consensus_protocols::protocol::{NodeId, Problem};

/// What the nodes of a side can do by themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ability {
    /// The network is not partitioned, but the active nodes are fewer than a quorum.
    TooFew,
    /// One of them reaches a quorum.
    Quorum,
    /// One of them reaches a quorum, but they have no leader yet.
    CanElect,
    /// None of them reaches a quorum.
    NoQuorum,
    /// The sequencer is one of them, and is running.
    Sequencer,
    /// No running sequencer is among them.
    NoSequencer,
    /// The protocol has no quorums: they exchange messages with each other only.
    Apart,
}

/// The size of one side of the network, and whether it can make progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SideNote {
    /// The number of active nodes on this side.
    pub have: usize,
    /// The number of all members, or for [`Ability::TooFew`] the size of a quorum.
    pub of: usize,
    /// The size of a quorum, if the protocol has quorums.
    pub need: Option<usize>,
    pub ability: Ability,
}

impl SideNote {
    /// Returns the note for `side`. There is none during start-up, from a single node's perspective, or if the network
    /// is connected and has enough active nodes.
    pub fn of(cluster: &Cluster, side: &Side, problem: Problem) -> Option<SideNote> {
        let is_starting = cluster.nodes.iter().any(|node| node.status == Status::NotStarted);
        if is_starting || cluster.perspective.is_some() {
            return None;
        }
        let have = side.up;
        let need = cluster.need;
        if !cluster.divided() {
            let quorum = need?;
            return (have < quorum).then_some(SideNote { have, of: quorum, need, ability: Ability::TooFew });
        }
        let is_leader = |node: NodeId| cluster.nodes[node.index()].status == Status::Leads;
        let can_elect = problem == Problem::Replication && !side.nodes.iter().any(is_leader) && !cluster.has_no_roles();
        let ability = match (need, cluster.needed_node) {
            (Some(_), _) if !side.enough => Ability::NoQuorum,
            (Some(_), _) if can_elect => Ability::CanElect,
            (Some(_), _) => Ability::Quorum,
            (None, Some(_)) if side.enough => Ability::Sequencer,
            (None, Some(_)) => Ability::NoSequencer,
            (None, None) => Ability::Apart,
        };
        Some(SideNote { have, of: cluster.members.len(), need, ability })
    }

    /// Works like [`SideNote::words`], but counts recovering and paused nodes as up, and gives the active nodes
    /// separately.
    pub fn label(self, cluster: &Cluster) -> (String, &'static str) {
        let (title, text) = self.words();
        let up: Vec<&Node> =
            cluster.nodes.iter().filter(|node| node.up() && cluster.members.contains(node.id)).collect();
        if self.ability != Ability::TooFew || up.len() == self.have {
            return (title, text);
        }
        let recovering = up.iter().filter(|node| node.status == Status::Recovers).count();
        let active_label = if self.have + recovering == up.len() { "with the log" } else { "taking part" };
        (format!("{} up, {} {active_label}, {} needed", up.len(), self.have, self.of), text)
    }

    /// Returns the note's title and subtitle.
    pub fn words(self) -> (String, &'static str) {
        let text = match self.ability {
            Ability::TooFew => return (format!("{} up, {} needed", self.have, self.of), "no quorum"),
            Ability::Quorum => "a quorum",
            Ability::CanElect => "a quorum, without a leader",
            Ability::NoQuorum => "no quorum",
            Ability::Sequencer => "with the sequencer",
            Ability::NoSequencer => "without a sequencer",
            Ability::Apart => "cut off from the rest",
        };
        (format!("{} of {}", upper(&number(self.have)), number(self.of)), text)
    }
}
