//! The harness of the protocols' tests.
//!
//! - `cluster`: a cluster of any protocol, in which nothing happens unless the test calls for it;
//! - `steps`, `views`: what a test does to numbered nodes and messages, and what it sees of them;
//! - `walk`: random steps; `oracles`: safety properties, written independently of the engine's.

mod cluster;
mod oracles;
mod steps;
mod views;
mod walk;

pub use cluster::{Cluster, Envelope, Random};
pub use oracles::{BallotOracle, LogOracle};
pub use walk::{Move, Walk, mostly_old};

use consensus_protocols::protocol::{ClientId, Command, NodeId, NodeSet, Value};

/// Returns a node by its number.
pub fn n(node: u8) -> NodeId {
    NodeId(node)
}

/// Returns the set of these nodes.
pub fn nodes(numbers: &[u8]) -> NodeSet {
    numbers.iter().copied().map(n).collect()
}

/// Returns the `serial`-th command of `client`. Its value is unique, too.
pub const fn command(client: u32, serial: u32) -> Command {
    Command { client: ClientId(client), serial, value: Value(client * 1_000_000 + serial) }
}

/// Returns the only command of a client that proposes this value.
pub const fn value(value: u32) -> Command {
    Command { client: ClientId(value), serial: 1, value: Value(value) }
}

/// Commands of three clients, in the order in which they sort.
pub const A: Command = value(1);
pub const B: Command = value(2);
pub const C: Command = value(3);
