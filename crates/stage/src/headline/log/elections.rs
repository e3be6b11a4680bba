//! What late messages have done to the leaders of a log. A reason is given only while it explains the present moment.

use crate::claims::log::Election;
use crate::claims::{LogClaim, NetworkClaim, Statement};
use crate::headline::faults::Faults;
use crate::headline::network;
use crate::headline::summary::Situation;
use crate::protocols;
use crate::state::cluster::Status;
use consensus_engine::protocol::NodeId;

/// Returns why there is or was an election, and then how many there have been. `leader` is the node that the title names as
/// leading.
pub(super) fn explain(situation: Situation<'_>, faults: &Faults, leader: Option<NodeId>) -> Vec<Statement> {
    let mut claims = Vec::from_iter(reason(situation, faults, leader));
    if let Some(late) = network::late_elections(situation, faults) {
        let again = situation.world.leaderships().len().saturating_sub(1);
        claims.push(late.into());
        claims.extend((again > 0).then_some(Statement::from(LogClaim::Elections(again))));
    }
    claims
}

/// Returns why the latest leader is being replaced, or why `leader` has replaced it. Once that election has failed, or if the
/// sentence would be about `leader` itself, it returns the election that is going on now.
fn reason(situation: Situation<'_>, faults: &Faults, leader: Option<NodeId>) -> Option<Statement> {
    let suspicion = network::suspicion(situation, faults)?;
    let (NetworkClaim::TakenForDead { leader: deposed, .. } | NetworkClaim::GaveUp { leader: deposed }) = suspicion
    else {
        return None;
    };
    let leaderships = situation.world.leaderships();
    let (last, led) = (leaderships.last()?, leaderships.iter().rev().find(|led| led.node == deposed)?);
    let challenger = challenger(situation, last.epoch);
    let fits_title = match leader {
        Some(leader) => leader != deposed,
        None => last.to.is_some() || challenger.is_some(),
    };
    let newest = situation.cluster.nodes.iter().map(|node| node.epoch).max()?;
    let is_recent = attempt(situation, newest) <= attempt(situation, led.epoch) + 1;
    if fits_title && is_recent { Some(suspicion.into()) } else { challenger.map(Statement::from) }
}

/// Returns the node that is in an election for the highest epoch, if that is above `epoch`.
pub(super) fn challenger(situation: Situation<'_>, epoch: u64) -> Option<LogClaim> {
    let candidates = situation.cluster.nodes.iter().filter(|node| node.status == Status::Asks && node.epoch > epoch);
    let node = candidates.rev().max_by_key(|node| node.epoch)?;
    Some(LogClaim::Challenger { node: node.id, epoch: node.epoch })
}

/// Returns a number that grows by one from an election to the next. Ballots skip numbers, since each node has its own.
fn attempt(situation: Situation<'_>, epoch: u64) -> u64 {
    let scenario = situation.world.scenario();
    match (protocols::view(scenario.protocol).election_rule)(scenario) {
        Some(Election::Promises) => epoch / u64::from(scenario.nodes),
        _ => epoch,
    }
}
