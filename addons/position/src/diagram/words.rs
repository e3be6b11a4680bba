//! Builds the alt text of a broadcast space–time diagram, for screen readers.

use crate::{Cell, Execution};
use consensus_views::english::count;
use std::collections::BTreeSet;

/// Lists the events of each process, and notes which are highlighted (`at_fault`). `show_clocks` adds vector clocks.
pub(crate) fn description(execution: &Execution<'_>, at_fault: &BTreeSet<Cell>, show_clocks: bool) -> String {
    let describe_event = |cell: Cell| {
        let action = execution.action(cell);
        let clock = match execution.clock(cell) {
            Some(clock) if show_clocks => format!(" at {clock}"),
            _ => String::new(),
        };
        let mark = if at_fault.contains(&cell) { " (marked)" } else { "" };
        format!("{action}{clock}{mark}")
    };
    let nodes = &execution.diagram.nodes;
    let mut text = format!("A space–time diagram of {}.", count(nodes.len(), "process", "processes"));
    for (row, node) in nodes.iter().enumerate() {
        let events: Vec<String> = execution.cells(row).map(describe_event).collect();
        let activity = if events.is_empty() { "does nothing".to_owned() } else { events.join(", then ") };
        text += &format!(" {} {activity}.", node.name);
    }
    text
}
