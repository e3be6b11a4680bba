//! Helpers shared by the generators of random faults.
//!
//! Reports identify a scenario by its seed, so these functions must keep making the same random draws.

use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::Random;

/// A millisecond in µs.
pub(super) const MS: u64 = 1000;

/// Picks a random node of a cluster of size `nodes`.
pub fn node(random: &mut Random, nodes: u8) -> NodeId {
    NodeId(random.below(nodes.into()) as u8)
}

/// Returns the script action that undoes `fault`, or `None` for a one-off fault such as a dropped message.
pub fn end(fault: &Verb) -> Option<Verb> {
    Some(match *fault {
        Verb::Crash { node } => Verb::Restart { node, disk_lost: false },
        Verb::Pause { node } => Verb::Resume { node },
        Verb::Partition { .. } => Verb::Heal,
        Verb::Cut { from, to } => Verb::Join { from, to },
        Verb::Slow { node, .. } => Verb::Slow { node, by_us: 0 },
        _ => return None,
    })
}
