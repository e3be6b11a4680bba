//! Builds the headline (the text above the nodes) for a protocol that the visitor has written in JavaScript. Its
//! algorithm is unknown, so the headline reports only what can be observed.

use super::suggestion::Suggestion;
use super::summary::{Situation, Summary};
use super::{broadcast, decision};
use consensus_protocols::protocol::{NodeSet, Problem};
use consensus_simulation::simulation::World;
use consensus_views::claims::{LogClaim, Verdict};
use consensus_views::protocols::picture::Picture;
use consensus_views::state::run;

/// Summarises what has been delivered, who leads, and which faults are active.
pub(crate) fn summary(situation: Situation<'_>, picture: &Picture) -> Summary {
    let Situation { world, cluster } = situation;
    let leaders: NodeSet = cluster.leaders().iter().map(|leader| leader.id).collect();
    let leader_claim = match leaders.len() {
        0 | 1 => leaders.iter().next().map(LogClaim::Leads),
        _ => Some(LogClaim::SeveralLead(leaders)),
    };
    let summary = match (picture, run::problem(world)) {
        (Picture::Orders(orders), _) => Summary::titled(broadcast::title(situation, orders)),
        (_, Problem::Consensus) => match decision::decided(situation) {
            Some(decided) => Summary::titled_all(decided.title),
            None => Summary::titled(decision::undecided(world)),
        },
        _ => Summary::titled_all(leader_claim).and_title(LogClaim::Committed(world.max_delivered_index())),
    };
    summary
        .with_emphasis(breach(world).or_else(|| missing_progress(world)).map(Verdict::Because))
        .with_faults(situation)
        .with_suggestions(Suggestion::heal(world))
        .with_suggestions(Suggestion::restart(cluster.crashed()))
}

/// Returns a sentence about the per-node rule that the program has violated, if any.
pub fn breach(world: &World) -> Option<String> {
    let (_, description) = world.broken_rule()?;
    Some(description + ".")
}

/// Returns a sentence about the required progress that a finished run has failed to make, if any.
pub fn missing_progress(world: &World) -> Option<String> {
    if world.ended().is_none() || world.failure().is_some() {
        return None;
    }
    let (_, description) = consensus_engine::missing_progress::missing_progress(world)?;
    Some(description + ".")
}
