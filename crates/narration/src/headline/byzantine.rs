//! Builds the headline (the text above the nodes) for a replicated log with Byzantine nodes, which the API calls
//! *liars*. A Byzantine node equivocates: it sends conflicting messages to different groups of nodes, its *audiences*.

use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::words;
use consensus_simulation::diagnosis::Diagnosis;
use consensus_simulation::simulation::World;
use consensus_views::claims::{ByzantineClaim, Verdict};
use consensus_views::state::deliveries::delivery;
use consensus_views::state::violation::{Disagreement, outside_model};

/// Summarises a run with Byzantine nodes whose logs have not diverged.
pub(super) fn summary(situation: Situation<'_>, diagnosis: Option<&Diagnosis>) -> Summary {
    let world = situation.world;
    let mut claims = byzantine_claims(world);
    let heal = Suggestion::heal(world);
    let repair = diagnosis.and_then(Suggestion::remedy).or(heal).or(Suggestion::restart(situation.cluster.crashed()));
    Summary::titled_all(claims.next())
        .with_emphasis(claims.next())
        .with_emphasis(diagnosis.map(|cause| Verdict::Because(cause.why.clone())))
        .with_body(claims)
        .with_body(outside_model(world).map(Verdict::OutsideModel))
        .with_suggestions(if situation.follows_script() { None } else { repair })
}

/// Extends the summary of a violation with the part that Byzantine nodes played in it.
pub(super) fn add_byzantine_cause(world: &World, summary: Summary) -> Summary {
    let try_pbft =
        world.too_many_byzantine().map(|_| Suggestion::new(words::OPEN_PBFT, Try::Open("pbft-lying-primary")));
    let explains_violation = |claim: &ByzantineClaim| {
        !matches!(
            claim,
            ByzantineClaim::Replaced { .. } | ByzantineClaim::NeedsByzantineNode { .. } | ByzantineClaim::Unpromised
        )
    };
    summary.with_body(byzantine_claims(world).filter(explains_violation)).with_suggestions(try_pbft)
}

/// Suggests going back to the request of the earlier of two conflicting commands, but not to before a node became
/// Byzantine. Returns `None` if no node is Byzantine.
pub(super) fn rewind_to_equivocation(world: &World, fork: &Disagreement) -> Option<Suggestion> {
    if world.byzantine_nodes().is_empty() {
        return None;
    }
    let commands = fork.sides.iter().filter_map(|(node, _)| Some(delivery(world, *node, fork.index)?.command));
    let find_operation = |command| world.clients().history().iter().find(|operation| operation.command == command);
    let invocations = commands.filter_map(find_operation).map(|operation| operation.invoked);
    let first_request = invocations.map(|(_, event)| event).min()?;
    let event = first_request.max(consensus_views::setup::byzantine::honest_events(world));
    Some(Suggestion::new(words::SHOW_EQUIVOCATION, Try::Seek(event)))
}

/// Returns the claims about Byzantine nodes. `Audiences` is omitted if `TwoQuorums` already names those groups.
fn byzantine_claims(world: &World) -> impl Iterator<Item = ByzantineClaim> {
    let claims = ByzantineClaim::about(world);
    let has_quorums = claims.iter().any(|claim| matches!(claim, ByzantineClaim::TwoQuorums(_)));
    claims.into_iter().filter(move |claim| !(has_quorums && matches!(claim, ByzantineClaim::Audiences(_))))
}
