//! The bar at the bottom: play and pause, Back and Next, the story of the run, which is also the scrubber, and the ways to look closer.

use super::beats;
use crate::actions::Actions;
use crate::dom;
use crate::route::Pane;
use crate::state::{Overlay, State};
use consensus_presentation::details::Details;
use consensus_presentation::player::Player;
use consensus_presentation::player::SPEEDS;
use consensus_presentation::timeline::words;
use std::mem::discriminant;
use yew::prelude::*;

/// Returns the bar.
pub fn bar(actions: &Actions, state: &State, embed: bool) -> Html {
    let clock = &state.view.clock;
    let again = clock.over && !clock.playing && !clock.by_hand;
    let (label, icon) = match (clock.playing, again) {
        (true, _) => (words::PAUSE, "M2 1h4v14H2zM10 1h4v14h-4z"),
        (false, false) => (words::PLAY, "M3 1l12 7-12 7z"),
        (false, true) => (words::AGAIN, "M8 2a6 6 0 1 0 6 6h-2a4 4 0 1 1-4-4v3l5-4-5-4z"),
    };
    let onchange =
        actions.handler(|actions, event| actions.playback.change(|player| player.set_speed(dom::chosen(&event))));
    let speed = |(place, speed): (usize, &f64)| {
        html! { <option value={place.to_string()} selected={*speed == clock.speed}>{ words::speed(*speed) }</option> }
    };
    let open = |id: &'static str, name: &'static str, own: Details| {
        let open = state.layout.details.is_some_and(|open| discriminant(&open) == discriminant(&own));
        html! {
            <button type="button" class="link" {id} aria-expanded={open.to_string()}
                onclick={actions.on_with((!open).then_some(own), Actions::details)}>{ name }</button>
        }
    };
    let shows_diagram = state.layout.pane == Pane::Diagram;
    let diagram = actions.on_with(if shows_diagram { Pane::Stage } else { Pane::Diagram }, Actions::show);
    html! {
        <footer class="clock" aria-label={words::LABEL}>
            <div class={classes!("transport", state.lesson().map(|_| "bare"))}>
                { beats::back(actions) }
                <button type="button" class="play" id="play" aria-label={label} title={label}
                    onclick={actions.on(|actions| actions.playback.change(Player::toggle))}>
                    <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true"><path d={icon} fill="currentColor" /></svg>
                </button>
                { beats::next(actions) }
            </div>
            <super::curve::Curve story={state.view.story.clone()} events={clock.event} />
            <div class="pace">
                <select id="speed" aria-label={words::SPEED} {onchange}>{ for SPEEDS.iter().enumerate().map(speed) }</select>
                <span class="quiet" aria-hidden="true">{ if clock.quiet { words::QUIET } else { "" } }</span>
            </div>
            if !embed {
                <nav class="closer" aria-label={words::CLOSER}>
                    { super::changes::undo_without_run_line(actions, state, "link") }
                    // The editor shows the algorithm of a program.
                    if !consensus_presentation::workbench::is_script(state.scenario.protocol) {
                        { open("algorithm", consensus_presentation::algorithm::words::OPEN, Details::Algorithm(None)) }
                    }
                    <button type="button" class="link" id="history" aria-pressed={shows_diagram.to_string()} onclick={diagram}>{ words::DIAGRAM }</button>
                    { open("properties", words::PROPERTIES, Details::Properties) }
                    { open("events", words::EVENTS, Details::Events) }
                    <button type="button" class="link" id="more" onclick={actions.on_with(Overlay::More, Actions::open)}>{ words::MORE }</button>
                </nav>
            }
        </footer>
    }
}
