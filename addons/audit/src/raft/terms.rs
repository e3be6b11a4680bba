//! What an audited message log shows about each node in each term: its vote, the entries that it has received, and its
//! peers' progress if it campaigns or leads. Events are identified by their index in the message log.

use std::collections::BTreeMap;

/// What a candidate or a leader may know of another node in one term.
#[derive(Clone, Copy, Default)]
pub(super) struct Peer {
    pub node: u16,
    /// Whether the peer is known to be a voter, usually because it is asked for its vote in this term.
    pub is_voter: bool,
    /// The value of [`TermRecord::sends`] at the leader's last request to this peer.
    pub last_send: usize,
    /// Whether the peer may have granted its vote.
    pub has_granted: bool,
    /// The event in which that vote may have arrived.
    pub vote: Option<usize>,
    /// The highest index that was sent to the peer, in an AppendEntries or a snapshot.
    pub sent: RequestEnd,
    /// The highest index that the peer may have accepted.
    pub accepted: RequestEnd,
    /// The highest index that the peer has accepted under every assignment of its replies to requests.
    pub certainly_accepted: i64,
    /// An upper bound on the leader's `matchIndex` for the peer.
    pub acknowledged: RequestEnd,
    /// The event in which the reply that set `acknowledged` may have arrived.
    pub acknowledgement: Option<usize>,
    /// The number of the leader's requests without a reply.
    pub unanswered: u32,
}

/// The last log index that a request covers, and the event that sends or receives the request.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RequestEnd {
    pub index: i64,
    pub request: Option<usize>,
}

/// A vote that a node has certainly cast.
#[derive(Clone, Copy)]
pub(super) struct Vote {
    pub candidate: usize,
    pub event: usize,
}

/// One term of one node.
#[derive(Default)]
pub(super) struct TermRecord {
    pub vote: Option<Vote>,
    /// The last index of this term's entries that the node may have stored as a follower.
    pub max_stored: Option<i64>,
    /// The index up to which the node's log may match that of this term's leader.
    pub matched: i64,
    /// The highest `leaderCommit` that the node has received up to this term.
    pub leader_commit: i64,
    /// The last index of all entries that the node has received from this term's leader.
    pub received: i64,
    /// The peers with which the node exchanges messages as a candidate or leader, sorted by node.
    pub peers: Vec<Peer>,
    pub is_candidate: bool,
    /// The number of requests that the node sends as the leader.
    pub sends: usize,
    /// The event of the node's first RequestVote.
    pub candidacy: Option<usize>,
    /// The lowest and the highest last index in its requests for votes.
    pub last_index: Option<(i64, i64)>,
    /// Whether the node has acted as the leader so far.
    pub leads: bool,
}

#[derive(Default)]
pub(super) struct Terms(BTreeMap<(usize, i64), TermRecord>);

impl Terms {
    /// Returns the record of a term of `node`, which is empty at first.
    pub(super) fn entry(&mut self, node: usize, term: i64) -> &mut TermRecord {
        self.0.entry((node, term)).or_default()
    }

    pub(super) fn get(&self, node: usize, term: i64) -> Option<&TermRecord> {
        self.0.get(&(node, term))
    }
}

impl TermRecord {
    /// Returns the record of `node`, which is empty at first.
    pub(crate) fn peer(&mut self, node: u16) -> &mut Peer {
        let index = self.peers.binary_search_by_key(&node, |peer| peer.node).unwrap_or_else(|index| {
            self.peers.insert(index, Peer { node, ..Peer::default() });
            index
        });
        &mut self.peers[index]
    }
}
