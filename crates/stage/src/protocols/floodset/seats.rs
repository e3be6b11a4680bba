//! The nodes whose sets each node has received in its present round.

use crate::protocols::facts::state_of;
use crate::protocols::work::{OpenWork, Tally, Work};
use consensus_engine::protocol::NodeId;
use consensus_engine::protocols::floodset::{FloodSet, internal};
use consensus_engine::simulation::World;

const KEY: &str = "Each box stands for a node, and fills when its set arrives. A round ends by the clock, however many boxes are empty.";

pub(super) fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    Some(OpenWork::with_seats(world, viewer, KEY, work))
}

fn work(world: &World, node: NodeId) -> Option<Work> {
    let (round, heard) = internal::open_round(state_of::<FloodSet>(world, node)?)?;
    Some(Work::default().with_tally(Tally::of_round(world, node, heard), format!("round {round}")))
}
