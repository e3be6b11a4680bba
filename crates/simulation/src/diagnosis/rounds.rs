//! Diagnoses stalls of round-based consensus protocols: a round that is missing messages, or many rounds without a
//! decision.

use super::{Cause, Diagnosis, has_decided, has_or_have, is_or_are, names, waits};
use crate::scenario::{Count, Pattern, Verb};
use crate::simulation::World;
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet, TimingModel, Value, Wait, joined};

/// Split votes are reported from this round on. A few undecided rounds are normal.
const MIN_REPORTED_ROUND: u64 = 6;

/// Finds a node whose round is missing messages that will not arrive by themselves. Only leaderless protocols are
/// round-based.
pub fn incomplete(world: &World) -> Option<Diagnosis> {
    if world.scenario().protocol.model().leadership != LeaderModel::None {
        return None;
    }
    waits(world, world.running()).find_map(|(node, wait)| diagnose_wait(world, node, &wait))
}

/// Reports why messages to `node` are missing, if the remaining senders are too few for the quorum that it waits for.
fn diagnose_wait(world: &World, node: NodeId, wait: &Wait) -> Option<Diagnosis> {
    let Wait::Quorum { what, epoch, have, need } = *wait else { return None };
    let node_count = usize::from(world.scenario().nodes);
    // The senders whose messages will not arrive, grouped by the reason.
    let [mut held, mut down, mut paused, mut cut_off, mut decided] = [NodeSet::default(); 5];
    let mut missing = NodeSet::default();
    let mut change = Vec::new();
    for other in NodeSet::all(node_count).difference(have).iter() {
        let in_flight =
            || world.in_flight().map(|(_, flight)| flight).filter(|flight| (flight.from, flight.to) == (other, node));
        let is_blocked = world.network().blocked(other, node);
        let group = if !is_blocked && in_flight().any(|flight| !flight.held) {
            continue;
        } else if in_flight().any(|flight| flight.held) {
            let pattern = Pattern { from: Some(other), to: Some(node), ..Pattern::default() };
            change.push(Verb::Deliver { pattern, count: Count::All });
            &mut held
        } else if !world.up().contains(other) {
            &mut down
        } else if world.paused(other) {
            &mut paused
        } else if is_blocked {
            if cut_off.is_empty() {
                change.push(Verb::Heal);
            }
            &mut cut_off
        } else if has_decided(world, other) {
            &mut decided
        } else {
            continue;
        };
        group.insert(other);
        missing.insert(other);
    }
    if node_count - missing.len() >= need {
        return None;
    }
    let groups = [
        (held, has_or_have(held), "a message held"),
        (down, is_or_are(down), "down"),
        (paused, is_or_are(paused), "paused"),
        (cut_off, is_or_are(cut_off), "cut off"),
        (decided, has_or_have(decided), "decided"),
    ];
    let groups = groups.into_iter().filter(|(nodes, ..)| !nodes.is_empty());
    let reasons = joined(groups.map(|(nodes, verb, state)| format!("{} {verb} {state}", names(nodes))));
    // A synchronous round ends after a fixed time, so no remedy is needed.
    let why = if world.scenario().protocol.timing == TimingModel::Synchronous {
        change.clear();
        format!(
            "Round {epoch} lacks the {what} of {} at {node}; {reasons}. The round ends on time anyway.",
            names(missing)
        )
    } else {
        format!("{node} waits for {what} of {need} nodes: round {epoch} lacks those of {}; {reasons}.", names(missing))
    };
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::IncompleteRound, why, missing) })
}

/// Diagnoses binary consensus whose votes have been split for many rounds. The next round may still decide.
pub fn split_votes(world: &World) -> Option<Diagnosis> {
    let running = world.running();
    let round = running.iter().filter_map(|node| world.cluster().summary(node)).map(|summary| summary.epoch).max()?;
    let decided = |node| has_decided(world, node);
    if world.scenario().protocol.values.is_empty() || round < MIN_REPORTED_ROUND || running.iter().any(decided) {
        return None;
    }
    let value_of = |node: NodeId| world.cluster().log_entry(node, 1).map(|entry| entry.command.value);
    let holders_of = |value| running.iter().filter(|node| value_of(*node) == Some(value)).collect::<NodeSet>();
    let why = format!(
        "No node has decided in {} rounds: too few nodes proposed the same value. Now {} 0 and {} 1.",
        round - 1,
        holders_phrase(holders_of(Value(0))),
        holders_phrase(holders_of(Value(1)))
    );
    Some(Diagnosis::pending(Cause::SplitVotes, why, running))
}

/// Returns "n0 holds" or "n0 and n1 hold".
fn holders_phrase(nodes: NodeSet) -> String {
    format!("{} {}", names(nodes), if nodes.len() < 2 { "holds" } else { "hold" })
}
