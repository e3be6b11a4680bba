//! The nodes that each node has heard in the present half of its round.

use crate::protocols::work::{OpenWork, Tally, Work};
use consensus_engine::protocol::{NodeId, Wait};
use consensus_engine::simulation::World;

const KEY: &str =
    "Each box stands for a node, and fills when its report or proposal arrives. A node goes on with n − f of them.";

pub(super) fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    Some(OpenWork::with_seats(world, viewer, KEY, work))
}

fn work(world: &World, node: NodeId) -> Option<Work> {
    let Wait::Quorum { what, epoch, have, need } = world.cluster().waits(node).pop()? else { return None };
    Some(Work::default().with_tally(Tally::quorum([what, what], have, need), format!("round {epoch}")))
}
