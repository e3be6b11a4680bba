//! Measures how long the commands of a run took to commit, as their clients saw it.

use crate::simulation::World;
use consensus_protocols::protocol::Problem;
use serde::Serialize;

/// The time from a client's first request to its reply, in whole ms. Unanswered commands and reads do not count.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct CommitLatency {
    commands: usize,
    median_ms: u64,
    max_ms: u64,
}

impl CommitLatency {
    /// Returns `None` if no command was answered, and for a broadcast, which commits nothing.
    pub(super) fn of(world: &World) -> Option<CommitLatency> {
        if world.scenario().protocol.problem == Problem::Broadcast {
            return None;
        }
        let writes =
            world.clients().history().iter().filter(|operation| !world.values().reads(operation.command.value));
        let mut latencies_us: Vec<u64> =
            writes.filter_map(|operation| Some(operation.answered?.0 - operation.invoked.0)).collect();
        latencies_us.sort_unstable();
        let commands = latencies_us.len();
        Some(CommitLatency {
            commands,
            median_ms: latencies_us.get(commands / 2)? / 1000,
            max_ms: latencies_us.last()? / 1000,
        })
    }
}
