//! What the generators of faults share. Seeds stand in reports, so none of these functions may change its draws.

use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::Random;

/// A millisecond in µs.
pub(super) const MS: u64 = 1000;

/// Draws one of `nodes` nodes.
pub fn node(random: &mut Random, nodes: u8) -> NodeId {
    NodeId(random.below(nodes.into()) as u8)
}

/// Returns the step that ends a fault, or `None` if the fault does not last.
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
