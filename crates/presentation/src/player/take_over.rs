//! Lets the visitor take over a run and tell a story by hand, and hand the run back.

use super::changes::{Outcome, act_together};
use super::{DEFAULT_SPEED_INDEX, Player, SPEEDS};
use crate::controls::words;
use consensus_narration::command::input::{self, CommandError};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Model, Scheduler, Verb};

/// Returns whether the switch is on: the visitor delivers the messages, rather than the network or a script.
pub fn is_on(player: &Player) -> bool {
    let world = player.session.world();
    let follows_script = world.scripted() && world.interventions().is_empty();
    world.network().config().scheduler == Scheduler::Manual && !follows_script
}

/// Returns why the switch cannot be used, if it cannot.
pub fn obstacle(player: &Player) -> Option<&'static str> {
    (player.session.scenario().network.model == Model::Synchronous).then_some(words::NO_TAKE_OVER)
}

/// Takes over at the present moment, or hands the run back.
pub fn toggle(player: &mut Player) -> Outcome {
    if !is_on(player) {
        return act_together(player, &[Action::Step(Verb::Suspend)]);
    }
    if player.session.scenario().network.scheduler == Scheduler::Manual {
        player.speed = SPEEDS[DEFAULT_SPEED_INDEX];
    }
    act_together(player, &[Action::Step(Verb::HandBack)])
}

/// Returns whether the visitor has only just taken over, and is offered to [start from empty logs](super::changes::start_blank).
pub fn offers_blank(player: &Player) -> bool {
    player.session.world().interventions().last().is_some_and(|last| last.action == Action::Step(Verb::Suspend))
}

/// Returns the step that sends a typed command. In a story that is told by hand, its client never sends it again.
pub fn proposal(player: &Player, typed: &str, node: Option<NodeId>) -> Result<Verb, CommandError> {
    Ok(match input::proposal(player.session.world(), typed, node)? {
        Verb::Propose { node, value } if player.is_story() => Verb::ProposeOnce { node, value },
        verb => verb,
    })
}
