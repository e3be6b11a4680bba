//! The user-facing text about Lamport and vector clocks in the space–time diagram.

use super::clocks::{Broadcasts, Causality, ClockKind, Clocks, MAX_NODES};
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_views::english::thousands;

pub const LABEL: &str = "Clocks";
pub const CHOICES: [(&str, Option<ClockKind>); 3] =
    [("none", None), ("Lamport", Some(ClockKind::Lamport)), ("Vector", Some(ClockKind::Vector))];
pub const PREVIOUS: &str = "Previous event";
pub const NEXT: &str = "Next event";
pub const CHOOSE: &str = "Choose an event to see both of its clocks, and its causal past and future.";
pub const WHAT_COUNTS: &str = "An observer keeps these clocks, and counts each start, arrival, timeout, client request, \
                               disk write and crash at a node, hidden heartbeats too. A protocol's own stamps can differ.";

/// Returns the diagram's title for a kind of clock. For vector clocks, it lists the nodes in the order of the vector's
/// entries, because a partition can reorder the diagram's rows.
pub fn title(kind: ClockKind, nodes: usize) -> String {
    match kind {
        ClockKind::Lamport => "Lamport clocks".to_owned(),
        ClockKind::Vector if nodes > MAX_NODES => "The vector clock of the chosen event".to_owned(),
        ClockKind::Vector => {
            format!("Vector clocks [{}]", Vec::from_iter(NodeId::all(nodes).map(|node| node.to_string())).join(", "))
        }
    }
}

/// Returns a vector clock as a label in the diagram.
pub(crate) fn label(vector: &[u32]) -> String {
    format!("[{}]", vector.iter().map(u32::to_string).collect::<Vec<_>>().join(","))
}

/// Describes an event, its clocks and the size of its causal past. Returns `None` if there is no such event.
pub fn reading(session: &Session, event: u32) -> Option<String> {
    let trace = session.head().trace();
    let nodes = usize::from(session.scenario().nodes);
    let description = format!("Event {event}: {}.", session.line(event)?);
    let Some(causality) = Causality::of(trace, nodes, event) else {
        return Some(format!("{description} No node takes a step in it, so it has no clocks."));
    };
    let mut clocks = Clocks::new(nodes);
    clocks.read(trace, event + 1);
    let entry = |(node, count)| format!("{node}:\u{a0}{count}");
    let vector = match Broadcasts::of(session.scenario()) {
        Some(mut broadcasts) => {
            broadcasts.read(trace);
            broadcasts.within(causality.vector())
        }
        None => causality.vector().to_vec(),
    };
    let entries: Vec<String> = NodeId::all(nodes).zip(vector).map(entry).collect();
    let past = match causality.vector().iter().sum::<u32>() - 1 {
        0 => "Its causal past is empty.".to_owned(),
        1 => "Its causal past has 1 event.".to_owned(),
        events => format!("Its causal past has {} events.", thousands(events as usize)),
    };
    Some(format!(
        "{description} Lamport clock {}, vector clock [{}]. {past}",
        clocks.lamport(event)?,
        entries.join(", ")
    ))
}
