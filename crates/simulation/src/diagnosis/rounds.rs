//! Diagnoses stalls of round-based consensus protocols: a round that is missing messages, or many rounds without a
//! decision.

use super::{Cause, Diagnosis, has_decided, has_or_have, is_or_are, names, waits};
use crate::scenario::{Count, Pattern, Verb};
use crate::simulation::{InFlight, World};
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet, TimingModel, Value, Wait, joined};

/// Split votes are reported from this round on. A few undecided rounds are normal.
const MIN_REPORTED_ROUND: u64 = 6;

/// Finds a node whose round is missing messages that will not arrive by themselves. Only leaderless protocols are
/// round-based.
pub(crate) fn incomplete(world: &World) -> Option<Diagnosis> {
    if world.scenario().protocol.model().leadership != LeaderModel::None {
        return None;
    }
    waits(world, world.running()).find_map(|(node, wait)| diagnose_wait(world, node, &wait))
}

/// Reports why messages to `node` are missing, if the remaining senders are too few for the quorum that it waits for.
fn diagnose_wait(world: &World, node: NodeId, wait: &Wait) -> Option<Diagnosis> {
    let Wait::Quorum { what, epoch, have, need } = *wait else { return None };
    let node_count = usize::from(world.scenario().nodes);
    let senders = MissingSenders::find(world, node, NodeSet::all(node_count).difference(have));
    let missing = senders.all();
    if node_count - missing.len() >= need {
        return None;
    }

    let reasons = senders.describe();
    let mut change = senders.remedy;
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

/// The nodes whose messages will not reach a waiting node by themselves, grouped by the reason.
#[derive(Default)]
struct MissingSenders {
    /// Their messages wait for the user or an adversary to deliver them.
    held: NodeSet,
    down: NodeSet,
    paused: NodeSet,
    cut_off: NodeSet,
    decided: NodeSet,
    /// The script actions that deliver the held messages and reconnect the nodes that are cut off.
    remedy: Vec<Verb>,
}

impl MissingSenders {
    /// Classifies the `awaited` nodes, from which `receiver` has not heard in its current round.
    fn find(world: &World, receiver: NodeId, awaited: NodeSet) -> Self {
        let mut missing = Self::default();
        for sender in awaited.iter() {
            let is_blocked = world.network().blocked(sender, receiver);
            let will_arrive = !is_blocked && messages_on_link(world, sender, receiver).any(|message| !message.held);
            if will_arrive {
                continue;
            }

            if messages_on_link(world, sender, receiver).any(|message| message.held) {
                let pattern = Pattern { from: Some(sender), to: Some(receiver), ..Pattern::default() };
                missing.remedy.push(Verb::Deliver { pattern, count: Count::All });
                missing.held.insert(sender);
            } else if !world.up().contains(sender) {
                missing.down.insert(sender);
            } else if world.paused(sender) {
                missing.paused.insert(sender);
            } else if is_blocked {
                if !missing.remedy.contains(&Verb::Heal) {
                    missing.remedy.push(Verb::Heal);
                }
                missing.cut_off.insert(sender);
            } else if has_decided(world, sender) {
                missing.decided.insert(sender);
            }
        }
        missing
    }

    fn all(&self) -> NodeSet {
        self.held.union(self.down).union(self.paused).union(self.cut_off).union(self.decided)
    }

    /// Returns a clause such as "n1 is down" for each group that is not empty.
    fn describe(&self) -> String {
        let groups = [
            (self.held, has_or_have(self.held), "a message held"),
            (self.down, is_or_are(self.down), "down"),
            (self.paused, is_or_are(self.paused), "paused"),
            (self.cut_off, is_or_are(self.cut_off), "cut off"),
            (self.decided, has_or_have(self.decided), "decided"),
        ];
        let groups = groups.into_iter().filter(|(nodes, ..)| !nodes.is_empty());
        joined(groups.map(|(nodes, verb, state)| format!("{} {verb} {state}", names(nodes))))
    }
}

/// Returns the messages in flight from `sender` to `receiver`.
fn messages_on_link(world: &World, sender: NodeId, receiver: NodeId) -> impl Iterator<Item = &InFlight> {
    let messages = world.in_flight().map(|(_, message)| message);
    messages.filter(move |message| message.from == sender && message.to == receiver)
}

/// Diagnoses binary consensus whose votes have been split for many rounds. The next round may still decide.
pub(crate) fn split_votes(world: &World) -> Option<Diagnosis> {
    let running = world.running();
    let round = running.iter().filter_map(|node| world.cluster().summary(node)).map(|summary| summary.epoch).max()?;
    let decided = |node| has_decided(world, node);
    // Only binary consensus restricts the values that can be proposed.
    let is_binary = !world.scenario().protocol.values.is_empty();
    if !is_binary || round < MIN_REPORTED_ROUND || running.iter().any(decided) {
        return None;
    }

    // A node exposes its current value as the first entry of its log.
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
