//! Computes the time within which a student's program must make progress.

use crate::cluster::Nodes;
use consensus_simulation::simulation::World;

/// The base deadline covers this many commands.
const BASE_COMMANDS: u64 = 3;
/// Each further command extends the deadline by this much, because a program may process commands one at a time.
const EXTRA_MS_PER_COMMAND: u64 = 500;

/// Returns the time after the last fault of a random run within which progress is required.
pub(crate) fn deadline_ms(world: &World) -> u64 {
    // Retried requests can add log entries, so a log can be longer than the clients' history.
    let members = Nodes::of(world).into_iter().flat_map(|nodes| &nodes.members);
    let longest_log = members.filter_map(|member| Some(member.last_state()?.view.log.len())).max().unwrap_or(0);
    let commands = world.clients().history().len().max(longest_log) as u64;
    let (base_deadline_ms, _) = world.scenario().protocol.liveness_bound;
    base_deadline_ms + EXTRA_MS_PER_COMMAND * commands.saturating_sub(BASE_COMMANDS)
}
