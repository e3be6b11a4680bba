//! Lamport's total order. Its picture is that of the other broadcasts, with each node's queue beside it.

mod narration;
mod queue;
mod words;

use super::{Presenter, ProtocolView, neutral};
use crate::claims::{OrderClaim, order};
use crate::state::run;
use consensus_engine::simulation::World;

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "lamport",
    message: words::message,
    field: words::field,
    variable: words::variable,
    label: narration::label,
    narration: narration::NARRATION,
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

pub const PRESENTER: Presenter = VIEW.presenter();

fn claims(world: &World) -> Vec<OrderClaim> {
    let (absent, all) = (order::absent(world), run::nodes(world));
    let mut links = all.clone().flat_map(|to| all.clone().map(move |from| (from, to)));
    if !absent.is_empty() {
        vec![OrderClaim::StopsWithout(absent), OrderClaim::WaitsForAll]
    } else if let Some((from, to)) = links.find(|(from, to)| world.network().blocked(*from, *to)) {
        vec![OrderClaim::Unheard { from, to }, OrderClaim::WaitsForAll]
    } else {
        vec![OrderClaim::Timestamps]
    }
}
