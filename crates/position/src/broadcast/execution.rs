//! A diagram as an execution: its messages, an order in which its events can happen, and their vector clocks.
//!
//! Courses leave out of a diagram what they take for granted, so three things can be missing:
//! - If no process delivers anything, each message is delivered when it is received.
//! - If no process delivers a message of its own, each sender has its message from the moment that it sends it.
//! - A message without a send has an unknown sender. It gets an entry of its own in the clocks, so it follows no other message.

use crate::answer::Cell;
use crate::position::{Diagram, Event};
use consensus_engine::internal::english::{and, form};

/// A message of a diagram.
#[derive(Clone, Debug)]
pub struct Message<'a> {
    pub name: &'a str,
    /// Its first send, if the diagram has one.
    pub send: Option<Cell>,
    /// Its entry in the clocks: the row of its sender, or a number after the last row.
    pub(super) sender: usize,
    /// The sender's number for it, from 1.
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

/// What follows from a diagram. A message is named by its index, and a cause has a lower index than its effects.
#[derive(Clone, Debug)]
pub struct Execution<'a> {
    pub diagram: &'a Diagram,
    pub messages: Vec<Message<'a>>,
    /// All events. Unless they form a cycle, each message is sent before it arrives.
    pub order: Vec<Cell>,
    /// Arrivals that wait for each other. The message of each is sent after the next one, and that of the last after the first.
    pub(super) cycle: Vec<Cell>,
    /// For each row, its deliveries without repetitions.
    pub(super) deliveries: Vec<Vec<Delivery>>,
    /// Whether each receive counts as a delivery.
    pub(super) delivers_on_receipt: bool,
    /// Whether the diagram leaves out that senders deliver their own messages.
    pub(super) omits_own_deliveries: bool,
    /// For each row, the index of each event's message.
    indices: Vec<Vec<Option<usize>>>,
    /// For each row, its clock after each event.
    clocks: Vec<Vec<Vec<u32>>>,
}

impl<'a> Execution<'a> {
    /// Analyses a diagram, which need not be possible.
    pub fn of(diagram: &'a Diagram) -> Execution<'a> {
        let rows = diagram.nodes.len();
        let any = |is: fn(&Event) -> bool| diagram.nodes.iter().flat_map(|node| &node.events).any(is);
        let (order, cycle) = schedule(diagram);
        let mut execution = Execution {
            diagram,
            messages: Vec::new(),
            order,
            cycle,
            deliveries: vec![Vec::new(); rows],
            delivers_on_receipt: any(|event| matches!(event, Event::Receive(_)))
                && !any(|event| matches!(event, Event::Deliver(_))),
            omits_own_deliveries: false,
            indices: vec![Vec::new(); rows],
            clocks: vec![Vec::new(); rows],
        };
        let senders = execution.find_messages();
        execution.run_clocks(senders);
        let mut sent = execution.messages.iter().enumerate().filter_map(|(index, m)| Some((index, m.send?.row)));
        execution.omits_own_deliveries = any(|event| matches!(event, Event::Send(_)))
            && sent.all(|(index, row)| execution.delivery(row, index).is_none());
        execution
    }

    /// Lists the messages, and returns the number of entries in a clock.
    fn find_messages(&mut self) -> usize {
        let mut senders = self.rows();
        for cell in &self.order {
            let index = name_of(&self.diagram.nodes[cell.row].events[cell.column]).map(|name| {
                self.messages.iter().position(|message| message.name == name).unwrap_or_else(|| {
                    let send = send_of(self.diagram, name);
                    let sender = send.map_or(senders, |send| send.row);
                    senders += usize::from(send.is_none());
                    self.messages.push(Message { name, send, sender, number: 1, past: Vec::new() });
                    self.messages.len() - 1
                })
            });
            self.indices[cell.row].push(index);
        }
        senders
    }

    /// Finds the deliveries, the causal past of each message, and the clock of each event.
    fn run_clocks(&mut self, senders: usize) {
        for message in &mut self.messages {
            message.past = (0..senders).map(|sender| u32::from(sender == message.sender)).collect();
        }
        for cell in self.order.clone() {
            let mut clock = self.clocks[cell.row].last().cloned().unwrap_or_else(|| vec![0; senders]);
            match self.message_at(cell) {
                Some(index) if self.messages[index].send == Some(cell) => {
                    clock[cell.row] += 1;
                    let message = &mut self.messages[index];
                    (message.number, message.past) = (clock[cell.row], clock.clone());
                }
                Some(index) if self.delivers(cell) && self.delivery(cell.row, index).is_none() => {
                    self.deliveries[cell.row].push(Delivery { message: index, cell });
                    clock.iter_mut().zip(&self.messages[index].past).for_each(|(own, past)| *own = (*own).max(*past));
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
    pub fn message_at(&self, cell: Cell) -> Option<usize> {
        self.indices[cell.row][cell.column]
    }

    /// Returns the events of a row.
    pub fn cells(&self, row: usize) -> impl Iterator<Item = Cell> + use<> {
        (0..self.indices[row].len()).map(move |column| Cell { row, column })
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

    /// Returns the vector clock of a process after it sends or delivers. A cycle or a missing send leaves the clocks undefined.
    pub fn clock(&self, cell: Cell) -> Option<String> {
        let counts = self.delivers(cell) || matches!(self.event(cell), Event::Send(_));
        (counts && self.cycle.is_empty() && self.without_send().is_empty())
            .then(|| vector(&self.clocks[cell.row][cell.column]))
    }

    pub(super) fn rows(&self) -> usize {
        self.diagram.nodes.len()
    }

    /// Returns the name of a row.
    pub(super) fn process(&self, row: usize) -> &'a str {
        &self.diagram.nodes[row].name
    }

    /// Returns the name of a message.
    pub(super) fn name(&self, message: usize) -> &'a str {
        self.messages[message].name
    }

    /// Returns whether an event counts as a delivery.
    pub(super) fn delivers(&self, cell: Cell) -> bool {
        match self.event(cell) {
            Event::Deliver(_) => true,
            Event::Receive(_) => self.delivers_on_receipt,
            Event::Send(_) | Event::Crash => false,
        }
    }

    /// Returns the event from which on a row has a message: its delivery, or the send that stands for it.
    pub(super) fn has_since(&self, row: usize, message: usize) -> Option<Cell> {
        let own = self.messages[message].send.filter(|send| self.omits_own_deliveries && send.row == row);
        self.delivery(row, message).or(own)
    }

    /// Returns the messages whose send the diagram does not show.
    pub(super) fn without_send(&self) -> Vec<usize> {
        (0..self.messages.len()).filter(|index| self.messages[*index].send.is_none()).collect()
    }

    /// Returns for each row its messages, in the order of the events that `place` gives them there.
    pub(super) fn sequences(&self, place: fn(&Self, usize, usize) -> Option<Cell>) -> Vec<Vec<usize>> {
        let sequence = |row| {
            let message = |cell| self.message_at(cell).filter(|message| place(self, row, *message) == Some(cell));
            self.cells(row).filter_map(message).collect()
        };
        (0..self.rows()).map(sequence).collect()
    }

    /// Returns the beginning of a clause, as in "n1 delivers" or "n1 and n2 deliver".
    pub(super) fn who_delivers(&self, rows: impl ExactSizeIterator<Item = usize>) -> String {
        let verb = form(rows.len(), "delivers", "deliver");
        format!("{} {verb}", and(rows.map(|row| self.process(row))))
    }
}

impl Message<'_> {
    /// Returns whether it is in the causal past of another message.
    pub(super) fn precedes(&self, later: &Message<'_>) -> bool {
        self.name != later.name && self.number <= later.past[self.sender]
    }
}

/// Returns a clock as in "[1, 0, 2]".
pub(super) fn vector(clock: &[u32]) -> String {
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

/// Lets the processes take turns. Returns the order of the events, and the first cycle that had to be broken.
fn schedule(diagram: &Diagram) -> (Vec<Cell>, Vec<Cell>) {
    let rows = 0..diagram.nodes.len();
    let (mut order, mut cycle, mut next) = (Vec::new(), Vec::new(), vec![0; rows.len()]);
    // The row that has yet to send the message of a row's next event.
    let awaited = |next: &[usize], row: usize| match &diagram.nodes[row].events[next[row]] {
        Event::Receive(name) | Event::Deliver(name) => {
            send_of(diagram, name).filter(|send| next[send.row] <= send.column).map(|send| send.row)
        }
        Event::Send(_) | Event::Crash => None,
    };
    loop {
        let unfinished = Vec::from_iter(rows.clone().filter(|row| next[*row] < diagram.nodes[*row].events.len()));
        let Some(&first) = unfinished.first() else { return (order, cycle) };
        let mut ready = Vec::from_iter(unfinished.into_iter().filter(|row| awaited(&next, *row).is_none()));
        if ready.is_empty() {
            // Every row waits for another one, so a walk of as many steps as there are rows ends on a cycle.
            let walk = |from| std::iter::successors(Some(from), |row| awaited(&next, *row));
            let start = walk(first).nth(rows.len()).unwrap_or(first);
            if cycle.is_empty() {
                let others = walk(start).skip(1).take_while(|row| *row != start);
                cycle = [start].into_iter().chain(others).map(|row| Cell { row, column: next[row] }).collect();
            }
            ready.push(start);
        }
        for row in ready {
            order.push(Cell { row, column: next[row] });
            next[row] += 1;
        }
    }
}
