//! The volatile state of a node in each of its three roles: LOOKING, FOLLOWING and LEADING.

use super::channel::{Channel, Link};
use super::{Epoch, Index, Txns, Vote};
use crate::protocol::{NodeId, NodeSet};

/// The variant of a [`State`], without its data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mode {
    /// Electing a leader.
    Looking,
    /// Following a leader.
    Following,
    /// Leading, as a prospective leader or as the primary.
    Leading,
}

impl Mode {
    /// Returns the name that ZooKeeper uses.
    pub fn name(self) -> &'static str {
        match self {
            Mode::Looking => "LOOKING",
            Mode::Following => "FOLLOWING",
            Mode::Leading => "LEADING",
        }
    }
}

/// The three phases (§IV).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Phase 1: a quorum promises a new epoch.
    Discovery,
    /// Phase 2: a quorum accepts the initial history of the epoch.
    Synchronization,
    /// Phase 3: the primary replicates new transactions.
    Broadcast,
}

/// A node's role, with the data that belongs to that role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Looking(Election),
    Following(Following),
    Leading(Leadership),
}

/// An election as one node sees it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Election {
    /// The node's own vote: the best one that it has heard of in this round.
    pub(super) vote: Vote,
    /// The last vote of each node in this round, indexed by node.
    pub(super) received_votes: Vec<Option<Vote>>,
    /// Whether a quorum agrees, and the node is waiting `finalize_ms` for a better vote.
    pub(super) finalizing: bool,
    /// How many times the node has repeated a vote for another node since it has heard a quorum.
    pub(super) repeats: u32,
    /// How many times the node has repeated the vote for itself, up to the count of one lost election.
    pub(super) self_repeats: u32,
}

/// The state of a follower.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Following {
    pub(super) leader: NodeId,
    /// This node's session id. Together with `leader_session`, it identifies the channel.
    pub(super) session: u64,
    /// The leader's session id, once the leader has answered.
    pub(super) leader_session: Option<u64>,
    pub(super) channel: Channel,
    pub(super) phase: Phase,
    /// The last index of the history that was accepted from NEWLEADER, or `None` before that message.
    pub(super) synced_to: Option<Index>,
}

/// The state of a leader. The sets of nodes correspond to the quorum Q in the different steps of the paper.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leadership {
    /// This node's session id, which all its channels share.
    pub(super) session: u64,
    pub(super) phase: Phase,
    /// The new epoch (e' in the paper), or 0 until it is chosen. It equals the leader's accepted epoch, and after
    /// Discovery also its current epoch.
    pub(super) epoch: Epoch,
    /// The last index of the initial history, once that is chosen. A primary has delivered the history up to here.
    pub(super) initial_history_end: Index,
    /// The nodes from which the leader has heard since the last quorum check.
    pub(super) heard: NodeSet,
    /// The followers that have an open channel.
    pub(super) connected: NodeSet,
    /// The nodes that have sent CEPOCH.
    pub(super) cepoch: NodeSet,
    /// The nodes that have promised the new epoch with ACK-E.
    pub(super) promised: NodeSet,
    /// The nodes to which NEWLEADER was sent. Their channels are open.
    pub(super) sent_new_leader: NodeSet,
    /// The leader itself, and those nodes in `sent_new_leader` that have answered with ACK-LD.
    pub(super) synced: NodeSet,
    /// The state of each follower. The leader's own entry is not used.
    pub(super) peers: Vec<Peer>,
}

/// The leader's knowledge of a follower.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Peer {
    /// The follower's session id on its last channel.
    pub(super) session: u64,
    pub(super) channel: Channel,
    /// The current epoch and the history from the follower's ACK-E, kept until the leader answers with NEWLEADER.
    pub(super) ack_epoch: Option<(Epoch, Txns)>,
    /// The last index that the follower has acknowledged.
    pub(super) acked: Index,
}

impl Leadership {
    pub(super) fn new(nodes: u8, session: u64) -> Self {
        let none = NodeSet::default();
        Leadership {
            session,
            phase: Phase::Discovery,
            epoch: 0,
            initial_history_end: 0,
            heard: none,
            connected: none,
            cepoch: none,
            promised: none,
            sent_new_leader: none,
            synced: none,
            peers: vec![Peer::default(); usize::from(nodes)],
        }
    }

    /// Opens a channel with a follower.
    pub(super) fn open(&mut self, from: NodeId, link: Link) {
        self.close(from);
        let peer = &mut self.peers[from.index()];
        peer.session = link.follower;
        // The CEPOCH that opens the channel has sequence number 0.
        let _ = peer.channel.take(0);
        self.connected.insert(from);
        self.heard.insert(from);
    }

    /// Closes the channel: the follower has to connect again. Its last session is remembered, so that no copy of an old
    /// CEPOCH opens it again.
    pub(super) fn close(&mut self, from: NodeId) {
        let peer = &mut self.peers[from.index()];
        *peer = Peer { session: peer.session, ..Peer::default() };
        let sets =
            [&mut self.connected, &mut self.cepoch, &mut self.promised, &mut self.sent_new_leader, &mut self.synced];
        for set in sets {
            set.remove(from);
        }
    }
}
