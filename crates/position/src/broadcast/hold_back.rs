//! What FIFO broadcast and causal broadcast would do if the messages were sent and arrived as in the diagram.

use super::execution::{Execution, Message, vector};
use super::rules::Order;
use super::verdict::abridged;
use crate::answer::{Cell, Detail, Finding};
use consensus_engine::internal::english;

/// A message that a process cannot deliver when it arrives.
struct Wait {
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
    pending: Vec<usize>,
    /// Each delivery, with `delivered` after it.
    log: Vec<String>,
}

/// A run of the protocol. Every message has a send.
struct Simulation<'a> {
    execution: &'a Execution<'a>,
    order: Order,
    /// The messages, with the stamps that they get in this run.
    messages: Vec<Message<'a>>,
    processes: Vec<Process>,
    waits: Vec<Wait>,
}

/// Returns what the protocol of an order holds back, and in which order each process then delivers.
pub fn detail(execution: &Execution<'_>, order: Order) -> Detail {
    let process = Process { delivered: vec![0; execution.rows()], ..Process::default() };
    let mut simulation = Simulation {
        execution,
        order,
        messages: execution.messages.clone(),
        processes: vec![process; execution.rows()],
        waits: Vec::new(),
    };
    execution.order.iter().for_each(|cell| simulation.play(*cell));
    Detail { title: format!("What {} broadcast would hold back", order.name()), findings: simulation.findings() }
}

impl Simulation<'_> {
    fn play(&mut self, cell: Cell) {
        let Some(index) = self.execution.message_at(cell) else { return };
        let message = &mut self.messages[index];
        if message.send == Some(cell) {
            // What the sender still holds back is no cause. Neither is what the diagram lets it deliver only later.
            let delivered = &self.processes[cell.row].delivered;
            message.past.iter_mut().zip(delivered).for_each(|(past, delivered)| *past = (*past).min(*delivered));
            message.past[cell.row] = message.number;
        }
        // A sender has its own message at once, unless the diagram shows it arriving.
        if self.execution.arrival(cell.row, index).or(message.send) == Some(cell) {
            self.arrive(index, cell);
        }
    }

    fn arrive(&mut self, index: usize, cell: Cell) {
        let missing = self.missing(cell.row, index);
        if !missing.is_empty() {
            self.waits.push(Wait { message: index, arrival: cell, missing, release: None });
        }
        let process = &mut self.processes[cell.row];
        process.pending.push(index);
        while let Some(at) =
            process.pending.iter().position(|each| self.order.allows(&self.messages[*each], &process.delivered))
        {
            let next = process.pending.remove(at);
            process.delivered[self.messages[next].sender] += 1;
            process.log.push(format!("{} {}", self.messages[next].name, vector(&process.delivered)));
            if let Some(wait) = self.waits.iter_mut().find(|wait| wait.message == next && wait.arrival.row == cell.row)
            {
                wait.release = Some((index, cell));
            }
        }
    }

    /// Returns the messages that a row has yet to deliver before a message.
    fn missing(&self, row: usize, message: usize) -> Vec<usize> {
        let is_missing = |earlier: &Message<'_>| {
            self.order.relates(earlier, &self.messages[message])
                && earlier.number > self.processes[row].delivered[earlier.sender]
        };
        (0..message).filter(|earlier| is_missing(&self.messages[*earlier])).collect()
    }

    fn findings(&self) -> Vec<Finding> {
        let execution = self.execution;
        let mut findings = Vec::from_iter(self.waits.iter().map(|wait| self.explain(wait)));
        if findings.is_empty() {
            findings.push(Finding::says("Every message could be delivered as soon as it arrives."));
        }
        if self.order == Order::Causal {
            let changed = self.messages.iter().zip(&execution.messages).filter(|(now, drawn)| now.past != drawn.past);
            findings.extend(changed.map(|(now, drawn)| {
                let (name, new, old) = (now.name, vector(&now.past), vector(&drawn.past));
                let text = format!(
                    "{name} would carry {new} instead of {old}, because a message that is held back causes nothing yet."
                );
                Finding { cells: Vec::from_iter(now.send), ..Finding::says(text) }
            }));
        }
        let logs = self.processes.iter().enumerate().filter(|(_, process)| !process.log.is_empty());
        findings.extend(logs.map(|(row, process)| {
            Finding::says(format!("{} would deliver {}.", execution.process(row), process.log.join(", then ")))
        }));
        findings.push(Finding::says(
            "The vector after each delivery counts the messages that the process has delivered from each sender.",
        ));
        findings
    }

    fn explain(&self, Wait { message, arrival, missing, release }: &Wait) -> Finding {
        let (execution, row, held) = (self.execution, arrival.row, &self.messages[*message]);
        let names = |messages: &[usize]| abridged(messages.iter().map(|message| execution.name(*message).to_owned()));
        let stamp = match self.order {
            Order::Fifo => format!("is message {} of {}", held.number, execution.process(held.sender)),
            Order::Causal => format!("carries {}", vector(&held.past)),
        };
        let (process, name) = (execution.process(row), held.name);
        let end = match release {
            Some((last, _)) => format!("until {} arrives", execution.name(*last)),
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
        let text =
            format!("{process} would hold back {name} {end}: {name} {stamp}, so it must follow {}.", names(missing));
        Finding { cells: [*arrival].into_iter().chain(release.map(|(_, cell)| cell)).collect(), ..Finding::says(text) }
    }
}
