//! Evaluates the conditions that may need a bounded search: the status of a property such as linearizability, and
//! whether a value can still be decided. The result is unknown if the search gives up.

use super::has_value;
use consensus_checker::checker::adversary::ReachByMajorities;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::diagnosis;
use consensus_simulation::report;
use consensus_simulation::scenario::condition::List;
use consensus_simulation::simulation::World;

/// Returns the status of a property as the report names it, or `None` if the protocol has no such property.
pub(super) fn status(world: &World, name: &str) -> Option<&'static str> {
    if world.monitor().violated().is_some_and(|violation| violation.name == name) {
        return Some(report::VIOLATED);
    }
    let properties = diagnosis::properties(world);
    properties.into_iter().find(|property| property.name == name).map(|property| report::verdict(property).0)
}

/// Returns whether a property has the status `wanted`, or `None` if an inconclusive check leaves that unknown.
pub(super) fn has_status(world: &World, name: &str, wanted: &str) -> Option<bool> {
    match status(world, name) {
        Some(report::INCONCLUSIVE) if matches!(wanted, "holds" | report::VIOLATED) => None,
        status => Some(status == Some(wanted)),
    }
}

/// Returns whether `value` has been decided or can still be decided, or `None` if that is unknown.
pub(super) fn possible(world: &World, value: &str) -> Option<bool> {
    let scenario = world.scenario();
    if NodeId::all(usize::from(scenario.nodes)).any(|node| has_value(world, node, List::Decided, value, None)) {
        return Some(true);
    }
    let mut search = ReachByMajorities::of(scenario, world)?;
    let reached = search.reaches(|command| world.values().show(command.value) == value);
    if reached.is_some() {
        return reached;
    }
    // The search gave up. But once a correct built-in consensus protocol has decided another value, and none of its
    // assumptions is broken, agreement rules this value out.
    let is_settled = scenario.protocol.problem == Problem::Consensus
        && world.max_delivered_index() > 0
        && scenario.variant == "correct"
        && scenario.protocol.source().is_none()
        && world.ledger().is_clean();
    if is_settled { Some(false) } else { None }
}
