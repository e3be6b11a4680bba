//! A space–time diagram of broadcasts, as a user enters it: a list of events for each process.

use serde::{Deserialize, Serialize};

/// The maximum number of events of one process.
pub(crate) const MAX_EVENTS: usize = 32;

/// The maximum number of different messages.
pub(crate) const MAX_MESSAGES: usize = 12;

/// The events of all processes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagram {
    pub nodes: Vec<Process>,
}

/// One process, which is one row of the diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Process {
    pub name: String,
    /// Its events, in their order.
    pub events: Vec<Event>,
    /// Whether the row states that it delivers none of the messages that it receives. Otherwise, a row without
    /// deliveries delivers each message on receipt.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub delivers_nothing: bool,
}

impl Process {
    /// Creates a process that delivers only where `events` say so.
    pub fn with_explicit_deliveries(name: String, events: Vec<Event>) -> Process {
        let process = Process { name, events, delivers_nothing: false };
        Process { delivers_nothing: process.delivers_on_receipt(), ..process }
    }

    /// Returns whether each of its receives counts as a delivery, because the row shows no deliveries.
    pub(crate) fn delivers_on_receipt(&self) -> bool {
        let receives = self.events.iter().any(|event| matches!(event, Event::Receive(_)));
        let delivers = self.events.iter().any(|event| matches!(event, Event::Deliver(_)));
        receives && !delivers && !self.delivers_nothing
    }
}

/// An event, with the name of its message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Event {
    /// The process broadcasts the message.
    Send(String),
    /// The message arrives. Without this event, it arrives just before it is delivered.
    Receive(String),
    Deliver(String),
    Crash,
}
