//! Suggests the next fault or repair for a protocol that has no tour of its own.

use super::suggestion::Suggestion;
use super::summary::Situation;
use consensus_protocols::protocol::LivenessCondition;
use consensus_simulation::scenario::Verb;
use consensus_views::state::run;

/// Suggests the first of these that applies: repair a cut or a pause, crash a spare node, or restart the crashed ones.
/// A protocol that never has a spare node gets one crash, which stalls it. A scripted run gets no suggestion.
pub(super) fn suggest(situation: Situation<'_>) -> Option<Suggestion> {
    let Situation { world, cluster } = situation;
    if situation.follows_script() {
        return None;
    }
    if let Some(repair) = Suggestion::heal(world).or(Suggestion::resume(world)) {
        return Some(repair);
    }
    let protocol = world.scenario().protocol;
    let running = run::running(world);
    let suggests_crash = if protocol.liveness_condition == LivenessCondition::AllNodes {
        cluster.nodes.len() > 1 && cluster.crashed().is_empty()
    } else {
        let min_running = world.tolerated_faults().map_or(0, |faults| cluster.nodes.len() - faults);
        running.len() > min_running.max(world.quorum())
    };
    if suggests_crash
        && let Some(node) = running.iter().last()
        && world.started(node)
    {
        return Some(Suggestion::verb(Verb::Crash { node }));
    }
    if protocol.restarts { Suggestion::restart(cluster.crashed()) } else { None }
}
