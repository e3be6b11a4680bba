//! The menu of a link.

use super::{Choice, Effect, Menu, SLOW_US, Target, deliver_all, despite_tcp, without_tcp, words};
use crate::player::Player;
use consensus_narration::details::words as labels;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::{InFlight, World};
use consensus_views::interventions;
use consensus_views::state::run;

/// The number of a link's messages that its menu leads to, for a visitor who cannot point at them.
const MAX_LISTED_MESSAGES: usize = 4;

pub(super) fn menu(player: &Player, one: NodeId, other: NodeId) -> Menu {
    let world = player.session().world();
    let network = world.network();
    let title = words::link_between(one, other);
    if network.is_parted(one, other) {
        let heal = Choice::act(interventions::HEAL, [Verb::Heal]);
        return Menu { note: Some(words::PARTITION_NOTE.to_owned()), ..Menu::new(title, vec![heal]) };
    }

    let directions = [(one, other), (other, one)];
    let mut choices = Vec::new();
    for (from, to) in directions {
        choices.extend(deliver_all(world, words::directed("Deliver all", from, to), Some(from), to));
    }
    choices.extend(cuts(player, directions));
    let slower = |(from, to)| Verb::SlowLink { from, to, by_us: slowness(world, from, to) + SLOW_US };
    if !network.manual() {
        choices
            .extend(directions.map(|(from, to)| Choice::act(words::directed("Slow", from, to), [slower((from, to))])));
        choices.push(Choice::act(labels::SLOW, directions.map(slower)));
    }
    choices.push(Choice::act(words::MEND, directions.into_iter().flat_map(|(from, to)| repairs(world, from, to))));

    let is_on_link = |message: &InFlight| directions.contains(&(message.from, message.to));
    for (_, message) in world.oldest_first(is_on_link).take(MAX_LISTED_MESSAGES) {
        let label = labels::message(run::message_kind(world, message.kind).name, message.from, message.to);
        choices.push(Choice::new(label, Effect::Open(Target::Message(message.id))));
    }
    Menu { note: without_tcp(player).is_none().then(|| words::TCP_NOTE.to_owned()), ..Menu::new(title, choices) }
}

/// Returns the choices that cut one direction or both.
fn cuts(player: &Player, directions: [(NodeId, NodeId); 2]) -> Vec<Choice> {
    let network = player.session().world().network();
    let open = Vec::from_iter(directions.into_iter().filter(|(from, to)| !network.blocked(*from, *to)));
    let cut = |&(from, to): &(NodeId, NodeId)| Verb::Cut { from, to };
    let one_way = |direction @ &(from, to): &(NodeId, NodeId)| {
        despite_tcp(player, words::directed(labels::CUT, from, to), [Action::Step(cut(direction))])
    };
    let mut choices = Vec::from_iter(open.iter().filter_map(one_way));
    if open.len() == 2 {
        // One step suffices if the connection stays, and a challenge counts each step.
        let needed = if without_tcp(player).is_none() { 1 } else { 2 };
        choices.push(Choice::act(words::CUT_BOTH_WAYS, open.iter().take(needed).map(cut)));
    }
    choices
}

/// Returns the steps that end the faults of one direction.
fn repairs(world: &World, from: NodeId, to: NodeId) -> impl Iterator<Item = Verb> + use<> {
    let join = world.network().is_cut(from, to).then_some(Verb::Join { from, to });
    let speed_up = (slowness(world, from, to) > 0).then_some(Verb::SlowLink { from, to, by_us: 0 });
    join.into_iter().chain(speed_up)
}

/// Returns the delay that was added to one direction itself, rather than to the nodes at its ends, µs.
fn slowness(world: &World, from: NodeId, to: NodeId) -> u64 {
    let link = world.network().slow_links().iter().find(|&&(sender, receiver, _)| (sender, receiver) == (from, to));
    link.map_or(0, |&(.., by_us)| by_us)
}
