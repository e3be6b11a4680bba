//! What an exhaustive search may merge or leave out; see [`Reductions`].

use super::{Broken, Config, Raft, RaftMessage, RaftStable, Role};
use crate::protocol::{
    DeliveryEffect, Interchangeable, NodeId, NodePermutation, NodeSet, Permute, Reductions, Symmetry,
};

impl Reductions for Raft {
    /// Snapshots are taken by nodes that learn of commits, and R4 is a mistake of followers that learn of them.
    fn learning_is_passive(config: &Config) -> bool {
        config.broken != Some(Broken::CommitToLogLength) && config.snapshot_every == 0
    }

    /// A leader whose answers are late sends the lower leaderCommit, too.
    fn without_learning(mut message: RaftMessage) -> Option<RaftMessage> {
        if let RaftMessage::AppendEntries { leader_commit, .. } = &mut message {
            *leader_commit = 0;
        }
        Some(message)
    }

    /// - `leader` is read by the quorum check, PreVote and leases. Otherwise it only redirects clients.
    /// - `heard` is read by the quorum check.
    /// - `in_flight` is read when a probe ends and when the window is full, which a short log never fills.
    fn canonicalize(&mut self, config: &Config) {
        if !config.check_quorum && !config.pre_vote && config.lease.is_none() {
            self.leader = None;
        }
        let short = self.log.last_index() < config.max_in_flight;
        if let Role::Leader(leadership) = &mut self.role {
            if !config.check_quorum {
                leadership.heard = NodeSet::default();
            }
            for progress in leadership.peers.iter_mut().filter(|progress| short && !progress.probing) {
                progress.in_flight.clear();
            }
        }
    }

    /// A refused vote, and the refusal of an old leader's entries, tell the receiver of a later term. A node that does not
    /// know of the term takes the same steps as soon as another message of that term arrives. It reaches even later terms
    /// by standing for election again and again without an answer.
    fn delivery_effect(config: &Config, message: &RaftMessage) -> DeliveryEffect {
        let refusal = match *message {
            RaftMessage::RequestVote { .. } | RaftMessage::AppendEntries { .. } => {
                return DeliveryEffect::AnsweredByShortcut;
            }
            RaftMessage::RequestVoteResponse { vote_granted, .. } => !vote_granted,
            RaftMessage::AppendEntriesResponse { success, conflict_term, conflict_index, .. } => {
                !success && (conflict_term, conflict_index) == (0, 0)
            }
            _ => false,
        };
        if refusal && config.is_plain() { DeliveryEffect::Shortcut } else { DeliveryEffect::Essential }
    }

    /// Terms never decrease, so a node refuses the messages of past terms for ever. It votes once in a term, for one
    /// candidate, and is candidate or leader of a term only once. R6 alone reads the answers of past terms.
    fn is_obsolete(&self, config: &Config, _: NodeId, message: &RaftMessage) -> bool {
        use RaftMessage::{AppendEntries, AppendEntriesResponse, RequestVote, RequestVoteResponse};
        config.is_plain()
            && match *message {
                RequestVote { term, candidate_id, .. } => {
                    term < self.current_term
                        || term == self.current_term && self.voted_for.is_some_and(|voted| voted != candidate_id)
                }
                RequestVoteResponse { term, .. } => {
                    term < self.current_term
                        || term == self.current_term && !matches!(self.role, Role::Candidate { .. })
                }
                AppendEntries { term, .. } => term < self.current_term,
                AppendEntriesResponse { .. } if config.broken == Some(Broken::CountOldAnswers) => false,
                AppendEntriesResponse { term, .. } => {
                    term < self.current_term || term == self.current_term && !matches!(self.role, Role::Leader(_))
                }
                _ => false,
            }
    }

    fn symmetry(config: &Config) -> Option<Symmetry<Raft>> {
        let all = config.initial == NodeSet::all(config.nodes.into());
        (config.snapshot_every == 0 && all).then(|| Symmetry::new(Interchangeable::Unasked))
    }
}

impl Config {
    /// Whether only elections and replication take place, and terms and votes are on the disk: the reductions of messages
    /// rest on both. (R7 writes the term late, but in the same step: after a crash before the write, the node has not
    /// entered the term.)
    #[inline]
    fn is_plain(&self) -> bool {
        let keeps_votes = self.broken != Some(Broken::VolatileTermAndVote);
        !self.pre_vote && !self.check_quorum && self.lease.is_none() && keeps_votes
    }
}

impl Permute for Raft {
    fn permute(&mut self, names: &NodePermutation) {
        self.me = names.node(self.me);
        self.voted_for = self.voted_for.map(|node| names.node(node));
        self.leader = self.leader.map(|node| names.node(node));
        self.members = names.set(self.members);
        match &mut self.role {
            Role::Follower => {}
            Role::PreCandidate { votes } | Role::Candidate { votes } => *votes = names.set(*votes),
            Role::Leader(leadership) => {
                leadership.heard = names.set(leadership.heard);
                leadership.newcomer = leadership.newcomer.map(|(node, index)| (names.node(node), index));
                names.list(&mut leadership.peers);
            }
        }
    }
}

impl Permute for RaftStable {
    fn permute(&mut self, names: &NodePermutation) {
        self.voted_for = self.voted_for.map(|node| names.node(node));
    }
}

impl Permute for RaftMessage {
    fn permute(&mut self, names: &NodePermutation) {
        match self {
            RaftMessage::RequestVote { candidate_id: node, .. }
            | RaftMessage::PreVote { candidate_id: node, .. }
            | RaftMessage::AppendEntries { leader_id: node, .. }
            | RaftMessage::InstallSnapshot { leader_id: node, .. }
            | RaftMessage::Heartbeat { leader_id: node, .. } => *node = names.node(*node),
            RaftMessage::RequestVoteResponse { .. }
            | RaftMessage::PreVoteResponse { .. }
            | RaftMessage::AppendEntriesResponse { .. }
            | RaftMessage::InstallSnapshotResponse { .. }
            | RaftMessage::HeartbeatResponse { .. } => {}
        }
    }
}
