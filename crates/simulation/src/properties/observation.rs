//! The input of the property monitor: the events that a simulated run reports, and the conditions under which liveness
//! is checked.

use consensus_protocols::protocol::{ClientId, Command, Fact, NodeId, NodeSet, SnapshotRef, Value};

/// When something happened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Moment {
    /// The number of the event that is being executed.
    pub event: u32,
    /// Virtual time in microseconds.
    pub at: u64,
}

/// A client operation on the state machine. In a key-value store, each key is a separate register.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Operation {
    /// The key in a key-value store, or `None` for a single register or log.
    pub key: Option<Value>,
    /// What the operation does to that register or log.
    pub action: Action,
}

/// The action of an operation on a register or a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// Read the register.
    Read,
    /// Write this value to the register.
    Write(Value),
    /// Compare and swap, as `(expected, new)`. An expected value of `None` matches a register that was never written.
    Cas(Option<Value>, Value),
    /// Append to the log.
    Append(Value),
}

/// The answer of the state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reply {
    /// The operation took effect. This reply is valid for every operation and reveals nothing about the state.
    Done,
    /// The value that a read returned.
    Read(Option<Value>),
    /// Whether a compare-and-swap took place.
    Swapped(bool),
    /// The number of appends to the log, this one included.
    Length(u64),
}

/// An event of a run that is relevant to some property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Observation {
    /// A client hands `command` to `node`, for the first time or again: the node broadcasts or proposes it.
    Request { node: NodeId, command: Command },
    /// `node` handed `command` to its application at the log index `position`. `repeat` is true if the state machine
    /// skips the command because it has already applied this client's serial number.
    Delivered { node: NodeId, position: u64, command: Command, repeat: bool },
    /// The node reports an internal change, such as a log append, a commit or a new term.
    Fact { node: NodeId, fact: Fact },
    /// The node crashed.
    Crashed { node: NodeId },
    /// The node is about to restart. The monitor forgets its log, term and deliveries, which the node reports again as
    /// it recovers.
    Restarted { node: NodeId, disk_lost: bool },
    /// The node replaced its application's state; its delivered prefix now ends at the snapshot's position.
    SnapshotInstalled { node: NodeId, from: SnapshotRef },
    /// The node resumes after a pause.
    Resumed { node: NodeId },
    /// A client begins an operation. It is observed once per (client, serial), before its first
    /// [`Observation::Request`], and for every command that changes the state machine, those of `propose` steps
    /// included.
    Invoked { client: ClientId, serial: u32, operation: Operation },
    /// The client's operation was acknowledged with this reply. It is observed at most once.
    Returned { client: ClientId, serial: u32, reply: Reply },
    /// The client has received no answer and does not ask again. The operation can still take effect.
    GaveUp { client: ClientId, serial: u32 },
}

/// The current state of the cluster and the network, which determines whether progress is required.
#[derive(Clone, Copy, Debug)]
pub struct Conditions<'a> {
    /// How long something may be pending under good conditions, in µs; `None` where the model gives no bound
    /// (asynchronous).
    pub bound_us: Option<u64>,
    /// The time, in µs, since which conditions have been good: the global stabilization time has passed, and the
    /// required nodes are up, connected and free of faults. `None` if conditions are not good now.
    pub good_since: Option<u64>,
    /// The nodes that are neither crashed nor paused.
    pub up: NodeSet,
    /// The largest group of them that all reach each other. A client that asks one of them must get an answer.
    pub connected: NodeSet,
    /// The nodes that must deliver what others have delivered.
    pub must_deliver: NodeSet,
    /// Whether nothing is in flight and no timer is armed: what is pending now would stay so for ever.
    pub quiescent: bool,
    /// Why no progress is possible, if the diagnosis found a reason.
    pub stalled_why: Option<&'a str>,
    /// Whether progress is required in this run: the protocol guarantees liveness in the run's timing model, and no
    /// assumption of that guarantee is broken.
    pub promised: bool,
}
