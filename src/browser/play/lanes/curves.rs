//! The timeline of the playback bar for lanes: a curve of committed commands for each, in the lane's own line style.

use crate::browser::platform::dom;
use crate::browser::play::controls::curve::{Axis, Slider};
use crate::browser::play::run::use_run;
use consensus_presentation::timeline::words;
use consensus_presentation::view::LaneView;
use consensus_views::geometry::px;
use yew::prelude::*;

// Lengths are in pixels, and y grows downwards.
const HEIGHT: f64 = 62.0;
const MIN_WIDTH: f64 = 100.0;
const AXIS_Y: f64 = 45.0;
const CURVE_TOP: f64 = 3.0;
const LABELS_Y: f64 = 60.0;
const CHAR_WIDTH: f64 = 8.0;

/// Returns the length of the time axis that all lanes share, µs.
pub(super) fn span(lanes: &[LaneView]) -> u64 {
    lanes.iter().map(|lane| lane.view.story.span).fold(1, u64::max)
}

/// Renders a sample of a lane's curve.
pub(super) fn key(index: usize) -> Html {
    html! { <svg class="curve-key" aria-hidden="true"><path class={format!("rise lane-{index}")} d="M0 5H24" /></svg> }
}

/// Renders the curves up to the displayed time, the clock, and the slider.
#[component]
pub(crate) fn Curves() -> Html {
    let run = use_run();
    let container = use_node_ref();
    let width = dom::use_size(&container).0.max(MIN_WIDTH);
    let lanes = &run.view.lanes;
    let now_us = run.view.clock.now;
    let axis = Axis { span: span(lanes), width, char_width: CHAR_WIDTH };
    let max_count = lanes.iter().map(|lane| lane.view.story.count).fold(1, u64::max);
    let y = |count: u64| AXIS_Y - (AXIS_Y - CURVE_TOP) * count as f64 / max_count as f64;
    let curve = |(index, lane): (usize, &LaneView)| {
        // Straight segments keep the dashes legible. A curve stays level until shortly before the next commit.
        let mut d = format!("M0 {AXIS_Y}");
        let mut previous_x = 0.0;
        for &(at_us, count) in lane.view.story.steps.iter().take_while(|(at_us, _)| *at_us <= now_us) {
            let x = axis.x(at_us);
            let count = count.min(lane.view.story.count);
            d += &format!("H{:.1}L{x:.1} {:.1}", (x - CHAR_WIDTH).max(previous_x), y(count));
            previous_x = x;
        }
        html! { <path class={format!("rise lane-{index}")} d={format!("{d}H{:.1}", axis.x(now_us))} /> }
    };
    let tick = |at_us: u64| {
        let label = Axis::tick_label(at_us);
        html! {
            <>
                <path class="tick" d={format!("M{:.1} {AXIS_Y}v4", axis.x(at_us))} />
                <text class="below" x={px(axis.centred(at_us, &label))} y={px(LABELS_Y)}>{ label }</text>
            </>
        }
    };
    let counts = Vec::from_iter(lanes.iter().map(|lane| format!("{}: {}", lane.name, lane.count)));
    html! {
        <>
            <div class="story" ref={container}>
                <svg viewBox={format!("0 0 {width:.0} {HEIGHT}")} aria-hidden="true">
                    <path class="ground" d={format!("M0 {AXIS_Y}H{width:.1}")} />
                    <>{ for axis.ticks().map(tick) }</>
                    <>{ for lanes.iter().enumerate().map(curve) }</>
                    <circle class="now" cx={px(axis.x(now_us))} cy={px(AXIS_Y)} r="3.5" />
                </svg>
                <Slider {now_us} span_us={axis.span} text={format!("{}; {}", words::clock(now_us), counts.join("; "))} />
            </div>
            <b id="now">{ words::clock(now_us) }</b>
        </>
    }
}
