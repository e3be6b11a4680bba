//! The diagram of some broadcasts: whether it can occur, and which orders it keeps.
//!
//! `execution` reads the diagram, and `impossible` checks it. `rules` asks the engine's properties about each delivery;
//! `precedence` (FIFO and causal order) and `total` explain what they find. `guarantees` covers what is not an order.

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
use consensus_engine::internal::english;
use rules::Order;
use std::collections::BTreeSet;
use verdict::Verdict;

/// Answers a diagram.
pub fn answer(diagram: &Diagram) -> Answer {
    let execution = Execution::of(diagram);
    let obstacles = impossible::obstacles(&execution);
    if !obstacles.is_empty() {
        let facts = Facts::Broadcast { fifo: None, causal: None, total: None };
        return Answer {
            at_fault: distinct(obstacles.iter().flat_map(|finding| &finding.cells)),
            findings: obstacles,
            assumptions: "Assumes that each name stands for one message, and that a crashed process does not restart."
                .to_owned(),
            ..Answer::new(Some(false), "This diagram cannot occur.", facts)
        };
    }
    let verdicts = [
        precedence::judge(&execution, Order::Fifo),
        precedence::judge(&execution, Order::Causal),
        total::judge(&execution),
    ];
    let [fifo, causal, total] = verdicts.each_ref().map(|verdict| verdict.holds);
    let mut answer = Answer::new(Some(true), headline(&execution, &verdicts), Facts::Broadcast { fifo, causal, total });
    answer.at_fault = distinct(verdicts.iter().flat_map(|verdict| &verdict.at_fault));
    answer.details.push(clocks::detail(&execution));
    if execution.without_send().is_empty() {
        answer.details.extend([Order::Fifo, Order::Causal].map(|order| hold_back::detail(&execution, order)));
    }
    let receipt = "The diagram shows no deliveries, so each message counts as delivered as soon as it is received. The details say \
                   what FIFO and causal broadcast would do with these arrivals.";
    answer.findings.extend(execution.delivers_on_receipt.then(|| Finding::says(receipt)));
    for verdict in verdicts {
        answer.findings.push(verdict.finding);
        answer.details.extend(verdict.further);
    }
    answer.findings.extend(guarantees::findings(&execution));
    answer.assumptions = assumptions(&execution);
    answer.witness = witness::run(&execution);
    answer
}

fn distinct<'a>(cells: impl Iterator<Item = &'a Cell>) -> Vec<Cell> {
    BTreeSet::from_iter(cells.copied()).into_iter().collect()
}

fn headline(execution: &Execution<'_>, verdicts: &[Verdict]) -> String {
    let with = |holds| Vec::from_iter(verdicts.iter().filter(|each| each.holds == holds).map(|each| each.adjective));
    let (kept, open) = (with(Some(true)), with(None));
    let broken = match with(Some(false))[..] {
        [] => None,
        [first, second] => Some(format!("neither {first} nor {second}")),
        ref all => Some(english::and(all.iter().map(|adjective| format!("not {adjective}")))),
    };
    let known = Vec::from_iter((!kept.is_empty()).then(|| english::and(kept)).into_iter().chain(broken));
    let rest = match open[..] {
        [] => String::new(),
        _ => format!("; the missing sends decide whether it is {}", english::and(open)),
    };
    let condition = match guarantees::stray(execution) {
        Some(names) => format!(" if the send of {names} is only left out"),
        None => String::new(),
    };
    let idle = guarantees::only_receiving(execution).map(|sentence| format!(" {sentence}")).unwrap_or_default();
    format!("This diagram can occur{condition}. It is {}{rest}.{idle}", known.join(", but "))
}

fn assumptions(execution: &Execution<'_>) -> String {
    let general = "Assumes that every message is a broadcast to all processes, and that a message depends on what its sender \
                   had sent or delivered before, directly or through other messages.";
    if execution.omits_own_deliveries {
        let except = if execution.delivers_on_receipt { "" } else { ", except for total order" };
        format!(
            "{general} No sender is shown delivering its own message, so that delivery counts as part of the send{except}."
        )
    } else if execution.without_send().is_empty() {
        general.to_owned()
    } else {
        format!("{general} A message without a send was sent by an unknown process.")
    }
}
