//! Classifies logged messages by their role in Raft, whatever the audited program calls them.

/// The role of a message in Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Class {
    PreVote,
    PreVoteReply,
    Vote,
    VoteReply,
    Append,
    AppendReply,
    Snapshot,
    SnapshotReply,
    /// A leader's message that has no log index.
    Heartbeat,
    HeartbeatReply,
    /// A message that may be part of Raft, but was not understood. Its receiver may have learned anything from it.
    Unknown,
    /// A message that Raft's rules do not cover.
    Other,
}

impl Class {
    pub(crate) fn is_from_leader(self) -> bool {
        matches!(self, Class::Append | Class::Snapshot | Class::Heartbeat)
    }

    pub(crate) fn is_request(self) -> bool {
        self.is_from_leader() || matches!(self, Class::PreVote | Class::Vote)
    }

    /// Returns whether this is a request whose sender must have entered its term. That excludes pre-votes.
    pub(crate) fn is_vote_or_leader_request(self) -> bool {
        self.is_from_leader() || self == Class::Vote
    }

    pub(crate) fn is_raft(self) -> bool {
        !matches!(self, Class::Unknown | Class::Other)
    }

    pub(crate) fn is_election(self) -> bool {
        matches!(self, Class::PreVote | Class::PreVoteReply | Class::Vote | Class::VoteReply)
    }

    /// Returns whether a reply of this class can answer `request`. Some programs use one reply type for several kinds
    /// of request.
    pub(crate) fn answers(self, request: Class) -> bool {
        match self {
            Class::PreVoteReply => request == Class::PreVote,
            Class::VoteReply => request.is_election(),
            Class::SnapshotReply => request == Class::Snapshot,
            Class::HeartbeatReply => request == Class::Heartbeat,
            _ => request.is_from_leader(),
        }
    }
}
