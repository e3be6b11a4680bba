//! Explains, for the headline, the elections that late messages cause in a replicated log. A reason is given only
//! while it still explains the current state. *Epoch* is the protocol-independent name for a term, a ballot or a view.

use crate::headline::faults::Faults;
use crate::headline::network;
use crate::headline::summary::Situation;
use consensus_protocols::protocol::NodeId;
use consensus_views::claims::log::Election;
use consensus_views::claims::{Claim, LogClaim, NetworkClaim};
use consensus_views::protocols;
use consensus_views::state::cluster::Status;

/// Returns claims that say why there is or was an election, and then how many re-elections there have been. `leader`
/// is the leader that the headline's title names, if any.
pub(super) fn explain(situation: Situation<'_>, faults: &Faults, leader: Option<NodeId>) -> Vec<Claim> {
    let mut claims = Vec::from_iter(reason(situation, faults, leader));
    if let Some(late) = network::late_elections(situation, faults) {
        let reelections = situation.world.leaderships().len().saturating_sub(1);
        claims.push(late.into());
        if reelections > 0 {
            claims.push(LogClaim::Elections(reelections).into());
        }
    }
    claims
}

/// Explains why the previous leader was suspected or gave up. Names the current candidate instead if that explanation
/// is more than one election old, or would contradict the title.
fn reason(situation: Situation<'_>, faults: &Faults, leader: Option<NodeId>) -> Option<Claim> {
    let suspicion = network::suspicion(situation, faults)?;
    let (NetworkClaim::TakenForDead { leader: deposed, .. } | NetworkClaim::GaveUp { leader: deposed }) = suspicion
    else {
        return None;
    };
    let leaderships = situation.world.leaderships();
    let last = leaderships.last()?;
    let deposed_leadership = leaderships.iter().rev().find(|leadership| leadership.node == deposed)?;
    let challenger = challenger(situation, last.epoch);
    let fits_title = match leader {
        Some(leader) => leader != deposed,
        None => last.to.is_some() || challenger.is_some(),
    };
    let max_epoch = situation.cluster.nodes.iter().map(|node| node.epoch).max()?;
    let is_recent = election_number(situation, max_epoch) <= election_number(situation, deposed_leadership.epoch) + 1;
    if fits_title && is_recent { Some(suspicion.into()) } else { challenger.map(Claim::from) }
}

/// Names the candidate with the highest epoch, if that epoch is greater than `epoch`.
pub(super) fn challenger(situation: Situation<'_>, epoch: u64) -> Option<LogClaim> {
    let candidates = situation.cluster.nodes.iter().filter(|node| node.status == Status::Asks && node.epoch > epoch);
    let node = candidates.rev().max_by_key(|node| node.epoch)?;
    Some(LogClaim::Challenger { node: node.id, epoch: node.epoch })
}

/// Converts an epoch to a count of elections. Paxos ballots advance by the cluster size, since each node has its own.
fn election_number(situation: Situation<'_>, epoch: u64) -> u64 {
    let scenario = situation.world.scenario();
    match (protocols::view(scenario.protocol).election_rule)(scenario) {
        Some(Election::Promises) => epoch / u64::from(scenario.nodes),
        _ => epoch,
    }
}
