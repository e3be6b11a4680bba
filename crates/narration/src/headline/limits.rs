//! Says so if a limit of the simulator shapes a run: one of its adversaries, or a restart that has no effect.

use super::decision;
use super::suggestion::Suggestion;
use super::summary::Summary;
use consensus_protocols::protocol::{NodeId, NodeRole, NodeSet, Problem, TimingModel};
use consensus_simulation::simulation::World;
use consensus_views::claims::limit::LimitClaim;
use consensus_views::state::run;

/// Adds the limits that matter at present to `summary`.
pub(super) fn add(world: &World, mut summary: Summary) -> Summary {
    let is_stopped = |node: &NodeId| world.cluster().role(*node) == Some(NodeRole::Stopped);
    let stopped: NodeSet = run::running(world).iter().filter(is_stopped).collect();
    if !stopped.is_empty() {
        summary.body.insert(0, LimitClaim::Stopped(stopped).into());
    }

    let network = world.network();
    if network.adversarial() && has_ballots(world) && run::has_decided(world) {
        return summary.with_emphasis(Some(LimitClaim::BoundedSearch));
    }
    if !world.has_unbounded_adversary() || (network.manual() && !network.adversarial()) {
        return summary;
    }
    if let Some(at_us) = world.adversary_gave_up_at()
        && world.last_new_delivery_at() >= at_us
    {
        return summary.with_emphasis(Some(LimitClaim::AdversaryGaveUp(at_us)));
    }
    let Some(proposer) = lone_proposer(world) else { return summary };
    let rival = run::taking_part(world).without(proposer).iter().last();
    summary.suggestions.splice(..0, rival.map(|node| Suggestion::propose(world, node)));
    summary.with_emphasis(Some(LimitClaim::LoneProposer(proposer)))
}

/// Returns the only proposer of a run with ballots that can still decide.
fn lone_proposer(world: &World) -> Option<NodeId> {
    let proposers = decision::proposers(world);
    let is_lone =
        proposers.len() == 1 && proposers.is_subset(run::running(world)) && world.scenario().clients.is_none();
    let is_open = world.max_delivered_index() == 0 && world.can_progress();
    if has_ballots(world) && is_lone && is_open { proposers.iter().next() } else { None }
}

/// Returns whether the protocol decides a single value in ballots, which an adversary can interrupt.
fn has_ballots(world: &World) -> bool {
    let protocol = world.scenario().protocol;
    protocol.problem == Problem::Consensus && protocol.timing == TimingModel::PartiallySynchronous
}
