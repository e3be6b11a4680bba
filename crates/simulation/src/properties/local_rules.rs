//! Local rules fail at the faulty step, often long before a property is violated. Each judges one kind of [`Act`], which is
//! plain data: a rule does not know how the act was observed.
//!
//! Apart from [those of Raft](raft), a rule must hold for every correct protocol. So none counts a majority of copies: each
//! asks whether the nodes *without* a copy form a majority, which could go on alone. On four nodes, two copies are enough.

pub mod raft;

use super::sentence::names;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, ProtocolInfo, majority};
use raft::{RaftAct, RaftRule};

/// A local rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// When a node commits an entry, every majority has a node with that entry on its disk.
    CommitsAreDurable,
    /// A running node keeps the entries that it has committed, and those that another running node has committed if some
    /// majority has no other copy.
    CommittedEntriesStay,
    /// No node loses the last copy in some majority of an entry that was ever committed, not even in a crash.
    CommitsStayDurable,
    /// When a node decides, there is a ballot in which some node of every majority has accepted the value.
    DecisionsAreChosen,
    /// A rule of Raft's Figure 2.
    Raft(RaftRule),
}

impl Rule {
    /// The rules of Raft that can be judged on the states of the nodes. The others need the meaning of each message.
    pub const RAFT_COMMITS: [Rule; 3] = [
        Rule::Raft(RaftRule::CommitsHaveAMajority),
        Rule::Raft(RaftRule::CommitsAreOfTheLeadersTerm),
        Rule::Raft(RaftRule::CommitsAreConfirmed),
    ];

    /// Returns its name in reports, contracts and verdicts.
    pub fn name(self) -> &'static str {
        match self {
            Rule::CommitsAreDurable => "Commits are durable",
            Rule::CommittedEntriesStay => "Committed entries stay",
            Rule::CommitsStayDurable => "Commits stay durable",
            Rule::DecisionsAreChosen => "Decisions are chosen",
            Rule::Raft(rule) => rule.name(),
        }
    }
}

/// An entry at its position. It has no epoch in a protocol that writes the same entry again in a later epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub position: u64,
    pub epoch: Option<u64>,
    pub command: Command,
}

/// The acceptances of one command in one ballot.
#[derive(Clone, Copy, Debug)]
pub struct Acceptances {
    pub ballot: u64,
    pub command: Command,
    pub acceptors: NodeSet,
    /// Nodes that may have accepted their own proposal without a message or a report.
    pub proposers: NodeSet,
}

/// What a node has done. `holders` are the nodes that would have the entry after a restart, once the act is done.
#[derive(Clone, Debug)]
pub enum Act {
    /// It commits an entry. [`Rule::CommitsAreDurable`] judges this.
    Commits { entry: Entry, holders: NodeSet },
    /// It removes an entry that `committer` holds as committed; the holders may be unknown.
    /// [`Rule::CommittedEntriesStay`] judges this.
    Removes { entry: Entry, committer: NodeId, holders: Option<NodeSet> },
    /// It loses an entry that was committed earlier. [`Rule::CommitsStayDurable`] judges this.
    Loses { entry: Entry, holders: NodeSet },
    /// It decides a command, whose value has these acceptances. [`Rule::DecisionsAreChosen`] judges this.
    Decides { command: Command, acceptances: Vec<Acceptances> },
    /// It takes a step of Raft. `reason` is a clause about what only its state shows. [`Rule::Raft`] judges this.
    Raft { act: RaftAct, reason: Option<&'static str> },
}

/// Returns whether the nodes without a copy form a majority.
fn too_few(copies: usize, nodes: usize) -> bool {
    nodes - copies >= majority(nodes)
}

impl Act {
    /// Returns whether `node`, in a cluster of `nodes` nodes, breaks the rule of this act.
    pub fn breaks_rule(&self, node: NodeId, nodes: usize) -> bool {
        let too_few = |copies: NodeSet| too_few(copies.len(), nodes);
        match self {
            Act::Commits { holders, .. } | Act::Loses { holders, .. } => too_few(*holders),
            Act::Removes { committer, holders, .. } => *committer == node || holders.is_some_and(too_few),
            Act::Decides { acceptances, .. } => {
                acceptances.iter().all(|ballot| too_few(ballot.acceptors.union(ballot.proposers)))
            }
            Act::Raft { act, .. } => act.broken_rule(node.index()).is_some(),
        }
    }

    /// Says how the act breaks its rule, without a full stop. `show` names a command.
    pub fn sentence(
        &self,
        node: NodeId,
        nodes: usize,
        info: &ProtocolInfo,
        show: &dyn Fn(Command) -> String,
    ) -> String {
        let named = |Entry { position, epoch, command }| {
            let epoch = epoch.map(|epoch| format!(", {} {epoch}", info.epoch_word())).unwrap_or_default();
            format!("{} ({} {position}{epoch})", show(command), info.position_word)
        };
        let copies = |holders: NodeSet| match holders.len() {
            0 => "no node would have it after a restart".to_owned(),
            _ => format!("of the {nodes} nodes only {} would have it after a restart", names(holders)),
        };
        match *self {
            Act::Commits { entry, holders } => format!("{node} commits {}, but {}", named(entry), copies(holders)),
            Act::Removes { entry, committer, holders } => {
                let reason = match holders {
                    Some(holders) if committer != node => {
                        format!("{committer} has committed that entry; now {}", copies(holders))
                    }
                    _ => "it has committed that entry".to_owned(),
                };
                format!("{node} removes {} from its log, although {reason}", named(entry))
            }
            Act::Loses { entry, holders } => {
                format!("{node} loses {}, which is committed, and now {}", named(entry), copies(holders))
            }
            Act::Raft { ref act, reason } => {
                let sentence = act.sentence(node.index(), &|node| NodeId(node as u8).to_string());
                reason.map(|reason| format!("{sentence}: {reason}")).unwrap_or(sentence)
            }
            Act::Decides { command, ref acceptances } if acceptances.is_empty() => {
                format!("{node} decides {}, but no node has reported that it accepts this value", show(command))
            }
            Act::Decides { command, ref acceptances } => {
                let in_words = |some: &Acceptances| format!("{} in ballot {}", names(some.acceptors), some.ballot);
                format!(
                    "{node} decides {}, but no majority of the {nodes} nodes has accepted it in one ballot; the only \
                     acceptances are those of {}",
                    show(command),
                    acceptances.iter().map(in_words).collect::<Vec<_>>().join(", and of ")
                )
            }
        }
    }
}
