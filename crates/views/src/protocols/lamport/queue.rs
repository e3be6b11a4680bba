//! Shows each node's queue in Lamport's total-order broadcast: a *chip* (a small label) per undelivered message, in
//! timestamp order, and the peers that the node must hear from before it can deliver the first one.

use crate::colour::Names;
use crate::english::{count, nodes};
use crate::protocols::facts::state_of;
use crate::protocols::logs::EntryStyle;
use crate::protocols::work::{Chip, OpenWork, Tally, Work};
use crate::state::origin::is_broken_variant;
use crate::state::run;
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::lamport::{Lamport, Queued};
use consensus_simulation::simulation::World;

const TITLE: &str = "Queue";
const FIGURE_LEGEND: &str = "After the line comes each node’s queue, sorted by (timestamp, sender). The first message \
                             crosses the line once every other node has been heard with a timestamp at least as \
                             high.";
const PAGE_LEGEND: &str = "A queue is sorted by (timestamp, sender). Its first message waits until each node has sent \
                           that timestamp or a higher one, which fills the node’s box.";
/// The legend for deliberately broken variants, which deliver by different rules.
const BROKEN_VARIANT_LEGEND: &str =
    "After the line comes each node’s queue. Each message has its timestamp and its sender.";

/// Returns the queues of all nodes, or only that of `viewer` if one is given.
pub(super) fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    let legends =
        if is_broken_variant(world.scenario()) { [BROKEN_VARIANT_LEGEND; 2] } else { [FIGURE_LEGEND, PAGE_LEGEND] };
    Some(OpenWork::with_chips(world, viewer, TITLE, legends, node_queue))
}

fn node_queue(world: &World, node: NodeId) -> Option<Work> {
    let state = state_of::<Lamport>(world, node)?;
    let names = Names::new(world.values());
    let chip = |queued: &Queued| {
        let (name, colour) = names.of(queued.command);
        Chip::new(&*name, format!("({}, {})", queued.time, queued.origin), colour, EntryStyle::Waiting)
    };
    let awaited = state.awaited();
    let min_timestamp = awaited.iter().map(|other| state.heard(other)).min();
    let notes = min_timestamp.map(|min_timestamp| {
        let awaited_names = nodes(awaited);
        let awaited_count = count(awaited.len(), "node", "nodes");
        let heard =
            if min_timestamp == 0 { String::new() } else { format!("heard all up to timestamp {min_timestamp}; ") };
        // The layout picks the longest wording that fits.
        vec![
            format!("{heard}waits for {awaited_names}"),
            format!("waits for {awaited_names}"),
            format!("waits for {awaited_count}"),
        ]
    });
    let work = Work::new(state.queue().iter().map(chip).collect(), notes.unwrap_or_default());
    if awaited.is_empty() {
        return Some(work);
    }
    let Some(first) = state.queue().first() else { return Some(work) };
    let heard = run::nodes(world).filter(|other| !awaited.contains(*other)).collect();
    let tally = Tally::quorum(["heard", "heard"], heard, usize::from(world.scenario().nodes));
    Some(work.with_tally(tally, format!("time ≥ {}", first.time)))
}
