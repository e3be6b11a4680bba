//! Explains why a value took more than one round to reach a node in FloodSet.
//!
//! In each round, every node sends the set of values that it knows to all others. A value can therefore stay hidden
//! from a node only through crashes, late messages or lost messages.

use super::flooding::Flooding;
use consensus_protocols::protocol::{NodeId, NodeSet, Value};
use consensus_simulation::simulation::{MessageStatus, World};
use std::cmp::Reverse;

/// A value that a node still lacked at the end of a round, although another node had it in time to send it.
///
/// Each node that had the value in time is in one of `crashed`, `late` and `lost`, unless it runs a broken variant that
/// does not pass values on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Concealment {
    /// The index in [`Knowledge::values`](super::known_values::Knowledge::values).
    pub value: usize,
    /// The node that lacked it.
    pub from: NodeId,
    /// The number of rounds that this node ended without it.
    pub rounds: u64,
    /// Whether the node has it by now.
    pub revealed: bool,
    /// The nodes that had the value, and crashed before they sent it to this node.
    pub crashed: NodeSet,
    /// The nodes whose set did not arrive within its round: the message or its sender was slow.
    pub late: NodeSet,
    /// The nodes whose set was lost on its way.
    pub lost: NodeSet,
}

impl Concealment {
    /// Returns the value that was hidden longest from a node that is up.
    pub(super) fn longest(world: &World, nodes: &[Flooding], values: &[Value]) -> Option<Concealment> {
        let running = NodeId::all(nodes.len()).filter(|node| !nodes[node.index()].crashed);
        let pairs = running.flat_map(|node| (0..values.len()).map(move |index| (node, index)));
        let candidates = pairs.filter_map(|(node, index)| Concealment::detect(nodes, node, values[index], index));
        // On a tie, prefer a value that is still hidden, and then the first value.
        let mut longest =
            candidates.max_by_key(|hidden| (hidden.rounds, !hidden.revealed, Reverse(hidden.value), hidden.from))?;
        let value = values[longest.value];
        longest.classify_senders(world, nodes, value);
        Some(longest)
    }

    /// Checks whether `value` was hidden from `node`. The sets of senders in the result are still empty.
    fn detect(nodes: &[Flooding], node: NodeId, value: Value, value_index: usize) -> Option<Concealment> {
        let history = &nodes[node.index()];
        let learned = history.learned(value);
        let rounds = learned.map_or(history.rounds_ended(), |learned| learned.round.saturating_sub(1));
        let knew_in_time = |peer: &Flooding| peer.learned(value).is_some_and(|learned| learned.round < rounds);
        if !nodes.iter().any(knew_in_time) {
            return None;
        }
        Some(Concealment {
            value: value_index,
            from: node,
            rounds,
            revealed: learned.is_some(),
            crashed: NodeSet::default(),
            late: NodeSet::default(),
            lost: NodeSet::default(),
        })
    }

    /// Adds each node that knew `value` in time to `crashed`, `late` or `lost`.
    fn classify_senders(&mut self, world: &World, nodes: &[Flooding], value: Value) {
        for (sender, history) in NodeId::all(nodes.len()).zip(nodes) {
            let Some(learned) = history.learned(value).filter(|learned| learned.round < self.rounds) else { continue };
            // The sender first sends the value in the round after it learned it.
            let next_round_start = history.round_starts.get(learned.round as usize).copied();
            let status = next_round_start.and_then(|event| first_message_status(world, sender, self.from, event));
            match status {
                Some(MessageStatus::Lost | MessageStatus::LostAtOnce) => self.lost.insert(sender),
                None if history.crashed => self.crashed.insert(sender),
                // In the variant that does not relay values, the sender never tried to send this one.
                _ if learned.from.is_some() && !history.relays => continue,
                None if !history.relays && next_round_start.is_some() => continue,
                _ => self.late.insert(sender),
            };
        }
    }
}

/// Returns the status of the first message from `from` to `to` that was sent in or after `event`.
fn first_message_status(world: &World, from: NodeId, to: NodeId, event: u32) -> Option<MessageStatus> {
    let messages = &world.trace().messages;
    let mut later = messages.from(messages.partition_point(|message| message.sent < event));
    later.find(|message| message.from == from && message.to == to).map(|message| message.status)
}
