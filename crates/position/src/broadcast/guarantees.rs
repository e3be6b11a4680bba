//! What a diagram shows beside the orders: messages that are delivered twice, without a send, or not at all.
//!
//! The properties are those of Cachin, Guerraoui and Rodrigues, §3.2 to §3.4.

use super::execution::Execution;
use super::verdict::abridged;
use crate::answer::{Cell, Finding};
use consensus_engine::internal::english::{self, form};

const AGREEMENT: &str = "Agreement holds: all correct processes deliver the same messages.";

/// Returns a finding for each of these things that the diagram shows.
pub fn findings(execution: &Execution<'_>) -> Vec<Finding> {
    [without_send(execution), duplicates(execution), undelivered(execution), reliability(execution)]
        .into_iter()
        .flatten()
        .collect()
}

/// Returns the messages without a send, if others have one. That can be a slip or a violation, whereas delivery orders without
/// any send are a common question.
pub fn stray(execution: &Execution<'_>) -> Option<String> {
    let unsent = execution.without_send();
    (!unsent.is_empty() && unsent.len() < execution.messages.len())
        .then(|| abridged(unsent.iter().map(|message| execution.name(*message).to_owned())))
}

/// Names the processes that receive messages and deliver none. They break no order, which can be a slip.
pub fn only_receiving(execution: &Execution<'_>) -> Option<String> {
    let receives =
        |cell| execution.message_at(cell).is_some_and(|message| execution.arrival(cell.row, message) == Some(cell));
    let is_idle = |row: &usize| {
        execution.cells(*row).any(receives) && !execution.cells(*row).any(|cell| execution.delivers(cell))
    };
    let names = Vec::from_iter((0..execution.rows()).filter(is_idle).map(|row| execution.process(row)));
    let verb = form(names.len(), "delivers", "deliver");
    (!names.is_empty()).then(|| format!("{} {verb} nothing.", english::and(&names)))
}

fn without_send(execution: &Execution<'_>) -> Option<Finding> {
    let names = stray(execution)?;
    Some(Finding::says(format!(
        "The diagram has no send of {names}. If it shows every event, it cannot occur, because a message arrives only if it \
         was sent (no creation)."
    )))
}

/// Returns the events that pass a test, each with its message, and a list of them as in "n1 delivers a".
fn events(execution: &Execution<'_>, verb: &str, test: impl Fn(Cell, usize) -> bool) -> Option<(String, Vec<Cell>)> {
    let all = (0..execution.rows()).flat_map(|row| execution.cells(row));
    let found = all
        .filter_map(|cell| Some((cell, execution.message_at(cell)?)))
        .filter(|(cell, message)| test(*cell, *message));
    let (mut clauses, cells): (Vec<_>, Vec<_>) = found
        .map(|(cell, message)| (format!("{} {verb} {}", execution.process(cell.row), execution.name(message)), cell))
        .unzip();
    clauses.dedup();
    (!cells.is_empty()).then(|| (abridged(clauses), cells))
}

fn duplicates(execution: &Execution<'_>) -> Option<Finding> {
    // Where receives count as deliveries, a second one is only a copy from the network.
    let is_repeated = |cell: Cell, message: usize| {
        !execution.delivers_on_receipt
            && execution.delivers(cell)
            && execution.delivery(cell.row, message) != Some(cell)
    };
    let (list, cells) = events(execution, "delivers", is_repeated)?;
    let text = format!(
        "{list} more than once. Every kind of broadcast forbids that (no duplication, or integrity). The orders \
         are judged by the first delivery."
    );
    Some(Finding { cells, ..Finding::says(text) })
}

fn undelivered(execution: &Execution<'_>) -> Option<Finding> {
    let is_held = |cell: Cell, message: usize| {
        execution.arrival(cell.row, message) == Some(cell) && execution.delivery(cell.row, message).is_none()
    };
    let (list, cells) = events(execution, "receives", is_held)?;
    let text = format!("{list} without delivering it. The orders constrain only deliveries.");
    Some(Finding { cells, ..Finding::says(text) })
}

/// Judges validity, agreement and uniform agreement, if a process crashes or misses a message.
fn reliability(execution: &Execution<'_>) -> Option<Finding> {
    let (correct, crashed): (Vec<_>, Vec<_>) = (0..execution.rows()).partition(|row| execution.crash(*row).is_none());
    // Returns the first message that a correct process misses although `reason` gives a reason to deliver it.
    let breach = |reason: &dyn Fn(usize) -> Option<String>| {
        (0..execution.messages.len()).find_map(|message| {
            let missing = Vec::from_iter(correct.iter().filter(|row| execution.has_since(**row, message).is_none()));
            let (verb, names) = (form(missing.len(), "does", "do"), missing.iter().map(|row| execution.process(**row)));
            let reason = reason(message).filter(|_| !missing.is_empty())?;
            Some(format!("{reason}, but {} {verb} not deliver it", english::and(names)))
        })
    };
    let validity = breach(&|message| {
        let sender = execution.messages[message].send.map(|send| send.row).filter(|row| correct.contains(row))?;
        Some(format!("{} sends {}", execution.process(sender), execution.name(message)))
    });
    let agreement = breach(&|message| {
        let row = correct.iter().find(|row| execution.has_since(**row, message).is_some())?;
        Some(format!("{} delivers {}", execution.process(*row), execution.name(message)))
    });
    let uniform = breach(&|message| {
        let row = crashed.iter().find(|row| execution.delivery(**row, message).is_some())?;
        Some(format!("{} delivers {} before it crashes", execution.process(*row), execution.name(message)))
    });
    if crashed.is_empty() {
        let (names, why) = match (validity, agreement) {
            (Some(why), Some(_)) => ("validity and agreement", why),
            (Some(why), None) => ("validity", why),
            (None, why) => ("agreement", why?),
        };
        return Some(Finding::says(format!(
            "{why}. If the run ends here, the broadcast is not reliable: it breaks {names}."
        )));
    }
    let validity = match validity {
        Some(why) => format!(" The validity of best-effort broadcast is broken: {why}."),
        None if !execution.without_send().is_empty() => String::new(),
        None => " Validity holds: it covers only correct senders, and every correct process delivers their messages."
            .to_owned(),
    };
    let agreement = match (agreement, uniform) {
        (Some(why), _) => format!("Agreement is broken, and so is uniform agreement: {why}."),
        (None, Some(why)) => format!("{AGREEMENT} Uniform agreement is broken: {why}."),
        (None, None) => {
            format!("{AGREEMENT} Uniform agreement holds: they also deliver whatever a crashed process delivered.")
        }
    };
    let (names, verb) = (correct.iter().map(|row| execution.process(*row)), form(correct.len(), "is", "are"));
    let text = format!("If the run ends here, only {} {verb} correct.{validity} {agreement}", english::and(names));
    (!correct.is_empty()).then(|| Finding::says(text))
}
