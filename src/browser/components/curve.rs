//! The timeline in the playback bar. It plots the number of committed commands over time, marks elections and faults,
//! and serves as the slider for seeking. A [`Story`] holds the plotted data.

use crate::actions::use_actions;
use crate::dom;
use consensus_presentation::geometry::px;
use consensus_presentation::timeline::curve::{Mark, MarkKind, Story};
use consensus_presentation::timeline::words;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

// Lengths are in pixels, and y grows downwards.
const HEIGHT: f64 = 62.0;
const MIN_WIDTH: f64 = 100.0;
/// The y coordinate of the time axis. Its markers extend 7 px up and down, and labels stay outside that band.
const AXIS_Y: f64 = 36.0;
const CURVE_TOP: f64 = 18.0;
/// How far the curve rises per command, unless it must be scaled down to fit.
const MAX_STEP_HEIGHT: f64 = 2.2;
const MIN_LABEL_GAP: f64 = 3.0;
/// The width of a character in a wide font, as a fraction of the font size.
const CHAR_WIDTH_EM: f64 = 0.6;

#[derive(Clone, PartialEq, Properties)]
pub struct CurveProps {
    pub story: Rc<Story>,
    /// The number of events so far.
    pub events: u32,
}

/// Renders the plot, and the range input that seeks in it.
#[component]
pub fn Curve(CurveProps { story, events }: &CurveProps) -> Html {
    let playback = use_actions().playback;
    let container = use_node_ref();
    let (width, _) = dom::use_size(&container);
    // Measure again when the width changes, because projector mode changes the font size as well.
    let char_width = *use_memo(width, |_| {
        container.cast::<Element>().map_or(0.0, |container| CHAR_WIDTH_EM * dom::font_size(&container))
    });
    let width = width.max(MIN_WIDTH);
    let x = |at: u64| at as f64 / story.span as f64 * width;
    let max_count = story.steps.last().map_or(0, |(_, count)| *count).max(1) as f64;
    let y = |count: u64| AXIS_Y - count as f64 * MAX_STEP_HEIGHT.min((AXIS_Y - CURVE_TOP) / max_count);
    let mut curve_path = format!("M0 {AXIS_Y}");
    for (at, count) in &story.steps {
        curve_path += &format!("H{:.1}V{:.1}", x(*at), y(*count));
    }
    curve_path += &format!("H{:.1}", x(story.head));
    let count_label = match story.still_since {
        Some(since) => words::nothing_for(story.now.saturating_sub(since)),
        None => words::count(story.problem, story.count),
    };
    let cursor = x(story.now);
    // Put the label to the right of the cursor if it fits, else to the left, else above a shortened cursor.
    let label_width = char_width * count_label.len() as f64;
    let beside_y = (y(story.count) - 6.0).clamp(11.0, AXIS_Y - 15.0);
    let (anchor, label_x, label_y, cursor_top) = if cursor + 12.0 + label_width <= width {
        ("start", cursor + 10.0, beside_y, 2.0)
    } else if cursor - 10.0 >= label_width {
        ("end", cursor - 10.0, beside_y, 2.0)
    } else {
        let centred_x = (cursor - label_width / 2.0).min(width - label_width).max(0.0);
        ("start", centred_x, CURVE_TOP - 6.0, CURVE_TOP)
    };
    let oninput = {
        let playback = playback.clone();
        move |event: InputEvent| {
            if let Ok(time_ms) = dom::value(&event).parse::<u64>() {
                playback.change(|player| player.seek_time(time_ms * 1000));
            }
        }
    };
    // The current event, and whether the run was playing, when the pointer went down.
    let before_drag = use_mut_ref(|| (0, false));
    let onpointerdown = {
        let (playback, before_drag, event) = (playback.clone(), before_drag.clone(), *events);
        move |_| *before_drag.borrow_mut() = (event, playback.playing())
    };
    // The browser cancels the pointer when a touch turns into scrolling. Undo the accidental seek.
    let onpointercancel = move |_| {
        let (event, was_playing) = *before_drag.borrow();
        playback.seek(event);
        if was_playing {
            playback.play();
        }
    };
    html! {
        <div class="story" ref={container}>
            <svg viewBox={format!("0 0 {width:.0} {HEIGHT}")} aria-hidden="true">
                { for story.stretches.iter().map(|interval| html! {
                    <rect class="stretch" x={px(x(interval.from))} y="2" width={px(x(interval.to) - x(interval.from))}
                        height={px(AXIS_Y - 2.0)} />
                }) }
                if let Some(gst) = story.gst {
                    <path class="gst" d={format!("M{:.1} {cursor_top}V{}", x(gst), AXIS_Y + 6.0)} />
                }
                <path class="ground" d={format!("M0 {AXIS_Y}H{width:.1}")} />
                <path class="rise" d={curve_path} />
                if let Some(since) = story.still_since {
                    <path class="flat" d={format!("M{:.1} {:.1}H{cursor:.1}", x(since), y(story.count))} />
                }
                { marks(story, width, char_width, x) }
                <path class="now" d={format!("M{cursor:.1} {cursor_top}V{AXIS_Y}")} />
                <circle class="now" cx={px(cursor)} cy={px(AXIS_Y)} r="5.5" />
                <text class={classes!("count", anchor)} x={px(label_x)} y={px(label_y)}>{ &count_label }</text>
            </svg>
            <input id="scrub" type="range" min="0" max={(story.span / 1000).to_string()} step="1"
                value={(story.now / 1000).to_string()} aria-label={words::SCRUB}
                aria-valuetext={format!("{}, {count_label}", words::at(story.now, *events))} {oninput}
                {onpointerdown} {onpointercancel} />
        </div>
    }
}

/// Draws the event markers on the time axis, with as many labels as fit. `x` maps a time to its coordinate.
fn marks(story: &Story, width: f64, char_width: f64, x: impl Fn(u64) -> f64) -> Html {
    let mut occupied: Vec<(f64, f64)> = Vec::new();
    // Places a label, unless it would overflow or overlap one that was placed earlier.
    let mut label = |left: f64, text: &str, class: Option<&'static str>| {
        let right = left + char_width * text.len() as f64;
        let is_free = occupied.iter().all(|(from, to)| right + MIN_LABEL_GAP <= *from || *to + MIN_LABEL_GAP <= left);
        let fits = right <= width && is_free;
        if !fits {
            return None;
        }
        occupied.push((left, right));
        Some(html! { <text class={classes!("below", class)} x={px(left)} y={px(HEIGHT - 4.0)}>{ text }</text> })
    };
    let width_of = |text: &str| char_width * text.len() as f64;
    let mut elements = Vec::new();
    // The label of the global stabilisation time (GST) is in capitals, so reserve an extra character for it.
    let gst_label_x = |at| (x(at) - width_of(words::GST) / 2.0).min(width - width_of(words::GST) - char_width).max(0.0);
    elements.extend(story.gst.and_then(|at| label(gst_label_x(at), &format!("{} ", words::GST), Some("strong"))));
    // If an interval starts with a network cut, show only the label of the cut, which is more specific.
    let is_cut = |at: u64| story.marks.iter().any(|mark| (mark.at, mark.kind) == (at, MarkKind::Cut));
    for interval in story.stretches.iter().rev().filter(|interval| !is_cut(interval.from)) {
        let text = words::stretch(interval.kind);
        // This label must end before the GST label, even if the interval is short.
        let max_left = story.gst.map_or(width, gst_label_x) - width_of(text) - 4.0;
        elements.extend(label(x(interval.from).min(max_left).max(0.0), text, Some("network")));
    }
    // The most recent events have priority. A label shifts left if it would overflow.
    let (past, future) = story.marks.split_at(story.marks.partition_point(|mark| mark.at <= story.now));
    for mark in past.iter().rev().chain(future) {
        let text = words::mark(mark.kind, mark.node);
        elements.push(marker(mark, x(mark.at)));
        let max_left = (width - width_of(&text)).floor().max(0.0);
        elements.extend(label((x(mark.at) - 5.0).min(max_left), &text, None));
    }
    html! { <>{ for elements }</> }
}

fn marker(mark: &Mark, x: f64) -> Html {
    let (class, d) = match mark.kind {
        MarkKind::Elected => ("elected", format!("M{x:.1} {}l6 3.5v7l-6 3.5-6-3.5v-7z", AXIS_Y - 7.0)),
        MarkKind::Crashed => ("fault", format!("M{:.1} {}l10 10m0-10l-10 10", x - 5.0, AXIS_Y - 5.0)),
        MarkKind::Restarted | MarkKind::Healed => ("fault mended", format!("M{x:.1} {}v10", AXIS_Y - 5.0)),
        MarkKind::Cut => ("fault", format!("M{x:.1} {}v14", AXIS_Y - 7.0)),
        MarkKind::Violated => ("fault", format!("M{:.1} {}h12m-12 6h12", x - 6.0, AXIS_Y - 3.0)),
    };
    html! { <path {class} {d} /> }
}
