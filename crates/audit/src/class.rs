//! The part that a message plays in Raft.

/// What a message is in Raft.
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
    /// A leader's message that names no index of the log.
    Heartbeat,
    HeartbeatReply,
    /// A message that seems to have a term, but is not understood. It may tell its receiver anything.
    Unknown,
    /// A message that Raft's rules do not cover.
    Other,
}

impl Class {
    pub fn is_from_leader(self) -> bool {
        matches!(self, Class::Append | Class::Snapshot | Class::Heartbeat)
    }

    pub fn is_request(self) -> bool {
        self.is_from_leader() || matches!(self, Class::PreVote | Class::Vote)
    }

    /// Returns whether it is a request that its sender makes in its own term.
    pub fn is_binding(self) -> bool {
        self.is_from_leader() || self == Class::Vote
    }

    pub fn is_raft(self) -> bool {
        !matches!(self, Class::Unknown | Class::Other)
    }

    pub fn is_election(self) -> bool {
        matches!(self, Class::PreVote | Class::PreVoteReply | Class::Vote | Class::VoteReply)
    }

    /// Returns whether a reply of this class can answer `request`. Programs share one type among several replies.
    pub fn answers(self, request: Class) -> bool {
        match self {
            Class::PreVoteReply => request == Class::PreVote,
            Class::VoteReply => request.is_election(),
            Class::SnapshotReply => request == Class::Snapshot,
            Class::HeartbeatReply => request == Class::Heartbeat,
            _ => request.is_from_leader(),
        }
    }
}
