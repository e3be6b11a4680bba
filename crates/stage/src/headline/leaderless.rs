//! The summary of a replicated log that has no leader.

use super::faults::Faults;
use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::{network, words};
use crate::claims::{LogClaim, OrderClaim, Statement};
use crate::state::origin::is_correct_built_in;
use crate::state::run;
use crate::state::safety::rests_on_bounds;
use consensus_engine::properties::Assumption;
use consensus_engine::scenario::{Model, Verb};
use consensus_engine::simulation::World;

pub(super) fn summary(situation: Situation<'_>) -> Summary {
    let Situation { world, cluster } = situation;
    let (claims, running) = (OrderClaim::about(world), run::running(situation.world));
    let mut news = situation.cut().into_iter().chain(situation.absences()).map(Statement::from);
    let title = match network::trouble(world) {
        Some(trouble) => trouble.into(),
        None => news.next().unwrap_or_else(|| match Faults::of(world).last() {
            None => LogClaim::Opening(cluster.nodes.len()).into(),
            Some(_) => LogClaim::Committed(world.frontier()).into(),
        }),
    };
    let repair = Suggestion::heal(world).or(Suggestion::resume(world));
    let spare = running.len() > world.quorum().max(cluster.nodes.len() - world.faults().unwrap_or(0));
    let crash = running.iter().last().filter(|node| spare && world.started(*node)).map(|node| Verb::Crash { node });
    let restart = if world.scenario().protocol.restarts { Suggestion::restart(cluster.crashed()) } else { None };
    let summary =
        Summary::titled(title).stressing(claims.into_iter().last()).saying(news).suggesting(in_its_network(world));
    let suggestion = repair.or(crash.map(Suggestion::verb)).or(restart);
    if situation.follows_script() { summary } else { summary.suggesting(suggestion) }
}

/// Says why two logs differ although no node has crashed, if the protocol knows a reason.
pub(super) fn unequal_sets(world: &World) -> Option<OrderClaim> {
    let scenario = world.scenario();
    let all_ran = world.up().len() == usize::from(scenario.nodes) && !world.ledger().is_broken(Assumption::CrashStop);
    let reason = crate::protocols::view(scenario.protocol).fork.clone()?;
    (all_ran && is_correct_built_in(scenario)).then_some(reason)
}

/// Returns the way to a synchronous run, for a log that needs synchrony and does not have it.
pub(super) fn in_its_network(world: &World) -> Option<Suggestion> {
    let scenario = world.scenario();
    let lacks = rests_on_bounds(scenario.protocol) && scenario.network.model != Model::Synchronous;
    (lacks && scenario.protocol.is_leaderless_log())
        .then(|| Suggestion::new(words::IN_ITS_NETWORK, Try::Open("floodset-log-last-survivor")))
}
