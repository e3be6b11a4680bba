//! Protocol-independent node roles and timer purposes.

/// A node's current role. [`NodeSummary::role`](super::NodeSummary::role) has the paper's word for it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum NodeRole {
    /// An equal participant in a protocol that has no leader or does not report one.
    #[default]
    Peer,
    /// Follows a leader, or waits for one: a follower, a backup or an acceptor.
    Follower,
    /// Polls the other nodes before it campaigns (Raft's pre-vote).
    PreCandidate,
    /// Collects votes or promises for an epoch of its own.
    Candidate,
    /// Takes part in an election that any node may win: a view change, or Zab's leader election.
    Electing,
    /// Has won the election, and must bring a quorum up to date before it leads.
    ProspectiveLeader,
    /// Believes that it is the leader.
    Leader,
    /// Has restarted, and takes no part until other nodes have sent it its state.
    Recovering,
    /// Only learns and passes on what the other nodes have chosen.
    Learner,
    /// Has restarted in a crash-stop protocol, and takes no further part.
    Stopped,
}

impl NodeRole {
    /// Returns whether the node tries to become the leader, or to elect one.
    pub fn in_election(self) -> bool {
        matches!(self, NodeRole::PreCandidate | NodeRole::Candidate | NodeRole::Electing)
    }
}

/// What a node will do when a timer fires. One timer can serve several purposes: the election timer of a leader in Raft
/// is a [`TimerPurpose::QuorumCheck`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum TimerPurpose {
    /// The purpose is unspecified, or the timer has no effect in the node's current state.
    #[default]
    Other,
    /// The node stops waiting for the current leader or election, and begins an election, a ballot or a view change.
    Election,
    /// The leader checks that a quorum still answers, and steps down otherwise.
    QuorumCheck,
    /// The leader tells the other nodes that it is alive.
    Heartbeat,
    /// The node retransmits messages that are still unanswered.
    Retransmit,
    /// A synchronous round ends.
    RoundEnd,
}
