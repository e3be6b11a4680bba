//! The records of each node's terms.

use std::collections::BTreeMap;

/// What a candidate or a leader may know of another node in one term.
#[derive(Clone, Copy, Default)]
pub(super) struct Peer {
    pub node: u16,
    /// Whether it is asked for its vote anywhere in the run.
    pub is_voter: bool,
    /// The number of the leader's sendings in the term, up to the last one to this node.
    pub last_sending: usize,
    /// Whether it may have granted its vote, and the event in which that vote may have arrived.
    pub has_granted: bool,
    pub vote: Option<usize>,
    /// The AppendEntries or the snapshot that reaches furthest: of those that were sent, and of those that it may have accepted.
    pub sent: Reach,
    pub accepted: Reach,
    /// The last index of a request that it has accepted whichever requests its replies answer.
    pub certainly_accepted: i64,
    /// What the leader may count, and the event in which that reply may have arrived.
    pub acknowledged: Reach,
    pub acknowledgement: Option<usize>,
    /// The number of the leader's requests without a reply.
    pub open: u32,
}

/// The last index of a request, and an event of that request.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Reach {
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
pub(super) struct Term {
    pub vote: Option<Vote>,
    /// The last index of the entries of this term that it may have stored as a follower.
    pub offered: Option<i64>,
    /// How far its log may match that of this term's leader, and the highest commit index that it was told by then.
    pub matched: i64,
    pub told: i64,
    /// The last index of all entries that it has received from this term's leader.
    pub received: i64,
    /// The nodes to which it sends requests anywhere in the run, in their order.
    pub peers: Vec<Peer>,
    /// Whether the run has a request of it as a candidate, and the number of its requests as the leader.
    pub is_candidate: bool,
    pub sendings: usize,
    /// Its first request for a vote.
    pub candidacy: Option<usize>,
    /// The lowest and the highest last index in its requests for votes.
    pub last_index: Option<(i64, i64)>,
    pub leads: bool,
}

#[derive(Default)]
pub(super) struct Terms(BTreeMap<(usize, i64), Term>);

impl Terms {
    /// Returns the record of a term of `node`, which is empty at first.
    pub fn of(&mut self, node: usize, term: i64) -> &mut Term {
        self.0.entry((node, term)).or_default()
    }

    pub fn get(&self, node: usize, term: i64) -> Option<&Term> {
        self.0.get(&(node, term))
    }
}

impl Term {
    /// Returns the record of `node`, which is empty at first.
    pub fn peer(&mut self, node: u16) -> &mut Peer {
        let place = self.peers.binary_search_by_key(&node, |peer| peer.node).unwrap_or_else(|place| {
            self.peers.insert(place, Peer { node, ..Peer::default() });
            place
        });
        &mut self.peers[place]
    }
}
