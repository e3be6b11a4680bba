//! The note beside each side of the network: how many of its nodes take part, and what they can do.

use super::cluster::{Cluster, Node, Side, Status};
use crate::english::{number, upper};
use consensus_engine::protocol::{NodeId, Problem};

/// What the nodes of a side can do by themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ability {
    /// The network is not divided, and fewer nodes take part than a quorum needs.
    TooFew,
    /// One of them reaches a quorum.
    Quorum,
    /// One of them reaches a quorum, and none of them leads the log.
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

/// The note of a side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SideNote {
    /// How many of its nodes take part.
    pub have: usize,
    /// The number of all members, or for [`Ability::TooFew`] the size of a quorum.
    pub of: usize,
    /// The size of a quorum, if the protocol has quorums.
    pub need: Option<usize>,
    pub ability: Ability,
}

impl SideNote {
    /// Returns the note of a side; `None` if there is nothing to remark.
    pub fn of(cluster: &Cluster, side: &Side, problem: Problem) -> Option<SideNote> {
        let leads = |node: NodeId| cluster.nodes[node.index()].status == Status::Leads;
        let starting = cluster.nodes.iter().any(|node| node.status == Status::NotStarted);
        let (have, need) = (side.up, cluster.need);
        let can_elect = problem == Problem::Replication && !side.nodes.iter().any(leads) && !cluster.has_no_roles();
        let ability = match (need, cluster.needed_node) {
            _ if starting || cluster.perspective.is_some() => return None,
            (Some(of), _) if !cluster.divided() => {
                return (have < of).then_some(SideNote { have, of, need, ability: Ability::TooFew });
            }
            _ if !cluster.divided() => return None,
            (Some(_), _) if !side.enough => Ability::NoQuorum,
            (Some(_), _) if can_elect => Ability::CanElect,
            (Some(_), _) => Ability::Quorum,
            (None, Some(_)) if side.enough => Ability::Sequencer,
            (None, Some(_)) => Ability::NoSequencer,
            (None, None) => Ability::Apart,
        };
        Some(SideNote { have, of: cluster.members.len(), need, ability })
    }

    /// Returns the same as [`SideNote::words`], but does not call a recovering or paused node down.
    #[doc(hidden)]
    pub fn label(self, cluster: &Cluster) -> (String, &'static str) {
        let (title, text) = self.words();
        let up: Vec<&Node> =
            cluster.nodes.iter().filter(|node| node.up() && cluster.members.contains(node.id)).collect();
        if self.ability != Ability::TooFew || up.len() == self.have {
            return (title, text);
        }
        let recovering = up.iter().filter(|node| node.status == Status::Recovers).count();
        let able = if self.have + recovering == up.len() { "with the log" } else { "taking part" };
        (format!("{} up, {} {able}, {} needed", up.len(), self.have, self.of), text)
    }

    /// Returns its title and the words below it.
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
