//! The queue of a node: its messages by timestamp, and the nodes that hold the first one back.

use crate::colour::Names;
use crate::english::{count, nodes};
use crate::protocols::facts::state_of;
use crate::protocols::logs::Look;
use crate::protocols::work::{Chip, OpenWork, Tally, Work};
use crate::state::origin::is_broken_variant;
use crate::state::run;
use consensus_engine::protocol::NodeId;
use consensus_engine::protocols::lamport::{Lamport, Queued};
use consensus_engine::simulation::World;

const TITLE: &str = "Queue";
const KEY: &str = "After the line comes each node’s queue, sorted by (timestamp, sender). The first message crosses the \
                       line once every other node has been heard with a timestamp at least as high.";
const STAGE_KEY: &str = "A queue is sorted by (timestamp, sender). Its first message waits until each node has sent that \
                         timestamp or a higher one, which fills the node’s box.";
/// Takes their place in a broken variant, which has other rules.
const BARE_KEY: &str = "After the line comes each node’s queue. Each message has its timestamp and its sender.";

pub fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    let keys = if is_broken_variant(world.scenario()) { [BARE_KEY; 2] } else { [KEY, STAGE_KEY] };
    Some(OpenWork::with_chips(world, viewer, TITLE, keys, work))
}

fn work(world: &World, node: NodeId) -> Option<Work> {
    let (state, names) = (state_of::<Lamport>(world, node)?, Names::new(world.values()));
    let chip = |queued: &Queued| {
        let (name, colour) = names.of(queued.command);
        Chip::new(&*name, format!("({}, {})", queued.time, queued.origin), colour, Look::Waiting)
    };
    let awaited = state.awaited();
    let lowest = awaited.iter().map(|other| state.heard(other)).min();
    let notes = lowest.map(|lowest| {
        let (named, counted) = (nodes(awaited), count(awaited.len(), "node", "nodes"));
        let heard = if lowest == 0 { String::new() } else { format!("heard all up to timestamp {lowest}; ") };
        vec![format!("{heard}waits for {named}"), format!("waits for {named}"), format!("waits for {counted}")]
    });
    let work = Work::new(state.queue().iter().map(chip).collect(), notes.unwrap_or_default());
    let Some(first) = state.queue().first().filter(|_| !awaited.is_empty()) else { return Some(work) };
    let heard = run::nodes(world).filter(|other| !awaited.contains(*other)).collect();
    let tally = Tally::quorum(["heard", "heard"], heard, usize::from(world.scenario().nodes));
    Some(work.with_tally(tally, format!("time ≥ {}", first.time)))
}
