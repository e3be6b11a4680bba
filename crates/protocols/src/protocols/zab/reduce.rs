//! What an exhaustive search may merge or leave out; see [`Reductions`].

use super::{Body, Broken, Config, Phase, State, Zab, ZabMessage};
use crate::protocol::{NodeId, NodeSet, Reductions};

impl Reductions for Zab {
    /// - Of the votes that a node has heard, only those equal to its own count, and its own vote never becomes lower.
    /// - `cepoch` is read until the epoch is chosen, and `promised` until the history is chosen.
    /// - `acked` is read where it exceeds the committed position.
    /// - `repeats` measures time, which a search does not have.
    fn canonicalize(&mut self, config: &Config) {
        self.repeats = 0;
        if self.seen_epoch <= self.accepted_epoch {
            self.seen_epoch = 0;
        }
        match &mut self.state {
            State::Looking(election) => {
                election.repeats = 0;
                let vote = Some(election.vote);
                election.heard.iter_mut().filter(|heard| **heard != vote).for_each(|heard| *heard = None);
            }
            State::Following(following) => {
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
                let committed = self.committed;
                leadership.peers.iter_mut().filter(|peer| peer.acked <= committed).for_each(|peer| peer.acked = 0);
            }
        }
    }

    /// Session numbers only increase, also over restarts. A node reads nothing from a channel whose other end is closed.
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
                _ => link.follower <= self.sessions,
            };
        }
        if let Body::Cepoch { .. } = body {
            return false;
        }
        match &self.state {
            State::Leading(leadership) if leadership.session == link.leader => {
                let session = leadership.peers[from.index()].session;
                link.follower < session || link.follower == session && !leadership.connected.contains(from)
            }
            _ => link.leader <= self.sessions,
        }
    }

    /// A link keeps only the last vote, as the queues of ZooKeeper's elections do (so that no outdated vote
    /// is sent: QuorumCnxManager, SEND_CAPACITY), and only the last attempt of a follower to join: a new connection
    /// replaces the old one.
    fn supersedes(_: &Config, later: &ZabMessage, earlier: &ZabMessage) -> bool {
        let joins = |message: &ZabMessage| matches!(message, ZabMessage::Channel { body: Body::Cepoch { .. }, .. });
        match (later, earlier) {
            (ZabMessage::Notification { .. }, ZabMessage::Notification { .. }) => true,
            _ => joins(later) && joins(earlier),
        }
    }
}
