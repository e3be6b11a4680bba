//! The summary of a run whose protocol a visitor has written.

use super::suggestion::Suggestion;
use super::summary::{Situation, Summary};
use super::{broadcast, decision};
use crate::claims::{LogClaim, Verdict};
use crate::protocols::picture::Picture;
use crate::state::run;
use consensus_engine::protocol::{NodeSet, Problem};
use consensus_engine::simulation::World;
use consensus_workbench::broken_rule;

/// Tells what has been delivered, who leads, and which faults last.
pub(crate) fn summary(situation: Situation<'_>, picture: &Picture) -> Summary {
    let Situation { world, cluster } = situation;
    let leaders: NodeSet = cluster.leaders().iter().map(|leader| leader.id).collect();
    let leads = match leaders.len() {
        0 | 1 => leaders.iter().next().map(LogClaim::Leads),
        _ => Some(LogClaim::SeveralLead(leaders)),
    };
    let summary = match (picture, run::problem(world)) {
        (Picture::Orders(orders), _) => Summary::titled(broadcast::title(situation, orders)),
        (_, Problem::Consensus) => match decision::decided(situation) {
            Some(decided) => Summary::titled_all(decided.title),
            None => Summary::titled(decision::undecided(world)),
        },
        _ => Summary::titled_all(leads).and(LogClaim::Committed(world.frontier())),
    };
    summary
        .stressing(breach(world).or_else(|| missing_progress(world)).map(Verdict::Because))
        .saying_faults(situation)
        .suggesting(Suggestion::heal(world))
        .suggesting(Suggestion::restart(cluster.crashed()))
}

/// Says which local rule a run has broken.
#[doc(hidden)]
pub fn breach(world: &World) -> Option<String> {
    Some(broken_rule(world)?.1 + ".")
}

/// Says which progress a run that has ended still owes.
#[doc(hidden)]
pub fn missing_progress(world: &World) -> Option<String> {
    let has_ended = world.ended().is_some() && world.failure().is_none();
    if has_ended { Some(consensus_workbench::missing_progress(world)?.1 + ".") } else { None }
}
