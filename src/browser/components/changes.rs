//! The buttons that take the visitor's changes back: *Undo*, *Start again*, and *Replay the same faults* after a choice.

use crate::actions::Actions;
use crate::dom::unless_repeated;
use crate::route::Pane;
use crate::state::{Screen, State};
use consensus_presentation::internal::changes;
use consensus_presentation::internal::controls::words;
use yew::prelude::*;

/// Returns the buttons for the line that names the run. An unchanged run has none.
pub fn buttons(actions: &Actions) -> Html {
    let undo = undo(actions, "link");
    let can_replay = actions.playback.query(changes::can_replay_faults);
    // A slide keeps its own run.
    let can_start_again =
        actions.playback.query(changes::can_start_again) && !matches!(actions.state().screen, Screen::Slide(_));
    let click = |act: fn(&Actions)| {
        let actions = actions.clone();
        unless_repeated(move || act(&actions))
    };
    html! {
        if undo.is_some() || can_replay || can_start_again {
            <div class="changes">
                { undo }
                if can_replay {
                    <button type="button" class="link" id="replay-faults" onclick={click(Actions::replay_faults)}>{ words::REPLAY }</button>
                }
                if can_start_again {
                    <button type="button" class="link" id="start-again" title={words::START_AGAIN_HINT}
                        onclick={click(Actions::start_again)}>{ words::START_AGAIN }</button>
                }
            </div>
        }
    }
}

/// Returns *Undo* for a screen without the line that names the run, such as a lesson. Elsewhere that line has the button.
pub fn undo_without_run_line(actions: &Actions, state: &State, class: &'static str) -> Option<Html> {
    let has_run_line = state.activity().is_none() && state.layout.pane != Pane::Clients;
    if has_run_line { None } else { undo(actions, class) }
}

fn undo(actions: &Actions, class: &'static str) -> Option<Html> {
    let label = actions.playback.query(changes::undo_label)?;
    Some(html! {
        <button type="button" class={classes!("undo", class)} title={label.clone()} onclick={actions.on(Actions::undo)}>{ label }</button>
    })
}
