//! Looks up which nodes apply, decide or deliver which values, for the generators of lesson questions. All three count
//! as deliveries here. The *opening* is the point at which students see the run paused.

use super::Choice;
use super::continuation::Continuation;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::state::names::name_value;
use indexmap::IndexSet;
use serde_json::{Value, json};

/// The number of recent commands that a question can be about.
pub(super) const MAX_RECENT_COMMANDS: usize = 12;

/// A value, command or message that nodes can deliver.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Item {
    /// The form used in JSON conditions.
    value: String,
    /// The quoted name shown to students.
    pub name: String,
}

impl Item {
    pub(super) fn of(value: consensus_protocols::protocol::Value, world: &World) -> Item {
        Item { value: world.values().show(value), name: format!("“{}”", name_value(value, world)) }
    }

    /// Returns the JSON condition that `node` has delivered this item. `node` is an id or a keyword such as "any".
    pub(super) fn delivered_by(&self, node: impl Into<Value>) -> Value {
        json!({ "node": node.into(), "delivered": self.value })
    }

    /// Returns a choice that names this item, and is right if `node` has delivered it.
    pub(super) fn choice(&self, node: impl Into<Value>) -> Choice {
        Choice::new(self.name.clone(), self.delivered_by(node))
    }

    /// Returns whether some running node has not delivered this item.
    pub(super) fn is_missing_somewhere(&self, world: &World) -> bool {
        world.up().iter().any(|node| self.delivery_event(node, world).is_none())
    }

    /// Returns the number of the event in which `node` delivered this item.
    pub(super) fn delivery_event(&self, node: NodeId, world: &World) -> Option<u32> {
        let mut delivered = world.application(node).delivered.iter();
        Some(delivered.find(|entry| entry.applied && world.values().show(entry.command.value) == self.value)?.event)
    }

    /// Returns the nodes that have delivered it, crashed ones included.
    pub(super) fn holders(&self, world: &World) -> NodeSet {
        nodes(world).filter(|node| self.delivery_event(*node, world).is_some()).collect()
    }
}

/// The delivery of an item by a node.
pub(super) struct Delivery {
    pub node: NodeId,
    pub item: Item,
    pub event: u32,
}

pub(super) fn nodes(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    NodeId::all(world.scenario().nodes.into())
}

/// Returns the latest values that clients have sent, the oldest first.
pub(super) fn recent_items(world: &World) -> IndexSet<Item> {
    let sent: Vec<_> = world.clients().history().iter().rev().take(MAX_RECENT_COMMANDS).collect();
    sent.iter().rev().map(|operation| Item::of(operation.command.value, world)).collect()
}

/// The forms of the verb that a protocol uses for a delivery.
pub(super) struct DeliveryVerb {
    pub infinitive: &'static str,
    pub third_person: &'static str,
    pub participle: &'static str,
}

pub(super) fn delivery_verb(world: &World) -> DeliveryVerb {
    match world.scenario().protocol.problem {
        Problem::Replication => DeliveryVerb { infinitive: "apply", third_person: "applies", participle: "applied" },
        Problem::Consensus => DeliveryVerb { infinitive: "decide", third_person: "decides", participle: "decided" },
        Problem::Broadcast => DeliveryVerb { infinitive: "deliver", third_person: "delivers", participle: "delivered" },
    }
}

/// Returns whether any node has restarted. A restart clears the node's list of deliveries, so the list is incomplete.
pub(super) fn has_restart(world: &World) -> bool {
    // For a start event, `aux` is 1 if it is a restart.
    world.trace().events.iter().any(|event| event.kind == EventKind::Start && event.aux == 1)
}

/// Returns the deliveries after the opening, in order.
pub(super) fn deliveries(run: &Continuation<'_>) -> impl Iterator<Item = Delivery> + use<> {
    let mut world = run.start().clone();
    let by_event = std::iter::from_fn(move || {
        let event = world.events();
        if !world.step() {
            return None;
        }
        let node = world.trace().events[event as usize].node;
        let newest_first =
            world.application(node).delivered.iter().rev().take_while(|delivery| delivery.event == event);
        let items: Vec<_> =
            newest_first.filter(|entry| entry.applied).map(|entry| Item::of(entry.command.value, &world)).collect();
        Some(items.into_iter().rev().map(move |item| Delivery { node, item, event }))
    });
    by_event.flatten()
}

/// Returns the deliveries after the opening, up to the last event with the same timestamp as `event`.
pub(super) fn deliveries_through_instant(run: &Continuation<'_>, event: u32) -> impl Iterator<Item = Delivery> + use<> {
    let last = run.last_of_instant(event);
    deliveries(run).take_while(move |delivery| delivery.event <= last)
}
