//! Diagnoses a lost quorum after nodes have restarted with empty disks and become learners, which never vote again.

use super::quorum::{learners, restore_quorum};
use super::{Cause, Diagnosis, has_or_have, names};
use crate::simulation::World;
use consensus_protocols::protocol::NodeSet;

/// Reports the learners if the remaining voters cannot form a quorum.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let learners = learners(world);
    if learners.is_empty() {
        return None;
    }
    let members = world.members();
    let voters = world.running().intersection(members).difference(learners);
    let connected_voters = world.largest_neighborhood(voters).len();
    let quorum = world.quorum();
    if connected_voters >= quorum {
        return None;
    }
    let shortfall = match connected_voters {
        0 => "no running node can".to_owned(),
        count => format!("only {count} can"),
    };
    let why = format!(
        "{} and will never vote again: {quorum} of {} nodes must vote, but {shortfall}.",
        describe_loss(learners),
        members.len()
    );
    Some(Diagnosis::stuck(Cause::LostDisk, why, learners, restore_quorum(world, voters, quorum)))
}

/// Returns a clause such as "n1 has lost its disk".
pub(super) fn describe_loss(nodes: NodeSet) -> String {
    format!(
        "{} {} lost {}",
        names(nodes),
        has_or_have(nodes),
        if nodes.len() == 1 { "its disk" } else { "their disks" }
    )
}
