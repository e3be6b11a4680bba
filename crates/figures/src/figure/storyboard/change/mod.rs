//! Compares snapshots of a run and lists what changed, for the captions of a storyboard (a series of panels that show
//! the nodes' state at turning points).
//!
//! The comment on each [`Change`] states exactly when it holds. *Epoch* is the general name for a term, ballot or view.
//! An entry is *chosen* once it meets the protocol's commit condition, and *committed* once some node knows that.

mod diff;
mod pending;

use super::snapshot::{DECISION, Snapshot};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::account::Account;
use consensus_simulation::simulation::{Event, World};
use consensus_views::protocols::picture::Picture;
use consensus_views::state::violation::BrokenGuarantee;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The maximum number of node groups that are reported for one kind of change. The picture shows more groups better
/// than text can.
const MAX_GROUPS: usize = 2;
/// The maximum number of values that a clause lists by name.
pub(crate) const MAX_NAMED_VALUES: usize = 3;

/// The index and the name of a log entry.
pub(super) type IndexedEntry = (u64, Rc<str>);

/// A clause of the sentence under a panel.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// These faults or repairs, all of one kind, have happened one after the other.
    Faults(Vec<Event>),
    /// The network was partitioned into these sides, the largest first.
    Partitioned(Vec<NodeSet>),
    /// The nodes have become Byzantine.
    Equivocate(NodeSet),
    /// The node has become the leader of the epoch.
    Leads { node: NodeId, epoch: u64 },
    /// The nodes have led, have had no fault since, and no longer lead.
    StepDown(NodeSet),
    /// Each of these epochs has been superseded, and never gets a leader.
    NoWinner(Vec<u64>),
    /// It was the turn of `primary` in this epoch, and that node is down.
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
pub(crate) fn along(snapshots: &[Snapshot], is_last_panel: bool, end: &World) -> Vec<Change> {
    let mut changes = Vec::new();
    for change in in_order(snapshots, end.account()) {
        push_or_merge(&mut changes, change);
    }
    if let [first, .., last] = snapshots {
        let grown = last.nodes(|node| last.rows[node.id.index()].len() > first.rows[node.id.index()].len());
        let still_pending = pending::at_end(first, last, is_last_panel);
        // Mention routine growth only if the caption would otherwise be empty.
        if changes.is_empty() && still_pending.is_empty() && !grown.is_empty() {
            changes.push(Change::Gain { nodes: grown, values: Vec::new() });
        }
        changes.extend(still_pending);
    }
    changes
}

/// Merges `change` into a recent one if possible, and appends it otherwise.
fn push_or_merge(changes: &mut Vec<Change>, change: Change) {
    // The order of these changes does not matter, so they can merge with any change since the last fault or new
    // leader.
    let is_unordered = matches!(change, Change::NoWinner(_) | Change::Committed(_) | Change::Lose { .. });
    let is_turning_point = |earlier: &Change| {
        matches!(earlier, Change::Faults(_) | Change::Partitioned(_) | Change::Equivocate(_) | Change::Leads { .. })
    };
    let merge_window =
        if is_unordered { changes.iter().rev().take_while(|earlier| !is_turning_point(earlier)).count() } else { 1 };
    for earlier in changes.iter_mut().rev().take(merge_window) {
        if try_merge(earlier, &change) {
            return;
        }
    }
    changes.push(change);
}

/// Returns the changes between each pair of consecutive snapshots.
///
/// The text for a violation names the nodes that disagree in the last snapshot. A violation is therefore deferred until
/// that disagreement arises, which can be after the first violation.
fn in_order(snapshots: &[Snapshot], account: &Account) -> Vec<Change> {
    let last = snapshots.last().filter(|last| last.picture == Picture::Lists);
    let disagreement =
        last.and_then(|last| BrokenGuarantee::of(&last.world)).filter(|broken| broken.disagreement.is_some());
    let (mut changes, mut violations) = (Vec::new(), Vec::new());
    for pair in snapshots.windows(2) {
        for change in diff::between(&pair[0], &pair[1], account) {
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
///
/// For example, "n0 crashes" and "n1 crashes" become "n0 and n1 crash". Acceptances replace the promises of their
/// ballot, and an exact repetition is dropped.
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

/// Returns the names of what a node has delivered, or has in its set, or estimates.
fn values(snapshot: &Snapshot, node: NodeId) -> BTreeSet<&Rc<str>> {
    snapshot.rows[node.index()].range(..DECISION).map(|(_, entry)| &entry.name).collect()
}
