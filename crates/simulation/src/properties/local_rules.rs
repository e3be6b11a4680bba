//! Local rules: checks on a single step of one node, such as "a committed entry is durable".
//!
//! A local rule fails at the faulty step, often long before a global property is violated. Each rule checks one kind of
//! [`Act`], which describes the step as plain data, regardless of how the step was observed.
//!
//! Except for [Raft's rules](raft), a rule must hold for every correct protocol. The rules therefore do not require a
//! majority of copies. They only require that the nodes *without* a copy are not a majority, which could make progress
//! alone. With four nodes, two copies are enough.

pub mod raft;

use super::sentence::names;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, ProtocolInfo, majority};
use raft::{RaftAct, RaftRule};

/// A condition that each step of a node must satisfy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// When a node commits an entry, every majority has a node with that entry on its disk.
    CommitsAreDurable,
    /// A running node never removes an entry that it has committed. It removes an entry that another running node has
    /// committed only if every majority still has a copy.
    CommittedEntriesStay,
    /// Once an entry is committed, every majority keeps a copy of it, even across crashes.
    CommitsStayDurable,
    /// When a node decides, there is a ballot in which some node of every majority has accepted the value.
    DecisionsAreChosen,
    /// A rule of Raft's Figure 2.
    Raft(RaftRule),
}

impl Rule {
    /// The Raft rules that can be checked from node states alone. The others require interpreting the messages.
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

/// A log entry with its index (`position`) and term (`epoch`). The epoch is `None` in protocols that write the same
/// entry again in a later epoch.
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

/// A step of one node. `holders` are the nodes that store the entry durably after the step.
#[derive(Clone, Debug)]
pub enum Act {
    /// The node commits an entry. Checked by [`Rule::CommitsAreDurable`].
    Commits { entry: Entry, holders: NodeSet },
    /// The node removes an entry that `committer` has committed. The holders may be unknown. Checked by
    /// [`Rule::CommittedEntriesStay`].
    Removes { entry: Entry, committer: NodeId, holders: Option<NodeSet> },
    /// The node loses an entry that was committed earlier. Checked by [`Rule::CommitsStayDurable`].
    Loses { entry: Entry, holders: NodeSet },
    /// The node decides a command whose value has these acceptances. Checked by [`Rule::DecisionsAreChosen`].
    Decides { command: Command, acceptances: Vec<Acceptances> },
    /// The node takes a Raft step. `reason` adds a detail from its state to the message. Checked by [`Rule::Raft`].
    Raft { act: RaftAct, reason: Option<&'static str> },
}

/// Returns whether the nodes without a copy form a majority.
fn majority_lacks_copy(copies: usize, nodes: usize) -> bool {
    nodes - copies >= majority(nodes)
}

impl Act {
    /// Returns whether `node`, in a cluster of `nodes` nodes, breaks the rule of this act.
    pub fn breaks_rule(&self, node: NodeId, nodes: usize) -> bool {
        let too_few = |copies: NodeSet| majority_lacks_copy(copies.len(), nodes);
        match self {
            Act::Commits { holders, .. } | Act::Loses { holders, .. } => too_few(*holders),
            Act::Removes { committer, holders, .. } => *committer == node || holders.is_some_and(too_few),
            Act::Decides { acceptances, .. } => {
                acceptances.iter().all(|ballot| too_few(ballot.acceptors.union(ballot.proposers)))
            }
            Act::Raft { act, .. } => act.broken_rule(node.index()).is_some(),
        }
    }

    /// Describes how the act breaks its rule, without a final full stop. `show` formats a command.
    pub fn sentence(
        &self,
        node: NodeId,
        nodes: usize,
        info: &ProtocolInfo,
        show: &dyn Fn(Command) -> String,
    ) -> String {
        let describe_entry = |Entry { position, epoch, command }| {
            let epoch = epoch.map(|epoch| format!(", {} {epoch}", info.epoch_word())).unwrap_or_default();
            format!("{} ({} {position}{epoch})", show(command), info.position_word)
        };
        let describe_holders = |holders: NodeSet| match holders.len() {
            0 => "no node would have it after a restart".to_owned(),
            _ => format!("of the {nodes} nodes only {} would have it after a restart", names(holders)),
        };
        match *self {
            Act::Commits { entry, holders } => {
                format!("{node} commits {}, but {}", describe_entry(entry), describe_holders(holders))
            }
            Act::Removes { entry, committer, holders } => {
                let reason = match holders {
                    Some(holders) if committer != node => {
                        format!("{committer} has committed that entry; now {}", describe_holders(holders))
                    }
                    _ => "it has committed that entry".to_owned(),
                };
                format!("{node} removes {} from its log, although {reason}", describe_entry(entry))
            }
            Act::Loses { entry, holders } => {
                format!(
                    "{node} loses {}, which is committed, and now {}",
                    describe_entry(entry),
                    describe_holders(holders)
                )
            }
            Act::Raft { ref act, reason } => {
                let sentence = act.sentence(node.index(), &|node| NodeId(node as u8).to_string());
                reason.map(|reason| format!("{sentence}: {reason}")).unwrap_or(sentence)
            }
            Act::Decides { command, ref acceptances } if acceptances.is_empty() => {
                format!("{node} decides {}, but no node has reported that it accepts this value", show(command))
            }
            Act::Decides { command, ref acceptances } => {
                let describe_ballot =
                    |accepted: &Acceptances| format!("{} in ballot {}", names(accepted.acceptors), accepted.ballot);
                format!(
                    "{node} decides {}, but no majority of the {nodes} nodes has accepted it in one ballot; the only \
                     acceptances are those of {}",
                    show(command),
                    acceptances.iter().map(describe_ballot).collect::<Vec<_>>().join(", and of ")
                )
            }
        }
    }
}
