//! Applies the [dials](crate::network_panel) of the Network panel to the run that is playing.

use super::{Player, StartError};
use crate::network_panel::{Dials, Turn, Unavailable, delay, words};
use consensus_simulation::scenario::Action;

/// Returns the positions of the dials.
pub fn dials(player: &Player) -> Dials {
    let mut dials = Dials::of(player.session.world(), player.original_scenario());
    if let Some(pending) = &player.changes.pending {
        dials = Dials { delay: dials.delay, ..Dials::of(pending.session.world(), player.original_scenario()) };
    }
    if player.task.challenge.is_some() {
        dials.delay = Err(Unavailable::Challenge);
    }
    dials
}

/// Turns a dial. Until [`end_drag`], further turns of the same dial belong to the same step of Undo.
pub fn turn_dial(player: &mut Player, turn: Turn) -> Result<(), StartError> {
    begin_turn(player, turn)?;
    player.finish_replay();
    Ok(())
}

/// Works like [`turn_dial`], but leaves the replay to [`continue_replay`](super::changes::continue_replay).
pub fn begin_turn(player: &mut Player, turn: Turn) -> Result<(), StartError> {
    let description = words::change(turn, player.session.scenario().protocol);
    if let Turn::Delay(max_ms) = turn {
        player.finish_replay();
        let dragged = player.changes.dragged;
        if !player.act(Action::Step(delay::step(player.session.world(), max_ms))) {
            player.changes.dragged = dragged;
            return Ok(());
        }
        player.end_narration();
        player.group_last_intervention(description, dragged == Some(description));
    } else {
        // A dial that returns to an earlier value restores the settings of that time, which need not be in proportion.
        let earlier = player.recent_scenarios().find(|scenario| turn.is_value_of(scenario)).cloned();
        player.begin_replay(description, |scenario, original| {
            turn.apply(scenario, earlier.as_ref().unwrap_or(original))
        })?;
    }
    player.changes.dragged = Some(description);
    Ok(())
}

/// Returns whether the pending replay comes from the dial of `turn`.
pub fn is_replaying_dial(player: &Player, turn: Turn) -> bool {
    let description = words::change(turn, player.session.scenario().protocol);
    player.changes.pending.as_ref().is_some_and(|pending| pending.description == description)
}

/// Makes the next turn of a dial a new step of Undo.
pub fn end_drag(player: &mut Player) {
    player.changes.dragged = None;
}
