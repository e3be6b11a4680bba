//! The conditions that rest on a search. Each is `None` if its search has given up.

use super::has;
use consensus_checker::checker::adversary::ReachByMajorities;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::diagnosis::diagnose;
use consensus_simulation::report;
use consensus_simulation::scenario::condition::List;
use consensus_simulation::simulation::World;

/// Returns the status of a property as the report names it, or `None` if the protocol has no such property.
pub(super) fn status(world: &World, name: &str) -> Option<&'static str> {
    if world.monitor().violated().is_some_and(|violation| violation.name == name) {
        return Some(report::VIOLATED);
    }
    let diagnosis = diagnose(world);
    let properties = world.properties(diagnosis.as_ref().and_then(|diagnosis| diagnosis.stuck_why()));
    properties.into_iter().find(|property| property.name == name).map(|property| report::verdict(property).0)
}

/// Returns whether a property has the status `wanted`.
pub(super) fn has_status(world: &World, name: &str, wanted: &str) -> Option<bool> {
    match status(world, name) {
        Some(report::INCONCLUSIVE) if matches!(wanted, "holds" | report::VIOLATED) => None,
        status => Some(status == Some(wanted)),
    }
}

/// Returns whether `value` is decided or can still be.
pub(super) fn possible(world: &World, value: &str) -> Option<bool> {
    let scenario = world.scenario();
    if NodeId::all(usize::from(scenario.nodes)).any(|node| has(world, node, List::Decided, value, None)) {
        return Some(true);
    }
    let mut reach = ReachByMajorities::of(scenario, world)?;
    let reached = reach.try_to_reach(|command| world.values().show(command.value) == value);
    let is_settled = scenario.protocol.problem == Problem::Consensus
        && world.frontier() > 0
        && scenario.variant == "correct"
        && scenario.protocol.source().is_none()
        && world.ledger().is_clean();
    reached.or(is_settled.then_some(false))
}
