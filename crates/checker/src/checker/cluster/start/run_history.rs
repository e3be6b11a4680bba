//! Reconstructs the *history variables* (the facts about the past that safety properties read) from a simulated run, so
//! that a search can continue the run. Effects that still wait for a disk write count as done.
//!
//! For example, if n0 has already led term 2, the search must know that in order to report a second leader of term 2.
//! The past comes from a snapshot of the run's property monitor, and the waiting effects from each node's `outbox`.

use crate::checker::cluster::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use crate::checker::cluster::history_events::HistoryEvent;
use crate::checker::cluster::history_variables::HistoryVariables;
use crate::checker::cluster::transition_cache::TransitionCache;
use consensus_protocols::protocol::*;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::leader_completeness;
use consensus_simulation::properties::{HistorySnapshot, Name};
use consensus_simulation::simulation::{Delivery, EventKind, World};
use consensus_simulation::sorting::CompactSort;

struct PastEvent {
    /// The index of the simulator's event, by which events are sorted.
    time: u32,
    node: NodeId,
    event: HistoryEvent,
}

/// A node that became the leader of `epoch`, with its log at that moment.
struct Election {
    node: NodeId,
    epoch: u64,
    log: Vec<Entry>,
}

/// Returns the history of `world`. `members` holds each node's current id in `cache`.
pub(super) fn reconstruct(cache: &TransitionCache, world: &World, members: &[u32]) -> HistoryVariables {
    let checked = &cache.checked;
    let snapshot = world.monitor().snapshot();
    let mut history = HistoryVariables::new(checked);
    for PastEvent { node, event, .. } in past_events(checked, world, &snapshot) {
        if cache.records(&event) {
            history.record(checked, node, &event);
        }
    }

    let needs_leader_logs = checked.includes_any(leader_completeness::NAMES);
    let needs_commits =
        needs_leader_logs || checked.includes_any(PRIMARY_ORDER) || checked.includes(Name::PrefixConsistency);
    let mut elections = past_elections(&snapshot);
    elections.extend(pending_elections(cache, world, members));
    for Election { node, epoch, log } in elections {
        let log = if needs_leader_logs { log } else { Vec::new() };
        history.record(checked, node, &HistoryEvent::Leads { epoch, log });
    }

    if needs_commits {
        history.set_committed(checked, snapshot.committed);
        record_current_commits(cache, members, &mut history);
    }
    history.set_primaries(checked, snapshot.primaries);
    history
}

/// Returns the events other than elections and commits, in the order in which to record them.
fn past_events(checked: &CheckedProperties, world: &World, snapshot: &HistorySnapshot) -> Vec<PastEvent> {
    let mut events = Vec::new();
    // Requests are added first, so that the stable sort keeps them before the deliveries of the same event.
    if checked.problem == Problem::Broadcast {
        events.extend(broadcast_requests(checked, world));
    }
    for node in NodeId::all(checked.nodes) {
        for &Delivery { event: time, position, command, .. } in world.application(node).delivered.iter() {
            let event = HistoryEvent::Delivered { position, command, deduplicated: true };
            events.push(PastEvent { time, node, event });
        }
    }
    events.extend(ballot_events(checked, snapshot));
    events.compact_sort_by_key(|event| event.time);

    // Effects that wait for a disk write come last.
    for node in NodeId::all(checked.nodes) {
        for event in world.outbox(node).filter_map(event_for_effect) {
            events.push(PastEvent { time: u32::MAX, node, event });
        }
    }
    events
}

fn broadcast_requests(checked: &CheckedProperties, world: &World) -> Vec<PastEvent> {
    let mut requests = Vec::new();
    let mut unmatched = checked.done.clone();
    for (time, event) in (0..).zip(world.trace().events.iter()) {
        if event.kind != EventKind::Ask {
            continue;
        }
        // A client requests its broadcasts in order, and each only once.
        let client = ClientId(event.data);
        if let Some(index) = unmatched.iter().position(|command| command.client == client) {
            let command = unmatched.remove(index);
            requests.push(PastEvent { time, node: event.node, event: HistoryEvent::Requested { command } });
        }
    }
    requests
}

/// Returns the proposals, acceptances and promises of a run so far. They sort as if they came at its start.
fn ballot_events(checked: &CheckedProperties, snapshot: &HistorySnapshot) -> Vec<PastEvent> {
    let mut events = Vec::new();
    for &(position, ballot, node, command) in &snapshot.proposed {
        events.push(PastEvent { time: 0, node, event: HistoryEvent::Proposes { position, ballot, command } });
    }
    for &(position, ballot, node, command) in &snapshot.accepted {
        events.push(PastEvent { time: 0, node, event: HistoryEvent::Accepts { position, ballot, command } });
    }
    for (node, &ballot) in NodeId::all(checked.nodes).zip(&snapshot.promised) {
        events.push(PastEvent { time: 0, node, event: HistoryEvent::Promises { ballot } });
    }
    events
}

fn event_for_effect(effect: &Effect) -> Option<HistoryEvent> {
    Some(match *effect {
        Effect::Deliver { position, command } => HistoryEvent::Delivered { position, command, deduplicated: true },
        Effect::DeliverUnchecked { position, command } => {
            HistoryEvent::Delivered { position, command, deduplicated: false }
        }
        Effect::InstallSnapshot(snapshot) => HistoryEvent::Installed { position: snapshot.position },
        Effect::Observe(Fact::Proposes { position, ballot, command }) => {
            HistoryEvent::Proposes { position, ballot, command }
        }
        Effect::Observe(Fact::Accepts { position, ballot, command }) => {
            HistoryEvent::Accepts { position, ballot, command }
        }
        Effect::Observe(Fact::Epoch { epoch }) => HistoryEvent::Promises { ballot: epoch },
        _ => return None,
    })
}

fn past_elections(snapshot: &HistorySnapshot) -> Vec<Election> {
    let committed: Vec<Entry> = snapshot.committed.iter().map(|(entry, _)| *entry).collect();
    let mut elections = Vec::new();
    for (epoch, node, log) in &snapshot.leaders {
        // If compaction has left a leader's log unknown, the committed log is used instead.
        let log = log.as_ref().unwrap_or(&committed).clone();
        elections.push(Election { node: *node, epoch: *epoch, log });
    }
    elections
}

/// Returns the elections of honest nodes that still wait for a disk write.
fn pending_elections(cache: &TransitionCache, world: &World, members: &[u32]) -> Vec<Election> {
    let mut elections = Vec::new();
    for node in NodeId::all(members.len()).filter(|node| !cache.handlers.is_byzantine(*node)) {
        for effect in world.outbox(node) {
            let Effect::Observe(Fact::Leads { epoch }) = *effect else { continue };
            let mut log = match cache.member(members[node.index()]).state {
                Some(state) => log_prefix(cache, state, cache.handlers.summary(state).last),
                None => Vec::new(),
            };
            log.retain(|(entry_epoch, _)| *entry_epoch <= epoch);
            elections.push(Election { node, epoch, log });
        }
    }
    elections
}

/// Records the entries that each running node considers committed.
fn record_current_commits(cache: &TransitionCache, members: &[u32], history: &mut HistoryVariables) {
    for &id in members {
        let member = cache.member(id);
        let Some(state) = member.state else { continue };
        let summary = cache.handlers.summary(state);
        let log = log_prefix(cache, state, summary.committed);
        history.record(&cache.checked, member.node, &HistoryEvent::Commits { epoch: summary.epoch, log });
    }
}

/// Returns the log of `state` up to the index `last` or the first missing entry.
fn log_prefix(cache: &TransitionCache, state: u32, last: u64) -> Vec<Entry> {
    let entries = (1..=last).map_while(|index| cache.handlers.log_entry(state, index));
    entries.map(|entry| (entry.epoch, entry.command)).collect()
}
