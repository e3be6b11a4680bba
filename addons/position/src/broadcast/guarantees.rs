//! Checks a broadcast diagram for the guarantees other than ordering: no creation, no duplication, validity and
//! agreement.
//!
//! The properties are those of Cachin, Guerraoui and Rodrigues, §3.2 to §3.4.

use super::execution::Execution;
use super::verdict::abridged_list;
use crate::answer::{Cell, Finding};
use crate::position::Event;
use consensus_simulation::english::{self, form};

const AGREEMENT: &str = "Agreement holds: all correct processes deliver the same messages.";

/// Reports messages that are never sent, delivered twice, or not delivered.
pub(crate) fn findings(execution: &Execution<'_>) -> Vec<Finding> {
    [
        check_no_creation(execution),
        check_no_duplication(execution),
        find_undelivered(execution),
        check_reliability(execution),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Names the messages that lack a send, which may be a typing error or a violation. Returns `None` if all messages lack
/// one, because exercises often show only deliveries.
pub(crate) fn describe_unsent(execution: &Execution<'_>) -> Option<String> {
    let unsent = execution.unsent_messages();
    if unsent.is_empty() || unsent.len() == execution.messages.len() {
        return None;
    }
    Some(abridged_list(unsent.iter().map(|message| execution.message_name(*message).to_owned())))
}

/// Names the processes that receive messages but deliver none. They trivially satisfy every order.
pub(crate) fn describe_non_delivering(execution: &Execution<'_>) -> Option<String> {
    let receives =
        |cell| execution.message_at(cell).is_some_and(|message| execution.arrival(cell.row, message) == Some(cell));
    let is_idle = |row: &usize| {
        execution.cells(*row).any(receives) && !execution.cells(*row).any(|cell| execution.delivers(cell))
    };
    let names = Vec::from_iter((0..execution.row_count()).filter(is_idle).map(|row| execution.process_name(row)));
    let verb = form(names.len(), "delivers", "deliver");
    (!names.is_empty()).then(|| format!("{} {verb} nothing.", english::and(&names)))
}

fn check_no_creation(execution: &Execution<'_>) -> Option<Finding> {
    let names = describe_unsent(execution)?;
    Some(Finding::new(format!(
        "The diagram has no send of {names}. If it shows every event, it cannot occur, because a message arrives \
         only if it was sent (no creation)."
    )))
}

/// Finds the events for which `predicate(cell, message)` holds. Returns a text such as "n1 delivers a" and their cells,
/// or `None` if there are none.
fn describe_events(
    execution: &Execution<'_>,
    verb: &str,
    predicate: impl Fn(Cell, usize) -> bool,
) -> Option<(String, Vec<Cell>)> {
    let mut clauses = Vec::new();
    let mut cells = Vec::new();
    for cell in (0..execution.row_count()).flat_map(|row| execution.cells(row)) {
        if let Some(message) = execution.message_at(cell)
            && predicate(cell, message)
        {
            clauses.push(format!("{} {verb} {}", execution.process_name(cell.row), execution.message_name(message)));
            cells.push(cell);
        }
    }
    clauses.dedup();
    (!cells.is_empty()).then(|| (abridged_list(clauses), cells))
}

fn check_no_duplication(execution: &Execution<'_>) -> Option<Finding> {
    // Where receives count as deliveries, a second one is only a copy from the network.
    let is_repeated = |cell: Cell, message: usize| {
        matches!(execution.event(cell), Event::Deliver(_)) && execution.delivery(cell.row, message) != Some(cell)
    };
    let (list, cells) = describe_events(execution, "delivers", is_repeated)?;
    let text = format!(
        "{list} more than once. Every kind of broadcast forbids that (no duplication, or integrity). The orders \
         are judged by the first delivery."
    );
    Some(Finding { cells, ..Finding::new(text) })
}

fn find_undelivered(execution: &Execution<'_>) -> Option<Finding> {
    let is_held = |cell: Cell, message: usize| {
        execution.arrival(cell.row, message) == Some(cell) && execution.delivery(cell.row, message).is_none()
    };
    let (list, cells) = describe_events(execution, "receives", is_held)?;
    let text = format!("{list} without delivering it. The orders constrain only deliveries.");
    Some(Finding { cells, ..Finding::new(text) })
}

/// Checks validity, agreement and uniform agreement. Returns `None` if no process crashes or misses a message, or if
/// all crash.
fn check_reliability(execution: &Execution<'_>) -> Option<Finding> {
    let (correct, crashed): (Vec<_>, Vec<_>) =
        (0..execution.row_count()).partition(|row| execution.crash(*row).is_none());
    if correct.is_empty() {
        return None;
    }
    let violations = Violations::find(execution, &correct, &crashed);
    if crashed.is_empty() {
        violations.describe_without_crashes()
    } else {
        Some(violations.describe_with_crashes(execution, &correct))
    }
}

/// A description of the first violation of each reliability property. A process is *correct* if it never crashes.
#[derive(Default)]
struct Violations {
    validity: Option<String>,
    agreement: Option<String>,
    uniform_agreement: Option<String>,
}

impl Violations {
    fn find(execution: &Execution<'_>, correct: &[usize], crashed: &[usize]) -> Violations {
        let mut violations = Violations::default();
        for (index, message) in execution.messages.iter().enumerate() {
            let (delivering, missing): (Vec<usize>, Vec<usize>) =
                correct.iter().copied().partition(|&row| execution.effective_delivery(row, index).is_some());
            if missing.is_empty() {
                continue;
            }
            let name = message.name;
            let missing_names = english::and(missing.iter().map(|&row| execution.process_name(row)));
            let failure = format!("but {missing_names} {} not deliver it", form(missing.len(), "does", "do"));

            if let Some(send) = message.send
                && correct.contains(&send.row)
            {
                let process = execution.process_name(send.row);
                violations.validity.get_or_insert(format!("{process} sends {name}, {failure}"));
            }
            if let Some(&row) = delivering.first() {
                let process = execution.process_name(row);
                violations.agreement.get_or_insert(format!("{process} delivers {name}, {failure}"));
            }
            if let Some(&row) = crashed.iter().find(|&&row| execution.delivery(row, index).is_some()) {
                let process = execution.process_name(row);
                violations
                    .uniform_agreement
                    .get_or_insert(format!("{process} delivers {name} before it crashes, {failure}"));
            }
        }
        violations
    }

    fn describe_without_crashes(self) -> Option<Finding> {
        let (names, why) = match (self.validity, self.agreement) {
            (Some(why), Some(_)) => ("validity and agreement", why),
            (Some(why), None) => ("validity", why),
            (None, why) => ("agreement", why?),
        };
        Some(Finding::new(format!("{why}. If the run ends here, the broadcast is not reliable: it breaks {names}.")))
    }

    fn describe_with_crashes(self, execution: &Execution<'_>, correct: &[usize]) -> Finding {
        let validity = match self.validity {
            Some(why) => format!(" The validity of best-effort broadcast is broken: {why}."),
            None if !execution.unsent_messages().is_empty() => String::new(),
            None => {
                " Validity holds: it covers only correct senders, and every correct process delivers their messages."
                    .to_owned()
            }
        };
        let agreement = match (self.agreement, self.uniform_agreement) {
            (Some(why), _) => format!("Agreement is broken, and so is uniform agreement: {why}."),
            (None, Some(why)) => format!("{AGREEMENT} Uniform agreement is broken: {why}."),
            (None, None) => {
                format!("{AGREEMENT} Uniform agreement holds: they also deliver whatever a crashed process delivered.")
            }
        };
        let names = correct.iter().map(|row| execution.process_name(*row));
        let verb = form(correct.len(), "is", "are");
        let text = format!("If the run ends here, only {} {verb} correct.{validity} {agreement}", english::and(names));
        Finding::new(text)
    }
}
