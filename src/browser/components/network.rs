//! The network of the run: the delays of its last messages, its clocks, and the button that changes it.

use crate::actions::Actions;
use consensus_engine::scenario::{Model, Verb};
use consensus_engine::simulation::LapseCause;
use consensus_presentation::geometry::px;
use consensus_presentation::network::{Bound, NetworkStatus, NodeClock, RECENT, words};
use consensus_presentation::setup::delays::{Delays, ON_TIME_FROM_US, RUN_US};
use consensus_presentation::{interventions, setup};
use std::f64::consts::TAU;
use yew::prelude::*;

/// The size of the picture of recent delays.
const GAUGE: (f64, f64) = (144.0, 26.0);
/// The distance of two clock faces, and the largest number of them.
const FACE: f64 = 19.0;
const FACES: usize = 5;

/// The instruments that a run needs.
#[derive(Clone, Copy)]
pub struct Shown {
    pub delays: bool,
    pub clocks: bool,
}

/// Returns the state of the network, for the line that names it. The cause of a `lapse` stands in place of the bound.
pub fn status(status: &NetworkStatus, lapse: Option<LapseCause>, shown: Shown) -> Html {
    html! {
        <div class="network-status" id="network-status">
            if shown.delays {
                <span title={words::delays(status)}>
                    <b>{ lapse.map_or_else(|| words::bound(status.bound), words::lapse_label) }</b>
                    { gauge(status) }
                </span>
            }
            if shown.clocks {
                <span class="node-clocks">{ words::clocks(status) }{ faces(&status.clocks) }</span>
            }
        </div>
    }
}

/// Returns the button that changes the network and the clocks of the nodes, for the choice of a network.
pub fn details(actions: &Actions, status: &NetworkStatus) -> Html {
    let row = |(node, clock): (usize, &NodeClock)| {
        html! { <tr><th scope="row">{ format!("n{node}") }</th>{ for words::clock(clock).map(|text| html! { <td>{ text }</td> }) }</tr> }
    };
    html! {
        <>
            if let Some(verb) = &status.step {
                { step_button(actions, verb, None, "link") }
            }
            if !status.clocks_are_perfect() {
                <h3 id="clocks">{ words::CLOCKS }</h3>
                <table class="clocks" aria-labelledby="clocks">
                    <thead><tr>{ for words::CLOCK_COLUMNS.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                    <tbody>{ for status.clocks.iter().enumerate().map(row) }</tbody>
                </table>
                <p class="soft">{ words::CLOCKS_NOTE }</p>
            }
        </>
    }
}

/// Returns the button that executes a step of the network, and then lets time pass.
pub fn step_button(actions: &Actions, verb: &Verb, id: Option<&'static str>, class: &'static str) -> Html {
    let label = interventions::verb(verb);
    let (actions, verb) = (actions.clone(), verb.clone());
    let onclick = crate::dom::unless_repeated(move || {
        actions.close();
        actions.perform(verb.clone());
        actions.play();
    });
    html! { <button type="button" {id} {class} {onclick}>{ label }</button> }
}

/// Returns the height of a delay as a part of a picture. `usual` has two fifths of it, and longer delays have less and less room.
fn height(us: u64, usual: u64) -> f64 {
    us as f64 / (us as f64 + 1.5 * usual as f64)
}

/// The delay that counts as usual where the model has no bound, µs.
const USUAL_US: u64 = 36_000;

/// Returns the picture of recent delays: a bar for each message, and a line at Δ.
fn gauge(status: &NetworkStatus) -> Html {
    let (width, ground) = GAUGE;
    let limit = match status.bound {
        Bound::Holds(us) | Bound::Suspended(us) => Some(us),
        Bound::None | Bound::Adversary => None,
    };
    let y = |us| ground * (1.0 - height(us, limit.unwrap_or(USUAL_US)));
    let bars = |late: bool| {
        let delays = status.delays.iter().enumerate().filter(|(_, delay)| delay.late == late);
        let x = |place| (place as f64 + 0.5) * width / RECENT as f64;
        delays.map(|(place, delay)| format!("M{:.1} {ground}V{:.1}", x(place), y(delay.us))).collect::<String>()
    };
    let suspended = matches!(status.bound, Bound::Suspended(_)).then_some("suspended");
    html! {
        <svg class="gauge" width={px(width)} height={px(ground)} viewBox={format!("0 0 {width} {ground}")}
            preserveAspectRatio="none" role="img" aria-label={words::delays(status)}>
            <path class="on-time" d={bars(false)} />
            <path class="too-late" d={bars(true)} />
            if let Some(limit) = limit {
                <path class={classes!("limit", suspended)} d={format!("M0 {:.1}H{width}", y(limit))} />
            }
        </svg>
    }
}

/// Returns the faces of the first clocks. A hand goes round once in each second.
fn faces(clocks: &[NodeClock]) -> Html {
    let clocks = &clocks[..clocks.len().min(FACES)];
    let middle = FACE / 2.0;
    let face = |(place, clock): (usize, &NodeClock)| {
        let (x, angle) = (middle + place as f64 * FACE, (clock.shows_us % 1_000_000) as f64 / 1e6 * TAU);
        let hand = format!("M{x} {middle}l{:.1} {:.1}", 5.5 * angle.sin(), -5.5 * angle.cos());
        html! { <><circle cx={px(x)} cy={px(middle)} r="7.5" /><path d={hand} /></> }
    };
    html! {
        if !clocks.is_empty() {
            <svg class="faces" width={px(clocks.len() as f64 * FACE)} height={px(FACE)} aria-hidden="true">
                { for clocks.iter().enumerate().map(face) }
            </svg>
        }
    }
}

/// The size of the picture of a model.
const WIDTH: f64 = 330.0;
const HEIGHT: f64 = 112.0;

#[derive(Clone, PartialEq, Properties)]
pub struct ModelPictureProps {
    pub model: Model,
}

/// A picture of real delays: each dot is a message, and a higher one took longer.
#[component]
pub fn ModelPicture(&ModelPictureProps { model }: &ModelPictureProps) -> Html {
    let Delays { messages, limit } = Delays::of(model);
    let x = |at: u64| WIDTH * at as f64 / RUN_US as f64;
    let y = |delay: u64| HEIGHT * (1.0 - height(delay, limit.unwrap_or(USUAL_US)));
    let dot = |&(sent, delay): &(u64, u64)| html! { <circle cx={px(x(sent))} cy={px(y(delay))} r="2.2" /> };
    let from = if model == Model::PartiallySynchronous { ON_TIME_FROM_US } else { 0 };
    let start = x(from);
    let label = limit.map_or_else(|| setup::words::NO_LIMIT.to_owned(), |limit| setup::words::limit(limit, from > 0));
    let level = limit.map_or(16.0, y);
    html! {
        <svg class="delays" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">
            <path class="ground" d={format!("M0 {HEIGHT}H{WIDTH}")} />
            { for messages.iter().map(dot) }
            if limit.is_some() {
                <path class="limit" d={format!("M{start} {level:.1}H{WIDTH}")} />
            }
            if from > 0 {
                <path class="from" d={format!("M{start} 4V{HEIGHT}")} />
            }
            <text x={px(start + 4.0)} y={px(level - 6.0)}>{ label }</text>
        </svg>
    }
}
