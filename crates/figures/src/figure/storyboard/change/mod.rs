//! What has happened from one snapshot to the next. The comment on each change says exactly when it is true.

mod open;

use super::snapshot::{DECISION, Entry, Snapshot};
use super::turns;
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

/// The most groups of nodes of which one kind of change speaks. With more, it would list what the picture shows better.
const GROUPS: usize = 2;
/// The most values that a clause names.
pub const NAMED: usize = 3;

/// An entry of a log: its position and its name.
pub type Placed = (u64, Rc<str>);

/// A clause of the sentence under a panel.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Change {
    /// These faults or repairs, all of one kind, have happened one after the other.
    Faults(Vec<Event>),
    /// The network was partitioned, and has these sides then. The largest one is the first.
    Partitioned(Vec<NodeSet>),
    /// The nodes have begun to lie.
    Lie(NodeSet),
    /// The node has become the leader of the epoch.
    Leads { node: NodeId, epoch: u64 },
    /// The nodes have led, have had no fault since, and no longer lead.
    StepDown(NodeSet),
    /// Each of these epochs had a candidate when the next one began, and never gets a leader.
    NoWinner(Vec<u64>),
    /// It was the turn of `primary` in this epoch, and that node was down when the next one began.
    Skipped { epoch: u64, primary: NodeId },
    /// The node has just crashed. Messages that it had sent still arrive at the `reached` nodes. For each `missed` node, one is
    /// lost or was never sent.
    LastMessages { node: NodeId, reached: NodeSet, missed: NodeSet },
    /// A person has sent the value to the node.
    Asked { node: NodeId, value: Rc<str> },
    /// At the end, these honest nodes have these commands of one epoch at the position.
    Equivocation { position: u64, versions: Vec<(Rc<str>, NodeSet)> },
    /// The first node has entered this round.
    Round(u64),
    /// Each of the nodes has tossed a coin for its next estimate.
    Toss(NodeSet),
    /// These positions were committed for the first time.
    Committed(RangeInclusive<u64>),
    /// Each of the nodes had each of the entries, and has not now. `was_final`: they were chosen or committed.
    Lose { nodes: NodeSet, entries: Vec<Placed>, was_final: bool },
    /// The nodes have crashed, and had their logs only in memory.
    Forget(NodeSet),
    /// The new leader has proposed these entries in its own epoch. They were chosen before, and not committed.
    ProposesAgain { leader: NodeId, entries: Vec<Placed> },
    /// Each of the nodes lacked several committed entries, and has them now.
    CatchUp(NodeSet),
    /// A proposer has begun the ballot, or has gone on with it. These further acceptors have promised it.
    Promised { proposer: NodeId, ballot: u64, nodes: NodeSet },
    /// The ballot has got its value, in place of the `wanted` one because a promise reported it.
    Adopts { proposer: NodeId, value: Rc<str>, wanted: Rc<str> },
    /// These further acceptors have accepted the value in the ballot. `chosen`: they complete a quorum.
    Accepted { proposer: NodeId, ballot: u64, nodes: NodeSet, value: Rc<str>, chosen: bool },
    /// Each of the nodes has got the values, in this order: as a delivery, in its set, or as its estimate. Without values, the nodes
    /// have got different ones.
    Gain { nodes: NodeSet, values: Vec<Rc<str>> },
    /// Among many others, each of the nodes has delivered these commands of a person, in this order.
    Among { nodes: NodeSet, values: Vec<Rc<str>> },
    /// The nodes have decided the value.
    Decide { nodes: NodeSet, value: Rc<str> },
    /// The property was violated.
    Violated(&'static str),
    /// At the end, exactly these nodes have the entries, which are not committed. `chosen`: they are chosen.
    Open { nodes: NodeSet, entries: Vec<Placed>, chosen: bool },
    /// At the end, each of the nodes has the entries, which conflict with the chosen log.
    Stale { nodes: NodeSet, entries: Vec<Placed> },
    /// At the end, the run is stalled or over, and no node has delivered these commands of waiting clients.
    Undelivered(Vec<Rc<str>>),
    /// At the end, the nodes run and have not delivered these messages, which another node has.
    Lack { nodes: NodeSet, values: Vec<Rc<str>> },
    /// At the end, the node holds messages back. The words say which and why.
    HoldsBack(NodeId, String),
}

/// Returns the changes from the first snapshot to the last one in their order, and then what is open in the last one.
/// `is_end`: no panel follows. `end` is the end of the run.
pub fn along(snapshots: &[Snapshot], is_end: bool, end: &World) -> Vec<Change> {
    // An epoch can still get its leader after another node has begun the next one.
    let is_won = |epoch: &u64| end.leaderships().iter().any(|leadership| leadership.epoch == *epoch);
    let holds = |change: &Change| match change {
        Change::NoWinner(epochs) => !epochs.iter().any(is_won),
        Change::Skipped { epoch, .. } => !is_won(epoch),
        _ => true,
    };
    let mut changes = Vec::new();
    for change in in_order(snapshots).into_iter().filter(holds) {
        // Between two faults or leaders, the order of these changes tells nothing.
        let is_summed = matches!(change, Change::NoWinner(_) | Change::Committed(_) | Change::Lose { .. });
        let is_turn = |own: &Change| {
            matches!(own, Change::Faults(_) | Change::Partitioned(_) | Change::Lie(_) | Change::Leads { .. })
        };
        let reach = if is_summed { changes.iter().rev().take_while(|own| !is_turn(own)).count() } else { 1 };
        if !changes.iter_mut().rev().take(reach).any(|own| absorbs(own, &change)) {
            changes.push(change);
        }
    }
    if let [first, .., last] = snapshots {
        let grown = last.nodes(|node| last.rows[node.id.index()].len() > first.rows[node.id.index()].len());
        let open = open::at_end(first, last, is_end);
        if changes.is_empty() && open.is_empty() && !grown.is_empty() {
            changes.push(Change::Gain { nodes: grown, values: Vec::new() });
        }
        changes.extend(open);
    }
    changes
}

/// Returns the changes between all neighbours. The clause of a violation names the nodes that disagree in the last snapshot, so
/// it waits for their disagreement, which can come after the first violation.
fn in_order(snapshots: &[Snapshot]) -> Vec<Change> {
    let last = snapshots.last().filter(|last| last.picture == Picture::Lists);
    let disagreement = last.and_then(|last| BrokenGuarantee::of(&last.world)).filter(|it| it.disagreement.is_some());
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

/// Makes `change` say what `next` says as well, if one clause can.
fn absorbs(change: &mut Change, next: &Change) -> bool {
    use Change::*;
    match (&mut *change, next) {
        (Faults(own), Faults(more)) if own[0].kind == more[0].kind => own.extend(more),
        (NoWinner(own), NoWinner(more)) => own.extend(more),
        (Lose { nodes, entries, was_final }, Lose { nodes: more, entries: same, was_final: also })
            if entries == same && was_final == also =>
        {
            *nodes = nodes.union(*more);
        }
        (Forget(own), Forget(more)) => *own = own.union(*more),
        (Round(own), Round(later)) => *own = *later,
        (Committed(own), Committed(more)) => *own = *own.start()..=*more.end(),
        (Promised { ballot, nodes, .. }, Promised { ballot: same, nodes: more, .. }) if ballot == same => {
            *nodes = nodes.union(*more)
        }
        (Promised { ballot, .. }, Accepted { ballot: same, .. }) if ballot == same => *change = next.clone(),
        (Accepted { ballot, nodes, chosen, .. }, Accepted { ballot: same, nodes: more, chosen: now, .. })
            if ballot == same =>
        {
            (*nodes, *chosen) = (nodes.union(*more), *chosen || *now);
        }
        (Gain { nodes, values }, Gain { nodes: same, values: more })
            if nodes == same && !values.is_empty() && !more.is_empty() =>
        {
            values.extend(more.iter().cloned());
        }
        (Gain { nodes, values }, Gain { nodes: more, values: others }) if values.is_empty() || others.is_empty() => {
            (*nodes, *values) = (nodes.union(*more), Vec::new());
        }
        (Decide { nodes, value }, Decide { nodes: more, value: same }) if value == same => *nodes = nodes.union(*more),
        (own, next) => return own == next,
    }
    true
}

fn between(before: &Snapshot, after: &Snapshot) -> Vec<Change> {
    let (world, events) = (&after.world, before.world.events()..after.world.events());
    let liars = world.lying().difference(before.world.lying());
    let mut changes = Vec::from_iter((!liars.is_empty()).then_some(Change::Lie(liars)));
    let is_cut = |kind| matches!(kind, EventKind::Partition | EventKind::Heal | EventKind::Cut | EventKind::Join);
    let last_cut = run::faults(world).rfind(|(_, fault)| is_cut(fault.kind)).map(|(event, _)| event);
    let has_leaders = matches!(after.picture, Picture::Lists) && !world.scenario().protocol.is_leaderless_log();
    let newest = before.newest_epoch();
    let was_contested = before.nodes(|node| node.status == Status::Asks && node.epoch == newest);
    let has_led = world.leaderships().iter().any(|leadership| leadership.epoch == newest);
    if has_leaders && after.newest_epoch() > newest && newest > 0 && !was_contested.is_empty() && !has_led {
        let primary = NodeId((newest % u64::from(world.scenario().nodes)) as u8);
        let takes_turns = after.election() == Some(Election::Turns);
        let is_down = takes_turns && !before.world.up().contains(primary) && !world.up().contains(primary);
        changes.push(if is_down { Change::Skipped { epoch: newest, primary } } else { Change::NoWinner(vec![newest]) });
    }
    let (mut struck, mut violations) = (NodeSet::default(), Vec::new());
    // Each of these is a turn, so it comes first.
    let struck_messages = turns::message_faults(world).into_iter().filter(|(event, _)| events.contains(event));
    changes.extend(struck_messages.map(|(_, event)| Change::Faults(vec![event])));
    let mut marks = Vec::from_iter(world.trace().milestones.iter().filter(|mark| events.contains(&mark.event)));
    // The trace marks a restart after what the node does when it starts.
    marks.sort_by_key(|mark| (mark.event, mark.kind != MilestoneKind::Fault));
    for mark in marks {
        let event = world.trace().events[mark.event as usize];
        match mark.kind {
            MilestoneKind::Fault if event.kind == EventKind::Partition && last_cut == Some(mark.event) => {
                changes.push(Change::Partitioned(after.sides()));
            }
            MilestoneKind::Fault if turns::is_shown(&event) => {
                struck.extend(matches!(event.kind, EventKind::Crash | EventKind::Wipe).then_some(event.node));
                changes.push(Change::Faults(vec![event]));
            }
            MilestoneKind::Elected { epoch } if has_leaders => {
                changes.push(Change::Leads { node: mark.node, epoch });
                changes.extend(proposals_again(before, after, mark.node, epoch));
            }
            MilestoneKind::Violated { property } if violations.is_empty() => {
                violations.push(Change::Violated(property))
            }
            _ => {}
        }
    }
    changes.extend(last_messages(before, after));
    // The commit of a command tells its story in a log.
    let requests = requests::sent(world).filter(|(event, _)| events.contains(event) && after.picture != Picture::Lists);
    let asked = |(event, value): (u32, &str)| {
        Some(Change::Asked { node: world.trace().events.get(event as usize)?.node, value: value.into() })
    };
    changes.extend(requests.filter_map(asked));
    let is_deposed = |node: &NodeId| before.world.leadership(*node).is_some() && world.leadership(*node).is_none();
    let deposed = world.up().difference(struck).iter().filter(|node| has_leaders && is_deposed(node));
    changes.extend(Some(deposed.collect::<NodeSet>()).filter(|nodes| !nodes.is_empty()).map(Change::StepDown));
    match (&before.picture, &after.picture) {
        (Picture::Attempts(before), Picture::Attempts(after)) => {
            changes.extend(after.shown().flat_map(|attempt| of_ballot(before, attempt)));
        }
        (_, Picture::Lists) => changes.extend(of_logs(before, after)),
        (_, Picture::Orders(_)) => changes.extend(gains(before, after)),
        _ => {
            changes.extend(tosses(before, after));
            changes.extend((after.newest_epoch() > newest.max(1)).then(|| Change::Round(after.newest_epoch())));
            changes.extend(gains(before, after));
        }
    }
    let decided =
        after.entries().filter(|(node, place, _)| *place == DECISION && before.entry(*node, DECISION).is_none());
    let decided = grouped(decided.map(|(node, _, entry)| (entry.name.clone(), node)));
    for (nodes, values) in decided {
        changes.extend(values.into_iter().map(|value| Change::Decide { nodes, value }));
    }
    changes.extend(violations);
    changes
}

/// Returns the fate of the messages of a node that crashes right after `before`, where no retry makes up for them.
fn last_messages(before: &Snapshot, after: &Snapshot) -> Option<Change> {
    let (world, trace) = (&before.world, after.world.trace());
    let matters = matches!(after.picture, Picture::Orders(_) | Picture::Knowledge(_));
    let node =
        trace.events.get(world.events() as usize).filter(|event| matters && event.kind == EventKind::Crash)?.node;
    let receivers = |status: MessageStatus| {
        let is_so = |id: u32| trace.messages.get(id as usize).is_some_and(|own| own.status == status);
        let own = world.in_flight().filter(|(_, flight)| flight.from == node && is_so(flight.id));
        own.map(|(_, flight)| flight.to).collect::<NodeSet>()
    };
    let unsent = world.outbox(node).filter_map(|effect| match effect {
        Effect::Send { to, .. } => Some(*to),
        _ => None,
    });
    let missed = receivers(MessageStatus::Lost).union(unsent.collect()).intersection(after.world.up());
    let reached = receivers(MessageStatus::Arrived).difference(missed);
    (!missed.union(reached).is_empty()).then_some(Change::LastMessages { node, reached, missed })
}

/// Returns the things that have the same nodes, by those nodes.
fn grouped<T: std::hash::Hash + Eq>(pairs: impl Iterator<Item = (T, NodeId)>) -> IndexMap<NodeSet, Vec<T>> {
    let mut holders: IndexMap<T, NodeSet> = IndexMap::new();
    for (thing, node) in pairs {
        holders.entry(thing).or_default().insert(node);
    }
    let mut groups: IndexMap<NodeSet, Vec<T>> = IndexMap::new();
    for (thing, nodes) in holders {
        groups.entry(nodes).or_default().push(thing);
    }
    groups
}

/// Returns the chosen entries that the new leader of `epoch` has proposed again.
fn proposals_again(before: &Snapshot, after: &Snapshot, leader: NodeId, epoch: u64) -> Option<Change> {
    let chosen = before.entries().filter(|(.., entry)| entry.status == EntryStatus::Chosen && entry.epoch < epoch);
    let is_proposed = |(_, place, entry): &(NodeId, u64, &Entry)| {
        after.has(leader, *place, entry) && after.entry(leader, *place).is_some_and(|own| own.epoch == epoch)
    };
    let entries: BTreeSet<Placed> =
        chosen.filter(is_proposed).map(|(_, place, entry)| (place, entry.name.clone())).collect();
    (!entries.is_empty()).then(|| Change::ProposesAgain { leader, entries: Vec::from_iter(entries) })
}

fn of_logs(before: &Snapshot, after: &Snapshot) -> Vec<Change> {
    // What a liar holds means nothing.
    let is_honest = |node: NodeId| !after.world.lying().contains(node);
    let gone = || before.entries().filter(|(node, place, entry)| is_honest(*node) && !after.has(*node, *place, entry));
    let is_in_memory = after.world.scenario().protocol.liveness_condition == LivenessCondition::RecoveredMajority;
    let forgetful: NodeSet =
        gone().map(|(node, ..)| node).filter(|node| is_in_memory && !after.world.up().contains(*node)).collect();
    let mut changes = Vec::from_iter((!forgetful.is_empty()).then_some(Change::Forget(forgetful)));
    for was_final in [true, false] {
        let lost = gone().filter(|(node, _, entry)| {
            !forgetful.contains(*node) && (entry.status >= EntryStatus::Chosen) == was_final
        });
        let groups = grouped(lost.map(|(node, place, entry)| ((place, entry.name.clone()), node)));
        changes.extend(groups.into_iter().map(|(nodes, entries)| Change::Lose { nodes, entries, was_final }));
    }
    let (old, new) = (before.committed(), after.committed());
    let lacking = |snapshot: &Snapshot, node| {
        (1..=old).filter(|place| snapshot.entry(node, *place).is_none_or(|entry| !entry.is_committed())).count()
    };
    let caught_up = after.nodes(|node| lacking(before, node.id) > 1 && lacking(after, node.id) == 0);
    changes.extend((!caught_up.is_empty()).then_some(Change::CatchUp(caught_up)));
    changes.extend((new > old).then(|| Change::Committed(old + 1..=new)));
    changes
}

fn of_ballot(before: &Attempts, attempt: &Attempt) -> Vec<Change> {
    let Attempt { proposer, ballot, chosen, .. } = *attempt;
    let earlier = before.shown().find(|earlier| earlier.ballot == ballot);
    // Returns the acceptors that have promised, and those that have accepted.
    let answers = |attempt: &Attempt| {
        let acceptors = || NodeId::all(attempt.acceptors.len()).zip(&attempt.acceptors);
        let promised: NodeSet = acceptors().filter(|(_, own)| own.promised).map(|(node, _)| node).collect();
        (promised, acceptors().filter(|(_, own)| own.accepted.is_some()).map(|(node, _)| node).collect::<NodeSet>())
    };
    let (now, was) = (answers(attempt), earlier.map(answers).unwrap_or_default());
    let (promised, accepted) = (now.0.difference(was.0), now.1.difference(was.1));
    let mut changes = Vec::new();
    // A promise that comes after the proposal changes nothing, and a proposer's own one is part of its beginning.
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
        let mut own = votes.rounds.iter().zip(&votes.votes[node.index()]);
        own.rfind(|(_, vote)| vote.as_ref().is_some_and(|vote| vote.next == Some(Reason::Coin)))
            .map(|(round, _)| round.0)
    };
    let nodes = after.nodes(|node| last_toss(after, node.id) > last_toss(before, node.id));
    (!nodes.is_empty()).then_some(Change::Toss(nodes))
}

fn gains(before: &Snapshot, after: &Snapshot) -> Vec<Change> {
    let all = gained(before, after, &|_| true);
    if all.len() <= GROUPS + 1 && all.keys().all(|values| values.len() <= NAMED) {
        return all.into_iter().map(|(values, nodes)| Change::Gain { nodes, values }).collect();
    }
    let own = after.own_commands();
    let own = Some(gained(before, after, &|name| own.contains(name))).filter(|groups| groups.len() <= GROUPS);
    let many = Change::Gain { nodes: all.values().flat_map(|nodes| nodes.iter()).collect(), values: Vec::new() };
    [many].into_iter().chain(own.into_iter().flatten().map(|(values, nodes)| Change::Among { nodes, values })).collect()
}

/// Returns the nodes by the `wanted` values that they have got. Those of one group have got them in the same order.
fn gained(before: &Snapshot, after: &Snapshot, wanted: &dyn Fn(&Rc<str>) -> bool) -> IndexMap<Vec<Rc<str>>, NodeSet> {
    let mut groups: IndexMap<Vec<Rc<str>>, NodeSet> = IndexMap::new();
    for node in run::nodes(&after.world) {
        let had = values(before, node);
        let own = after.rows[node.index()].range(..DECISION).map(|(_, entry)| entry.name.clone());
        groups.entry(own.filter(|name| !had.contains(name) && wanted(name)).collect()).or_default().insert(node);
    }
    groups.retain(|values, _| !values.is_empty());
    groups
}
