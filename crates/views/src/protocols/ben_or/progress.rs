//! Shows each Ben-Or node's progress towards a quorum in its current phase (reports or proposals).
//!
//! The page draws a row of boxes (*seats*), one per sender, and fills a box when that sender's message arrives.

use crate::protocols::work::{OpenWork, Tally, Work};
use consensus_protocols::protocol::{NodeId, Wait};
use consensus_simulation::simulation::World;

const LEGEND: &str =
    "Each box stands for a node, and fills when its report or proposal arrives. A node goes on with n − f of them.";

/// Returns the progress of all nodes, or only that of `viewer` if one is given.
pub(super) fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    Some(OpenWork::with_seats(world, viewer, LEGEND, node_progress))
}

/// Returns the senders that `node` has heard from, or `None` if it is not waiting for a quorum.
fn node_progress(world: &World, node: NodeId) -> Option<Work> {
    let Wait::Quorum { what: kind, epoch: round, have, need } = world.cluster().waits(node).pop()? else { return None };
    let tally = Tally::quorum([kind, kind], have, need);
    Some(Work::default().with_tally(tally, format!("round {round}")))
}
