//! Shows the state of the simulated network: charts of message delays, the nodes' clocks, and a button that changes the
//! network's behaviour. Δ is the network model's upper bound on message delay.

use crate::browser::navigation::actions::close_overlay;
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::show_network;
use crate::browser::play::actions::run::perform;
use crate::browser::play::actions::screens::resume_playback;
use consensus_presentation::network_panel;
use consensus_simulation::scenario::{Model, Verb};
use consensus_simulation::simulation::LapseCause;
use consensus_views::geometry::px;
use consensus_views::network::{NetworkStatus, NodeClock, words};
use consensus_views::setup::delays::{Delays, ON_TIME_FROM_US, RUN_US};
use consensus_views::{interventions, setup};
use std::f64::consts::TAU;
use yew::prelude::*;

/// The distance between the centres of adjacent clock faces, in pixels.
const CLOCK_SPACING: f64 = 19.0;
const CLOCK_HAND_LENGTH: f64 = 5.5;
const MAX_CLOCKS: usize = 5;

/// Which indicators are relevant to a run.
#[derive(Clone, Copy)]
pub(crate) struct Indicators {
    pub delays: bool,
    pub clocks: bool,
}

/// Renders the network's status indicators. During a `lapse`, in which the delay bound is suspended, the label shows
/// the cause instead of the bound.
pub(crate) fn status(status: &NetworkStatus, lapse: Option<LapseCause>, indicators: Indicators) -> Html {
    html! {
        <div class="network-status" id="network-status">
            if indicators.delays {
                <b>{ lapse.map_or_else(|| words::bound(status.bound), words::lapse_label) }</b>
            }
            if indicators.clocks {
                <span class="node-clocks">{ words::clocks(status) }{ clock_faces(&status.clocks) }</span>
            }
        </div>
    }
}

/// Renders the button that opens and closes the Network panel.
pub(crate) fn panel_button(cx: &AppContext, is_open: bool, class: &'static str) -> Html {
    html! {
        <button type="button" {class} id="dials" title={network_panel::words::HINT} aria-expanded={is_open.to_string()}
            onclick={cx.on_with(!is_open, show_network)}>{ network_panel::words::TITLE }</button>
    }
}

/// Renders the end of the network menu: the button that changes the network, and a table of the nodes' clocks.
pub(crate) fn details(cx: &AppContext, status: &NetworkStatus) -> Html {
    let row = |(node, clock): (usize, &NodeClock)| {
        html! {
            <tr>
                <th scope="row">{ format!("n{node}") }</th>
                { for words::clock(clock).map(|text| html! { <td>{ text }</td> }) }
            </tr>
        }
    };
    html! {
        <>
            if let Some(verb) = &status.step {
                { step_button(cx, verb, None, "link") }
            }
            if !status.clocks_are_perfect() {
                <h3 id="clocks">{ words::CLOCKS }</h3>
                <table class="clocks" aria-labelledby="clocks">
                    <thead>
                        <tr>{ for words::CLOCK_COLUMNS.map(|name| html! { <th scope="col">{ name }</th> }) }</tr>
                    </thead>
                    <tbody>{ for status.clocks.iter().enumerate().map(row) }</tbody>
                </table>
                <p class="soft">{ words::CLOCKS_NOTE }</p>
            }
        </>
    }
}

/// Renders a button that applies the network change `verb` and resumes playback.
pub(crate) fn step_button(cx: &AppContext, verb: &Verb, id: Option<&'static str>, class: &'static str) -> Html {
    let label = interventions::verb(verb);
    let (cx, verb) = (cx.clone(), verb.clone());
    let onclick = dom::ignore_double_click(move || {
        close_overlay(&cx);
        perform(&cx, verb.clone());
        resume_playback(&cx);
    });
    html! { <button type="button" {id} {class} {onclick}>{ label }</button> }
}

/// Maps a delay to a fraction of the chart's height. A typical delay maps to 0.4, and longer ones approach 1.
fn height_fraction(delay_us: u64, typical_us: u64) -> f64 {
    delay_us as f64 / (delay_us as f64 + 1.5 * typical_us as f64)
}

/// The typical delay for scaling a chart if the model has no delay bound, in microseconds.
const TYPICAL_DELAY_US: u64 = 36_000;

/// Draws up to `MAX_CLOCKS` clock faces. Each hand makes one revolution per second.
fn clock_faces(clocks: &[NodeClock]) -> Html {
    let clocks = &clocks[..clocks.len().min(MAX_CLOCKS)];
    let centre = CLOCK_SPACING / 2.0;
    let clock_face = |(index, clock): (usize, &NodeClock)| {
        let x = centre + index as f64 * CLOCK_SPACING;
        let fraction_of_second = (clock.shows_us % 1_000_000) as f64 / 1e6;
        let angle = fraction_of_second * TAU;
        let (dx, dy) = (CLOCK_HAND_LENGTH * angle.sin(), -CLOCK_HAND_LENGTH * angle.cos());
        let hand = format!("M{x} {centre}l{dx:.1} {dy:.1}");
        html! { <><circle cx={px(x)} cy={px(centre)} r="7.5" /><path d={hand} /></> }
    };
    html! {
        if !clocks.is_empty() {
            <svg class="faces" width={px(clocks.len() as f64 * CLOCK_SPACING)} height={px(CLOCK_SPACING)}
                aria-hidden="true">
                { for clocks.iter().enumerate().map(clock_face) }
            </svg>
        }
    }
}

/// The size of the scatter plot that illustrates a network model.
const PLOT_WIDTH: f64 = 330.0;
const PLOT_HEIGHT: f64 = 112.0;
/// How far the label of the delay bound is from the left end of the bound's line, and how far above the line.
const LABEL_INDENT: f64 = 4.0;
const LABEL_GAP: f64 = 6.0;
/// The y coordinate above which the label appears if the model has no bound.
const NO_LIMIT_Y: f64 = 16.0;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ModelPictureProps {
    pub model: Model,
}

/// Draws a scatter plot of a network model: one dot per message, with its send time as x and its delay as y.
#[component]
pub(crate) fn ModelPicture(&ModelPictureProps { model }: &ModelPictureProps) -> Html {
    let Delays { messages, limit } = Delays::of(model);
    let x = |time_us: u64| PLOT_WIDTH * time_us as f64 / RUN_US as f64;
    let y = |delay: u64| PLOT_HEIGHT * (1.0 - height_fraction(delay, limit.unwrap_or(TYPICAL_DELAY_US)));
    let dot = |&(sent, delay): &(u64, u64)| html! { <circle cx={px(x(sent))} cy={px(y(delay))} r="2.2" /> };
    // The bound holds from the global stabilisation time (GST) onwards.
    let gst_us = if model == Model::PartiallySynchronous { ON_TIME_FROM_US } else { 0 };
    let gst_x = x(gst_us);
    let label = limit.map_or_else(|| setup::words::NO_LIMIT.to_owned(), |limit| setup::words::limit(limit, gst_us > 0));
    let limit_y = limit.map_or(NO_LIMIT_Y, y);
    html! {
        <svg class="delays" viewBox={format!("0 0 {PLOT_WIDTH} {PLOT_HEIGHT}")} aria-hidden="true">
            <path class="ground" d={format!("M0 {PLOT_HEIGHT}H{PLOT_WIDTH}")} />
            { for messages.iter().map(dot) }
            if limit.is_some() {
                <path class="limit" d={format!("M{gst_x} {limit_y:.1}H{PLOT_WIDTH}")} />
            }
            if gst_us > 0 {
                <path class="from" d={format!("M{gst_x} 4V{PLOT_HEIGHT}")} />
            }
            <text x={px(gst_x + LABEL_INDENT)} y={px(limit_y - LABEL_GAP)}>{ label }</text>
        </svg>
    }
}
