//! Raft's state-space reductions for the model checker; see [`Reductions`].
//!
//! The checker explores every order of messages and timeouts. It can therefore omit a *shortcut*: a message that only
//! makes its receiver do sooner what the receiver can also do without it. `AnsweredByShortcut` marks a request whose
//! reply can be a shortcut. The request itself is always sent. A search that does send shortcuts keeps even an outdated
//! request, because it still triggers a rejection.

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

    /// Classifies rejected votes and rejections of a stale leader as shortcuts.
    ///
    /// At most, such a rejection informs its receiver of a later term. Suppose that n0 is in term 2, and n1 rejects its
    /// request with term 3:
    ///
    /// - With the rejection, n0 becomes a follower in term 3. It can then handle requests of term 3, or campaign in
    ///   term 4.
    /// - Without it, n0 can still do both. A request of term 3 moves n0 to that term before it is handled, and n0
    ///   reaches term 4 by campaigning twice.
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

    /// Treats the nodes that receive no client requests as interchangeable. This requires that all nodes start as
    /// members, and that there are no snapshots, which record the id of the node that took them.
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
