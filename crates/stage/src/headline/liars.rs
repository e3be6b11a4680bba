//! The summary of a replicated log in which nodes lie.

use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::words;
use crate::claims::{LiarClaim, Verdict};
use crate::state::deliveries::delivery;
use crate::state::violation::{Disagreement, outside_model};
use consensus_engine::diagnosis::Diagnosis;
use consensus_engine::simulation::World;

/// Tells what is going on before the logs fork, if they ever do.
pub(super) fn summary(situation: Situation<'_>, diagnosis: Option<&Diagnosis>) -> Summary {
    let world = situation.world;
    let mut claims = without_repetition(world);
    let heal = Suggestion::heal(world);
    let repair = diagnosis.and_then(Suggestion::remedy).or(heal).or(Suggestion::restart(situation.cluster.crashed()));
    Summary::titled_all(claims.next())
        .stressing(claims.next())
        .stressing(diagnosis.map(|cause| Verdict::Because(cause.why.clone())))
        .saying(claims)
        .saying(outside_model(world).map(Verdict::OutsideModel))
        .suggesting(if situation.follows_script() { None } else { repair })
}

/// Says what the liars have to do with a broken guarantee.
pub(super) fn blame(world: &World, summary: Summary) -> Summary {
    let survivor =
        world.too_many_liars().map(|_| Suggestion::new(words::SURVIVES_LIAR, Try::Open("pbft-lying-primary")));
    let explains = |claim: &LiarClaim| {
        !matches!(claim, LiarClaim::Replaced { .. } | LiarClaim::NeedsLiar { .. } | LiarClaim::Unpromised)
    };
    summary.saying(without_repetition(world).filter(explains)).suggesting(survivor)
}

/// Returns the suggestion to go back to where the liars were given the two commands of a fork. The beats tell the rest.
pub(super) fn back_to_lie(world: &World, fork: &Disagreement) -> Option<Suggestion> {
    let commands = fork.sides.iter().filter_map(|(node, _)| Some(delivery(world, *node, fork.place)?.command));
    let operation = |command| world.clients().history().iter().find(|operation| operation.command == command);
    let invoked = commands.filter_map(operation).map(|operation| operation.invoked.1).min()?;
    let event = invoked.max(crate::setup::liars::honest_events(world));
    (!world.lying().is_empty()).then(|| Suggestion::new(words::BACK_TO_LIE, Try::Seek(event)))
}

/// Returns the claims about liars. Two quorums name the audiences already.
fn without_repetition(world: &World) -> impl Iterator<Item = LiarClaim> {
    let claims = LiarClaim::about(world);
    let has_quorums = claims.iter().any(|claim| matches!(claim, LiarClaim::TwoQuorums(_)));
    claims.into_iter().filter(move |claim| !(has_quorums && matches!(claim, LiarClaim::Audiences(_))))
}
