//! Configures how the page presents Lamport's total-order broadcast, which orders messages by logical timestamp. It
//! shares the visualisation of the other broadcasts, and adds each node's queue.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;
mod queue;
mod words;

use super::{ProtocolView, neutral};
use crate::claims::{OrderClaim, order};
use crate::state::run;
use consensus_simulation::simulation::World;

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "lamport",
    in_practice: "A textbook protocol.",
    message: words::message,
    field: words::field,
    variable: words::variable,
    label: narration::label,
    narration: narration::NARRATION,
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("queue", "Messages that wait, each with its timestamp and its sender"),
        ("heard[]", "Highest timestamp processed, per node"),
        ("sent", "Messages that it has numbered and sent"),
        ("taken[]", "Messages processed without a gap, per node"),
        ("early", "Messages that have overtaken an earlier one, each with its number and its sender"),
        ("has[]", "Its own messages that each node is known to have"),
    ],
    work: queue::of,
    all_to_all: &["Ack"],
    claims,
    ..neutral::VIEW
};

/// Returns the statements that the page may make about this run: why delivery is blocked, or else how it is ordered.
fn claims(world: &World) -> Vec<OrderClaim> {
    let absent = order::stopped_nodes(world);
    let nodes = run::nodes(world);
    let mut links = nodes.clone().flat_map(|to| nodes.clone().map(move |from| (from, to)));
    if !absent.is_empty() {
        vec![OrderClaim::StopsWithout(absent), OrderClaim::WaitsForAll]
    } else if let Some((from, to)) = links.find(|(from, to)| world.network().blocked(*from, *to)) {
        vec![OrderClaim::Unheard { from, to }, OrderClaim::WaitsForAll]
    } else {
        vec![OrderClaim::Timestamps]
    }
}
