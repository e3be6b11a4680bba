//! A space–time diagram of broadcasts, as a user enters it: a list of events for each process.

use serde::{Deserialize, Serialize};

/// The maximum number of events of one process.
pub const MAX_EVENTS: usize = 32;

/// The maximum number of different messages.
pub const MAX_MESSAGES: usize = 12;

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
