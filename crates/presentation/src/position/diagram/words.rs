//! The text alternative of a diagram of broadcasts.

use consensus_position::internal::{Cell, Execution};
use consensus_stage::english::count;
use std::collections::BTreeSet;

/// Returns what each process does, with the marks and the clocks that the picture shows.
pub fn description(execution: &Execution<'_>, at_fault: &BTreeSet<Cell>, clocks: bool) -> String {
    let event = |cell: Cell| {
        let action = execution.action(cell);
        let clock = execution.clock(cell).filter(|_| clocks).map(|clock| format!(" at {clock}"));
        format!("{action}{}{}", clock.unwrap_or_default(), if at_fault.contains(&cell) { " (marked)" } else { "" })
    };
    let nodes = &execution.diagram.nodes;
    let rows = nodes.iter().enumerate().map(|(row, node)| match Vec::from_iter(execution.cells(row).map(event)) {
        events if events.is_empty() => format!(" {} does nothing.", node.name),
        events => format!(" {} {}.", node.name, events.join(", then ")),
    });
    format!("A space–time diagram of {}.{}", count(nodes.len(), "process", "processes"), String::from_iter(rows))
}
