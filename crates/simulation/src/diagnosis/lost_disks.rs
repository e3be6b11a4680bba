//! Nodes that have lost their disks and never vote again.

use super::{Cause, Diagnosis, enough, have, names};
use crate::simulation::World;
use consensus_protocols::protocol::{NodeRole, NodeSet};

/// Returns the running nodes that only learn, because they have lost their disks.
pub(super) fn learners(world: &World) -> NodeSet {
    world.wiped().iter().filter(|node| world.cluster().role(*node) == Some(NodeRole::Learner)).collect()
}

/// Finds nodes without which the others are no quorum.
pub fn find(world: &World) -> Option<Diagnosis> {
    let (learners, members) = (learners(world), world.members());
    if learners.is_empty() {
        return None;
    }
    let voters = world.running().intersection(members).difference(learners);
    let (left, need) = (world.largest_neighborhood(voters).len(), world.quorum());
    if left >= need {
        return None;
    }
    let left = match left {
        0 => "no running node can".to_owned(),
        left => format!("only {left} can"),
    };
    let why = format!(
        "{} and will never vote again: {need} of {} nodes must vote, but {left}.",
        lost(learners),
        members.len()
    );
    Some(Diagnosis::stuck(Cause::LostDisk, why, learners, enough(world, voters, need)))
}

/// "n1 has lost its disk".
pub(super) fn lost(nodes: NodeSet) -> String {
    format!("{} {} lost {}", names(nodes), have(nodes), if nodes.len() == 1 { "its disk" } else { "their disks" })
}
