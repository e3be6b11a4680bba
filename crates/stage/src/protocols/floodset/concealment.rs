//! FloodSet: why a value took more than one round to reach a node.

use super::flooding::Flooding;
use consensus_engine::protocol::{NodeId, NodeSet, Value};
use consensus_engine::simulation::{MessageStatus, World};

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
        let pairs = running.flat_map(|node| (0..values.len()).map(move |value| (node, value)));
        let hidden = pairs.filter_map(|(node, value)| {
            let own = &nodes[node.index()];
            let learned = own.learned(values[value]);
            let rounds = learned.map_or(own.ended(), |learned| learned.round.saturating_sub(1));
            let in_time = nodes.iter().any(|other| other.learned(values[value]).is_some_and(|had| had.round < rounds));
            in_time.then_some((rounds, learned.is_none(), std::cmp::Reverse(value), node))
        });
        let (rounds, still, std::cmp::Reverse(value), from) = hidden.max()?;
        let (crashed, late, lost) = Default::default();
        let mut found = Concealment { value, from, rounds, revealed: !still, crashed, late, lost };
        for (sender, own) in NodeId::all(nodes.len()).zip(nodes) {
            let Some(learned) = own.learned(values[value]).filter(|learned| learned.round < rounds) else { continue };
            // The sender's set has the value from the next round on.
            let began = own.rounds.get(learned.round as usize).copied();
            let messages = &world.trace().messages;
            let first = began.and_then(|began| {
                let later = messages.from(messages.partition_point(|message| message.sent < began));
                later.into_iter().find(|message| (message.from, message.to) == (sender, from))
            });
            match first.map(|message| message.status) {
                Some(MessageStatus::Lost | MessageStatus::LostAtOnce) => found.lost.insert(sender),
                None if own.crashed => found.crashed.insert(sender),
                _ if learned.from.is_some() && !own.relays => continue,
                None if !own.relays && began.is_some() => continue,
                _ => found.late.insert(sender),
            };
        }
        Some(found)
    }
}
