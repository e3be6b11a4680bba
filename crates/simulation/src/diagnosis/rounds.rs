//! Protocols that go by rounds: a round that lacks messages, and rounds that end in no decision.

use super::{Cause, Diagnosis, be, names, waits};
use crate::scenario::{Count, Pattern, Verb};
use crate::simulation::World;
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet, TimingModel, Value, Wait, joined};

/// The number of rounds without a decision that is reported. Fewer rounds are usual.
const ROUNDS: u64 = 6;

/// Finds a node whose round lacks messages that do not arrive without a change. Nodes without a leader go by rounds.
pub fn lacking(world: &World) -> Option<Diagnosis> {
    if world.scenario().protocol.model().leadership != LeaderModel::None {
        return None;
    }
    waits(world, world.running()).find_map(|(node, wait)| lacks(world, node, &wait))
}

fn lacks(world: &World, node: NodeId, wait: &Wait) -> Option<Diagnosis> {
    let Wait::Quorum { what, epoch, have, need } = *wait else { return None };
    let n = usize::from(world.scenario().nodes);
    let [mut held, mut down, mut paused, mut cut_off, mut decided] = [NodeSet::default(); 5];
    let (mut missing, mut change) = (NodeSet::default(), Vec::new());
    for other in NodeSet::all(n).difference(have).iter() {
        let under_way =
            || world.in_flight().map(|(_, flight)| flight).filter(|flight| (flight.from, flight.to) == (other, node));
        let is_blocked = world.network().blocked(other, node);
        let group = if !is_blocked && under_way().any(|flight| !flight.held) {
            continue;
        } else if under_way().any(|flight| flight.held) {
            let pattern = Pattern { from: Some(other), to: Some(node), ..Pattern::default() };
            change.push(Verb::Deliver { pattern, count: Count::All });
            &mut held
        } else if !world.up().contains(other) {
            &mut down
        } else if world.paused(other) {
            &mut paused
        } else if is_blocked {
            change.extend(cut_off.is_empty().then_some(Verb::Heal));
            &mut cut_off
        } else if world.application(other).position > 0 {
            &mut decided
        } else {
            continue;
        };
        group.insert(other);
        missing.insert(other);
    }
    if n - missing.len() >= need {
        return None;
    }
    let groups = [
        (held, super::have(held), "a message held"),
        (down, be(down), "down"),
        (paused, be(paused), "paused"),
        (cut_off, be(cut_off), "cut off"),
        (decided, super::have(decided), "decided"),
    ];
    let groups = groups.into_iter().filter(|(nodes, ..)| !nodes.is_empty());
    let reasons = joined(groups.map(|(nodes, verb, state)| format!("{} {verb} {state}", names(nodes))));
    // In the synchronous model a round ends by the clock.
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

/// Finds many rounds with split votes. The next round can end this.
pub fn split(world: &World) -> Option<Diagnosis> {
    let running = world.running();
    let round = running.iter().filter_map(|node| world.cluster().summary(node)).map(|view| view.epoch).max()?;
    let decided = |node| world.application(node).position > 0;
    if world.scenario().protocol.values.is_empty() || round < ROUNDS || running.iter().any(decided) {
        return None;
    }
    let holds = |node: NodeId| world.cluster().log_entry(node, 1).map(|row| row.command.value);
    let group = |value| running.iter().filter(|node| holds(*node) == Some(value)).collect::<NodeSet>();
    let why = format!(
        "No node has decided in {} rounds: too few nodes proposed the same value. Now {} 0 and {} 1.",
        round - 1,
        hold(group(Value(0))),
        hold(group(Value(1)))
    );
    Some(Diagnosis::pending(Cause::SplitVotes, why, running))
}

fn hold(nodes: NodeSet) -> String {
    format!("{} {}", names(nodes), if nodes.len() < 2 { "holds" } else { "hold" })
}
