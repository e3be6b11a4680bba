//! Compares snapshots of a run and lists what changed, for the captions of a storyboard (a series of panels that show
//! the nodes' state at turning points).
//!
//! The comment on each [`Change`] states exactly when it holds. *Epoch* is the general name for a term, ballot or view.
//! An entry is *chosen* once it meets the protocol's commit condition, and *committed* once some node knows that.

mod pending;

use super::snapshot::{DECISION, Entry, Snapshot};
use super::turning_points;
use consensus_engine::protocol::{Effect, LivenessCondition, NodeId, NodeSet};
use consensus_engine::simulation::{Event, EventKind, MessageStatus, MilestoneKind, World};
use consensus_stage::claims::log::Election;
use consensus_stage::protocols::ben_or::votes::Reason;
use consensus_stage::protocols::paxos::attempts::{Attempt, Attempts};
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::cluster::Status;
use consensus_stage::state::entry_status::EntryStatus;
use consensus_stage::state::violation::BrokenGuarantee;
use consensus_stage::state::{requests, run};
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The maximum number of node groups that are reported for one kind of change. The picture shows more groups better
/// than text can.
const MAX_GROUPS: usize = 2;
/// The maximum number of values that a clause lists by name.
pub const MAX_NAMED_VALUES: usize = 3;

/// The index and the name of a log entry.
pub type IndexedEntry = (u64, Rc<str>);

/// A clause of the sentence under a panel.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Change {
    /// These faults or repairs, all of one kind, have happened one after the other.
    Faults(Vec<Event>),
    /// The network was partitioned into these sides, the largest first.
    Partitioned(Vec<NodeSet>),
    /// The nodes have become Byzantine.
    Lie(NodeSet),
    /// The node has become the leader of the epoch.
    Leads { node: NodeId, epoch: u64 },
    /// The nodes have led, have had no fault since, and no longer lead.
    StepDown(NodeSet),
    /// Each of these epochs had a candidate when the next one began, and never gets a leader.
    NoWinner(Vec<u64>),
    /// It was the turn of `primary` in this epoch, and that node was down when the next one began.
    Skipped { epoch: u64, primary: NodeId },
    /// The node has just crashed. Messages that it had sent still arrive at the `reached` nodes. For each `missed`
    /// node, one is lost or was never sent.
    LastMessages { node: NodeId, reached: NodeSet, missed: NodeSet },
    /// A user has sent the value to the node.
    Asked { node: NodeId, value: Rc<str> },
    /// At the end, these honest nodes have these commands of one epoch at the position.
    Equivocation { position: u64, versions: Vec<(Rc<str>, NodeSet)> },
    /// The first node has entered this round.
    Round(u64),
    /// Each of the nodes has tossed a coin for its next estimate.
    Toss(NodeSet),
    /// These log indices were committed for the first time.
    Committed(RangeInclusive<u64>),
    /// Each of the nodes has lost each of the entries. `was_final` says whether they were chosen or committed.
    Lose { nodes: NodeSet, entries: Vec<IndexedEntry>, was_final: bool },
    /// The nodes have crashed, and had their logs only in memory.
    Forget(NodeSet),
    /// The new leader has proposed these entries in its own epoch. They were chosen before, and not committed.
    ProposesAgain { leader: NodeId, entries: Vec<IndexedEntry> },
    /// Each of the nodes lacked several committed entries, and has them now.
    CatchUp(NodeSet),
    /// A proposer has begun the ballot, or has gone on with it. These additional acceptors have promised it.
    Promised { proposer: NodeId, ballot: u64, nodes: NodeSet },
    /// The proposer proposes `value` instead of the one that it `wanted`, because a promise reported it.
    Adopts { proposer: NodeId, value: Rc<str>, wanted: Rc<str> },
    /// These additional acceptors have accepted the value in the ballot. `chosen`: they complete a quorum.
    Accepted { proposer: NodeId, ballot: u64, nodes: NodeSet, value: Rc<str>, chosen: bool },
    /// Each of the nodes has gained the values in this order: as deliveries, in its set, or as its estimate. If
    /// `values` is empty, the nodes have gained different ones.
    Gain { nodes: NodeSet, values: Vec<Rc<str>> },
    /// Among many others, each of the nodes has delivered these commands of a user, in this order.
    Among { nodes: NodeSet, values: Vec<Rc<str>> },
    /// The nodes have decided the value.
    Decide { nodes: NodeSet, value: Rc<str> },
    /// The property was violated.
    Violated(&'static str),
    /// At the end, exactly these nodes have the entries, which are not committed. `chosen`: they are chosen.
    Open { nodes: NodeSet, entries: Vec<IndexedEntry>, chosen: bool },
    /// At the end, each of the nodes has the entries, which conflict with the chosen log.
    Stale { nodes: NodeSet, entries: Vec<IndexedEntry> },
    /// At the end, the run is stalled or over, and no node has delivered these commands of waiting clients.
    Undelivered(Vec<Rc<str>>),
    /// At the end, the nodes run and have not delivered these messages, which another node has.
    Lack { nodes: NodeSet, values: Vec<Rc<str>> },
    /// At the end, the node holds messages back. The text says which and why.
    HoldsBack(NodeId, String),
}

/// Returns the changes from the first snapshot to the last in order, followed by what is still pending. `is_last_panel`
/// says that no panel follows, and `end` is the final state of the run.
pub fn along(snapshots: &[Snapshot], is_last_panel: bool, end: &World) -> Vec<Change> {
    // An epoch can still get its leader after another node has begun the next one.
    let is_won = |epoch: &u64| end.leaderships().iter().any(|leadership| leadership.epoch == *epoch);
    let is_still_true = |change: &Change| match change {
        Change::NoWinner(epochs) => !epochs.iter().any(is_won),
        Change::Skipped { epoch, .. } => !is_won(epoch),
        _ => true,
    };
    let mut changes = Vec::new();
    for change in in_order(snapshots).into_iter().filter(is_still_true) {
        // The order of these changes does not matter, so they can merge with any change since the last fault or new
        // leader.
        let is_unordered = matches!(change, Change::NoWinner(_) | Change::Committed(_) | Change::Lose { .. });
        let is_turning_point = |earlier: &Change| {
            matches!(earlier, Change::Faults(_) | Change::Partitioned(_) | Change::Lie(_) | Change::Leads { .. })
        };
        let merge_window = if is_unordered {
            changes.iter().rev().take_while(|earlier| !is_turning_point(earlier)).count()
        } else {
            1
        };
        if !changes.iter_mut().rev().take(merge_window).any(|earlier| try_merge(earlier, &change)) {
            changes.push(change);
        }
    }
    if let [first, .., last] = snapshots {
        let grown = last.nodes(|node| last.rows[node.id.index()].len() > first.rows[node.id.index()].len());
        let open = pending::at_end(first, last, is_last_panel);
        if changes.is_empty() && open.is_empty() && !grown.is_empty() {
            changes.push(Change::Gain { nodes: grown, values: Vec::new() });
        }
        changes.extend(open);
    }
    changes
}

/// Returns the changes between each pair of consecutive snapshots.
///
/// The text for a violation names the nodes that disagree in the last snapshot. A violation is therefore deferred until
/// that disagreement arises, which can be after the first violation.
fn in_order(snapshots: &[Snapshot]) -> Vec<Change> {
    let last = snapshots.last().filter(|last| last.picture == Picture::Lists);
    let disagreement =
        last.and_then(|last| BrokenGuarantee::of(&last.world)).filter(|broken| broken.disagreement.is_some());
    let (mut changes, mut violations) = (Vec::new(), Vec::new());
    for pair in snapshots.windows(2) {
        for change in between(&pair[0], &pair[1]) {
            let list = if matches!(change, Change::Violated(_)) { &mut violations } else { &mut changes };
            list.push(change);
        }
        if disagreement.as_ref().is_none_or(|broken| broken.event < pair[1].world.events()) {
            changes.append(&mut violations);
        }
    }
    changes
}

/// Merges `next` into `change` if one clause can express both. Returns whether it did.
fn try_merge(change: &mut Change, next: &Change) -> bool {
    use Change::*;
    match (&mut *change, next) {
        (Faults(events), Faults(more)) if events[0].kind == more[0].kind => events.extend(more),
        (NoWinner(epochs), NoWinner(more)) => epochs.extend(more),
        (Lose { nodes, entries, was_final }, Lose { nodes: more, entries: next_entries, was_final: next_final })
            if entries == next_entries && was_final == next_final =>
        {
            *nodes = nodes.union(*more);
        }
        (Forget(nodes), Forget(more)) => *nodes = nodes.union(*more),
        (Round(round), Round(later)) => *round = *later,
        (Committed(range), Committed(more)) => *range = *range.start()..=*more.end(),
        (Promised { ballot, nodes, .. }, Promised { ballot: next_ballot, nodes: more, .. })
            if ballot == next_ballot =>
        {
            *nodes = nodes.union(*more)
        }
        (Promised { ballot, .. }, Accepted { ballot: next_ballot, .. }) if ballot == next_ballot => {
            *change = next.clone()
        }
        (
            Accepted { ballot, nodes, chosen, .. },
            Accepted { ballot: next_ballot, nodes: more, chosen: next_chosen, .. },
        ) if ballot == next_ballot => {
            *nodes = nodes.union(*more);
            *chosen |= *next_chosen;
        }
        (Gain { nodes, values }, Gain { nodes: next_nodes, values: more })
            if nodes == next_nodes && !values.is_empty() && !more.is_empty() =>
        {
            values.extend(more.iter().cloned());
        }
        (Gain { nodes, values }, Gain { nodes: more, values: others }) if values.is_empty() || others.is_empty() => {
            *nodes = nodes.union(*more);
            values.clear();
        }
        (Decide { nodes, value }, Decide { nodes: more, value: next_value }) if value == next_value => {
            *nodes = nodes.union(*more)
        }
        (previous, next) => return previous == next,
    }
    true
}

/// Returns a change if the newest epoch of `previous_snapshot` had a candidate, but a later epoch began before it had a
/// leader.
fn failed_election(before: &Snapshot, after: &Snapshot) -> Option<Change> {
    let world = &after.world;
    let epoch = before.newest_epoch();
    let candidates = before.nodes(|node| node.status == Status::Asks && node.epoch == epoch);
    let had_leader = world.leaderships().iter().any(|leadership| leadership.epoch == epoch);
    if after.newest_epoch() <= epoch || epoch == 0 || candidates.is_empty() || had_leader {
        return None;
    }
    let primary = NodeId((epoch % u64::from(world.scenario().nodes)) as u8);
    let is_round_robin = after.election() == Some(Election::Turns);
    let is_skipped = is_round_robin && !before.world.up().contains(primary) && !world.up().contains(primary);
    Some(if is_skipped { Change::Skipped { epoch, primary } } else { Change::NoWinner(vec![epoch]) })
}

/// Returns the changes between two consecutive snapshots.
fn between(before: &Snapshot, after: &Snapshot) -> Vec<Change> {
    let world = &after.world;
    let events = before.world.events()..world.events();
    let mut changes = Vec::new();
    let newly_byzantine = world.lying().difference(before.world.lying());
    if !newly_byzantine.is_empty() {
        changes.push(Change::Lie(newly_byzantine));
    }
    let changes_links =
        |kind| matches!(kind, EventKind::Partition | EventKind::Heal | EventKind::Cut | EventKind::Join);
    let last_link_change = run::faults(world).rfind(|(_, fault)| changes_links(fault.kind)).map(|(event, _)| event);
    let has_leaders = matches!(after.picture, Picture::Lists) && !world.scenario().protocol.is_leaderless_log();
    if has_leaders {
        changes.extend(failed_election(before, after));
    }

    let mut crashed = NodeSet::default();
    let mut violations = Vec::new();
    // A snapshot is taken just before a message fault, so these faults come first.
    let message_faults = turning_points::message_faults(world).into_iter().filter(|(event, _)| events.contains(event));
    changes.extend(message_faults.map(|(_, event)| Change::Faults(vec![event])));
    let mut milestones =
        Vec::from_iter(world.trace().milestones.iter().filter(|milestone| events.contains(&milestone.event)));
    // The trace records a restart after the actions of the restarted node, so sort faults first within an event.
    milestones.sort_by_key(|milestone| (milestone.event, milestone.kind != MilestoneKind::Fault));
    for milestone in milestones {
        let event = world.trace().events[milestone.event as usize];
        match milestone.kind {
            MilestoneKind::Fault if event.kind == EventKind::Partition && last_link_change == Some(milestone.event) => {
                changes.push(Change::Partitioned(after.sides()));
            }
            MilestoneKind::Fault if turning_points::is_shown(&event) => {
                if matches!(event.kind, EventKind::Crash | EventKind::Wipe) {
                    crashed.insert(event.node);
                }
                changes.push(Change::Faults(vec![event]));
            }
            MilestoneKind::Elected { epoch } if has_leaders => {
                changes.push(Change::Leads { node: milestone.node, epoch });
                changes.extend(reproposals(before, after, milestone.node, epoch));
            }
            MilestoneKind::Violated { property } if violations.is_empty() => {
                violations.push(Change::Violated(property))
            }
            _ => {}
        }
    }
    changes.extend(last_messages(before, after));

    // For a log, requests are not reported, because their commits are.
    if after.picture != Picture::Lists {
        let requests = requests::sent(world).filter(|(event, _)| events.contains(event));
        let asked = |(event, value): (u32, &str)| {
            Some(Change::Asked { node: world.trace().events.get(event as usize)?.node, value: value.into() })
        };
        changes.extend(requests.filter_map(asked));
    }
    if has_leaders {
        let is_deposed = |node: &NodeId| before.world.leadership(*node).is_some() && world.leadership(*node).is_none();
        let deposed: NodeSet = world.up().difference(crashed).iter().filter(is_deposed).collect();
        if !deposed.is_empty() {
            changes.push(Change::StepDown(deposed));
        }
    }

    match (&before.picture, &after.picture) {
        (Picture::Attempts(before), Picture::Attempts(after)) => {
            changes.extend(after.shown().flat_map(|attempt| ballot_changes(before, attempt)));
        }
        (_, Picture::Lists) => changes.extend(log_changes(before, after)),
        (_, Picture::Orders(_)) => changes.extend(gains(before, after)),
        _ => {
            changes.extend(tosses(before, after));
            if after.newest_epoch() > before.newest_epoch().max(1) {
                changes.push(Change::Round(after.newest_epoch()));
            }
            changes.extend(gains(before, after));
        }
    }
    let decided =
        after.entries().filter(|(node, index, _)| *index == DECISION && before.entry(*node, DECISION).is_none());
    let decided = group_by_holders(decided.map(|(node, _, entry)| (entry.name.clone(), node)));
    for (nodes, values) in decided {
        changes.extend(values.into_iter().map(|value| Change::Decide { nodes, value }));
    }
    changes.extend(violations);
    changes
}

/// Reports which nodes the last messages of a node reach, if it crashes right after `previous_snapshot`. Applies only
/// to broadcasts and FloodSet, where no retry replaces a lost message.
fn last_messages(before: &Snapshot, after: &Snapshot) -> Option<Change> {
    if !matches!(after.picture, Picture::Orders(_) | Picture::Knowledge(_)) {
        return None;
    }
    let world = &before.world;
    let trace = after.world.trace();
    let node = trace.events.get(world.events() as usize).filter(|event| event.kind == EventKind::Crash)?.node;
    let receivers = |status: MessageStatus| {
        let has_status = |id: u32| trace.messages.get(id as usize).is_some_and(|record| record.status == status);
        let sent = world.in_flight().filter(|(_, flight)| flight.from == node && has_status(flight.id));
        sent.map(|(_, flight)| flight.to).collect::<NodeSet>()
    };
    let unsent = world.outbox(node).filter_map(|effect| match effect {
        Effect::Send { to, .. } => Some(*to),
        _ => None,
    });
    let missed = receivers(MessageStatus::Lost).union(unsent.collect()).intersection(after.world.up());
    let reached = receivers(MessageStatus::Arrived).difference(missed);
    (!missed.union(reached).is_empty()).then_some(Change::LastMessages { node, reached, missed })
}

/// Groups the items by the set of nodes that hold them.
fn group_by_holders<T: std::hash::Hash + Eq>(pairs: impl Iterator<Item = (T, NodeId)>) -> IndexMap<NodeSet, Vec<T>> {
    let mut holders: IndexMap<T, NodeSet> = IndexMap::new();
    for (item, node) in pairs {
        holders.entry(item).or_default().insert(node);
    }
    let mut groups: IndexMap<NodeSet, Vec<T>> = IndexMap::new();
    for (item, nodes) in holders {
        groups.entry(nodes).or_default().push(item);
    }
    groups
}

/// Returns the chosen entries that the new leader of `epoch` has proposed again.
fn reproposals(before: &Snapshot, after: &Snapshot, leader: NodeId, epoch: u64) -> Option<Change> {
    let chosen = before.entries().filter(|(.., entry)| entry.status == EntryStatus::Chosen && entry.epoch < epoch);
    let is_proposed = |(_, index, entry): &(NodeId, u64, &Entry)| {
        after.has_entry(leader, *index, entry)
            && after.entry(leader, *index).is_some_and(|current| current.epoch == epoch)
    };
    let entries: BTreeSet<IndexedEntry> =
        chosen.filter(is_proposed).map(|(_, index, entry)| (index, entry.name.clone())).collect();
    (!entries.is_empty()).then(|| Change::ProposesAgain { leader, entries: Vec::from_iter(entries) })
}

fn log_changes(before: &Snapshot, after: &Snapshot) -> Vec<Change> {
    // The log of a Byzantine node is meaningless.
    let is_honest = |node: NodeId| !after.world.lying().contains(node);
    let gone =
        || before.entries().filter(|(node, index, entry)| is_honest(*node) && !after.has_entry(*node, *index, entry));
    let is_in_memory = after.world.scenario().protocol.liveness_condition == LivenessCondition::RecoveredMajority;
    let lost_memory: NodeSet =
        gone().map(|(node, ..)| node).filter(|node| is_in_memory && !after.world.up().contains(*node)).collect();
    let mut changes = Vec::new();
    if !lost_memory.is_empty() {
        changes.push(Change::Forget(lost_memory));
    }
    for was_final in [true, false] {
        let lost = gone().filter(|(node, _, entry)| {
            !lost_memory.contains(*node) && (entry.status >= EntryStatus::Chosen) == was_final
        });
        let groups = group_by_holders(lost.map(|(node, index, entry)| ((index, entry.name.clone()), node)));
        changes.extend(groups.into_iter().map(|(nodes, entries)| Change::Lose { nodes, entries, was_final }));
    }
    let (old_commit, new_commit) = (before.committed(), after.committed());
    let count_missing = |snapshot: &Snapshot, node| {
        (1..=old_commit).filter(|index| snapshot.entry(node, *index).is_none_or(|entry| !entry.is_committed())).count()
    };
    let caught_up = after.nodes(|node| count_missing(before, node.id) > 1 && count_missing(after, node.id) == 0);
    if !caught_up.is_empty() {
        changes.push(Change::CatchUp(caught_up));
    }
    if new_commit > old_commit {
        changes.push(Change::Committed(old_commit + 1..=new_commit));
    }
    changes
}

/// Returns the progress of one Paxos ballot since `previous_snapshot`.
fn ballot_changes(before: &Attempts, attempt: &Attempt) -> Vec<Change> {
    let Attempt { proposer, ballot, chosen, .. } = *attempt;
    let earlier = before.shown().find(|earlier| earlier.ballot == ballot);
    // Returns the acceptors that have promised, and those that have accepted.
    let answers = |attempt: &Attempt| {
        let acceptors = || NodeId::all(attempt.acceptors.len()).zip(&attempt.acceptors);
        let promised: NodeSet = acceptors().filter(|(_, acceptor)| acceptor.promised).map(|(node, _)| node).collect();
        let accepted: NodeSet =
            acceptors().filter(|(_, acceptor)| acceptor.accepted.is_some()).map(|(node, _)| node).collect();
        (promised, accepted)
    };
    let (promised_now, accepted_now) = answers(attempt);
    let (promised_before, accepted_before) = earlier.map(answers).unwrap_or_default();
    let promised = promised_now.difference(promised_before);
    let accepted = accepted_now.difference(accepted_before);
    let mut changes = Vec::new();
    // A promise after the proposal changes nothing, and the proposer's own promise is part of starting the ballot.
    if earlier.is_none_or(|earlier| earlier.proposes.is_none() && promised.iter().any(|node| node != proposer)) {
        changes.push(Change::Promised { proposer, ballot, nodes: promised });
    }
    let Some(value) = attempt.proposes.as_ref().map(|label| label.text.clone()) else { return changes };
    if attempt.gave_up() && earlier.is_none_or(|earlier| earlier.proposes.is_none()) {
        let adopts = |wanted: Rc<str>| Change::Adopts { proposer, value: value.clone(), wanted };
        changes.extend(attempt.wanted.as_ref().map(|wanted| adopts(wanted.text.clone())));
    }
    if !accepted.is_empty() {
        let chosen = chosen && earlier.is_none_or(|earlier| !earlier.chosen);
        changes.push(Change::Accepted { proposer, ballot, nodes: accepted, value, chosen });
    }
    changes
}

/// Returns the names of what a node has delivered, or has in its set, or estimates.
fn values(snapshot: &Snapshot, node: NodeId) -> BTreeSet<&Rc<str>> {
    snapshot.rows[node.index()].range(..DECISION).map(|(_, entry)| &entry.name).collect()
}

fn tosses(before: &Snapshot, after: &Snapshot) -> Option<Change> {
    // Returns the last round at whose end a node has tossed a coin.
    let last_toss = |snapshot: &Snapshot, node: NodeId| {
        let Picture::Votes(votes) = &snapshot.picture else { return None };
        let mut rounds = votes.rounds.iter().zip(&votes.votes[node.index()]);
        rounds
            .rfind(|(_, vote)| vote.as_ref().is_some_and(|vote| vote.next == Some(Reason::Coin)))
            .map(|(round, _)| round.0)
    };
    let nodes = after.nodes(|node| last_toss(after, node.id) > last_toss(before, node.id));
    (!nodes.is_empty()).then_some(Change::Toss(nodes))
}

/// Returns the values that the nodes have gained. If there are too many to list, names only the user's commands.
fn gains(before: &Snapshot, after: &Snapshot) -> Vec<Change> {
    let all = group_by_new_values(before, after, &|_| true);
    if all.len() <= MAX_GROUPS + 1 && all.keys().all(|values| values.len() <= MAX_NAMED_VALUES) {
        return all.into_iter().map(|(values, nodes)| Change::Gain { nodes, values }).collect();
    }
    let nodes = all.values().flat_map(|nodes| nodes.iter()).collect();
    let mut changes = vec![Change::Gain { nodes, values: Vec::new() }];
    let user_commands = after.user_commands();
    let groups = group_by_new_values(before, after, &|name| user_commands.contains(name));
    if groups.len() <= MAX_GROUPS {
        changes.extend(groups.into_iter().map(|(values, nodes)| Change::Among { nodes, values }));
    }
    changes
}

/// Groups the nodes by the sequence of `wanted` values that they have gained.
fn group_by_new_values(
    before: &Snapshot,
    after: &Snapshot,
    wanted: &dyn Fn(&Rc<str>) -> bool,
) -> IndexMap<Vec<Rc<str>>, NodeSet> {
    let mut groups: IndexMap<Vec<Rc<str>>, NodeSet> = IndexMap::new();
    for node in run::nodes(&after.world) {
        let previous = values(before, node);
        let current = after.rows[node.index()].range(..DECISION).map(|(_, entry)| entry.name.clone());
        groups
            .entry(current.filter(|name| !previous.contains(name) && wanted(name)).collect())
            .or_default()
            .insert(node);
    }
    groups.retain(|values, _| !values.is_empty());
    groups
}
