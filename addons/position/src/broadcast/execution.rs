//! Derives an execution from a space–time diagram of broadcasts: its messages, a global order of its events, and their
//! vector clocks. Each process is one row of the diagram, and a `Cell` identifies one event.
//!
//! Diagrams in course material often omit events, so the following defaults apply:
//! - A row without deliveries delivers each message when it receives it, and its own messages when it sends them.
//! - If no process delivers a message of its own, each sender has its message from the moment that it sends it.
//! - A message without a send has an unknown sender. It gets an entry of its own in the clocks, so it follows no other
//!   message.

use crate::answer::Cell;
use crate::position::{Diagram, Event, Process};
use consensus_simulation::english::{and, form};

/// A message of a diagram.
#[derive(Clone, Debug)]
pub(crate) struct Message<'a> {
    pub(crate) name: &'a str,
    /// Its first send, if the diagram has one.
    pub(crate) send: Option<Cell>,
    /// Its entry in the clocks: the row of its sender, or a number after the last row.
    pub(super) sender: usize,
    /// Its sequence number at the sender, starting at 1.
    pub(super) number: u32,
    /// For each sender, how many of its messages are in the causal past, which includes the message itself.
    pub(super) past: Vec<u32>,
}

/// The first delivery of a message at a process.
#[derive(Clone, Copy, Debug)]
pub(super) struct Delivery {
    pub message: usize,
    pub cell: Cell,
}

/// An analysed diagram. Messages are identified by their index in `messages`, where causes precede their effects.
#[derive(Clone, Debug)]
pub struct Execution<'a> {
    pub(crate) diagram: &'a Diagram,
    pub(crate) messages: Vec<Message<'a>>,
    /// All events. Unless they form a cycle, each message is sent before it arrives.
    pub(crate) order: Vec<Cell>,
    /// Arrivals that form a causal cycle, if any. Each one's message is sent after the next arrival in the cycle.
    pub(super) cycle: Vec<Cell>,
    /// For each row, its deliveries without repetitions.
    pub(super) deliveries: Vec<Vec<Delivery>>,
    /// Whether the diagram has receives that count as deliveries, and no other deliveries.
    pub(super) shows_only_receives: bool,
    /// Whether the diagram leaves out that senders deliver their own messages.
    pub(super) omits_own_deliveries: bool,
    /// For each row, the index of each event's message.
    message_indices: Vec<Vec<Option<usize>>>,
    /// For each row, its clock after each event.
    clocks: Vec<Vec<Vec<u32>>>,
}

impl<'a> Execution<'a> {
    /// Analyses a diagram, which need not be possible.
    pub fn of(diagram: &'a Diagram) -> Execution<'a> {
        let rows = diagram.nodes.len();
        let has_event =
            |predicate: fn(&Event) -> bool| diagram.nodes.iter().flat_map(|node| &node.events).any(predicate);
        let Schedule { order, cycle } = schedule(diagram);
        let mut execution = Execution {
            diagram,
            messages: Vec::new(),
            order,
            cycle,
            deliveries: vec![Vec::new(); rows],
            shows_only_receives: diagram.nodes.iter().any(Process::delivers_on_receipt)
                && !has_event(|event| matches!(event, Event::Deliver(_))),
            omits_own_deliveries: false,
            message_indices: vec![Vec::new(); rows],
            clocks: vec![Vec::new(); rows],
        };
        let clock_len = execution.find_messages();
        execution.compute_clocks(clock_len);
        execution.omits_own_deliveries =
            has_event(|event| matches!(event, Event::Send(_))) && !execution.shows_own_delivery();
        execution
    }

    /// Returns whether some process delivers a message that it has sent.
    fn shows_own_delivery(&self) -> bool {
        self.deliveries
            .iter()
            .flatten()
            .any(|delivery| self.messages[delivery.message].send.is_some_and(|send| send.row == delivery.cell.row))
    }

    /// Lists the messages, and returns the number of entries in a clock.
    fn find_messages(&mut self) -> usize {
        let mut clock_len = self.row_count();
        for cell in &self.order {
            let name = name_of(self.event(*cell));
            let index = name.map(|name| {
                if let Some(index) = self.messages.iter().position(|message| message.name == name) {
                    return index;
                }
                let send = send_of(self.diagram, name);
                let sender = send.map_or(clock_len, |send| send.row);
                if send.is_none() {
                    clock_len += 1;
                }
                self.messages.push(Message { name, send, sender, number: 1, past: Vec::new() });
                self.messages.len() - 1
            });
            self.message_indices[cell.row].push(index);
        }
        clock_len
    }

    /// Finds the deliveries, the causal past of each message, and the clock of each event.
    fn compute_clocks(&mut self, clock_len: usize) {
        for message in &mut self.messages {
            message.past = (0..clock_len).map(|sender| u32::from(sender == message.sender)).collect();
        }
        for cell in self.order.clone() {
            let mut clock = self.clocks[cell.row].last().cloned().unwrap_or_else(|| vec![0; clock_len]);
            match self.message_at(cell) {
                Some(index) if self.messages[index].send == Some(cell) => {
                    clock[cell.row] += 1;
                    let message = &mut self.messages[index];
                    message.number = clock[cell.row];
                    message.past = clock.clone();
                }
                Some(index) if self.delivers(cell) && self.delivery(cell.row, index).is_none() => {
                    self.deliveries[cell.row].push(Delivery { message: index, cell });
                    for (entry, past) in clock.iter_mut().zip(&self.messages[index].past) {
                        *entry = (*entry).max(*past);
                    }
                }
                _ => {}
            }
            self.clocks[cell.row].push(clock);
        }
    }

    pub fn event(&self, cell: Cell) -> &'a Event {
        &self.diagram.nodes[cell.row].events[cell.column]
    }

    /// Returns what a process does at an event, as in "delivers a".
    pub fn action(&self, cell: Cell) -> String {
        match self.event(cell) {
            Event::Send(name) => format!("sends {name}"),
            Event::Receive(name) => format!("receives {name}"),
            Event::Deliver(name) => format!("delivers {name}"),
            Event::Crash => "crashes".to_owned(),
        }
    }

    /// Returns the message of an event, or `None` for a crash.
    pub(crate) fn message_at(&self, cell: Cell) -> Option<usize> {
        self.message_indices[cell.row][cell.column]
    }

    /// Returns the events of a row.
    pub(crate) fn cells(&self, row: usize) -> impl Iterator<Item = Cell> + use<> {
        (0..self.message_indices[row].len()).map(move |column| Cell { row, column })
    }

    /// Returns the first event at which a row receives or delivers a message.
    pub fn arrival(&self, row: usize, message: usize) -> Option<Cell> {
        self.cells(row)
            .find(|cell| self.message_at(*cell) == Some(message) && !matches!(self.event(*cell), Event::Send(_)))
    }

    /// Returns the first event at which a row delivers a message.
    pub fn delivery(&self, row: usize, message: usize) -> Option<Cell> {
        self.deliveries[row].iter().find(|delivery| delivery.message == message).map(|delivery| delivery.cell)
    }

    /// Returns the first crash of a row.
    pub fn crash(&self, row: usize) -> Option<Cell> {
        self.cells(row).find(|cell| *self.event(*cell) == Event::Crash)
    }

    /// Returns the vector clock of a process after it sends or delivers. A cycle or a missing send leaves the clocks
    /// undefined.
    pub fn clock(&self, cell: Cell) -> Option<String> {
        let updates_clock = self.delivers(cell) || matches!(self.event(cell), Event::Send(_));
        if !updates_clock || !self.cycle.is_empty() || !self.unsent_messages().is_empty() {
            return None;
        }
        Some(format_clock(&self.clocks[cell.row][cell.column]))
    }

    pub(super) fn row_count(&self) -> usize {
        self.diagram.nodes.len()
    }

    pub(super) fn process_name(&self, row: usize) -> &'a str {
        &self.diagram.nodes[row].name
    }

    pub(super) fn message_name(&self, message: usize) -> &'a str {
        self.messages[message].name
    }

    /// Returns whether an event counts as a delivery.
    pub(super) fn delivers(&self, cell: Cell) -> bool {
        match self.event(cell) {
            Event::Deliver(_) => true,
            Event::Receive(_) => self.diagram.nodes[cell.row].delivers_on_receipt(),
            Event::Send(_) | Event::Crash => false,
        }
    }

    /// Returns the event at which a process delivers a message. If the diagram omits the senders' own deliveries, or
    /// the row omits all deliveries, a send counts as one.
    pub(super) fn effective_delivery(&self, row: usize, message: usize) -> Option<Cell> {
        let delivery = self.delivery(row, message);
        if !self.omits_own_deliveries && !self.diagram.nodes[row].delivers_on_receipt() {
            return delivery;
        }
        delivery.or(self.messages[message].send.filter(|send| send.row == row))
    }

    /// Returns the messages whose send the diagram does not show.
    pub(super) fn unsent_messages(&self) -> Vec<usize> {
        (0..self.messages.len()).filter(|index| self.messages[*index].send.is_none()).collect()
    }

    /// Returns each process's messages in delivery order. `locate` finds the delivery for a row and a message.
    pub(super) fn sequences(&self, locate: fn(&Self, usize, usize) -> Option<Cell>) -> Vec<Vec<usize>> {
        let sequence = |row| {
            let message = |cell| self.message_at(cell).filter(|message| locate(self, row, *message) == Some(cell));
            self.cells(row).filter_map(message).collect()
        };
        (0..self.row_count()).map(sequence).collect()
    }

    /// Returns the beginning of a clause, as in "n1 delivers" or "n1 and n2 deliver".
    pub(super) fn who_delivers(&self, rows: impl ExactSizeIterator<Item = usize>) -> String {
        let verb = form(rows.len(), "delivers", "deliver");
        format!("{} {verb}", and(rows.map(|row| self.process_name(row))))
    }
}

impl Message<'_> {
    /// Returns whether it is in the causal past of another message.
    pub(super) fn precedes(&self, later: &Message<'_>) -> bool {
        self.name != later.name && self.number <= later.past[self.sender]
    }
}

/// Formats a vector clock as in "[1, 0, 2]".
pub(super) fn format_clock(clock: &[u32]) -> String {
    format!("[{}]", Vec::from_iter(clock.iter().map(u32::to_string)).join(", "))
}

fn name_of(event: &Event) -> Option<&str> {
    match event {
        Event::Send(name) | Event::Receive(name) | Event::Deliver(name) => Some(name),
        Event::Crash => None,
    }
}

fn send_of(diagram: &Diagram, name: &str) -> Option<Cell> {
    diagram.nodes.iter().enumerate().find_map(|(row, node)| {
        let column = node.events.iter().position(|event| matches!(event, Event::Send(sent) if sent == name))?;
        Some(Cell { row, column })
    })
}

struct Schedule {
    order: Vec<Cell>,
    /// The first causal cycle, or empty if there is none.
    cycle: Vec<Cell>,
}

/// Orders the events by running the processes round-robin.
fn schedule(diagram: &Diagram) -> Schedule {
    let rows = 0..diagram.nodes.len();
    let mut order = Vec::new();
    let mut cycle = Vec::new();
    let mut next_column = vec![0; rows.len()];
    loop {
        let unfinished =
            Vec::from_iter(rows.clone().filter(|row| next_column[*row] < diagram.nodes[*row].events.len()));
        let Some(&first) = unfinished.first() else { return Schedule { order, cycle } };
        let mut ready =
            Vec::from_iter(unfinished.into_iter().filter(|row| blocked_by(diagram, &next_column, *row).is_none()));
        if ready.is_empty() {
            // Break the deadlock, so that even an impossible diagram gets an order.
            let deadlock = find_cycle(diagram, &next_column, first);
            ready.push(deadlock[0].row);
            if cycle.is_empty() {
                cycle = deadlock;
            }
        }
        for row in ready {
            order.push(Cell { row, column: next_column[row] });
            next_column[row] += 1;
        }
    }
}

/// Returns the process that must first send the message of this row's next event.
fn blocked_by(diagram: &Diagram, next_column: &[usize], row: usize) -> Option<usize> {
    match &diagram.nodes[row].events[next_column[row]] {
        Event::Receive(name) | Event::Deliver(name) => {
            send_of(diagram, name).filter(|send| next_column[send.row] <= send.column).map(|send| send.row)
        }
        Event::Send(_) | Event::Crash => None,
    }
}

/// Returns the next events of processes that wait for each other. Every unfinished process must be blocked.
fn find_cycle(diagram: &Diagram, next_column: &[usize], blocked_row: usize) -> Vec<Cell> {
    // Every row waits for another one, so a walk of as many steps as there are rows ends on a cycle.
    let walk = |from| std::iter::successors(Some(from), |row| blocked_by(diagram, next_column, *row));
    let start = walk(blocked_row).nth(diagram.nodes.len()).unwrap_or(blocked_row);
    let others = walk(start).skip(1).take_while(|row| *row != start);
    [start].into_iter().chain(others).map(|row| Cell { row, column: next_column[row] }).collect()
}
