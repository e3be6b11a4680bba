//! Suggests what to try with a broadcast protocol.

use super::{Suggestion, Try, words};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::diagnosis::is_idle;
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::World;
use consensus_views::interventions;
use consensus_views::protocols::broadcast::counterexample::Counterexample;
use consensus_views::state::run;

pub(super) fn suggestions(world: &World) -> Vec<Suggestion> {
    if let Some(heal) = Suggestion::heal(world) {
        return vec![heal];
    }
    if !run::crashed(world).is_empty() {
        // The clients may all have used the crashed nodes.
        let sender = world.running().iter().next().filter(|_| is_idle(world));
        return Vec::from_iter(sender.map(|node| Suggestion::propose(world, node)));
    }
    let protocol = world.scenario().protocol;
    let last_node = NodeId(world.scenario().nodes - 1);
    let fault = match world.needed_node() {
        Some(node) => Suggestion::act(interventions::crash_the(protocol.leader_word()), [Verb::Crash { node }]),
        None => Suggestion::demonstration(world).unwrap_or_else(|| Suggestion::verb(Verb::Crash { node: last_node })),
    };
    let sequencer = Counterexample::of(world).map(|_| Suggestion::new(words::NUMBER_THEM, Try::Protocol("sequencer")));
    world.started(last_node).then_some(fault).into_iter().chain(sequencer).collect()
}
