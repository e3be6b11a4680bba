//! Describes a node's hold-back queue in FIFO, causal or total order broadcast: the messages that it has received, but
//! may not deliver yet.

use crate::colour::Names;
use crate::english::{self, joined};
use crate::protocols::facts::state_of;
use crate::state::deliveries::delivery;
use consensus_protocols::erased::cluster::Nodes;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Problem, Wait};
use consensus_protocols::protocols::causal::CausalOrder;
use consensus_protocols::protocols::dissemination::{Broadcast, DeliveryRule};
use consensus_protocols::protocols::fifo::FifoOrder;
use consensus_protocols::protocols::lamport::Lamport;
use consensus_protocols::protocols::sequencer::Sequencer;
use consensus_simulation::simulation::World;
use std::rc::Rc;

/// The maximum number of messages or nodes that a text lists by name. Beyond that, it gives their count.
const MAX_NAMED: usize = 2;

/// The name and the colour of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct Name {
    pub text: Rc<str>,
    pub colour: Option<u8>,
}

/// The messages that one node holds back.
#[derive(Clone, Debug, PartialEq)]
pub struct HeldBack {
    pub node: NodeId,
    /// The number of messages that the node has delivered.
    pub after: u64,
    pub messages: Vec<Name>,
    /// The message that must be delivered first. A node of Lamport's protocol waits for timestamps instead.
    pub missing: Option<Name>,
    /// What the node waits for, in a word or two.
    pub awaited: String,
    /// A sentence that says all of this.
    pub description: String,
}

/// The undelivered messages of a node that waits for a missing one.
struct Gap {
    held: Vec<Command>,
    missing: Option<Command>,
}

impl HeldBack {
    /// Returns the queue of each node that holds a message back, or only that of `viewer` if one is given.
    pub fn all(world: &World, viewer: Option<NodeId>) -> Vec<HeldBack> {
        if world.scenario().protocol.problem != Problem::Broadcast {
            return Vec::new();
        }
        let visible = world.up().iter().filter(|node| viewer.is_none_or(|viewer| viewer == *node));
        visible.filter_map(|node| HeldBack::of(world, node, viewer.is_none())).collect()
    }

    /// Returns the queue of one node. The node cannot know what is missing, so only a global view names that.
    fn of(world: &World, node: NodeId, is_global: bool) -> Option<HeldBack> {
        let names = Names::new(world.values());
        let name = |command: Command| {
            let (text, colour) = names.of(command);
            Name { text, colour }
        };
        let (held, missing, awaited, reason) = if let Some(state) = state_of::<Lamport>(world, node) {
            let others = state.awaited();
            let awaited = match others.len() {
                0 => return None,
                1..=MAX_NAMED => english::nodes(others),
                count => format!("{count} nodes"),
            };
            let reason = format!("it waits for a timestamp from {}", english::nodes(others));
            (state.queue().iter().map(|queued| queued.command).collect(), None, awaited, reason)
        } else {
            let (from, number) = missing_message(world, node)?;
            let Gap { held, missing } = gap::<FifoOrder>(world, node, from, number)
                .or_else(|| gap::<CausalOrder>(world, node, from, number))
                .or_else(|| sequencer_gap(world, node, from, number))?;
            let missing = if is_global { missing.map(name) } else { None };
            let awaited = missing.as_ref().map_or_else(|| from.to_string(), |name| format!("“{}”", name.text));
            let slot = missing.unwrap_or(Name { text: "?".into(), colour: None });
            (held, Some(slot), awaited, format!("message {number} from {from} is missing"))
        };
        let quoted = |command: &Command| format!("“{}”", world.values().show(command.value));
        let listed = match held.len() {
            0 => return None,
            1..=MAX_NAMED => joined(&held.iter().map(quoted).collect::<Vec<_>>()),
            count => format!("{count} messages"),
        };
        Some(HeldBack {
            node,
            after: world.application(node).position,
            messages: held.into_iter().map(name).collect(),
            missing,
            awaited,
            description: format!("Holds back {listed}: {reason}."),
        })
    }
}

/// Describes the messages that `node` holds back, and what it is missing. Returns `None` if it holds nothing back.
pub fn note(world: &World, node: NodeId) -> Option<String> {
    if !world.up().contains(node) {
        return None;
    }
    HeldBack::of(world, node, true).map(|held| held.description)
}

/// Returns the nodes that hold a message back because an earlier one is missing.
pub fn nodes_with_gap(world: &World) -> NodeSet {
    if world.scenario().protocol.problem != Problem::Broadcast {
        return NodeSet::default();
    }
    world.up().iter().filter(|node| missing_message(world, *node).is_some()).collect()
}

/// Returns the sender and the number of a message that `node` is missing.
fn missing_message(world: &World, node: NodeId) -> Option<(NodeId, u64)> {
    world.cluster().waits(node).into_iter().rev().find_map(|wait| match wait {
        Wait::Gap { from, number } => Some((from, number)),
        _ => None,
    })
}

/// Returns the gap before message `number` of `from`, or `None` if the run's protocol does not use `R`.
fn gap<R: DeliveryRule>(world: &World, node: NodeId, from: NodeId, number: u64) -> Option<Gap> {
    let nodes: &Nodes<Broadcast<R, true>> = world.cluster().any().downcast_ref()?;
    // A message that has just arrived is still being written.
    let stored = |node: NodeId| {
        let member = &nodes.members[node.index()];
        member.disk.envelopes.iter().chain(member.writes.iter().map(|write| &write.envelope))
    };
    let received = stored(node).map(|envelope| envelope.command);
    let missing = stored(from).find(|envelope| (envelope.origin, envelope.number) == (from, number));
    Some(Gap {
        held: received.filter(|command| !world.application(node).knows(*command)).collect(),
        missing: missing.map(|envelope| envelope.command),
    })
}

fn sequencer_gap(world: &World, node: NodeId, sequencer: NodeId, number: u64) -> Option<Gap> {
    let held = state_of::<Sequencer>(world, node)?.held_back().collect();
    Some(Gap { held, missing: delivery(world, sequencer, number).map(|delivery| delivery.command) })
}
