//! What a node does and what its timers are for, in terms that all protocols share.

/// What a node does at present. [`NodeSummary::role`](super::NodeSummary::role) has the paper's word for it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum NodeRole {
    /// It takes part like every other node, in a protocol that has no leader or does not name one.
    #[default]
    Peer,
    /// It follows a leader, or waits for one: a follower, a backup or an acceptor.
    Follower,
    /// It polls the other nodes before it stands for election (Raft's pre-vote).
    PreCandidate,
    /// It collects votes or promises for an epoch of its own.
    Candidate,
    /// It takes part in an election that any node may win: a view change, or Zab's leader election.
    Electing,
    /// It has won the election, and must bring a quorum up to date before it leads.
    ProspectiveLeader,
    /// It believes that it leads.
    Leader,
    /// It has restarted, and takes no part until other nodes have sent it its state.
    Recovering,
    /// It only learns and passes on what the other nodes have chosen.
    Learner,
    /// It has restarted in a crash-stop protocol, and takes no further part.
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
    /// The protocol does not say, or the timer has no effect in the node's present state.
    #[default]
    Other,
    /// The node stops waiting for the present leader or election, and begins an election, a ballot or a view change.
    Election,
    /// The leader checks that a quorum still answers, and steps down otherwise.
    QuorumCheck,
    /// The leader tells the other nodes that it is alive.
    Heartbeat,
    /// The node repeats messages that are still unanswered.
    Retransmit,
    /// A synchronous round ends.
    RoundEnd,
}
