//! The playback bar at the bottom of the page: play and pause, Back and Next, the timeline slider, the speed menu and
//! the buttons that open the detail panels.

use super::{changes, curve};
use crate::browser::navigation::state::{Overlay, State};
use crate::browser::platform::dom;
use crate::browser::play::actions::run::Actions;
use crate::browser::play::beats;
use crate::route::Pane;
use consensus_presentation::details::Details;
use consensus_presentation::player::{Player, SPEEDS};
use consensus_presentation::timeline::words;
use std::mem::discriminant;
use yew::prelude::*;

// SVG paths for the play button.
const PAUSE_ICON: &str = "M2 1h4v14H2zM10 1h4v14h-4z";
const PLAY_ICON: &str = "M3 1l12 7-12 7z";
const REPLAY_ICON: &str = "M8 2a6 6 0 1 0 6 6h-2a4 4 0 1 1-4-4v3l5-4-5-4z";

/// Renders the playback bar. If the page is embedded in another (`embed`), the panel buttons are omitted.
pub fn bar(actions: &Actions, state: &State, embed: bool) -> Html {
    let clock = &state.view.clock;
    let (label, icon) = if clock.playing {
        (words::PAUSE, PAUSE_ICON)
    } else if clock.over && !clock.by_hand {
        (words::AGAIN, REPLAY_ICON)
    } else {
        (words::PLAY, PLAY_ICON)
    };
    let onchange = actions
        .handler(|actions, event| actions.playback.change(|player| player.set_speed(dom::selected_index(&event))));
    let speed = |(index, speed): (usize, &f64)| {
        html! { <option value={index.to_string()} selected={*speed == clock.speed}>{ words::speed(*speed) }</option> }
    };
    let panel_button = |id: &'static str, label: &'static str, panel: Details| {
        let is_open = state.layout.details.is_some_and(|open| discriminant(&open) == discriminant(&panel));
        let panel_after_click = if is_open { None } else { Some(panel) };
        html! {
            <button type="button" class="link" {id} aria-expanded={is_open.to_string()}
                onclick={actions.on_with(panel_after_click, Actions::set_details)}>{ label }</button>
        }
    };
    let shows_diagram = state.layout.pane == Pane::Diagram;
    let toggle_diagram = actions.on_with(if shows_diagram { Pane::Stage } else { Pane::Diagram }, Actions::show_pane);
    let algorithm_label = consensus_presentation::algorithm::words::OPEN;
    html! {
        <footer class="clock" aria-label={words::LABEL}>
            <div class={classes!("transport", state.lesson().map(|_| "bare"))}>
                { beats::back(actions) }
                <button type="button" class="play" id="play" aria-label={label} title={label}
                    onclick={actions.on(|actions| actions.playback.change(Player::toggle))}>
                    <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
                        <path d={icon} fill="currentColor" />
                    </svg>
                </button>
                { beats::next(actions) }
            </div>
            <curve::Curve story={state.view.story.clone()} events={clock.event} />
            <div class="pace">
                <select id="speed" aria-label={words::SPEED} {onchange}>
                    { for SPEEDS.iter().enumerate().map(speed) }
                </select>
                <span class="quiet" aria-hidden="true">{ if clock.quiet { words::QUIET } else { "" } }</span>
            </div>
            if !embed {
                <nav class="closer" aria-label={words::CLOSER}>
                    { changes::undo_without_run_line(actions, state, "link") }
                    // A protocol written in JavaScript has no pseudocode; the editor shows its source.
                    if !consensus_presentation::workbench::is_javascript(state.scenario.protocol) {
                        { panel_button("algorithm", algorithm_label, Details::Algorithm(None)) }
                    }
                    <button type="button" class="link" id="history" aria-pressed={shows_diagram.to_string()}
                        onclick={toggle_diagram}>
                        { words::DIAGRAM }
                    </button>
                    { panel_button("properties", words::PROPERTIES, Details::Properties) }
                    { panel_button("events", words::EVENTS, Details::Events) }
                    <button type="button" class="link" id="more"
                        onclick={actions.on_with(Overlay::More, Actions::open)}>
                        { words::MORE }
                    </button>
                </nav>
            }
        </footer>
    }
}
