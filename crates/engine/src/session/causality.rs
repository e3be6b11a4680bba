//! Computes Lamport's happened-before relation between the events of a run.
//!
//! An event depends on the earlier events of its node, and on its *cause*, such as the event that sent a message.

use super::Session;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::{Event, EventKind};

impl Session {
    /// Returns the numbers of all events in the causal past of event `number`, itself included, in ascending order.
    /// `None` if there is no such event.
    pub fn past(&self, number: u32) -> Option<Vec<u32>> {
        let cone = self.cone(number)?;
        Some((0..=number).filter(|index| cone.past(*index)).collect())
    }

    /// Computes the causal past and future of event `number`. `None` if there is no such event.
    pub fn cone(&self, number: u32) -> Option<Cone> {
        let events = &self.head().trace().events;
        events.get(number as usize)?;
        let mut cone = Cone {
            number,
            orders: vec![CausalOrder::Concurrent; number as usize + 1],
            future_nodes: NodeSet::default(),
        };
        cone.orders[number as usize] = CausalOrder::Past;
        // Walk backwards. Once an event is in the causal past, so are its cause and all earlier events of its node.
        let mut past_nodes = NodeSet::default();
        for index in (0..=number as usize).rev() {
            let event = &events[index];
            if cone.orders[index] == CausalOrder::Past || is_local_to_any(event, past_nodes) {
                cone.orders[index] = CausalOrder::Past;
                cone.orders[event.cause as usize] = CausalOrder::Past;
                if is_local(event) {
                    past_nodes.insert(event.node);
                }
            }
        }
        if is_local(&events[number as usize]) {
            cone.future_nodes.insert(events[number as usize].node);
        }
        self.grow(&mut cone);
        Some(cone)
    }

    /// Extends `cone` to the newest events.
    pub fn grow(&self, cone: &mut Cone) {
        let events = &self.head().trace().events;
        for index in cone.orders.len()..events.len() {
            let event = &events[index];
            let caused =
                event.cause == cone.number || cone.orders.get(event.cause as usize) == Some(&CausalOrder::Future);
            let is_future = caused || is_local_to_any(event, cone.future_nodes);
            if is_future && is_local(event) {
                cone.future_nodes.insert(event.node);
            }
            cone.orders.push(if is_future { CausalOrder::Future } else { CausalOrder::Concurrent });
        }
    }

    /// Returns, for each node, its latest event in the causal past of `node` at the cursor, like a vector clock. An
    /// entry is `None` if no information from that node has reached `node`.
    pub fn known(&self, node: NodeId) -> Vec<Option<u32>> {
        let events = &self.world().trace().events;
        let mut known = vec![None; usize::from(self.scenario().nodes)];
        let mut missing = known.len();
        let mut past = vec![false; events.len()];
        let mut past_nodes = NodeSet::of(node);
        for index in (0..events.len()).rev() {
            let event = &events[index];
            if !past[index] && !is_local_to_any(event, past_nodes) {
                continue;
            }
            // A client that retries at another node carries no information from the previous node.
            past[event.cause as usize] |= event.kind != EventKind::Ask;
            if !is_local(event) {
                continue;
            }
            past_nodes.insert(event.node);
            if known[event.node.index()].is_none() {
                known[event.node.index()] = Some(index as u32);
                missing -= 1;
                if missing == 0 {
                    break;
                }
            }
        }
        known
    }
}

/// Returns whether an event is part of its node's own history. A request that the node never received is not.
fn is_local(event: &Event) -> bool {
    event.kind.local() && !event.is_unheard_request()
}

fn is_local_to_any(event: &Event, nodes: NodeSet) -> bool {
    is_local(event) && nodes.contains(event.node)
}

/// Where an event lies relative to the event of a [`Cone`].
#[derive(Clone, Copy, PartialEq)]
enum CausalOrder {
    Past,
    Future,
    Concurrent,
}

/// The causal past and future of an event under the happened-before relation.
pub struct Cone {
    number: u32,
    /// The relation of each event of the run to event `number`.
    orders: Vec<CausalOrder>,
    /// The nodes with an event in the causal future.
    future_nodes: NodeSet,
}

impl Cone {
    /// Returns the number of the event whose past and future this cone describes.
    pub fn event(&self) -> u32 {
        self.number
    }

    /// Returns whether event `number` is in the causal past, or the event itself.
    pub fn past(&self, number: u32) -> bool {
        self.orders.get(number as usize) == Some(&CausalOrder::Past)
    }

    /// Returns whether event `number` is in the causal future.
    pub fn future(&self, number: u32) -> bool {
        self.orders.get(number as usize) == Some(&CausalOrder::Future)
    }
}
