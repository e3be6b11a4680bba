//! Observations: what the monitor sees of a run, in the order in which it happens.

use consensus_protocols::protocol::{ClientId, Command, Fact, NodeId, NodeSet, SnapshotRef, Value};

/// When something happened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Moment {
    /// The number of the event that is being executed.
    pub event: u32,
    /// Virtual time in microseconds.
    pub at: u64,
}

/// What a client operation does to the state machine. The object without a key is the register; in a `kv` each key is a
/// register of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Operation {
    /// The key, in a `kv`.
    pub key: Option<Value>,
    /// What is done to it.
    pub action: Action,
}

/// The action of an operation on a register or a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// Read the register.
    Read,
    /// Write it.
    Write(Value),
    /// Write the second if the register holds the first (`None`: nothing was ever written).
    Cas(Option<Value>, Value),
    /// Append to the log.
    Append(Value),
}

/// The answer of the state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reply {
    /// The operation took effect. This reply fits every operation and says nothing about the state.
    Done,
    /// The value that a read returned.
    Read(Option<Value>),
    /// Whether a compare-and-swap took place.
    Swapped(bool),
    /// The number of appends to the log, this one included.
    Length(u64),
}

/// One event of a run, as far as a property needs to know it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Observation {
    /// A client hands `command` to `node`, for the first time or again: the node broadcasts or proposes it.
    Request { node: NodeId, command: Command },
    /// `node` handed `command` to its application at `position`. `repeat`: the state machine has applied this
    /// (client, serial) before and leaves it out.
    Delivered { node: NodeId, position: u64, command: Command, repeat: bool },
    /// A history variable of the protocol.
    Fact { node: NodeId, fact: Fact },
    /// The node crashed.
    Crashed { node: NodeId },
    /// The node is about to start again. Its log, epoch and deliveries so far are forgotten: it states them again when
    /// it starts.
    Restarted { node: NodeId, disk_lost: bool },
    /// The node replaced its application's state; its delivered prefix now ends at the snapshot's position.
    SnapshotInstalled { node: NodeId, from: SnapshotRef },
    /// The node goes on after a pause.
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

/// The conditions at one moment by which liveness is judged.
#[derive(Clone, Copy, Debug)]
pub struct Conditions<'a> {
    /// How long something may be pending under good conditions, in µs; `None` where the model gives no bound
    /// (asynchronous).
    pub bound_us: Option<u64>,
    /// Since when conditions have been good without interruption, in µs: GST has passed, what the protocol needs is up
    /// and connected, and no fault acts on those nodes. `None` if they are not good now.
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
    /// Whether progress is promised in this run: protocol and model promise liveness, and no assumption behind that
    /// promise is broken. In the asynchronous model, only for protocols that are live there.
    pub promised: bool,
}
