//! The account of a run whose protocol a visitor has written.

use super::account::{Account, Situation};
use super::decision;
use super::suggestion::Suggestion;
use crate::claims::{BroadcastClaim, Claim, DecisionClaim, LogClaim, Verdict};
use crate::protocols::picture::Picture;
use consensus_engine::protocol::{NodeSet, Problem};
use consensus_engine::scenario::Verb;
use consensus_engine::simulation::World;
use consensus_workbench::broken_rule;

/// Tells what has been delivered, who leads, and which faults last.
pub(crate) fn account(situation: Situation<'_>, picture: &Picture) -> Account {
    let Situation { world, cluster } = situation;
    let leaders: NodeSet = cluster.leaders().iter().map(|leader| leader.id).collect();
    let leads = match leaders.len() {
        0 | 1 => leaders.iter().next().map(LogClaim::Leads),
        _ => Some(LogClaim::SeveralLead(leaders)),
    };
    let title: Vec<Claim> = match (picture, world.scenario().protocol.problem) {
        (Picture::Orders(orders), _) => vec![match orders.total {
            0 | 1 => BroadcastClaim::Opening(cluster.nodes.len()).into(),
            messages => BroadcastClaim::Delivered { messages, one_order: orders.inversion.is_none() }.into(),
        }],
        (_, Problem::Consensus) => match decision::decided(situation) {
            Some(account) => account.title,
            None if world.frontier() == 0 => vec![DecisionClaim::Undecided.into()],
            None => vec![DecisionClaim::Forgotten.into()],
        },
        _ => leads.into_iter().chain([LogClaim::Committed(world.frontier())]).map(Claim::from).collect(),
    };
    Account { title, ..Account::default() }
        .stressing(breach(world).or_else(|| missing_progress(world)).map(Verdict::Because))
        .saying(situation.absences())
        .saying(situation.cut())
        .suggesting((!world.network().whole()).then(|| Suggestion::verb(Verb::Heal)))
        .suggesting(Suggestion::restart(cluster.crashed()))
}

/// Says which local rule a run has broken.
pub(crate) fn breach(world: &World) -> Option<String> {
    Some(broken_rule(world)?.1 + ".")
}

/// Says which progress a run that has ended still owes.
pub(crate) fn missing_progress(world: &World) -> Option<String> {
    world.ended().filter(|_| world.failure().is_none())?;
    Some(consensus_workbench::missing_progress(world)?.1 + ".")
}
