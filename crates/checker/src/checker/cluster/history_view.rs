//! Implements the history traits of [`consensus_simulation::properties`] for the model checker's record of the past,
//! [`HistoryVariables`]. This lets a search check safety properties with the same rules as a simulated run.
//!
//! The traits cover single-value consensus (`DecisionHistory`), broadcast (`BroadcastHistory`), applied log entries
//! (`DeliveryHistory`), leaders' logs (`LogHistory`), Zab's primary order (`PrimaryHistory`) and Paxos ballots
//! (`BallotHistory`). A `position` is a one-based log index.

use super::checked_properties::CheckedProperties;
use super::history_variables::HistoryVariables;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Value};
use consensus_simulation::properties::history::{
    BallotHistory, BroadcastHistory, BroadcastMessage, DecisionHistory, DeliveryHistory, Entry, LogHistory,
    OtherDelivery, PrimaryHistory,
};

/// History variables with the properties for which they were recorded.
#[derive(Clone, Copy)]
pub(crate) struct HistoryView<'h> {
    pub history: &'h HistoryVariables,
    pub checked: &'h CheckedProperties,
}

impl HistoryView<'_> {
    /// Returns the message with which `command` was broadcast.
    pub(super) fn message(self, command: Command) -> Option<BroadcastMessage> {
        let id = self.history.broadcasts.iter().position(|broadcast| broadcast.command == command)?;
        let broadcast = &self.history.broadcasts[id];
        let number = broadcast.causal_past[broadcast.sender.index()].into();
        let deliveries = (0..).map(NodeId).zip(&self.history.delivered);
        let delivered: NodeSet =
            deliveries.filter(|(_, ids)| ids.contains(&(id as u8))).map(|(node, _)| node).collect();
        Some(BroadcastMessage { id: id as u32, sender: broadcast.sender, number, delivered })
    }
}

impl DecisionHistory for HistoryView<'_> {
    fn is_proposed(&self, value: Value) -> bool {
        self.checked.requests().any(|request| request.value == value)
    }

    fn first_decision(&self) -> Option<Command> {
        self.history.order.first().copied()
    }

    fn decision(&self, node: NodeId) -> Option<Command> {
        self.history.decided[node.index()]
    }

    fn has_decided_since_start(&self, _: NodeId) -> bool {
        // A search does not record this, so it reports a second decision only if the value differs.
        false
    }
}

impl BroadcastHistory for HistoryView<'_> {
    fn delivered_by_sender(&self, node: NodeId) -> impl Iterator<Item = u32> {
        let delivered = &self.history.delivered[node.index()];
        let senders = delivered.iter().map(|id| self.history.broadcasts[usize::from(*id)].sender);
        NodeId::all(self.checked.nodes).map(move |node| senders.clone().filter(|sender| *sender == node).count() as u32)
    }

    fn causal_past(&self, message: &BroadcastMessage) -> impl Iterator<Item = u32> {
        self.history.broadcasts[message.id as usize].causal_past.iter().map(|count| u32::from(*count))
    }

    fn other_deliveries(&self, node: NodeId, message: &BroadcastMessage) -> impl Iterator<Item = OtherDelivery> {
        let own_deliveries = &self.history.delivered[node.index()];
        let id = message.id as u8;
        let others = (0..).map(NodeId).zip(&self.history.delivered).filter(move |(other, _)| *other != node);
        others.filter_map(move |(node, delivered)| {
            let rank = delivered.iter().position(|other| *other == id)? as u32 + 1;
            let last = delivered.iter().rposition(|other| own_deliveries.contains(other));
            // The one-based rank and the id of the last message that both nodes delivered; zeros if there is none.
            let last_common = last.map_or((0, 0), |last| (last as u32 + 1, delivered[last].into()));
            Some(OtherDelivery { node, rank, last_common })
        })
    }
}

impl DeliveryHistory for HistoryView<'_> {
    fn last_delivered(&self, node: NodeId) -> u64 {
        self.history.last_delivered[node.index()]
    }

    fn delivered_at(&self, position: u64) -> Option<Command> {
        self.history.order.get((position as usize).checked_sub(1)?).copied()
    }

    /// Returns the first index that holds the same command as `position`. No-ops never count as repeats.
    fn first_position(&self, position: u64) -> u64 {
        let command = self.delivered_at(position).filter(|command| !command.is_noop());
        let first = command.and_then(|command| self.history.order.iter().position(|other| *other == command));
        first.map_or(position, |first| first as u64 + 1)
    }
}

impl LogHistory for HistoryView<'_> {
    type Log<'a>
        = &'a [Entry]
    where
        Self: 'a;

    fn leader(&self, epoch: u64) -> Option<NodeId> {
        self.history.leaders.iter().find(|leader| leader.epoch == epoch).map(|leader| leader.node)
    }

    fn leaders_after(&self, epoch: u64) -> impl Iterator<Item = (u64, NodeId, &[Entry])> {
        let later = self.history.leaders.iter().filter(move |leader| leader.epoch > epoch);
        later.map(|leader| (leader.epoch, leader.node, &leader.log[..]))
    }

    fn committed(&self, position: u64) -> &[Entry] {
        &self.history.committed[..self.history.committed.len().min(position as usize)]
    }

    /// Returns the entries that were *committed* before `epoch`.
    fn committed_before(&self, epoch: u64) -> &[Entry] {
        &self.history.committed[..self.history.committed_in.partition_point(|committed_in| *committed_in < epoch)]
    }
}

impl PrimaryHistory for HistoryView<'_> {
    fn broadcast(&self, epoch: u64, number: u64) -> Option<Command> {
        let mut broadcasts = self.history.primaries.broadcasts.iter();
        let (.., command) =
            broadcasts.find(|(other_epoch, other_number, _)| *other_epoch == epoch && *other_number == number)?;
        Some(*command)
    }

    fn last_delivered_epoch(&self, node: NodeId) -> u64 {
        let (last_epoch, _) = &self.history.primaries.delivered[node.index()];
        *last_epoch
    }

    fn delivered_of_epoch(&self, node: NodeId, epoch: u64) -> u64 {
        let (_, counts_by_epoch) = &self.history.primaries.delivered[node.index()];
        counts_by_epoch.iter().find(|(other_epoch, _)| *other_epoch == epoch).map_or(0, |(_, count)| *count)
    }

    /// Returns the committed entries that were *created* before `epoch`, whenever they were committed.
    fn committed_of_epochs_before(&self, epoch: u64) -> &[Entry] {
        // Epochs ascend along a log.
        &self.history.committed[..self.history.committed.partition_point(|(other_epoch, _)| *other_epoch < epoch)]
    }

    fn primaries_after(&self, epoch: u64) -> impl Iterator<Item = (u64, &[Entry])> {
        let later = self.history.primaries.first_broadcasts.iter().filter(move |(other_epoch, _)| *other_epoch > epoch);
        later.map(|(epoch, delivered)| (*epoch, &delivered[..]))
    }
}

impl BallotHistory for HistoryView<'_> {
    fn nodes(&self) -> usize {
        self.checked.nodes
    }

    fn accepted_below(&self, position: u64, node: NodeId, ballot: u64) -> Option<(u64, Command)> {
        let mut accepted = self.history.accepted.iter().rev();
        let below = accepted.find(|other| (other.position, other.node) == (position, node) && other.ballot < ballot);
        below.map(|acceptance| (acceptance.ballot, acceptance.command))
    }

    fn proposed_above(&self, position: u64, ballot: u64) -> impl Iterator<Item = (u64, Command)> {
        let above = self
            .history
            .proposed
            .iter()
            .filter(move |proposal| proposal.position == position && proposal.ballot > ballot);
        above.map(|proposal| (proposal.ballot, proposal.command))
    }
}
