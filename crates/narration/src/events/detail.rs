//! Describes the event that the user has selected: the size of its causal past and future, the pseudocode line that it
//! ran, and the quorum behind it if it commits an entry.

use crate::algorithm;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::{EventKind, MilestoneKind};
use consensus_views::protocols;
use consensus_views::state::node_log::NodeLog;

/// How far back from a commit to search for the messages of its quorum.
const MAX_SEARCHED_EVENTS: u32 = 4000;

/// The details of one event.
#[derive(Clone, Debug, PartialEq)]
pub struct EventDetail {
    pub number: u32,
    pub text: String,
    /// The number of events in its causal past, and in its causal future so far.
    pub cone: (usize, usize),
    /// The line of pseudocode at which the handler ended.
    pub rule: Option<&'static str>,
    /// For a commit: the committing node and the peers that had the entry when they sent it their latest message, along
    /// with the events in which those messages arrived.
    pub quorum: Option<(NodeSet, Vec<u32>)>,
}

impl EventDetail {
    /// Returns the details of an event; `None` if there is no such event.
    pub fn of(session: &Session, number: u32) -> Option<EventDetail> {
        let cone = session.cone(number)?;
        let event_count = session.head().events();
        let past = (0..event_count).filter(|event| cone.past(*event)).count();
        let future = (0..event_count).filter(|event| cone.future(*event)).count();
        Some(EventDetail {
            number,
            text: session.line(number)?,
            // The causal past includes the event itself, which is not counted.
            cone: (past - 1, future),
            rule: algorithm::last_line(&session.at(number)),
            quorum: quorum(session, number),
        })
    }
}

/// Computes [`EventDetail::quorum`] for event `number`. Returns `None` if the event commits nothing, or if the protocol
/// uses no majorities or is written in JavaScript.
///
/// The quorum is reconstructed from the trace. If n0 commits entry 5, then n1 belongs to it if n1's log held that entry
/// when n1 sent the newest message that n0 has received from it.
fn quorum(session: &Session, number: u32) -> Option<(NodeSet, Vec<u32>)> {
    let protocol = session.scenario().protocol;
    if !protocol.liveness_condition.majority() || consensus_views::state::origin::is_javascript(protocol) {
        return None;
    }

    // An event may commit several entries. The last one represents them all.
    let (node, position) = last_commit_in(session, number)?;
    let entry_after = |event: u32, node| NodeLog::of(&session.at(event + 1), node)?.entry(position);
    let committed = entry_after(number, node)?;
    let identity = protocols::identity(protocol);

    let latest = latest_messages(session, node, number);
    let mut nodes = NodeSet::of(node);
    let mut arrivals = Vec::new();
    for peer in NodeId::all(latest.len()) {
        let Some(MessageEvents { sent, arrival }) = latest[peer.index()] else { continue };
        if entry_after(sent, peer).is_some_and(|entry| identity.matches(entry, committed)) {
            nodes.insert(peer);
            arrivals.push(arrival);
        }
    }
    Some((nodes, arrivals))
}

/// Returns the node and the log index of the last commit in event `number`.
fn last_commit_in(session: &Session, number: u32) -> Option<(NodeId, u64)> {
    let trace = session.head().trace();
    let milestones = trace.milestones.iter().rev().skip_while(|milestone| milestone.event > number);
    let mut milestones = milestones.take_while(|milestone| milestone.event == number);
    milestones.find_map(|milestone| match milestone.kind {
        MilestoneKind::Delivered { position } => Some((milestone.node, position)),
        _ => None,
    })
}

/// The numbers of the events in which a message was sent and arrived.
#[derive(Clone, Copy)]
struct MessageEvents {
    sent: u32,
    arrival: u32,
}

/// Returns, for each peer, the send and arrival events of the newest message that `node` has received from it by
/// event `until`. Messages are compared by their send event, because links may reorder them.
fn latest_messages(session: &Session, node: NodeId, until: u32) -> Vec<Option<MessageEvents>> {
    let trace = session.head().trace();
    let mut latest: Vec<Option<MessageEvents>> = vec![None; usize::from(session.scenario().nodes)];
    for number in until.saturating_sub(MAX_SEARCHED_EVENTS)..=until {
        let event = trace.events[number as usize];
        if event.kind != EventKind::Arrive || event.node != node || event.peer == node {
            continue;
        }
        let Some(message) = trace.messages.get(event.data as usize) else { continue };
        let peer = event.peer.index();
        if latest[peer].is_none_or(|newest| newest.sent <= message.sent) {
            latest[peer] = Some(MessageEvents { sent: message.sent, arrival: number });
        }
    }
    latest
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_protocols::protocol::majority;
    use consensus_simulation::scenario::library;
    use consensus_views::setup;

    #[test]
    fn every_commit_has_a_quorum() {
        let paxos = library::shipped("paxos-one-value").unwrap().try_scenario().unwrap();
        for scenario in [setup::opening(), paxos] {
            let n = usize::from(scenario.nodes);
            let mut session = Session::try_new(scenario).unwrap();
            session.play(5_000_000, 3000);
            let milestones = &session.head().trace().milestones;
            let commits =
                milestones.iter().filter(|milestone| matches!(milestone.kind, MilestoneKind::Delivered { .. }));
            let mut seen = 0;
            for commit in commits.take(40) {
                let selected = EventDetail::of(&session, commit.event).unwrap();
                let (nodes, arrivals) = selected.quorum.expect("a commit");
                assert!(nodes.contains(commit.node) && nodes.len() >= majority(n), "{}: {nodes:?}", selected.text);
                let past = session.past(commit.event).unwrap();
                assert!(arrivals.iter().all(|event| past.contains(event)));
                seen += 1;
            }
            assert!(seen > 0);
        }
    }
}
