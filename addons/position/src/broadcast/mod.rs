//! Analyses a space–time diagram of broadcasts: whether it can occur, and whether it satisfies FIFO, causal and total
//! order.
//!
//! `execution` derives the messages and clocks, and `impossible` looks for contradictions. `rules` checks each delivery
//! with the engine's properties; `precedence` (FIFO and causal order) and `total` explain the results. `guarantees`
//! checks reliability, and `witness` builds a run that reproduces the diagram.

mod clocks;
mod execution;
mod guarantees;
mod hold_back;
mod impossible;
mod precedence;
mod rules;
mod total;
mod verdict;
mod witness;

pub use execution::Execution;

use crate::answer::{Answer, Cell, Facts, Finding};
use crate::position::Diagram;
use consensus_simulation::english;
use rules::Order;
use std::collections::BTreeSet;
use verdict::Verdict;

/// Checks a diagram and explains the result.
pub(crate) fn answer(diagram: &Diagram) -> Answer {
    let execution = Execution::of(diagram);
    let contradictions = impossible::contradictions(&execution);
    if !contradictions.is_empty() {
        let facts = Facts::Broadcast { fifo: None, causal: None, total: None };
        return Answer {
            at_fault: distinct(contradictions.iter().flat_map(|finding| &finding.cells)),
            findings: contradictions,
            assumptions: "Assumes that each name stands for one message, and that a crashed process does not restart."
                .to_owned(),
            ..Answer::new(Some(false), "This diagram cannot occur.", facts)
        };
    }
    let verdicts = [
        precedence::check(&execution, Order::Fifo),
        precedence::check(&execution, Order::Causal),
        total::check(&execution),
    ];
    let [fifo, causal, total] = verdicts.each_ref().map(|verdict| verdict.holds);
    let mut answer = Answer::new(Some(true), headline(&execution, &verdicts), Facts::Broadcast { fifo, causal, total });
    answer.at_fault = distinct(verdicts.iter().flat_map(|verdict| &verdict.at_fault));
    answer.details.push(clocks::detail(&execution));
    if execution.unsent_messages().is_empty() {
        answer.details.extend([Order::Fifo, Order::Causal].map(|order| hold_back::detail(&execution, order)));
    }
    answer.findings.extend(describe_receipts(&execution));
    for verdict in verdicts {
        answer.findings.push(verdict.finding);
        answer.details.extend(verdict.further);
    }
    answer.findings.extend(guarantees::findings(&execution));
    answer.assumptions = assumptions(&execution);
    answer.witness = witness::run(&execution);
    answer
}

/// Says which receives count as deliveries, if any do.
fn describe_receipts(execution: &Execution<'_>) -> Option<Finding> {
    let rows = execution.diagram.nodes.iter().filter(|node| node.delivers_on_receipt());
    let names = Vec::from_iter(rows.map(|node| &node.name));
    if names.is_empty() {
        return None;
    }
    let names = english::and(names);
    Some(Finding::new(format!(
        "The diagram shows no deliveries for {names}, so there each message counts as delivered as soon as it is \
         received. Add “deliver nothing” to a row that holds its messages back. The details say what FIFO and causal \
         broadcast would do with these arrivals."
    )))
}

fn distinct<'a>(cells: impl Iterator<Item = &'a Cell>) -> Vec<Cell> {
    BTreeSet::from_iter(cells.copied()).into_iter().collect()
}

/// Summarises which orders a possible diagram satisfies, violates or leaves undecided.
fn headline(execution: &Execution<'_>, verdicts: &[Verdict]) -> String {
    let orders_where = |holds| {
        Vec::from_iter(verdicts.iter().filter(|verdict| verdict.holds == holds).map(|verdict| verdict.adjective))
    };
    let satisfied = orders_where(Some(true));
    let undecided = orders_where(None);
    let broken = match orders_where(Some(false))[..] {
        [] => None,
        [first, second] => Some(format!("neither {first} nor {second}")),
        ref all => Some(english::and(all.iter().map(|adjective| format!("not {adjective}")))),
    };
    let mut known = Vec::new();
    if !satisfied.is_empty() {
        known.push(english::and(satisfied));
    }
    known.extend(broken);
    let rest = match undecided[..] {
        [] => String::new(),
        _ => format!("; the missing sends decide whether it is {}", english::and(undecided)),
    };
    let condition = match guarantees::describe_unsent(execution) {
        Some(names) => format!(" if the send of {names} is only left out"),
        None => String::new(),
    };
    let idle =
        guarantees::describe_non_delivering(execution).map(|sentence| format!(" {sentence}")).unwrap_or_default();
    format!("This diagram can occur{condition}. It is {}{rest}.{idle}", known.join(", but "))
}

fn assumptions(execution: &Execution<'_>) -> String {
    let general = "Assumes that every message is a broadcast to all processes, and that a message depends on what \
                   its sender had sent or delivered before, directly or through other messages.";
    if execution.omits_own_deliveries {
        let except = if execution.shows_only_receives { "" } else { ", except for total order" };
        format!(
            "{general} No sender is shown delivering its own message, so that delivery counts as part of the \
             send{except}."
        )
    } else if execution.unsent_messages().is_empty() {
        general.to_owned()
    } else {
        format!("{general} A message without a send was sent by an unknown process.")
    }
}
