//! Checks a broadcast diagram for FIFO order or causal order, and explains the verdict.
//!
//! Both orders require a process to deliver certain earlier messages first. Messages are identified by their indexes in
//! the `Execution`, and events by their cells in the diagram.
//!
//! If P1 sends a and then b, both orders require a before b. If P2 delivers a and then sends c, only causal order
//! requires a before c. A message's `past` is its vector clock, and `number` its sequence number at the sender.

use super::execution::{Delivery, Execution};
use super::rules::{Order, disagreements};
use super::verdict::{Verdict, Violation, abridged_list, join_clauses};
use crate::answer::{Cell, Finding};
use consensus_simulation::english::{self, form};
use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

/// Two messages of which the later one is delivered too early. Pairs that are easier to explain sort first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Pair {
    /// Whether the earlier message is not delivered at all.
    is_gap: bool,
    later: usize,
    earlier: Reverse<usize>,
}

/// Returns whether the diagram satisfies `order`, with the reason.
pub(super) fn check(execution: &Execution<'_>, order: Order) -> Verdict {
    let pairs = early_deliveries(execution, order);
    let name = order.name();
    if !pairs.is_empty() {
        return violated(execution, order, &pairs);
    }
    if execution.messages.len() < 2 {
        return Verdict::new(Some(true), name, format!("It is {name}: a violation needs two messages."));
    }
    if !execution.unsent_messages().is_empty() {
        return Verdict::new(None, name, explain_undecided(execution, order));
    }
    let reason = match order {
        Order::Fifo => explain_fifo(execution),
        Order::Causal => explain_causal(execution),
    };
    Verdict::new(Some(true), name, reason)
}

/// Builds the verdict for a violated order, and mentions any weaker definition that still holds.
fn violated(execution: &Execution<'_>, order: Order, pairs: &BTreeMap<Pair, Vec<Cell>>) -> Verdict {
    let violations = Vec::from_iter(pairs.iter().map(|(pair, cells)| violation(execution, order, *pair, cells)));
    // Mark all violations, so that the user can trust every unmarked delivery.
    let at_fault = violations.iter().flat_map(|violation| violation.at_fault.iter().copied()).collect();
    let mut verdict = Verdict { at_fault, ..Verdict::broken(order.name(), violations.into_iter()) };
    if pairs.keys().all(|pair| pair.is_gap) {
        verdict.add(
            "A weaker definition allows this: it compares only the messages that a process does deliver, which suits \
             messages that are not sent to all.",
        );
    }
    if pairs.values().flatten().all(|cell| execution.crash(cell.row).is_some()) {
        verdict.add(
            "Every process that breaks the order crashes, so a definition that covers only correct processes allows \
             this.",
        );
    }
    verdict
}

/// Returns the pairs that break an order, each with the deliveries of its later message that come too early.
fn early_deliveries(execution: &Execution<'_>, order: Order) -> BTreeMap<Pair, Vec<Cell>> {
    let messages = &execution.messages;
    let mut pairs = BTreeMap::<_, Vec<_>>::new();
    for &Delivery { message: later, cell } in execution.deliveries.iter().flatten() {
        let is_missing = |message: &usize| match execution.effective_delivery(cell.row, *message) {
            Some(since) => since >= cell,
            // This process could be the message's unknown sender, whose own deliveries the diagram omits.
            None => messages[*message].send.is_some() || !execution.omits_own_deliveries,
        };
        let missing = Vec::from_iter((0..messages.len()).filter(is_missing));
        // For each sender, count the messages in the causal past that were delivered without a gap.
        let mut delivered = messages[later].past.clone();
        for message in missing.iter().map(|message| &messages[*message]) {
            delivered[message.sender] = delivered[message.sender].min(message.number - 1);
        }
        if order.allows(&messages[later], &delivered) {
            continue;
        }
        for earlier in missing.into_iter().filter(|earlier| order.must_precede(&messages[*earlier], &messages[later])) {
            let is_gap = execution.delivery(cell.row, earlier).is_none();
            pairs.entry(Pair { is_gap, later, earlier: Reverse(earlier) }).or_default().push(cell);
        }
    }
    pairs
}

/// Explains why the deliveries in `early` violate the order.
fn violation(execution: &Execution<'_>, order: Order, pair: Pair, early: &[Cell]) -> Violation {
    let Pair { is_gap, later, earlier: Reverse(earlier) } = pair;
    let first = execution.message_name(earlier);
    let second = execution.message_name(later);
    let subject = execution.who_delivers(early.iter().map(|cell| cell.row));
    let offence = format!("{subject} {second} {} {first}", if is_gap { "without having delivered" } else { "before" });
    let chain = chain(execution, earlier, later);
    let links = Vec::from_iter(chain.windows(2).filter_map(|ends| link(execution, ends[0], ends[1])));
    let text = match order {
        Order::Fifo => {
            format!(
                "{} sends {first} before {second}, but {offence}.",
                execution.process_name(execution.messages[later].sender)
            )
        }
        Order::Causal => {
            let arrows = Vec::from_iter(chain.iter().map(|message| execution.message_name(*message))).join(" → ");
            format!("{}, so {arrows}. But {offence}.", join_clauses(links.iter().map(|link| link.text.clone())))
        }
    };
    let late = early.iter().filter_map(|cell| execution.delivery(cell.row, earlier));
    let at_fault = Vec::from_iter(early.iter().copied().chain(late));
    let cells = links.into_iter().flat_map(|link| link.cells).chain(at_fault.iter().copied()).collect();
    Violation { finding: Finding { cells, ..Finding::new(text) }, at_fault }
}

/// Returns the two events that make `earlier` a direct cause of `later`: the sender of `later` first sends or delivers
/// `earlier`, and then sends `later`.
fn link_cells(execution: &Execution<'_>, earlier: usize, later: usize) -> Option<[Cell; 2]> {
    let send = execution.messages[later].send?;
    let cause = match execution.messages[earlier].send {
        Some(earlier_send) if earlier_send.row == send.row => earlier_send,
        _ => execution.delivery(send.row, earlier)?,
    };
    (cause < send).then_some([cause, send])
}

/// Returns the clause that says why `earlier` is a direct cause of `later`, if it is one.
fn link(execution: &Execution<'_>, earlier: usize, later: usize) -> Option<Finding> {
    let [cause, send] = link_cells(execution, earlier, later)?;
    let process = execution.process_name(send.row);
    let first = execution.message_name(earlier);
    let second = execution.message_name(later);
    let text = if execution.delivers(cause) {
        format!("{process} delivered {first} before it sent {second}")
    } else {
        format!("{process} sent {first} before {second}")
    };
    Some(Finding { cells: vec![cause, send], ..Finding::new(text) })
}

/// Returns a shortest chain of direct causes from `earlier` to `later`, which it precedes.
fn chain(execution: &Execution<'_>, earlier: usize, later: usize) -> Vec<usize> {
    // Search breadth-first from `later`, and record for each cause the next message in the chain.
    let mut effect = vec![None; later + 1];
    let mut pending = VecDeque::from([later]);
    while let Some(message) = pending.pop_front() {
        for (cause, known) in effect.iter_mut().enumerate().take(message).skip(earlier) {
            if known.is_none() && link_cells(execution, cause, message).is_some() {
                *known = Some(message);
                pending.push_back(cause);
            }
        }
    }
    std::iter::successors(Some(earlier), |message| effect[*message]).collect()
}

fn explain_fifo(execution: &Execution<'_>) -> String {
    let mut sends = Vec::new();
    for row in 0..execution.row_count() {
        let sent = execution.messages.iter().filter(|message| message.sender == row);
        let names: Vec<&str> = sent.map(|message| message.name).collect();
        if names.len() > 1 {
            sends.push(format!("{} sends {}", execution.process_name(row), names.join(" before ")));
        }
    }
    match join_clauses(sends).as_str() {
        "" => "It is FIFO: FIFO order relates only messages of one sender, and no process sends two.".to_owned(),
        sends => format!(
            "It is FIFO: {sends}, and no process delivers a message ahead of an earlier one from the same sender. \
             Messages of different senders may come in any order."
        ),
    }
}

fn explain_causal(execution: &Execution<'_>) -> String {
    let dependencies = describe_direct_dependencies(execution);
    let mut text = match dependencies.len() {
        0 => "It is causal: no process sends a message after it has sent or delivered another one. All messages are \
              therefore concurrent, and may be delivered in any order."
            .to_owned(),
        count => format!(
            "It is causal: no process delivers a message ahead of one that it depends on. The {} {}.{}",
            form(count, "only dependency is", "direct dependencies are"),
            abridged_list(dependencies),
            describe_concurrent_pair(execution).unwrap_or_default()
        ),
    };
    text.extend(describe_apparent_dependency(execution));
    text
}

/// Returns all pairs of messages, with the lower index first.
fn message_pairs(message_count: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..message_count).flat_map(|later| (0..later).map(move |earlier| (earlier, later)))
}

/// Describes each dependency that does not follow from two others.
fn describe_direct_dependencies(execution: &Execution<'_>) -> Vec<String> {
    let messages = &execution.messages;
    let precedes = |earlier: usize, later: usize| messages[earlier].precedes(&messages[later]);
    let mut descriptions = Vec::new();
    for (earlier, later) in message_pairs(messages.len()) {
        let is_transitive = (earlier..later).any(|between| precedes(earlier, between) && precedes(between, later));
        if precedes(earlier, later)
            && !is_transitive
            && let Some(reason) = link(execution, earlier, later)
        {
            descriptions.push(format!("{} → {} ({})", messages[earlier].name, messages[later].name, reason.text));
        }
    }
    descriptions
}

/// Points out two messages that are delivered in both orders.
fn describe_concurrent_pair(execution: &Execution<'_>) -> Option<String> {
    let (first, second) = *disagreements(&execution.sequences(Execution::delivery)).first()?;
    let first = execution.message_name(first);
    let second = execution.message_name(second);
    Some(format!(" {first} and {second} are concurrent, so they may be delivered in either order."))
}

/// Points out a message that had arrived, but was not delivered, when another was sent. Happens-before relates the two,
/// so a student may see a dependency.
fn describe_apparent_dependency(execution: &Execution<'_>) -> Option<String> {
    let messages = &execution.messages;
    let (earlier, later) = message_pairs(messages.len()).find(|&(earlier, later)| {
        let Some(send) = messages[later].send else { return false };
        let had_arrived = execution.arrival(send.row, earlier).is_some_and(|arrival| arrival < send);
        had_arrived && !messages[earlier].precedes(&messages[later])
    })?;
    let process = execution.process_name(messages[later].sender);
    let first = execution.message_name(earlier);
    let second = execution.message_name(later);
    Some(format!(" {second} does not depend on {first}, which {process} had received but not delivered."))
}

/// Explains why missing sends leave the order undecided.
fn explain_undecided(execution: &Execution<'_>, order: Order) -> String {
    let unsent = execution.unsent_messages();
    let names = abridged_list(unsent.iter().map(|message| execution.message_name(*message).to_owned()));
    let (unknown, condition) = match order {
        Order::Fifo => ("and in which order", "have different senders"),
        Order::Causal => ("and after which other messages", "are concurrent"),
    };
    let mut text = format!("Whether it is {} depends on who sends {names}, {unknown}.", order.name());
    let mut pairs = disagreements(&execution.sequences(Execution::delivery)).into_iter();
    if let Some((first, second)) = pairs.find(|(first, second)| unsent.contains(first) || unsent.contains(second)) {
        let both = english::and([first, second].map(|message| execution.message_name(message)));
        text += &format!(
            " It can be {} only if {both} {condition}, because they are delivered in both orders.",
            order.name()
        );
    }
    text
}
