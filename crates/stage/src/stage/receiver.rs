//! Chooses the one node whose arrows the stage draws in an all-to-all round. The seats show what the others have heard.

use super::scene::Scene;
use crate::beats::{Beat, BeatMessage, Fate};
use crate::protocols::{self, narration::Part};
use crate::state::flights::Flight;
use crate::state::run;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::World;

/// The most messages of an all-to-all round that a beat draws together. Three nodes exchange six.
const LEGIBLE: usize = 8;
/// The largest cluster in which all relays and acknowledgements of a broadcast are drawn.
const MAX_FULLY_DRAWN_NODES: usize = 5;
/// The most concurrent broadcasts of one kind that are drawn whole in a larger cluster.
const MAX_BROADCASTS: usize = 2;

/// Returns whether every node sends messages of this kind to all others.
pub(super) fn is_all_to_all(world: &World, kind: u8) -> bool {
    protocols::view(world.scenario().protocol).all_to_all.contains(&run::message_kind(world, kind).name)
}

/// Returns the node whose arrows a beat draws, or `None` if it draws all. The visitor's choice comes first, then the node that
/// the beat is about, and then one that has lost a message.
pub(super) fn of_beat(world: &World, beat: &Beat, chosen: Option<NodeId>) -> Option<NodeId> {
    let is_of_round = |message: &&BeatMessage| message.from != message.to && is_all_to_all(world, message.kind);
    let round: Vec<&BeatMessage> = beat.messages.iter().filter(is_of_round).collect();
    if round.len() <= LEGIBLE || round.iter().all(|message| message.from == round[0].from) {
        return None;
    }
    let receivers: NodeSet = round.iter().map(|message| message.to).collect();
    let subject = beat.nodes.iter().next().filter(|_| beat.nodes.len() == 1);
    let losers = round.iter().filter(|message| message.fate == Fate::Lost).map(|message| message.to);
    let honest = world.up().iter().filter(|node| !world.lying().contains(*node));
    let running = losers.filter(|node| world.up().contains(*node)).chain(honest);
    chosen.into_iter().chain(subject).chain(running).chain(receivers.iter()).find(|node| receivers.contains(*node))
}

/// The messages of which only those to one node are drawn.
#[derive(Clone, Debug)]
pub(crate) struct Thinned {
    pub receiver: NodeId,
    /// The indices of their kinds.
    pub kinds: Vec<u8>,
}

/// Returns the messages that are thinned out in free play, or `None` if all `moving` messages are drawn. While time passes, the
/// receiver is the first node that the round can reach, which rarely changes. A `still` picture shows a node that has a message
/// to wait for.
pub(super) fn in_play(
    scene: &Scene<'_>,
    moving: &[(Flight<'_>, f64)],
    chosen: Option<NodeId>,
    still: bool,
) -> Option<Thinned> {
    let world = scene.session.world();
    // A question may be about any message, and a manual network moves only the messages of one step.
    if scene.question || world.network().manual() {
        return None;
    }
    let kinds = many_to_many_kinds(world, moving);
    let round = moving.iter().map(|(message, _)| message.flight).filter(|flight| kinds.contains(&flight.kind));
    let oldest = round.clone().next()?;
    if round.clone().all(|flight| flight.from == oldest.from) && !has_another_sender(world, oldest.id, &kinds) {
        return None;
    }
    let receivers: NodeSet = round.clone().map(|flight| flight.to).collect();
    let senders: NodeSet = round.map(|flight| flight.from).collect();
    let participants = senders.union(receivers).intersection(world.up());
    let is_reachable =
        |node: NodeId| participants.iter().any(|other| other != node && !world.network().blocked(other, node));
    let is_suitable = |node: &NodeId| if still { receivers.contains(*node) } else { is_reachable(*node) };
    let honest = world.up().difference(world.lying());
    let receiver = chosen.or_else(|| honest.iter().find(is_suitable)).unwrap_or(oldest.to);
    Some(Thinned { receiver, kinds })
}

/// Returns the kinds of message that are too many to draw: those of all-to-all rounds, calls for an election that every node
/// repeats, and in a large cluster any kind that travels from several nodes to several others.
fn many_to_many_kinds(world: &World, moving: &[(Flight<'_>, f64)]) -> Vec<u8> {
    let protocol = world.scenario().protocol;
    let narration = &protocols::view(protocol).narration;
    let nodes = usize::from(world.scenario().nodes);
    let is_many_to_many = |kind: u8| {
        let flights = moving.iter().map(|(message, _)| message.flight).filter(|flight| flight.kind == kind);
        let (senders, receivers): (NodeSet, NodeSet) =
            (flights.clone().map(|flight| flight.from).collect(), flights.map(|flight| flight.to).collect());
        senders.len().min(receivers.len()) > MAX_BROADCASTS
    };
    let is_thinned = |kind: &u8| {
        let is_call = narration.part(run::message_kind(world, *kind).name) == Some(Part::Call);
        is_all_to_all(world, *kind)
            || is_call && nodes * (nodes - 1) > LEGIBLE
            || nodes > MAX_FULLY_DRAWN_NODES && is_many_to_many(*kind)
    };
    (0..protocol.message_kinds().len() as u8).filter(is_thinned).collect()
}

/// Returns whether another node's message of these `kinds` has been in flight together with the message `id`.
fn has_another_sender(world: &World, id: u32, kinds: &[u8]) -> bool {
    let (messages, nodes) = (&world.trace().messages, usize::from(world.scenario().nodes));
    let own = messages[id as usize];
    let mut recent = messages.iter().rev().take(3 * nodes * nodes);
    recent.any(|other| other.from != own.from && other.ended >= own.sent && kinds.contains(&other.kind))
}
