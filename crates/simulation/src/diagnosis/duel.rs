//! Diagnoses stalls of single-value consensus that are caused by competing ballots.
//!
//! In a *duel*, "two proposers each keep issuing a sequence of proposals with increasing
//! numbers, none of which are ever chosen" (L. Lamport, *Paxos Made Simple*, §2.4).

use super::{Cause, Diagnosis, crashed_nodes, has_decided, names};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, Problem};

/// The number of ballots after which alternating proposers count as a duel.
const MIN_DUEL_BALLOTS: usize = 6;
/// Limits how far back the history of ballots is scanned.
const MAX_COUNTED_BALLOTS: usize = 10_000;

/// Finds proposers that keep preempting each other before any node has decided. A duel can end by chance, so the run is
/// not marked as stuck.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let mut nodes = NodeId::all(usize::from(world.scenario().nodes));
    if nodes.any(|node| has_decided(world, node)) {
        return None;
    }
    let leaders = world.leaderships().iter().rev().map(|leadership| leadership.node);
    let (turns, verb) = match Turns::of(world, leaders) {
        Some(turns) => (turns, "led"),
        // Proposers can also interrupt each other before any of them has its promises. That is more likely to be chance.
        None => {
            (Turns::of(world, recent_preparers(world)).filter(|turns| turns.ballots >= 2 * MIN_DUEL_BALLOTS)?, "began")
        }
    };
    let Turns { proposers, ballots, earliest_proposer } = turns;
    let why = format!(
        "{} preempt each other: they {verb} the last {ballots} ballots in turn, and each new ballot interrupted the one \
         before it.",
        names(proposers)
    );
    // Pausing one proposer lets its rival finish.
    let change = earliest_proposer.and_then(|node| super::pause_if_spare(world, node)).into_iter().collect();
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::Duel, why, proposers) })
}

/// The latest ballots, back to where one proposer had two in a row.
#[derive(Default)]
struct Turns {
    proposers: NodeSet,
    ballots: usize,
    earliest_proposer: Option<NodeId>,
}

impl Turns {
    /// Counts the turns of `proposers`, which has one node for each ballot, the newest first. Returns `None` unless they
    /// are enough for a duel that can go on.
    fn of(world: &World, proposers: impl Iterator<Item = NodeId>) -> Option<Turns> {
        let mut turns = Turns::default();
        for proposer in proposers.take(MAX_COUNTED_BALLOTS) {
            if turns.earliest_proposer == Some(proposer) {
                break;
            }
            turns.proposers.insert(proposer);
            turns.earliest_proposer = Some(proposer);
            turns.ballots += 1;
        }
        (turns.ballots >= MIN_DUEL_BALLOTS && turns.proposers.is_subset(world.running())).then_some(turns)
    }
}

/// Returns the proposers of the latest ballots in the trace, the newest first. Each sends its Prepare to itself too.
fn recent_preparers(world: &World) -> impl Iterator<Item = NodeId> {
    let prepare = world.scenario().protocol.message_kinds().iter().position(|kind| kind.name == "Prepare");
    let messages = world.trace().messages.iter().rev().take(if prepare.is_some() { usize::MAX } else { 0 });
    messages.filter(move |sent| Some(sent.kind.into()) == prepare && sent.from == sent.to).map(|sent| sent.from)
}

/// Diagnoses a run in which all running nodes have promised the same ballot, and none leads it or starts a higher one.
pub(crate) fn outranked(world: &World) -> Option<Diagnosis> {
    let protocol = world.scenario().protocol;
    if protocol.problem != Problem::Consensus || protocol.liveness_condition != LivenessCondition::Majority {
        return None;
    }
    let nodes = world.running();
    if nodes.iter().all(|node| has_decided(world, node)) {
        return None;
    }
    let mut summaries = nodes.iter().filter_map(|node| world.cluster().summary(node));
    let ballot = summaries.next().filter(|first| first.epoch > 0)?.epoch;
    if summaries.any(|other| other.epoch != ballot || other.leads) {
        return None;
    }
    let epoch_word = protocol.epoch_word();
    let why = format!(
        "{} have promised {epoch_word} {ballot} and refuse every lower one, and no running node chooses a higher \
         number.",
        names(nodes)
    );
    let change = crashed_nodes(world).iter().map(|node| Verb::Restart { node, disk_lost: false }).collect();
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::Outranked, why, nodes) })
}
