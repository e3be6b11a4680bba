//! Keeps all-to-all rounds readable. Icons for all n² messages would clutter the picture, so this module picks one
//! receiver, and only the messages to that node get icons. The others are small marks in the background.
//!
//! The choice differs between normal playback and a *beat*, which is one narrated step of a run.
//!
//! For example, if each of five nodes sends a vote to the other four, only the four votes to n0 get icons, instead of
//! all twenty.

use super::scene::Scene;
use consensus_narration::beats::{Beat, BeatMessage, Fate};
use consensus_protocols::protocol::{Contents, NodeId, NodeSet};
use consensus_simulation::simulation::World;
use consensus_views::protocols::narration::MessageRole;
use consensus_views::protocols::{self};
use consensus_views::state::flights::Flight;
use consensus_views::state::run;

/// The maximum size of an all-to-all round that is drawn in full. A round among three nodes has six messages.
const MAX_DRAWN_MESSAGES: usize = 8;
/// The largest cluster in which all relays and acknowledgements of a broadcast are drawn.
const MAX_FULLY_DRAWN_NODES: usize = 5;
/// The maximum number of concurrent broadcasts of one kind that are drawn in full in a larger cluster.
const MAX_BROADCASTS: usize = 2;
/// How far back the trace is searched for concurrent messages, in rounds of n² messages.
const SEARCHED_ROUNDS: usize = 3;

/// Returns whether every node sends messages of this kind to all others.
pub(super) fn is_all_to_all(world: &World, kind: u8) -> bool {
    protocols::view(world.scenario().protocol).all_to_all.contains(&run::message_kind(world, kind).name)
}

/// Returns whether a message carries commands away from the node that received them, so that it is always drawn.
pub(super) fn is_new_batch(world: &World, kind: u8, contents: &Contents) -> bool {
    let batch_message = protocols::view(world.scenario().protocol).batch_message;
    batch_message == Some(run::message_kind(world, kind).name) && !contents.commands.is_empty()
}

/// Returns the receiver whose messages a beat draws, or `None` if it draws all messages. Prefers the node that the user
/// has `chosen`, then the node that the beat is about, then one that missed a message, then any honest node.
pub(super) fn of_beat(world: &World, beat: &Beat, chosen: Option<NodeId>) -> Option<NodeId> {
    let is_in_round = |message: &&BeatMessage| message.from != message.to && is_all_to_all(world, message.kind);
    let round: Vec<&BeatMessage> = beat.messages.iter().filter(is_in_round).collect();
    if round.len() <= MAX_DRAWN_MESSAGES || round.iter().all(|message| message.from == round[0].from) {
        return None;
    }
    let receivers: NodeSet = round.iter().map(|message| message.to).collect();

    let mut candidates = Vec::from_iter(chosen);
    if beat.nodes.len() == 1 {
        candidates.extend(beat.nodes.iter());
    }
    for message in &round {
        if message.fate == Fate::Lost && world.up().contains(message.to) {
            candidates.push(message.to);
        }
    }
    let honest = world.up().difference(world.byzantine_nodes());
    candidates.extend(honest.iter());
    candidates.extend(receivers.iter());
    candidates.into_iter().find(|node| receivers.contains(*node))
}

/// Restricts the drawn messages of some kinds to those for one receiver.
#[derive(Clone, Debug)]
pub(crate) struct ReceiverFilter {
    pub receiver: NodeId,
    /// The indexes of the message kinds that are filtered.
    pub kinds: Vec<u8>,
}

/// Returns the filter for normal playback, or `None` if all `moving` messages are drawn.
///
/// Unless the user has `chosen` a receiver, it is the first honest node that the round can reach, which rarely changes.
/// A `still` (paused) picture uses a node that has a message in flight to it.
pub(super) fn in_playback(
    scene: &Scene<'_>,
    moving: &[(Flight<'_>, f64)],
    chosen: Option<NodeId>,
    still: bool,
) -> Option<ReceiverFilter> {
    let world = scene.session.world();
    // A lesson's question may be about any message, and with manual delivery only the messages of one step move.
    if scene.question || world.network().manual() {
        return None;
    }
    let kinds = many_to_many_kinds(world, moving);
    let round = moving.iter().map(|(message, _)| message.flight).filter(|flight| kinds.contains(&flight.kind));
    let oldest = round.clone().next()?;
    // A single node's broadcast is drawn in full.
    if round.clone().all(|flight| flight.from == oldest.from) && !has_another_sender(world, oldest.id, &kinds) {
        return None;
    }

    let receivers: NodeSet = round.clone().map(|flight| flight.to).collect();
    let senders: NodeSet = round.map(|flight| flight.from).collect();
    let participants = senders.union(receivers).intersection(world.up());
    let is_reachable =
        |node: NodeId| participants.iter().any(|other| other != node && !world.network().blocked(other, node));
    let is_suitable = |node: &NodeId| if still { receivers.contains(*node) } else { is_reachable(*node) };
    let honest = world.up().difference(world.byzantine_nodes());
    let receiver = chosen.or_else(|| honest.iter().find(is_suitable)).unwrap_or(oldest.to);
    Some(ReceiverFilter { receiver, kinds })
}

/// Returns the kinds of message that are too many to draw: those of all-to-all rounds, calls for an election that every
/// node repeats, and in a large cluster any kind that travels from several nodes to several others.
fn many_to_many_kinds(world: &World, moving: &[(Flight<'_>, f64)]) -> Vec<u8> {
    let protocol = world.scenario().protocol;
    let narration = &protocols::view(protocol).narration;
    let nodes = usize::from(world.scenario().nodes);
    let is_many_to_many = |kind: u8| {
        let flights = moving.iter().map(|(message, _)| message.flight).filter(|flight| flight.kind == kind);
        let senders: NodeSet = flights.clone().map(|flight| flight.from).collect();
        let receivers: NodeSet = flights.map(|flight| flight.to).collect();
        senders.len().min(receivers.len()) > MAX_BROADCASTS
    };
    let is_filtered = |kind: &u8| {
        // A `Call` starts an election, and the other nodes join it by broadcasting the same kind of message.
        let is_election_call = narration.part(run::message_kind(world, *kind).name) == Some(MessageRole::Call);
        is_all_to_all(world, *kind)
            || (is_election_call && nodes * (nodes - 1) > MAX_DRAWN_MESSAGES)
            || (nodes > MAX_FULLY_DRAWN_NODES && is_many_to_many(*kind))
    };
    (0..protocol.message_kinds().len() as u8).filter(is_filtered).collect()
}

/// Returns whether another node's message of these `kinds` has been in flight together with the message `id`.
fn has_another_sender(world: &World, id: u32, kinds: &[u8]) -> bool {
    let messages = &world.trace().messages;
    let nodes = usize::from(world.scenario().nodes);
    let message = messages[id as usize];
    let mut recent = messages.iter().rev().take(SEARCHED_ROUNDS * nodes * nodes);
    recent.any(|other| other.from != message.from && other.ended >= message.sent && kinds.contains(&other.kind))
}
