//! Checks a broadcast diagram for total order: any two processes that both deliver two messages deliver them in the
//! same order.
//!
//! Some courses use stricter definitions, so a positive verdict also names the ones that the diagram violates.
//!
//! Diagrams often omit that a sender delivers its own message. `Execution::delivery` finds only the deliveries that are
//! shown, whereas `Execution::effective_delivery` then counts the send as the sender's delivery. The explanation says
//! so if the two lead to different verdicts.

use super::execution::Execution;
use super::rules::disagreements;
use super::verdict::{Verdict, Violation, join_clauses};
use crate::answer::{Cell, Finding};

const ADJECTIVE: &str = "totally ordered";

/// Returns whether the diagram is totally ordered, with the reason.
pub(super) fn check(execution: &Execution<'_>) -> Verdict {
    // If receives count as deliveries, a send also counts as the sender's own delivery.
    let locate = if execution.shows_only_receives { Execution::effective_delivery } else { Execution::delivery };
    let sequences = execution.sequences(locate);
    let pairs = disagreements(&sequences);
    if !pairs.is_empty() {
        let violations = pairs.iter().map(|pair| violation(execution, locate, *pair));
        let mut verdict = Verdict::broken(ADJECTIVE, violations);
        add_weaker_definitions(execution, &mut verdict);
        return verdict;
    }
    let mut verdict = match common_order(execution.messages.len(), &sequences) {
        Ok(order) => with_common_order(execution, &sequences, &order),
        Err(cycle) => without_common_order(execution, &cycle),
    };
    if let Some(pair) = disagreements(&execution.sequences(Execution::effective_delivery)).first() {
        let conflict = violation(execution, Execution::effective_delivery, *pair).finding.text;
        if verdict.adjective == ADJECTIVE {
            verdict.adjective = "totally ordered in the deliveries shown";
        }
        verdict.add(&format!(
            "The senders' own deliveries are not shown. If each sender delivers its message as it sends it, total \
             order is broken: {conflict}"
        ));
    }
    verdict
}

/// Adds to a negative verdict the weaker definitions of total order that still hold.
fn add_weaker_definitions(execution: &Execution<'_>, verdict: &mut Verdict) {
    if disagreements(&execution.sequences(Execution::delivery)).is_empty() {
        verdict
            .add("This counts each sender as delivering its own message when it sends it. The receives alone agree.");
    }
    let correct = execution
        .sequences(Execution::effective_delivery)
        .into_iter()
        .enumerate()
        .filter(|(row, _)| execution.crash(*row).is_none());
    if disagreements(&Vec::from_iter(correct.map(|(_, sequence)| sequence))).is_empty() {
        verdict.add(
            "The processes that do not crash agree, so this breaks uniform total order, but not a definition that \
                 covers only correct processes.",
        );
    }
}

/// Describes which processes deliver two messages in which order. `locate` finds the delivery for a row and a message.
fn violation<'a>(
    execution: &Execution<'a>,
    locate: fn(&Execution<'a>, usize, usize) -> Option<Cell>,
    (first, second): (usize, usize),
) -> Violation {
    let both = (0..execution.row_count())
        .filter_map(|row| Some([locate(execution, row, first)?, locate(execution, row, second)?]));
    let (forward, backward): (Vec<_>, Vec<_>) = both.partition(|[first, second]| first < second);
    let [forward_subject, backward_subject] =
        [&forward, &backward].map(|side| execution.who_delivers(side.iter().map(|[cell, _]| cell.row)));
    let first = execution.message_name(first);
    let second = execution.message_name(second);
    let text = format!("{forward_subject} {first} before {second}, but {backward_subject} {second} before {first}.");
    // Marking one process for each order is enough to show the conflict.
    let at_fault = forward.first().into_iter().chain(backward.first()).flatten().copied().collect();
    Violation { finding: Finding { cells: [forward, backward].concat().concat(), ..Finding::new(text) }, at_fault }
}

/// An edge in the delivery order: process `row` delivers message `from` before message `to`.
#[derive(Clone, Copy)]
struct Edge {
    row: usize,
    from: usize,
    to: usize,
}

/// Sorts the delivered messages topologically. Returns an order that every sequence follows, or a cycle if there is
/// none.
fn common_order(message_count: usize, sequences: &[Vec<usize>]) -> Result<Vec<usize>, Vec<Edge>> {
    let mut remaining = sequences.to_vec();
    let mut order = Vec::new();
    loop {
        let heads: Vec<usize> = remaining.iter().filter_map(|sequence| sequence.first().copied()).collect();
        let Some(&first_head) = heads.first() else { return Ok(order) };
        let Some(next) = heads.into_iter().filter(|&head| blocker(&remaining, head).is_none()).min() else {
            return Err(find_cycle(&remaining, first_head, message_count));
        };
        for sequence in remaining.iter_mut() {
            sequence.retain(|message| *message != next);
        }
        order.push(next);
    }
}

/// Returns an edge into `to` from the first message of a remaining sequence, if there is one.
fn blocker(remaining: &[Vec<usize>], to: usize) -> Option<Edge> {
    let row = remaining.iter().position(|sequence| sequence.iter().skip(1).any(|message| *message == to))?;
    Some(Edge { row, from: remaining[row][0], to })
}

/// Finds a cycle among sequences whose first messages are all blocked.
fn find_cycle(remaining: &[Vec<usize>], start: usize, message_count: usize) -> Vec<Edge> {
    // A walk along the blockers is on a cycle after as many steps as there are messages.
    let walk =
        std::iter::successors(blocker(remaining, start), |edge| blocker(remaining, edge.from)).skip(message_count);
    let mut cycle: Vec<Edge> = Vec::new();
    for edge in walk {
        if cycle.first().is_some_and(|first| first.to == edge.to) {
            break;
        }
        cycle.push(edge);
    }
    cycle.reverse();
    cycle
}

/// Returns an edge, and another process that delivers the edge's second message without its first.
fn find_gap(execution: &Execution<'_>, sequences: &[Vec<usize>]) -> Option<(Edge, usize)> {
    for (row, sequence) in sequences.iter().enumerate() {
        for pair in sequence.windows(2) {
            let edge = Edge { row, from: pair[0], to: pair[1] };
            for (other, delivered) in sequences.iter().enumerate() {
                if delivered.contains(&edge.to) && execution.effective_delivery(other, edge.from).is_none() {
                    return Some((edge, other));
                }
            }
        }
    }
    None
}

/// Builds the verdict for processes that all follow `order`, and points out a process that skips a message.
fn with_common_order(execution: &Execution<'_>, sequences: &[Vec<usize>], order: &[usize]) -> Verdict {
    let names = Vec::from_iter(order.iter().map(|message| execution.message_name(*message))).join(", ");
    let reason = if sequences.iter().all(|sequence| sequence.len() < 2) {
        "no process is shown delivering two messages, so no two processes can disagree.".to_owned()
    } else if sequences.iter().all(|sequence| sequence == order) {
        format!("every process delivers the messages in the same order: {names}.")
    } else {
        format!(
            "any two processes deliver the messages that they share in the same order. All follow the order {names}."
        )
    };
    let mut verdict = Verdict::new(Some(true), ADJECTIVE, format!("It is {ADJECTIVE}: {reason}"));
    if let Some((Edge { row, from, to }, other)) = find_gap(execution, sequences) {
        let process = execution.process_name(row);
        let other = execution.process_name(other);
        let from = execution.message_name(from);
        let to = execution.message_name(to);
        verdict.add(&format!(
            "A stricter definition also forbids gaps, and is broken: {process} delivers {from} before {to}, but \
             {other} delivers {to} without {from}."
        ));
    }
    verdict
}

/// Builds the verdict for processes that agree pairwise, although no single order fits them all.
fn without_common_order(execution: &Execution<'_>, cycle: &[Edge]) -> Verdict {
    let edges = join_clauses(cycle.iter().map(|edge| {
        format!(
            "{} delivers {} before {}",
            execution.process_name(edge.row),
            execution.message_name(edge.from),
            execution.message_name(edge.to)
        )
    }));
    let text = format!(
        "It is {ADJECTIVE} pair by pair: no two processes deliver the same two messages in opposite orders. But no \
         single order fits all processes, because {edges}. A definition that asks for one global order is broken."
    );
    let cells = cycle.iter().flat_map(|edge| [edge.from, edge.to].map(|message| execution.delivery(edge.row, message)));
    let mut verdict = Verdict::new(Some(true), "totally ordered pair by pair", text);
    verdict.finding.cells = cells.flatten().collect();
    verdict
}
