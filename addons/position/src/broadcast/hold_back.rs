//! Replays the sends and arrivals of a diagram under FIFO or causal broadcast, to show which messages that protocol
//! would keep in its hold-back queue, and until when.
//!
//! For example, P1 sends a and then b, but b reaches P2 first. FIFO broadcast holds b back until a arrives. Each
//! process is one *row* of the diagram, a `Cell` is one event, and a message's `past` is its vector clock.

use super::execution::{Execution, Message, format_clock};
use super::rules::Order;
use super::verdict::abridged_list;
use crate::answer::{Cell, Detail, Finding};
use consensus_simulation::english;

/// A message that a process cannot deliver when it arrives.
struct HeldMessage {
    message: usize,
    arrival: Cell,
    /// The messages that it waits for.
    missing: Vec<usize>,
    /// The message whose arrival releases it, and that arrival.
    release: Option<(usize, Cell)>,
}

/// One process that runs the protocol.
#[derive(Clone, Default)]
struct Process {
    /// For each sender, how many of its messages the process has delivered.
    delivered: Vec<u32>,
    /// The hold-back queue.
    pending: Vec<usize>,
    /// A label for each delivery: the message's name and the value of `delivered` afterwards.
    log: Vec<String>,
}

/// A run of the protocol. Every message has a send.
struct Simulation<'a> {
    execution: &'a Execution<'a>,
    order: Order,
    /// The messages, with the vector clocks that they get in this replay.
    messages: Vec<Message<'a>>,
    processes: Vec<Process>,
    held: Vec<HeldMessage>,
}

/// Describes what a protocol that enforces `order` holds back, and the resulting deliveries of each process.
pub(crate) fn detail(execution: &Execution<'_>, order: Order) -> Detail {
    let process = Process { delivered: vec![0; execution.row_count()], ..Process::default() };
    let mut simulation = Simulation {
        execution,
        order,
        messages: execution.messages.clone(),
        processes: vec![process; execution.row_count()],
        held: Vec::new(),
    };
    for cell in &execution.order {
        simulation.play(*cell);
    }
    Detail { title: format!("What {} broadcast would hold back", order.name()), findings: simulation.findings() }
}

impl Simulation<'_> {
    /// Replays one event of the diagram.
    fn play(&mut self, cell: Cell) {
        let Some(index) = self.execution.message_at(cell) else { return };
        let message = &mut self.messages[index];
        if message.send == Some(cell) {
            // A message depends only on what its sender has delivered both in this replay and in the diagram.
            let delivered = &self.processes[cell.row].delivered;
            for (past, delivered) in message.past.iter_mut().zip(delivered) {
                *past = (*past).min(*delivered);
            }
            message.past[cell.row] = message.number;
        }
        // A sender has its own message at once, unless the diagram shows it arriving.
        if self.execution.arrival(cell.row, index).or(message.send) == Some(cell) {
            self.arrive(index, cell);
        }
    }

    /// Queues a message that arrives at `cell`, then delivers every queued message that the order allows.
    fn arrive(&mut self, index: usize, cell: Cell) {
        let missing = self.missing(cell.row, index);
        if !missing.is_empty() {
            self.held.push(HeldMessage { message: index, arrival: cell, missing, release: None });
        }
        let process = &mut self.processes[cell.row];
        process.pending.push(index);
        while let Some(offset) =
            process.pending.iter().position(|pending| self.order.allows(&self.messages[*pending], &process.delivered))
        {
            let next = process.pending.remove(offset);
            process.delivered[self.messages[next].sender] += 1;
            process.log.push(format!("{} {}", self.messages[next].name, format_clock(&process.delivered)));
            if let Some(held) = self.held.iter_mut().find(|held| held.message == next && held.arrival.row == cell.row) {
                held.release = Some((index, cell));
            }
        }
    }

    /// Returns the messages that a row has yet to deliver before a message.
    fn missing(&self, row: usize, message: usize) -> Vec<usize> {
        let is_missing = |earlier: &Message<'_>| {
            self.order.must_precede(earlier, &self.messages[message])
                && earlier.number > self.processes[row].delivered[earlier.sender]
        };
        (0..message).filter(|earlier| is_missing(&self.messages[*earlier])).collect()
    }

    fn findings(&self) -> Vec<Finding> {
        let execution = self.execution;
        let mut findings = Vec::from_iter(self.held.iter().map(|held| self.explain(held)));
        if findings.is_empty() {
            findings.push(Finding::new("Every message could be delivered as soon as it arrives."));
        }
        if self.order == Order::Causal {
            let changed = self
                .messages
                .iter()
                .zip(&execution.messages)
                .filter(|(replayed, original)| replayed.past != original.past);
            findings.extend(changed.map(|(replayed, original)| {
                let name = replayed.name;
                let new = format_clock(&replayed.past);
                let old = format_clock(&original.past);
                let text = format!(
                    "{name} would carry {new} instead of {old}, because a message that is held back causes nothing yet."
                );
                Finding { cells: Vec::from_iter(replayed.send), ..Finding::new(text) }
            }));
        }
        let logs = self.processes.iter().enumerate().filter(|(_, process)| !process.log.is_empty());
        findings.extend(logs.map(|(row, process)| {
            Finding::new(format!("{} would deliver {}.", execution.process_name(row), process.log.join(", then ")))
        }));
        findings.push(Finding::new(
            "The vector after each delivery counts the messages that the process has delivered from each sender.",
        ));
        findings
    }

    /// Explains why and for how long a message is held back.
    fn explain(&self, HeldMessage { message, arrival, missing, release }: &HeldMessage) -> Finding {
        let execution = self.execution;
        let row = arrival.row;
        let held = &self.messages[*message];
        let names = |messages: &[usize]| {
            abridged_list(messages.iter().map(|message| execution.message_name(*message).to_owned()))
        };
        let stamp = match self.order {
            Order::Fifo => format!("is message {} of {}", held.number, execution.process_name(held.sender)),
            Order::Causal => format!("carries {}", format_clock(&held.past)),
        };
        let process = execution.process_name(row);
        let name = held.name;
        let duration = match release {
            Some((last, _)) => format!("until {} arrives", execution.message_name(*last)),
            None => {
                let mut absent = self.missing(row, *message);
                absent.retain(|message| !self.processes[row].pending.contains(message));
                format!(
                    "to the end, because {} never {} there",
                    names(&absent),
                    english::form(absent.len(), "arrives", "arrive")
                )
            }
        };
        let text = format!(
            "{process} would hold back {name} {duration}: {name} {stamp}, so it must follow {}.",
            names(missing)
        );
        Finding { cells: [*arrival].into_iter().chain(release.map(|(_, cell)| cell)).collect(), ..Finding::new(text) }
    }
}
