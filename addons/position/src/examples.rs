//! The examples that the position editor starts with. A position is a cluster state that the user types.

use crate::Kind;

/// Returns the initial text for a kind of position.
pub const fn example(kind: Kind) -> &'static str {
    match kind {
        Kind::Raft => "raft\nn0: 1 1 2 3\nn1: 1 1 2\nn2: 1 1\nn3: 1 1 2 2 2\nn4: 1",
        Kind::Paxos => "paxos\nn0: promised 2, accepted 2 blue\nn1: promised 3, accepted 1 red\nn2: promised 3",
        Kind::Broadcast => {
            "broadcast\nn0: send a, deliver a, deliver b\nn1: deliver a, send b, deliver b\nn2: deliver b, deliver a"
        }
    }
}
