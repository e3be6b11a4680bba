//! Finds contradictions that make a broadcast diagram impossible under any protocol, such as a message that arrives
//! before it is sent.

use super::execution::Execution;
use super::verdict::join_clauses;
use crate::answer::{Cell, Finding};
use crate::position::Event;

/// Returns one finding per contradiction. The list is empty if the diagram can occur.
pub(crate) fn contradictions(execution: &Execution<'_>) -> Vec<Finding> {
    let messages = 0..execution.messages.len();
    let mut findings = Vec::from_iter(messages.clone().filter_map(|message| sent_twice(execution, message)));
    // Cycles are undefined if a message has two sends, because an arrival could belong to either.
    if findings.is_empty() {
        findings.extend(cycle(execution));
    }
    for row in 0..execution.row_count() {
        findings.extend(messages.clone().filter_map(|message| delivered_early(execution, row, message)));
        findings.extend(after_crash(execution, row));
    }
    findings
}

fn finding(text: String, cells: Vec<Cell>) -> Finding {
    Finding { cells, ..Finding::new(text) }
}

fn sent_twice(execution: &Execution<'_>, message: usize) -> Option<Finding> {
    let name = execution.message_name(message);
    let is_send = |cell: &Cell| matches!(execution.event(*cell), Event::Send(sent) if sent == name);
    let sends = Vec::from_iter((0..execution.row_count()).flat_map(|row| execution.cells(row)).filter(is_send));
    let [first, second, ..] = sends[..] else { return None };
    let fact = if first.row == second.row {
        format!("{} sends {name} twice", execution.process_name(first.row))
    } else {
        format!("{} and {} both send {name}", execution.process_name(first.row), execution.process_name(second.row))
    };
    let rule = "but a message is broadcast once, and that one send reaches all processes. \
                Give each broadcast its own name, and leave out relays.";
    Some(finding(format!("{fact}, {rule}"), sends))
}

/// Reports a cycle in the happens-before relation.
fn cycle(execution: &Execution<'_>) -> Option<Finding> {
    // Each process in the cycle gets one message, and afterwards sends the message of the next arrival.
    let arrivals: Vec<Cell> = execution.cycle.iter().rev().copied().collect();
    let messages: Vec<usize> = arrivals.iter().filter_map(|&cell| execution.message_at(cell)).collect();
    let first = execution.message_name(*messages.first()?);

    let mut clauses = Vec::new();
    let mut cells = Vec::new();
    for (index, &arrival) in arrivals.iter().enumerate() {
        let sent = &execution.messages[messages[(index + 1) % messages.len()]];
        let process = execution.process_name(arrival.row);
        let action = execution.action(arrival);
        clauses.push(format!("{process} {action} before it sends {}", sent.name));
        cells.push(arrival);
        cells.extend(sent.send);
    }

    let facts = join_clauses(clauses);
    let text = if arrivals.len() == 1 {
        format!("{facts}, but a message cannot arrive before it is sent.")
    } else {
        let chain = Vec::from_iter(messages.iter().map(|&message| execution.message_name(message))).join(" → ");
        format!(
            "{facts}. A message is sent before it arrives, so {chain} → {first}: {first} would have to be sent before \
             itself. Happens-before has no cycles."
        )
    };
    Some(finding(text, cells))
}

/// Reports a message that is delivered before it is received. A sender may do this with its own message.
fn delivered_early(execution: &Execution<'_>, row: usize, message: usize) -> Option<Finding> {
    let name = execution.message_name(message);
    let delivery = execution.delivery(row, message)?;
    let is_receive = |cell: &Cell| matches!(execution.event(*cell), Event::Receive(received) if received == name);
    let receive = execution.cells(row).find(is_receive)?;
    if delivery >= receive || execution.messages[message].sender == row {
        return None;
    }
    let process = execution.process_name(row);
    let text = format!("{process} delivers {name} before it receives {name}, but a message must arrive first.");
    Some(finding(text, vec![delivery, receive]))
}

/// Reports the events of a process that follow its crash.
fn after_crash(execution: &Execution<'_>, row: usize) -> Option<Finding> {
    let later = Vec::from_iter(execution.cells(row).skip(execution.crash(row)?.column + 1));
    let action = execution.action(*later.first()?);
    let text =
        format!("{} {action} after it has crashed, but a crashed process takes no steps.", execution.process_name(row));
    Some(finding(text, later))
}
