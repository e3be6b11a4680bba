//! Selects the violated property to show to the user, and finds two nodes whose logs demonstrate the violation.

use crate::colour;
use crate::state::names::name_commands;
use crate::state::run;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::account;
use consensus_simulation::properties::{Assumption, Name, Property, Status};
use consensus_simulation::simulation::World;

pub use super::safety::outside_model;

/// The guarantees whose violation means that two nodes have different logs.
pub const LOG_AGREEMENT_PROPERTIES: [Name; 2] = [Name::StateMachineSafety, Name::TotalOrder];

/// A property that the run has violated.
#[derive(Clone, Debug, PartialEq)]
pub struct BrokenGuarantee {
    pub name: &'static str,
    /// The statement of the property.
    pub says: &'static str,
    /// The paper and section that state the property.
    pub source: &'static str,
    /// How this run has broken it.
    pub why: String,
    /// How many other guarantees are broken.
    pub more: usize,
    /// The event that broke it.
    pub event: u32,
    pub disagreement: Option<Disagreement>,
    /// A broken assumption that excuses the violation: without it, the protocol does not promise the property.
    pub outside: Option<Assumption>,
}

/// Two nodes that have delivered different commands at the same log index.
#[derive(Clone, Debug, PartialEq)]
pub struct Disagreement {
    /// The log index.
    pub index: u64,
    /// Each node with the name of its command, in order of delivery.
    pub sides: [(NodeId, String); 2],
    /// The time between the two deliveries, in µs.
    pub(crate) later: u64,
    /// Whether a client was told that the first command is committed.
    pub was_answered: bool,
}

impl BrokenGuarantee {
    /// Returns the most illustrative violation: one in which two nodes disagree, or else the first one.
    pub fn of(world: &World) -> Option<BrokenGuarantee> {
        let first_violated = world.monitor().violated()?.name;
        let broken: Vec<BrokenGuarantee> = world.properties(None).into_iter().filter_map(as_violation).collect();

        // Only some broadcasts promise an order.
        let is_about_order = |guarantee: &&BrokenGuarantee| {
            run::problem(world) != Problem::Broadcast || guarantee.name == Name::TotalOrder.text()
        };
        let fork = world.account().disagreement();
        let forks = || {
            broken.iter().filter(is_about_order).filter(|one| fork.is_some_and(|[_, second]| one.event >= second.event))
        };
        // Among equivalent properties, prefer State Machine Safety, which refers to log indexes. User-written protocols
        // keep the original order, to match the verdict that the workbench shows for them.
        let is_built_in = world.scenario().protocol.source().is_none();
        let preferred = forks().find(|guarantee| is_built_in && guarantee.name == Name::StateMachineSafety.text());
        let (selected, disagreement) = match preferred.or(forks().min_by_key(|guarantee| guarantee.event)) {
            Some(guarantee) => (guarantee, fork.map(|fork| Disagreement::of(world, fork))),
            None => (broken.iter().find(|guarantee| guarantee.name == first_violated)?, None),
        };
        Some(BrokenGuarantee {
            why: name_commands(&selected.why, world),
            more: broken.len() - 1,
            disagreement,
            outside: super::safety::first_broken_assumption(world, Some(selected.name)),
            ..*selected
        })
    }
}

impl Disagreement {
    fn of(world: &World, [first, second]: account::Disagreement) -> Disagreement {
        let mut operations = world.clients().history().iter().rev();
        Disagreement {
            index: first.index,
            sides: [first, second].map(|side| (side.node, colour::name(side.command, world.values()))),
            later: second.at - first.at,
            was_answered: operations
                .any(|operation| operation.command == first.command && operation.answered.is_some()),
        }
    }
}

/// Returns the basic description of a violated property, or `None` if the property is not violated.
fn as_violation(Property { name, source, status, .. }: Property) -> Option<BrokenGuarantee> {
    let Status::Violated { event, why } = status else { return None };
    // A property's source has the form "Claim. Paper, section".
    let (statement, source) = source.rsplit_once(". ").unwrap_or((source, ""));
    Some(BrokenGuarantee { name, says: statement, source, why, more: 0, event, disagreement: None, outside: None })
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::session::Session;
    use consensus_simulation::scenario::library;

    #[test]
    fn the_two_nodes_that_disagree_are_named() {
        let scenario = library::bug("raft", "commit-older-term").unwrap().try_scenario().unwrap();
        let mut session = Session::try_new(scenario).unwrap();
        assert_eq!(BrokenGuarantee::of(session.world()), None);
        session.run();
        let broken = BrokenGuarantee::of(session.world()).unwrap();
        assert_eq!((broken.name, broken.source), ("State Machine Safety", "Raft, Figure 3 and §5.4.3"));
        let found = broken.disagreement.unwrap();
        assert_eq!(found.index, 1);
        assert_eq!(found.sides, [(NodeId(0), "red".to_owned()), (NodeId(4), "blue".to_owned())]);
        assert!(found.was_answered && found.later > 0, "{found:?}");
    }
}
