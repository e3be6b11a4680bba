//! The statements that the page can make about a replicated log and its leaders, and their text.
//!
//! The comment on each variant defines when it is true. A node *leads* as long as it considers itself the leader, so
//! several can lead at once. An *epoch* is a term, view or ballot.

use super::nodes::QuorumSize;
use crate::english::{count, joined, nodes, number, quoted, upper};
use consensus_protocols::protocol::{NodeId, NodeSet, ProtocolInfo};
use consensus_protocols::protocols::registry;

/// How a protocol finds a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Election {
    /// A candidate collects votes, after a non-binding poll if `pre_vote` is set.
    Votes { pre_vote: bool },
    /// A candidate collects promises for a ballot.
    Promises,
    /// All nodes vote for the one with the newest history.
    NewestHistory,
    /// Leadership rotates: the view number determines the leader.
    Turns,
}

/// A claim about a replicated log.
#[derive(Clone, Debug, PartialEq)]
pub enum LogClaim {
    /// The cluster has this many members, and no fault has happened.
    Opening(usize),
    /// This is the highest log index that any node has applied.
    Committed(u64),
    /// This node leads.
    Leads(NodeId),
    /// This node leads, and its leadership is not the first one or has followed a fault.
    LeadsNow(NodeId),
    /// This node has led since before the last fault or repair.
    StillLeads(NodeId),
    /// This node leads, and reaches none of `others`.
    LeadsWithout { leader: NodeId, others: NodeSet },
    /// These nodes, at least two, lead.
    SeveralLead(NodeSet),
    /// Of the running nodes that lead, only this one reaches a quorum.
    OnlyQuorum(NodeId),
    /// This node leads `epoch`, and another node leads the higher epoch `newer`.
    Outdated { leader: NodeId, epoch: u64, newer: u64 },
    /// This node leads, but as long as it does, it will not be the first to commit any command that is not yet in a
    /// log.
    CannotCommit(NodeId),
    /// The leader can reach `reached` participating nodes, including itself.
    Reaches { leader: NodeId, reached: usize, quorum: QuorumSize },
    /// The log of this node has this many different commands that no node has delivered.
    Waiting { leader: NodeId, commands: usize },
    /// No running node leads. `first` is set if there has never been a leader.
    NoLeader { first: bool },
    /// This node no longer leads, and no leadership has begun or ended since its own one ended.
    NoLongerLeads(NodeId),
    /// Explains when a leader commits.
    CommitRule(QuorumSize),
    /// Explains how a leader is elected.
    ElectionRule(Election, QuorumSize),
    /// Explains that only a side of a partition with a quorum can elect a leader.
    SideRule(QuorumSize),
    /// This many leaders were elected since a link was last cut, or after the first leader if no link was cut.
    Elections(usize),
    /// Explains how a timeout starts an election.
    TimeoutRule,
    /// This node is in an election for a higher epoch than that of a leader, or of the last one to be elected.
    Challenger { node: NodeId, epoch: u64 },
    /// This node stopped leading when a message arrived, and `by` is in an election for a higher epoch.
    SteppedDown { leader: NodeId, by: NodeId },
    /// The leader has every command that was ever delivered.
    NothingLost,
    /// Clients wait for these commands, which are in no log and were never applied. `retried` is set if the clients
    /// send them again.
    Unlogged { commands: Vec<String>, retried: bool },
    /// A log has an entry at an index where another entry is chosen.
    Overwrites,
    /// The leader's first uncommitted entry is from an earlier epoch, and it has none of its own epoch.
    EarlierEpoch { command: String, leader: NodeId },
}

impl LogClaim {
    pub(super) fn sentence(&self, protocol: &ProtocolInfo) -> String {
        let (leader_word, epoch_word) = (protocol.leader_word(), protocol.epoch_word());
        // As in PBFT, where the replicas exchange votes instead of acknowledging to the leader.
        let replicas_vote_all_to_all = registry::model(protocol).all_to_all;
        let has_views = epoch_word == "view";
        match *self {
            LogClaim::Opening(1) => "One node, one log.".to_owned(),
            LogClaim::Opening(n) => format!("{} nodes, one log. Try to break it.", upper(&number(n))),
            LogClaim::Committed(0) => "Nothing is committed yet.".to_owned(),
            LogClaim::Committed(last) => format!("The log is committed up to {} {last}.", protocol.position_word),
            LogClaim::Leads(leader) => format!("{leader} leads."),
            LogClaim::LeadsNow(leader) => format!("{leader} leads now."),
            LogClaim::StillLeads(leader) => format!("{leader} still leads."),
            LogClaim::LeadsWithout { leader, others } => format!("{leader} leads, without {}.", nodes(others)),
            LogClaim::SeveralLead(all) => {
                format!("{} {} lead.", nodes(all), if all.len() == 2 { "both" } else { "all" })
            }
            LogClaim::OnlyQuorum(leader) => format!("Only {leader} reaches a quorum."),
            LogClaim::Outdated { leader, epoch, newer } => {
                format!(
                    "{leader} has not heard of {epoch_word} {newer}, and still believes that it leads {epoch_word} {epoch}."
                )
            }
            LogClaim::CannotCommit(leader) => format!("{leader} still leads, but can commit no new command."),
            LogClaim::Reaches { leader, reached, quorum } => {
                let verdict = if reached >= quorum.need {
                    "that is a quorum".to_owned()
                } else {
                    format!("a quorum is {}, so as {leader_word} it can commit no new command", number(quorum.need))
                };
                let (reached, members) = (number(reached), number(quorum.members));
                format!("{leader} can count on {reached} of the {members} nodes, itself included; {verdict}.")
            }
            LogClaim::Waiting { leader, commands } => {
                format!("{} in {leader}’s log.", upper(&count(commands, "command waits", "commands wait")))
            }
            LogClaim::NoLeader { first: true } => "Who will lead?".to_owned(),
            LogClaim::NoLeader { first: false } => "Who leads next?".to_owned(),
            LogClaim::NoLongerLeads(node) => format!("{node} no longer leads."),
            LogClaim::CommitRule(QuorumSize { members: 1, .. }) => {
                "It is a quorum by itself, so it commits each command alone.".to_owned()
            }
            LogClaim::CommitRule(quorum) if replicas_vote_all_to_all => {
                format!("It numbers each command. The replicas vote twice, and each vote needs {}.", quorum.words())
            }
            LogClaim::CommitRule(quorum) => {
                format!(
                    "It passes each command on, and commits it once it knows that a quorum has it: {}.",
                    quorum.words()
                )
            }
            LogClaim::ElectionRule(election, quorum) => election_rule(election, &quorum.words()),
            LogClaim::SideRule(quorum) if has_views => format!("Only a side with {} can begin a view.", quorum.words()),
            LogClaim::SideRule(quorum) => format!("Only a side with {} can elect a {leader_word}.", quorum.words()),
            LogClaim::Elections(times) if has_views => {
                format!("{} followed.", upper(&count(times, "view change has", "view changes have")))
            }
            LogClaim::Elections(times) => {
                format!("{} followed.", upper(&count(times, "re-election has", "re-elections have")))
            }
            LogClaim::TimeoutRule if replicas_vote_all_to_all => {
                "A backup that waits too long for a command suspects the primary, and calls for the next view."
                    .to_owned()
            }
            LogClaim::TimeoutRule => {
                let election = if has_views { "a view change" } else { "an election" };
                format!("A node that does not hear from the {leader_word} suspects a crash, and starts {election}.")
            }
            LogClaim::Challenger { node, epoch } if has_views => {
                format!("{node} has moved on to view {epoch}, and waits for its {leader_word}.")
            }
            LogClaim::Challenger { node, epoch } => {
                format!("{node} has moved on to {epoch_word} {epoch}, and wants a new {leader_word} elected.")
            }
            LogClaim::SteppedDown { leader, by } => {
                format!(
                    "{by} is in a newer {epoch_word}. {leader} stepped down because its own {epoch_word} is out of date."
                )
            }
            LogClaim::NothingLost => "No committed command was lost.".to_owned(),
            LogClaim::Unlogged { ref commands, retried } => {
                let rest = match (commands.len(), retried) {
                    (1, true) => "is in no log: its client sends it again",
                    (_, true) => "are in no log: their clients send them again",
                    (1, false) => "is in no log now. It was never chosen, so it could be replaced",
                    (_, false) => "are in no log now. They were never chosen, so they could be replaced",
                };
                let names: Vec<String> = commands.iter().cloned().map(quoted).collect();
                format!("{} {rest}.", joined(&names))
            }
            LogClaim::Overwrites => format!("The {leader_word}’s entries replace conflicting, uncommitted ones."),
            LogClaim::EarlierEpoch { ref command, leader } => format!(
                "{} is from an earlier {epoch_word}. Even if all nodes have it, {leader} can commit it only together with a new command.",
                quoted(command.clone())
            ),
        }
    }
}

fn election_rule(election: Election, quorum: &str) -> String {
    match election {
        Election::Votes { pre_vote } => {
            let first = if pre_vote { ", after a pre-vote" } else { "" };
            format!(
                "A follower that hears from no leader becomes a candidate{first}. With the votes of {quorum}, it leads."
            )
        }
        Election::Promises => {
            format!("A node that hears from no leader starts a ballot. With the promises of {quorum}, it leads.")
        }
        Election::NewestHistory => format!(
            "Each node votes for the node with the newest history. The winner leads once it has copied that history to {quorum}."
        ),
        Election::Turns => {
            format!("The nodes take turns as primary. The next one takes over once it has heard from {quorum}.")
        }
    }
}
