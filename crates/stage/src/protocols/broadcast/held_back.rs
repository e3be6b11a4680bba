//! The messages that a node of FIFO or causal broadcast has received and may not deliver yet.

use crate::english::joined;
use consensus_engine::erased::cluster::Nodes;
use consensus_engine::protocol::{Command, NodeId, Wait};
use consensus_engine::protocols::causal::CausalOrder;
use consensus_engine::protocols::dissemination::{Broadcast, DeliveryRule};
use consensus_engine::protocols::fifo::FifoOrder;
use consensus_engine::simulation::World;

/// The greatest number of messages that a note names.
const NAMED: usize = 2;

/// Says what a node holds back, and a message for which it waits. Returns `None` if it holds nothing back.
pub fn note(world: &World, node: NodeId) -> Option<String> {
    let Wait::Gap { from, number } = world.up().contains(node).then(|| world.cluster().waits(node).pop())?? else {
        return None;
    };
    let held = held::<FifoOrder>(world, node).or_else(|| held::<CausalOrder>(world, node))?;
    let name = |command: &Command| format!("“{}”", world.values().show(command.value));
    let names = match held.len() {
        0 => return None,
        1..=NAMED => joined(&held.iter().map(name).collect::<Vec<_>>()),
        count => format!("{count} messages"),
    };
    Some(format!("Holds back {names}: message {number} from {from} is missing."))
}

/// Returns `None` if the run has another protocol.
fn held<R: DeliveryRule>(world: &World, node: NodeId) -> Option<Vec<Command>> {
    let nodes: &Nodes<Broadcast<R, true>> = world.cluster().any().downcast_ref()?;
    let received = nodes.members[node.index()].disk.envelopes.iter().map(|envelope| envelope.command);
    Some(received.filter(|command| !world.application(node).knows(*command)).collect())
}
