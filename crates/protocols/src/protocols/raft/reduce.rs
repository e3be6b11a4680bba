//! Raft's state-space reductions for the model checker; see [`Reductions`].

use super::{Broken, Config, Raft, RaftMessage, RaftStable, Role};
use crate::protocol::{
    DeliveryEffect, Interchangeable, NodeId, NodePermutation, NodeSet, Permute, Reductions, Symmetry,
};

impl Reductions for Raft {
    /// Returns `false` if learning of a commit has further effects: it can trigger a snapshot, or the bug of
    /// [`Broken::CommitToLogLength`].
    fn learning_is_passive(config: &Config) -> bool {
        config.broken != Some(Broken::CommitToLogLength) && config.snapshot_every == 0
    }

    /// Resets leaderCommit to 0. This is sound because a leader whose responses are delayed also sends a lower
    /// leaderCommit.
    fn without_learning(mut message: RaftMessage) -> Option<RaftMessage> {
        if let RaftMessage::AppendEntries { leader_commit, .. } = &mut message {
            *leader_commit = 0;
        }
        Some(message)
    }

    /// Clears the fields that this configuration never reads:
    ///
    /// - `leader` is read by the quorum check, PreVote and leases. Otherwise it only redirects clients.
    /// - `heard` is read by the quorum check.
    /// - `in_flight` is read when a probe ends and when the window is full, which a short log never fills.
    fn canonicalize(&mut self, config: &Config) {
        if !config.check_quorum && !config.pre_vote && config.lease.is_none() {
            self.leader = None;
        }
        let log_fits_window = self.log.last_index() < config.max_in_flight;
        if let Role::Leader(leadership) = &mut self.role {
            if !config.check_quorum {
                leadership.heard = NodeSet::default();
            }
            if log_fits_window {
                for progress in leadership.peers.iter_mut().filter(|progress| !progress.probing) {
                    progress.in_flight.clear();
                }
            }
        }
    }

    /// Treats rejected votes and rejections of a stale leader as shortcuts, because they only inform the receiver of a
    /// later term. Without them, the receiver takes the same steps as soon as another message of that term arrives, and
    /// it can reach even later terms by campaigning repeatedly without a response.
    fn delivery_effect(config: &Config, message: &RaftMessage) -> DeliveryEffect {
        let is_rejection = match *message {
            RaftMessage::RequestVote { .. } | RaftMessage::AppendEntries { .. } => {
                return DeliveryEffect::AnsweredByShortcut;
            }
            RaftMessage::RequestVoteResponse { vote_granted, .. } => !vote_granted,
            RaftMessage::AppendEntriesResponse { success, conflict_term, conflict_index, .. } => {
                // Only the rejection of a stale leader has no conflict hint.
                !success && (conflict_term, conflict_index) == (0, 0)
            }
            _ => false,
        };
        if is_rejection && config.allows_message_reductions() {
            DeliveryEffect::Shortcut
        } else {
            DeliveryEffect::Essential
        }
    }

    /// Returns whether the node will always reject or ignore `message`. Terms never decrease, a node votes for one
    /// candidate per term, and it is candidate or leader of a term only once. Only [`Broken::CountOldAnswers`] reads
    /// responses from past terms.
    fn is_obsolete(&self, config: &Config, _: NodeId, message: &RaftMessage) -> bool {
        use RaftMessage::{AppendEntries, AppendEntriesResponse, RequestVote, RequestVoteResponse};
        if !config.allows_message_reductions() {
            return false;
        }
        match *message {
            RequestVote { term, candidate_id, .. } => {
                term < self.current_term
                    || (term == self.current_term && self.voted_for.is_some_and(|voted| voted != candidate_id))
            }
            RequestVoteResponse { term, .. } => {
                term < self.current_term || (term == self.current_term && !matches!(self.role, Role::Candidate { .. }))
            }
            AppendEntries { term, .. } => term < self.current_term,
            AppendEntriesResponse { .. } if config.broken == Some(Broken::CountOldAnswers) => false,
            AppendEntriesResponse { term, .. } => {
                term < self.current_term || (term == self.current_term && !matches!(self.role, Role::Leader(_)))
            }
            _ => false,
        }
    }

    fn symmetry(config: &Config) -> Option<Symmetry<Raft>> {
        let all_are_members = config.initial == NodeSet::all(config.nodes.into());
        (config.snapshot_every == 0 && all_are_members).then(|| Symmetry::new(Interchangeable::Unasked))
    }
}

impl Config {
    /// Returns whether the message reductions are sound. They require plain elections and replication, and durable
    /// terms and votes. [`Broken::EntriesBeforeTerm`] qualifies: it writes the term late but in the same step, so a
    /// node that crashes before the write has not entered the term.
    #[inline]
    fn allows_message_reductions(&self) -> bool {
        let keeps_votes = self.broken != Some(Broken::VolatileTermAndVote);
        !self.pre_vote && !self.check_quorum && self.lease.is_none() && keeps_votes
    }
}

impl Permute for Raft {
    fn permute(&mut self, permutation: &NodePermutation) {
        self.me = permutation.node(self.me);
        self.voted_for = self.voted_for.map(|node| permutation.node(node));
        self.leader = self.leader.map(|node| permutation.node(node));
        self.members = permutation.set(self.members);
        match &mut self.role {
            Role::Follower => {}
            Role::PreCandidate { votes } | Role::Candidate { votes } => *votes = permutation.set(*votes),
            Role::Leader(leadership) => {
                leadership.heard = permutation.set(leadership.heard);
                leadership.newcomer = leadership.newcomer.map(|(node, index)| (permutation.node(node), index));
                permutation.list(&mut leadership.peers);
            }
        }
    }
}

impl Permute for RaftStable {
    fn permute(&mut self, permutation: &NodePermutation) {
        self.voted_for = self.voted_for.map(|node| permutation.node(node));
    }
}

impl Permute for RaftMessage {
    fn permute(&mut self, permutation: &NodePermutation) {
        match self {
            RaftMessage::RequestVote { candidate_id: node, .. }
            | RaftMessage::PreVote { candidate_id: node, .. }
            | RaftMessage::AppendEntries { leader_id: node, .. }
            | RaftMessage::InstallSnapshot { leader_id: node, .. }
            | RaftMessage::Heartbeat { leader_id: node, .. } => *node = permutation.node(*node),
            RaftMessage::RequestVoteResponse { .. }
            | RaftMessage::PreVoteResponse { .. }
            | RaftMessage::AppendEntriesResponse { .. }
            | RaftMessage::InstallSnapshotResponse { .. }
            | RaftMessage::HeartbeatResponse { .. } => {}
        }
    }
}
