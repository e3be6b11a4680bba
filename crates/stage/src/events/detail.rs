//! The details of an event: what led to it, and for a commit its quorum.

use crate::state::node_log::NodeLog;
use crate::{algorithm, protocols};
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::session::Session;
use consensus_engine::simulation::{EventKind, MilestoneKind};

/// The number of events in which the answers of a quorum are searched.
const SEARCHED_EVENTS: u32 = 4000;

/// An event.
#[derive(Clone, Debug, PartialEq)]
pub struct EventDetail {
    pub number: u32,
    pub text: String,
    /// The number of events in its causal past, and in its causal future so far.
    pub cone: (usize, usize),
    /// The line of pseudocode at which the handler ended.
    pub rule: Option<&'static str>,
    /// For a commit: the node itself, the nodes that had the entry when they last wrote to it, and the arrivals of those
    /// messages.
    pub quorum: Option<(NodeSet, Vec<u32>)>,
}

impl EventDetail {
    /// Returns the details of an event; `None` if there is no such event.
    pub fn of(session: &Session, number: u32) -> Option<EventDetail> {
        let head = session.head();
        let cone = session.cone(number)?;
        let count = |side: &dyn Fn(u32) -> bool| (0..head.events()).filter(|at| side(*at)).count();
        Some(EventDetail {
            number,
            text: session.line(number)?,
            cone: (count(&|at| cone.past(at)) - 1, count(&|at| cone.future(at))),
            rule: algorithm::last_line(&session.at(number)),
            quorum: quorum(session, number),
        })
    }
}

/// Returns the nodes that had an entry when it was committed, as far as the committing node knew.
fn quorum(session: &Session, number: u32) -> Option<(NodeSet, Vec<u32>)> {
    let protocol = session.scenario().protocol;
    if !protocol.liveness_condition.majority() || crate::state::origin::is_script(protocol) {
        return None;
    }
    let trace = session.head().trace();
    // An event may commit several positions: the last one represents them all.
    let marks = trace.milestones.iter().rev().skip_while(|mark| mark.event > number);
    let mut marks = marks.take_while(|mark| mark.event == number);
    let (node, position) = marks.find_map(|mark| match mark.kind {
        MilestoneKind::Delivered { position } => Some((mark.node, position)),
        _ => None,
    })?;
    let entry_after = |event: u32, node| NodeLog::of(&session.at(event + 1), node)?.entry(position);
    let committed = entry_after(number, node)?;
    let identity = protocols::identity(protocol);
    // The node knows what each other node had when it sent its latest message. Links need not keep the order.
    let mut latest: Vec<Option<(u32, u32)>> = vec![None; usize::from(session.scenario().nodes)];
    for at in number.saturating_sub(SEARCHED_EVENTS)..=number {
        let event = trace.events[at as usize];
        if event.kind != EventKind::Arrive || event.node != node || event.peer == node {
            continue;
        }
        let Some(message) = trace.messages.get(event.data as usize) else { continue };
        let slot = &mut latest[event.peer.index()];
        *slot = (*slot).max(Some((message.sent, at)));
    }
    let mut nodes = NodeSet::of(node);
    let mut told = Vec::new();
    for peer in NodeId::all(latest.len()) {
        let Some((sent, at)) = latest[peer.index()] else { continue };
        if entry_after(sent, peer).is_some_and(|entry| identity.matches(entry, committed)) {
            nodes.insert(peer);
            told.push(at);
        }
    }
    Some((nodes, told))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::protocol::majority;
    use consensus_engine::scenario::library;

    #[test]
    fn every_commit_has_a_quorum() {
        let paxos = library::shipped("paxos-one-value").unwrap().scenario().unwrap();
        for scenario in [setup::opening(), paxos] {
            let n = usize::from(scenario.nodes);
            let mut session = Session::new(scenario).unwrap();
            session.play(5_000_000, 3000);
            let marks = &session.head().trace().milestones;
            let commits = marks.iter().filter(|mark| matches!(mark.kind, MilestoneKind::Delivered { .. }));
            let mut seen = 0;
            for commit in commits.take(40) {
                let selected = EventDetail::of(&session, commit.event).unwrap();
                let (nodes, told) = selected.quorum.expect("a commit");
                assert!(nodes.contains(commit.node) && nodes.len() >= majority(n), "{}: {nodes:?}", selected.text);
                let past = session.past(commit.event).unwrap();
                assert!(told.iter().all(|event| past.contains(event)));
                seen += 1;
            }
            assert!(seen > 0);
        }
    }
}
