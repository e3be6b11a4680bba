//! The buttons that revert or repeat the user's changes to a run: *Undo*, *Start again* and *Replay the same faults*.

use crate::browser::navigation::state::{Screen, State};
use crate::browser::platform::dom::ignore_double_click;
use crate::browser::play::actions::run::Actions;
use crate::route::Pane;
use consensus_presentation::internal::changes;
use consensus_presentation::internal::controls::words;
use yew::prelude::*;

/// Renders the buttons for the run line, which shows the run's name above the headline. An unchanged run has none.
pub fn buttons(actions: &Actions) -> Html {
    let undo = undo(actions, "link");
    let can_replay = actions.playback.query(changes::can_replay_faults);
    // The run of a slide must not be replaced.
    let can_start_again =
        actions.playback.query(changes::can_start_again) && !matches!(actions.state().screen, Screen::Slide(_));
    let click_handler = |action: fn(&Actions)| {
        let actions = actions.clone();
        ignore_double_click(move || action(&actions))
    };
    html! {
        if undo.is_some() || can_replay || can_start_again {
            <div class="changes">
                { undo }
                if can_replay {
                    <button type="button" class="link" id="replay-faults"
                        onclick={click_handler(Actions::replay_faults)}>
                        { words::REPLAY }
                    </button>
                }
                if can_start_again {
                    <button type="button" class="link" id="start-again" title={words::START_AGAIN_HINT}
                        onclick={click_handler(Actions::start_again)}>{ words::START_AGAIN }</button>
                }
            </div>
        }
    }
}

/// Renders *Undo* for a screen without a run line, such as a lesson. Returns `None` where [`buttons`] renders it.
pub fn undo_without_run_line(actions: &Actions, state: &State, class: &'static str) -> Option<Html> {
    let has_run_line = state.activity().is_none() && state.layout.pane != Pane::Clients;
    if has_run_line { None } else { undo(actions, class) }
}

fn undo(actions: &Actions, class: &'static str) -> Option<Html> {
    let label = actions.playback.query(changes::undo_label)?;
    Some(html! {
        <button type="button" class={classes!("undo", class)} title={label.clone()} onclick={actions.on(Actions::undo)}>
            { label }
        </button>
    })
}
