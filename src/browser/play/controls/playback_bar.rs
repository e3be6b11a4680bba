//! The playback bar at the bottom of the page: play and pause, Back and Next, the timeline slider, the speed menu and
//! the buttons that open the detail panels.

use super::{changes, curve, network, take_over};
use crate::browser::navigation::actions::open_overlay;
use crate::browser::navigation::state::{Overlay, ScreenState};
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::{set_details, show_pane};
use crate::browser::play::beats;
use crate::browser::play::lanes::curves::Curves;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::{Run, use_run};
use crate::route::Pane;
use consensus_narration::details::Details;
use consensus_presentation::player::changes::baseline;
use consensus_presentation::player::{Player, SPEEDS};
use consensus_presentation::timeline::words;
use consensus_stage::detail::Topic;
use yew::prelude::*;
use yewdux::use_store_value;

// SVG paths for the play button.
const PAUSE_ICON: &str = "M2 1h4v14H2zM10 1h4v14h-4z";
const PLAY_ICON: &str = "M3 1l12 7-12 7z";
const REPLAY_ICON: &str = "M8 2a6 6 0 1 0 6 6h-2a4 4 0 1 1-4-4v3l5-4-5-4z";

#[derive(PartialEq, Properties)]
pub(crate) struct PlaybackBarProps {
    pub embed: bool,
}

/// Renders the playback bar. If the page is embedded in another (`embed`), the panel buttons are omitted.
#[component]
pub(crate) fn PlaybackBar(PlaybackBarProps { embed }: &PlaybackBarProps) -> Html {
    let cx = &use_app_context();
    let state = &*use_store_value::<ScreenState>();
    let run = &use_run();
    let embed = *embed;
    let clock = &run.view.clock;
    let onchange =
        cx.handler(|cx, event| Playback::of(cx).change(|player| player.set_speed(dom::selected_index(&event))));
    let speed = |(index, speed): (usize, &f64)| {
        html! { <option value={index.to_string()} selected={*speed == clock.speed}>{ words::speed(*speed) }</option> }
    };
    let shows_algorithm = matches!(state.layout.details, Some(Details::Algorithm(_)));
    let toggle_algorithm = cx.on_with((!shows_algorithm).then_some(Details::Algorithm(None)), set_details);
    let shows_diagram = state.layout.pane == Pane::Diagram;
    let toggle_diagram = cx.on_with(if shows_diagram { Pane::Stage } else { Pane::Diagram }, show_pane);
    let baseline = baseline(run).map(|baseline| {
        let until = baseline.comparable_until(run.world(), run.shown());
        (baseline, until)
    });
    let is_counted = state.layout.pane == Pane::Stage;
    let gst = if state.detail(run, &run.view).shows(Topic::Gst) { run.view.story.gst } else { None };
    let algorithm_label = consensus_narration::algorithm::words::OPEN;
    html! {
        <footer class="clock" aria-label={words::LABEL}>
            <div class={classes!("transport", (!run.options.labels_steps).then_some("bare"))}>
                { beats::back(cx) }
                { play_button(cx, run, "play") }
                { beats::next(cx) }
            </div>
            if run.has_lanes() {
                <Curves />
            } else {
                <curve::Curve story={run.view.story.clone()} events={clock.event} outages={run.outages()} {baseline}
                    is_detailed={state.layout.is_detailed} {is_counted} {gst} />
            }
            <div class="pace">
                <select id="speed" aria-label={words::SPEED} {onchange}>
                    { for SPEEDS.iter().enumerate().map(speed) }
                </select>
                <span class="quiet" aria-hidden="true">{ if clock.quiet { words::QUIET } else { "" } }</span>
            </div>
            if !embed && !run.has_lanes() {
                <nav class="closer" aria-label={words::CLOSER}>
                    { changes::undo_without_run_line(cx, run, "tool") }
                    // A protocol written in JavaScript has no pseudocode; the editor shows its source.
                    if !consensus_views::state::origin::is_javascript(run.scenario.protocol) {
                        if run.options.has_run_line && state.layout.perspective.is_none() {
                            if state.layout.pane == Pane::Stage {
                                { take_over::switch(cx, run, "take-over") }
                            }
                            { network::panel_button(cx, state.layout.network, "tool") }
                        }
                        <button type="button" class="tool" id="algorithm" aria-expanded={shows_algorithm.to_string()}
                            onclick={toggle_algorithm}>{ algorithm_label }</button>
                    }
                    <button type="button" class="tool" id="history" aria-pressed={shows_diagram.to_string()}
                        onclick={toggle_diagram}>
                        { words::DIAGRAM }
                    </button>
                    <button type="button" class="tool" id="more"
                        onclick={cx.on_with(Overlay::More, open_overlay)}>
                        { words::MORE }
                    </button>
                </nav>
            }
        </footer>
    }
}

/// Renders the button that plays or pauses the run.
pub(crate) fn play_button(cx: &AppContext, run: &Run, id: &'static str) -> Html {
    let clock = &run.view.clock;
    let (label, icon) = if clock.playing {
        (words::PAUSE, PAUSE_ICON)
    } else if clock.over && !clock.by_hand {
        (words::AGAIN, REPLAY_ICON)
    } else {
        (words::PLAY, PLAY_ICON)
    };
    html! {
        <button type="button" class="play" {id} aria-label={label} title={label}
            onclick={cx.on(|cx| Playback::of(cx).change(Player::toggle))}>
            <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
                <path d={icon} fill="currentColor" />
            </svg>
        </button>
    }
}
