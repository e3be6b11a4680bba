//! Applies the [dials](crate::dials) of the Network panel to the run that is playing.

use super::{Player, StartError};
use crate::dials::{Dials, Turn, Unavailable, delay, replay, words};
use consensus_engine::scenario::Action;

/// Returns the positions of the dials.
pub fn dials(player: &Player) -> Dials {
    let mut dials = Dials::of(player.session.world(), player.original_scenario());
    if player.task.challenge.is_some() {
        dials.delay = Err(Unavailable::Challenge);
    }
    dials
}

/// Turns a dial. Until [`end_drag`], further turns of the same dial belong to the same step of Undo.
pub fn turn_dial(player: &mut Player, turn: Turn) -> Result<(), StartError> {
    let description = words::change(turn);
    if let Turn::Delay(max_ms) = turn {
        let dragged = player.changes.dragged;
        if !player.act(Action::Step(delay::step(player.session.world(), max_ms))) {
            player.changes.dragged = dragged;
            return Ok(());
        }
        player.end_narration();
        player.group_last_intervention(description, dragged == Some(description));
    } else {
        let scenario = replay::after_turn(&player.session, player.shown(), player.original_scenario(), turn);
        player.open_replay(description, &scenario)?;
    }
    player.changes.dragged = Some(description);
    Ok(())
}

/// Makes the next turn of a dial a new step of Undo.
pub fn end_drag(player: &mut Player) {
    player.changes.dragged = None;
}
