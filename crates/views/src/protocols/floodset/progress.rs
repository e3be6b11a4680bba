//! Shows from which senders each FloodSet node has received a set of values in its current round.
//!
//! The page draws a row of boxes (*seats*), one per sender, and fills a box when that sender's set arrives.

use crate::protocols::facts::state_of;
use crate::protocols::work::{OpenWork, Tally, Work};
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::floodset::{FloodSet, open_round};
use consensus_simulation::simulation::World;

const LEGEND: &str = "Each box stands for a node, and fills when its set arrives. A round ends by the clock, however \
                      many boxes are empty.";

/// Returns the progress of all nodes, or only that of `viewer` if one is given.
pub(super) fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    Some(OpenWork::with_seats(world, viewer, LEGEND, node_progress))
}

/// Returns the senders that `node` has heard from, or `None` if it is down or has no round in progress.
fn node_progress(world: &World, node: NodeId) -> Option<Work> {
    let (round, heard) = open_round(state_of::<FloodSet>(world, node)?)?;
    Some(Work::default().with_tally(Tally::of_round(world, node, heard), format!("round {round}")))
}
