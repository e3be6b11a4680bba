//! State-space reductions for the model checker; see [`Reductions`].
//!
//! A *session* is one attempt of a node to lead or to follow. A *channel* models the TCP connection between a leader
//! and a follower, and its `link` holds the session ids of both ends. CEPOCH is the follower's first message on it.

use super::{Body, Broken, Config, Phase, State, Zab, ZabMessage};
use crate::protocol::{NodeId, NodeSet, Reductions};

impl Reductions for Zab {
    /// Normalises the fields that do not affect which states are reachable:
    ///
    /// - A received vote counts only if it equals the node's own, which never decreases. So the others can be dropped.
    /// - `cepoch` is not read once the epoch is chosen, nor `promised` once the history is chosen.
    /// - `acked` matters only if it exceeds the commit index.
    /// - The counts of repeated votes measure time, which the checker does not model.
    fn canonicalize(&mut self, config: &Config) {
        self.lost_repeats = 0;
        // A new epoch depends only on the maximum of these two.
        if self.seen_epoch <= self.accepted_epoch {
            self.seen_epoch = 0;
        }
        match &mut self.state {
            State::Looking(election) => {
                election.repeats = 0;
                election.self_repeats = 0;
                for received in &mut election.received_votes {
                    if *received != Some(election.vote) {
                        *received = None;
                    }
                }
            }
            State::Following(following) => {
                // A follower's phase is only displayed, so any fixed value will do.
                following.phase = Phase::Discovery;
                if config.broken != Some(Broken::HoleInDiff) {
                    following.synced_to = None;
                }
            }
            State::Leading(leadership) => {
                if leadership.epoch > 0 {
                    leadership.cepoch = NodeSet::default();
                }
                if leadership.phase != Phase::Discovery {
                    leadership.promised = NodeSet::default();
                }
                for peer in &mut leadership.peers {
                    if peer.acked <= self.committed {
                        peer.acked = 0;
                    }
                }
            }
        }
    }

    /// Returns whether `message` belongs to a closed channel. Such a channel never opens again, because session ids
    /// only increase, even across restarts.
    fn is_obsolete(&self, _: &Config, from: NodeId, message: &ZabMessage) -> bool {
        let ZabMessage::Channel { link, body } = message else { return false };
        let from_leader = matches!(
            body,
            Body::NewEpoch { .. }
                | Body::NewLeader { .. }
                | Body::CommitLeader { .. }
                | Body::Propose { .. }
                | Body::Commit { .. }
                | Body::Ping
        );
        if from_leader {
            return match &self.state {
                State::Following(following) if following.session == link.follower => {
                    following.leader != from || following.leader_session.is_some_and(|session| session != link.leader)
                }
                _ => link.follower <= self.last_session,
            };
        }
        // CEPOCH asks for a new channel, so it does not need an open one.
        if let Body::Cepoch { .. } = body {
            return false;
        }
        match &self.state {
            State::Leading(leadership) if leadership.session == link.leader => {
                let session = leadership.peers[from.index()].session;
                link.follower < session || (link.follower == session && !leadership.connected.contains(from))
            }
            _ => link.leader <= self.last_session,
        }
    }

    /// Keeps only the last vote and the last CEPOCH on each link.
    ///
    /// ZooKeeper's election queues also drop outdated votes (`SEND_CAPACITY` in `QuorumCnxManager`). A later CEPOCH
    /// corresponds to a new connection, which replaces the old one.
    fn supersedes(_: &Config, later: &ZabMessage, earlier: &ZabMessage) -> bool {
        let is_cepoch = |message: &ZabMessage| matches!(message, ZabMessage::Channel { body: Body::Cepoch { .. }, .. });
        match (later, earlier) {
            (ZabMessage::Notification { .. }, ZabMessage::Notification { .. }) => true,
            _ => is_cepoch(later) && is_cepoch(earlier),
        }
    }
}
