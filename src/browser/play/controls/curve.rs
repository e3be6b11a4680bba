//! The timeline in the playback bar. It plots the number of committed commands over time, marks elections and faults,
//! and serves as the slider for seeking. A [`ProgressChart`] holds the plotted data.

mod axis;
mod slider;

pub(crate) use axis::Axis;
pub(crate) use slider::Slider;

use crate::browser::platform::context::use_app_context;
use crate::browser::platform::dom;
use crate::browser::play::description::describe_clicked;
use axis::Annotations;
use consensus_presentation::network_panel::Baseline;
use consensus_presentation::timeline::curve::ProgressChart;
use consensus_presentation::timeline::words;
use consensus_simulation::account::Outage;
use consensus_views::geometry::px;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

// Lengths are in pixels, and y grows downwards.
const HEIGHT: f64 = 62.0;
const MIN_WIDTH: f64 = 100.0;
/// The y coordinate of the time axis. Its markers extend 7 px up and down, and labels stay outside that band.
const AXIS_Y: f64 = 30.0;
/// The highest point of the curve, below its label.
const CURVE_TOP: f64 = 15.0;
/// How far the curve rises per command, unless it must be scaled down to fit.
const MAX_STEP_HEIGHT: f64 = 2.2;
/// The width of a character in a wide font, as a fraction of the font size.
const CHAR_WIDTH_EM: f64 = 0.6;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct CurveProps {
    pub story: Rc<ProgressChart>,
    /// The number of events so far.
    pub events: u32,
    /// The newest first.
    pub outages: Vec<Outage>,
    /// The run before the last replay, which is drawn as a faint curve up to the given time.
    pub baseline: Option<(Rc<Baseline>, u64)>,
    /// Whether the Details switch is on, so that the markers have labels.
    pub is_detailed: bool,
    /// Whether the stage is in view. It shows how much is committed, so the cursor is labelled with the time.
    pub is_counted: bool,
    /// The global stabilisation time, if it is to be marked.
    pub gst: Option<u64>,
}

/// Renders the plot, and the range input that seeks in it.
#[component]
pub(super) fn Curve(
    CurveProps { story, events, outages, baseline, is_detailed, is_counted, gst }: &CurveProps,
) -> Html {
    let cx = use_app_context();
    let container = use_node_ref();
    let (width, _) = dom::use_size(&container);
    // Measure again when the width changes, because projector mode changes the font size as well.
    let char_width = *use_memo(width, |_| {
        container.cast::<Element>().map_or(0.0, |container| CHAR_WIDTH_EM * dom::font_size(&container))
    });
    let width = width.max(MIN_WIDTH);
    let earlier = baseline
        .as_ref()
        .map_or(&[][..], |(baseline, until)| &baseline.steps[..baseline.steps.partition_point(|(at, _)| at <= until)]);
    let axis = Axis { span: story.span, width, char_width };

    let last_outage = outages.iter().find(|outage| outage.from <= story.now);
    let is_in_outage = last_outage.is_some_and(|outage| outage.to >= story.now);
    let outage_text =
        last_outage.map(|outage| format!("; {}", words::last_outage_labels(*outage)[0])).unwrap_or_default();
    let count_label = words::count(story);
    let label = if *is_counted { words::clock(story.now) } else { count_label.clone() };
    let plot = Plot { data: story, earlier, axis, top: CURVE_TOP };
    let cursor = axis.x(story.now);
    let LabelPlacement { anchor, label_x, label_y, cursor_top } = plot.place_cursor_label(&label);

    html! {
        <div class="story" ref={container} onclick={move |event| _ = describe_clicked(&cx, &event)}>
            <svg viewBox={format!("0 0 {width:.0} {HEIGHT}")} aria-hidden="true">
                { for story.disruptions.iter().map(|interval| html! {
                    <rect class="stretch" x={px(axis.x(interval.from))} y="2"
                        width={px(axis.x(interval.to) - axis.x(interval.from))} height={px(AXIS_Y - 2.0)} />
                }) }
                if let Some(gst) = *gst {
                    <path class="gst" d={format!("M{:.1} {cursor_top}V{}", axis.x(gst), AXIS_Y + 6.0)} />
                }
                <path class="ground" d={format!("M0 {AXIS_Y}H{width:.1}")} />
                if let Some((_, until)) = baseline {
                    <path class="earlier-rise" d={plot.curve_path(earlier, *until)} />
                }
                <path class="rise" d={plot.curve_path(&story.steps, story.head)} />
                <Annotations {axis} outages={outages.clone()} intervals={story.disruptions.clone()} gst={*gst}
                    is_detailed={*is_detailed} {is_in_outage}
                    marks={story.marks.clone()} past_count={story.marks.partition_point(|mark| mark.at <= story.now)} />
                <path class="now" d={format!("M{cursor:.1} {cursor_top}V{AXIS_Y}")} />
                <circle class="now" cx={px(cursor)} cy={px(AXIS_Y)} r="5.5" />
                <text id="now" class={classes!("count", anchor)} x={px(label_x)} y={px(label_y)}>{ label }</text>
            </svg>
            <Slider now_us={story.now} span_us={story.span}
                text={format!("{}, {count_label}{outage_text}", words::at(story.now, *events))} />
        </div>
    }
}

/// Maps times and command counts to coordinates.
struct Plot<'a> {
    data: &'a ProgressChart,
    /// The steps of the faint curve.
    earlier: &'a [(u64, u64)],
    axis: Axis,
    top: f64,
}

/// The location of the label at the cursor, which is the vertical line at the current time.
struct LabelPlacement {
    /// Which end of the text is at `label_x`: `"start"` or `"end"`.
    anchor: &'static str,
    label_x: f64,
    label_y: f64,
    cursor_top: f64,
}

impl Plot<'_> {
    fn y(&self, count: u64) -> f64 {
        let last_steps = self.earlier.last().into_iter().chain(self.data.steps.last());
        let max_count = last_steps.map(|(_, count)| *count).fold(1, u64::max) as f64;
        let step_height = MAX_STEP_HEIGHT.min((AXIS_Y - self.top) / max_count);
        AXIS_Y - count as f64 * step_height
    }

    /// Returns the SVG path of the step curve.
    fn curve_path(&self, steps: &[(u64, u64)], simulated_until: u64) -> String {
        let mut path = format!("M0 {AXIS_Y}");
        for (at, count) in steps {
            path += &format!("H{:.1}V{:.1}", self.axis.x(*at), self.y(*count));
        }
        path += &format!("H{:.1}", self.axis.x(simulated_until));
        path
    }

    /// Puts the label to the right of the cursor if it fits, else to the left, else above a shortened cursor.
    fn place_cursor_label(&self, label: &str) -> LabelPlacement {
        const CURSOR_GAP: f64 = 10.0;
        const CURVE_GAP: f64 = 6.0;
        const EDGE_MARGIN: f64 = 2.0;
        // These limits keep the text inside the picture and clear of the markers on the axis.
        const MIN_BASELINE: f64 = 11.0;
        const MAX_BASELINE: f64 = AXIS_Y - 15.0;

        let cursor = self.axis.x(self.data.now);
        let label_width = self.axis.text_width(label);
        let label_y = (self.y(self.data.count) - CURVE_GAP).clamp(MIN_BASELINE, MAX_BASELINE);
        if cursor + (CURSOR_GAP + EDGE_MARGIN) + label_width <= self.axis.width {
            return LabelPlacement { anchor: "start", label_x: cursor + CURSOR_GAP, label_y, cursor_top: EDGE_MARGIN };
        }
        if cursor - CURSOR_GAP >= label_width {
            return LabelPlacement { anchor: "end", label_x: cursor - CURSOR_GAP, label_y, cursor_top: EDGE_MARGIN };
        }
        let label_x = (cursor - label_width / 2.0).min(self.axis.width - label_width).max(0.0);
        LabelPlacement { anchor: "start", label_x, label_y: self.top - CURVE_GAP, cursor_top: self.top }
    }
}
