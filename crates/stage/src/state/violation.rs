//! A broken guarantee, and the two nodes that disagree.

use crate::colour;
use crate::state::deliveries::delivery;
use crate::state::names::name_commands;
use crate::state::run;
use consensus_engine::properties::{Assumption, Name, Property, Status};
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::simulation::{Delivery, World};

pub use super::safety::outside_model;

/// A broken guarantee.
#[derive(Clone, Debug, PartialEq)]
pub struct BrokenGuarantee {
    pub name: &'static str,
    /// What it says, and where that is written.
    pub says: &'static str,
    pub source: &'static str,
    /// How this run has broken it.
    pub why: String,
    /// How many other guarantees are broken.
    pub more: usize,
    /// The event that broke it.
    pub event: u32,
    pub disagreement: Option<Disagreement>,
    /// The broken assumption because of which the protocol does not promise it in this run.
    pub outside: Option<Assumption>,
}

/// Two nodes that have delivered different commands at one position.
#[derive(Clone, Debug, PartialEq)]
pub struct Disagreement {
    pub place: u64,
    /// The first node to deliver a command there, and the one that has delivered another one.
    pub sides: [(NodeId, String); 2],
    /// The time between the two, µs.
    pub later: u64,
    /// Whether a client was told that the first command is committed.
    pub told: bool,
}

impl BrokenGuarantee {
    /// Returns the broken guarantee that shows best what went wrong: one because of which two nodes disagree, or else the
    /// first one.
    pub fn of(world: &World) -> Option<BrokenGuarantee> {
        let first = world.monitor().violated()?.name;
        let violated = |Property { name, source, status, .. }| {
            let Status::Violated { event, why } = status else { return None };
            let (says, source) = source.rsplit_once(". ").unwrap_or((source, ""));
            Some(BrokenGuarantee { name, says, source, why, more: 0, event, disagreement: None, outside: None })
        };
        let broken: Vec<BrokenGuarantee> = world.properties(None).into_iter().filter_map(violated).collect();
        // Of several names for the same guarantee, the one that speaks of positions comes first. For a program it does not:
        // the workbench's verdict beside the stage gives the first name.
        let built_in = world.scenario().protocol.source().is_none();
        let preferred = broken.iter().filter(|own| built_in && own.name == Name::StateMachineSafety.text());
        let fork =
            preferred.chain(&broken).find_map(|own| Some((own, Some(disagreement(world, own.name, own.event)?))));
        let (shown, disagreement) = fork.or_else(|| Some((broken.iter().find(|own| own.name == first)?, None)))?;
        let (why, more) = (name_commands(&shown.why, world), broken.len() - 1);
        let outside = super::safety::first_premise(world, Some(shown.name));
        Some(BrokenGuarantee { why, more, disagreement, outside, ..*shown })
    }
}

/// Returns the nodes that disagree since `event`.
fn disagreement(world: &World, property: &str, event: u32) -> Option<Disagreement> {
    // Only some broadcasts promise an order.
    if run::problem(world) == Problem::Broadcast && property != Name::TotalOrder.text() {
        return None;
    }
    let trace = world.trace();
    let node = trace.events.get(event as usize)?.node;
    // The last commands that the node has delivered: one of them is at fault.
    let last = world.application(node).position;
    let nodes = run::nodes(world);
    let differs = |place: u64| {
        let own = delivery(world, node, place)?;
        let other =
            |other| Some((other, delivery(world, other, place).filter(|theirs| theirs.command != own.command)?));
        Some([nodes.clone().filter_map(other).min_by_key(|(_, delivery)| delivery.event)?, (node, own)])
    };
    let mut sides = (last.saturating_sub(SEARCHED).max(1)..=last).find_map(differs)?;
    sides.sort_by_key(|(_, delivery)| delivery.event);
    let [first, second] = sides.map(|(_, delivery)| delivery);
    let at = |delivery: Delivery| trace.events.get(delivery.event as usize).map_or(0, |event| event.at);
    let mut operations = world.clients().history().iter().rev();
    Some(Disagreement {
        place: first.position,
        sides: sides.map(|(node, delivery)| (node, colour::name(delivery.command, world.values()))),
        later: at(second).saturating_sub(at(first)),
        told: operations.any(|operation| operation.command == first.command && operation.answered.is_some()),
    })
}

/// The number of positions in which the disagreement is searched.
const SEARCHED: u64 = 1000;

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::scenario::library;
    use consensus_engine::session::Session;

    #[test]
    fn the_two_nodes_that_disagree_are_named() {
        let scenario = library::bug("raft", "commit-older-term").unwrap().scenario().unwrap();
        let mut session = Session::new(scenario).unwrap();
        assert_eq!(BrokenGuarantee::of(session.world()), None);
        session.run();
        let broken = BrokenGuarantee::of(session.world()).unwrap();
        assert_eq!((broken.name, broken.source), ("State Machine Safety", "Raft, Figure 3 and §5.4.3"));
        let found = broken.disagreement.unwrap();
        assert_eq!(found.place, 1);
        assert_eq!(found.sides, [(NodeId(0), "red".to_owned()), (NodeId(4), "blue".to_owned())]);
        assert!(found.told && found.later > 0, "{found:?}");
    }
}
