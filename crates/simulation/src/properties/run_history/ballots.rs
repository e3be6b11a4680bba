//! Records all proposals, acceptances and promises of a run, so that the Paxos invariants can be checked. A *position*
//! is a slot of the log.

use crate::properties::history::BallotHistory;
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::protocol::{Command, NodeId};

/// A command proposed for a log slot in a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    pub position: u64,
    pub ballot: u64,
    pub command: Command,
}

/// All proposals, acceptances and promises.
#[derive(Clone, Debug)]
pub(crate) struct Ballots {
    /// For each `(position, ballot)`, the first command that was proposed or accepted, and the node that did so.
    first_uses: PersistentMap<(u64, u64), (Command, NodeId)>,
    /// The accepted command for each `(position, acceptor, ballot)`.
    pub accepted: PersistentMap<(u64, NodeId, u64), Command>,
    /// For each `(position, ballot)`, the first proposal and its proposer.
    pub proposed: PersistentMap<(u64, u64), (Command, NodeId)>,
    /// The highest ballot that each node has promised.
    pub promised: Vec<u64>,
}

impl Ballots {
    /// Creates the history of `nodes` nodes.
    pub(crate) fn new(nodes: usize) -> Self {
        Ballots {
            first_uses: PersistentMap::default(),
            accepted: PersistentMap::default(),
            proposed: PersistentMap::default(),
            promised: vec![0; nodes],
        }
    }

    /// Records that `node` proposes or accepts `command` under `ballot`. Returns the first command under this ballot,
    /// and the node that proposed or accepted it.
    pub(crate) fn record_use(
        &mut self,
        node: NodeId,
        position: u64,
        ballot: u64,
        command: Command,
    ) -> (Command, NodeId) {
        let (first_use, _) = self.first_uses.entry((position, ballot), (command, node));
        *first_use
    }

    /// Records a proposal, unless the ballot already has one at this position.
    pub(crate) fn propose(&mut self, node: NodeId, position: u64, ballot: u64, command: Command) {
        self.proposed.entry((position, ballot), (command, node));
    }

    /// Records an acceptance. Returns whether it is new.
    pub(crate) fn accept(&mut self, node: NodeId, position: u64, ballot: u64, command: Command) -> bool {
        self.accepted.insert((position, node, ballot), command) != Some(command)
    }

    /// Records a promise.
    pub(crate) fn promise(&mut self, node: NodeId, ballot: u64) {
        let promised = &mut self.promised[node.index()];
        *promised = ballot.max(*promised);
    }

    /// Records that `node` has lost its disk, and its promises with it.
    pub(crate) fn lose_disk(&mut self, node: NodeId) {
        self.promised[node.index()] = 0;
    }
}

impl BallotHistory for Ballots {
    fn nodes(&self) -> usize {
        self.promised.len()
    }

    fn accepted_below(&self, position: u64, node: NodeId, ballot: u64) -> Option<(u64, Command)> {
        // The preceding key may belong to another slot or acceptor.
        let (&(slot, acceptor, lower_ballot), &command) = self.accepted.before(&(position, node, ballot))?;
        (slot == position && acceptor == node).then_some((lower_ballot, command))
    }

    fn proposed_above(&self, position: u64, ballot: u64) -> impl Iterator<Item = (u64, Command)> {
        let above =
            self.proposed.from((position, ballot)).filter(move |((_, other_ballot), _)| *other_ballot != ballot);
        let above = above.take_while(move |((slot, _), _)| *slot == position);
        above.map(|((_, other_ballot), (command, _))| (*other_ballot, *command))
    }
}
