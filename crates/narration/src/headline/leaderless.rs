//! Builds the headline (the text above the nodes) for a replicated log whose protocol has no leader, such as the logs
//! built on FloodSet and Ben-Or.

use super::faults::Faults;
use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::{network, next_fault, words};
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::World;
use consensus_views::claims::{Claim, LogClaim, OrderClaim};
use consensus_views::state::origin::is_correct_built_in;
use consensus_views::state::safety::rests_on_bounds;

/// Summarises the run. The title names a network problem or a fault if there is one, and otherwise the log's progress.
pub(super) fn summary(situation: Situation<'_>) -> Summary {
    let Situation { world, cluster } = situation;
    let mut fault_claims = situation.cut().into_iter().chain(situation.unavailable_nodes()).map(Claim::from);
    let title: Claim = if let Some(disruption) = network::disruption(world) {
        disruption.into()
    } else if let Some(fault) = fault_claims.next() {
        fault
    } else if Faults::of(world).last().is_some() {
        LogClaim::Committed(world.max_delivered_index()).into()
    } else {
        LogClaim::Opening(cluster.nodes.len()).into()
    };
    let summary = Summary::titled(title)
        .with_emphasis(OrderClaim::about(world).into_iter().last())
        .with_body(fault_claims)
        .with_suggestions(suggest_synchronous_run(world));
    summary.with_suggestions(next_fault::suggest(situation))
}

/// Explains why two logs diverged although no node has crashed, if the protocol's view provides a reason.
pub(super) fn divergence_reason(world: &World) -> Option<OrderClaim> {
    let scenario = world.scenario();
    let all_up = world.up().len() == usize::from(scenario.nodes);
    let has_restarted = world.ledger().is_broken(Assumption::CrashStop);
    if !all_up || has_restarted || !is_correct_built_in(scenario) {
        return None;
    }
    consensus_views::protocols::view(scenario.protocol).fork.clone()
}

/// Suggests a synchronous scenario, if the log's safety requires synchrony and this run has another network model.
pub(super) fn suggest_synchronous_run(world: &World) -> Option<Suggestion> {
    let scenario = world.scenario();
    let lacks_synchrony = rests_on_bounds(scenario.protocol) && scenario.network.model != Model::Synchronous;
    if !lacks_synchrony || !scenario.protocol.is_leaderless_log() {
        return None;
    }
    Some(Suggestion::new(words::OPEN_SYNCHRONOUS_RUN, Try::Open("floodset-log-last-survivor")))
}
