//! The buttons that revert or repeat the user's changes to a run: *Undo*, *Start again* and *Replay the same faults*.

use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom::ignore_double_click;
use crate::browser::play::actions::changes::{replay_faults, start_again, undo_change};
use crate::browser::play::run::Run;
use consensus_presentation::controls::words;
use consensus_presentation::player::changes;
use yew::prelude::*;

/// Renders the buttons for the run line, which shows the run's name above the headline. An unchanged run has none.
pub(crate) fn buttons(cx: &AppContext, run: &Run) -> Html {
    let undo = undo(cx, run, "tool");
    let can_replay = changes::can_replay_faults(run);
    // The run of a slide must not be replaced.
    let can_start_again = changes::can_start_again(run) && run.options.can_start_again;
    let click_handler = |action: fn(&AppContext)| {
        let cx = cx.clone();
        ignore_double_click(move || action(&cx))
    };
    html! {
        if undo.is_some() || can_replay || can_start_again {
            <div class="changes">
                { undo }
                if can_replay {
                    <button type="button" class="tool" id="replay-faults"
                        onclick={click_handler(replay_faults)}>
                        { words::REPLAY }
                    </button>
                }
                if can_start_again {
                    <button type="button" class="tool" id="start-again" title={words::START_AGAIN_HINT}
                        onclick={click_handler(start_again)}>{ words::START_AGAIN }</button>
                }
            </div>
        }
    }
}

/// Renders *Undo* for a screen without a run line, such as a lesson. Returns `None` where [`buttons`] renders it.
pub(crate) fn undo_without_run_line(cx: &AppContext, run: &Run, class: &'static str) -> Option<Html> {
    if run.options.has_run_line { None } else { undo(cx, run, class) }
}

fn undo(cx: &AppContext, run: &Run, class: &'static str) -> Option<Html> {
    let label = changes::undo_label(run)?;
    let (verb, change) = label.split_at(label.find(':').unwrap_or(label.len()));
    Some(html! {
        <button type="button" class={classes!("undo", class)} title={label.clone()} aria-label={label.clone()}
            onclick={cx.on(undo_change)}>
            { verb }<span class="change">{ change }</span>
        </button>
    })
}
