//! The timeline in the playback bar. It plots the number of committed commands over time, marks elections and faults,
//! and serves as the slider for seeking. A [`ProgressChart`] holds the plotted data.

use crate::browser::platform::dom;
use crate::browser::play::playback::use_playback;
use consensus_presentation::geometry::px;
use consensus_presentation::internal::dials::Baseline;
use consensus_presentation::timeline::curve::{Mark, MarkKind, ProgressChart};
use consensus_presentation::timeline::outages::Outage;
use consensus_presentation::timeline::words;
use std::ops::Range;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

// Lengths are in pixels, and y grows downwards.
const HEIGHT: f64 = 62.0;
const MIN_WIDTH: f64 = 100.0;
/// The y coordinate of the time axis. Its markers extend 7 px up and down, and labels stay outside that band.
const AXIS_Y: f64 = 30.0;
const CURVE_TOP: f64 = 15.0;
/// The baselines of the two rows below the axis: the scale, and the labels.
const SCALE_Y: f64 = 51.5;
const LABELS_Y: f64 = 65.0;
/// The width of a character from which only one row fits below the axis.
const LARGE_CHAR_WIDTH: f64 = 9.0;
/// The minimum distance between two ticks of the scale, in characters.
const TICK_SPACING: f64 = 5.5;
/// How far the curve rises per command, unless it must be scaled down to fit.
const MAX_STEP_HEIGHT: f64 = 2.2;
const MIN_LABEL_GAP: f64 = 3.0;
/// The width of a character in a wide font, as a fraction of the font size.
const CHAR_WIDTH_EM: f64 = 0.6;

#[derive(Clone, PartialEq, Properties)]
pub struct CurveProps {
    pub story: Rc<ProgressChart>,
    /// The number of events so far.
    pub events: u32,
    /// The newest first.
    pub outages: Vec<Outage>,
    /// The run before the last replay, which is drawn as a faint curve up to the given time.
    pub baseline: Option<(Rc<Baseline>, u64)>,
}

/// The state of playback when the pointer went down on the slider.
#[derive(Clone, Copy, Default)]
struct BeforeDrag {
    event: u32,
    was_playing: bool,
}

/// Renders the plot, and the range input that seeks in it.
#[component]
pub fn Curve(CurveProps { story, events, outages, baseline }: &CurveProps) -> Html {
    let playback = use_playback();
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
    let plot = Plot { data: story, earlier, width, char_width };

    // An outage has a label of its own.
    let last_outage = outages.iter().find(|outage| outage.from <= story.now);
    let is_in_outage = last_outage.is_some_and(|outage| outage.to >= story.now);
    let stalled_since = if is_in_outage { None } else { story.still_since };
    let outage_text = last_outage.map(|outage| format!("; last outage: {}", outage.labels()[0])).unwrap_or_default();
    let count_label = match stalled_since {
        Some(since) => words::nothing_for(story.now.saturating_sub(since)),
        None => words::count(story.problem, story.count),
    };
    let cursor = plot.x(story.now);
    let LabelPlacement { anchor, label_x, label_y, cursor_top } = plot.place_cursor_label(&count_label);

    let oninput = {
        let playback = playback.clone();
        move |event: InputEvent| {
            if let Ok(time_ms) = dom::value(&event).parse::<u64>() {
                playback.change(|player| player.seek_time(time_ms * 1000));
            }
        }
    };
    let before_drag = use_mut_ref(BeforeDrag::default);
    let onpointerdown = {
        let (playback, before_drag, event) = (playback.clone(), before_drag.clone(), *events);
        move |_| *before_drag.borrow_mut() = BeforeDrag { event, was_playing: playback.playing() }
    };
    // The browser cancels the pointer when a touch turns into scrolling. Undo the accidental seek.
    let onpointercancel = move |_| {
        let BeforeDrag { event, was_playing } = *before_drag.borrow();
        playback.seek(event);
        if was_playing {
            playback.play();
        }
    };
    html! {
        <div class="story" ref={container}>
            <svg viewBox={format!("0 0 {width:.0} {HEIGHT}")} aria-hidden="true">
                { for story.stretches.iter().map(|interval| html! {
                    <rect class="stretch" x={px(plot.x(interval.from))} y="2"
                        width={px(plot.x(interval.to) - plot.x(interval.from))} height={px(AXIS_Y - 2.0)} />
                }) }
                if let Some(gst) = story.gst {
                    <path class="gst" d={format!("M{:.1} {cursor_top}V{}", plot.x(gst), AXIS_Y + 6.0)} />
                }
                <path class="ground" d={format!("M0 {AXIS_Y}H{width:.1}")} />
                if let Some((_, until)) = baseline {
                    <path class="earlier-rise" d={plot.curve_path(earlier, *until)} />
                }
                <path class="rise" d={plot.curve_path(&story.steps, story.head)} />
                if let Some(since) = stalled_since {
                    <path class="flat" d={format!("M{:.1} {:.1}H{cursor:.1}", plot.x(since), plot.y(story.count))} />
                }
                { markers_and_labels(&plot, outages) }
                <path class="now" d={format!("M{cursor:.1} {cursor_top}V{AXIS_Y}")} />
                <circle class="now" cx={px(cursor)} cy={px(AXIS_Y)} r="5.5" />
                <text class={classes!("count", anchor)} x={px(label_x)} y={px(label_y)}>{ &count_label }</text>
            </svg>
            <input id="scrub" type="range" min="0" max={(story.span / 1000).to_string()} step="1"
                value={(story.now / 1000).to_string()} aria-label={words::SCRUB}
                aria-valuetext={format!("{}, {count_label}{outage_text}", words::at(story.now, *events))} {oninput}
                {onpointerdown} {onpointercancel} />
        </div>
    }
}

/// Maps times and command counts to coordinates.
struct Plot<'a> {
    data: &'a ProgressChart,
    /// The steps of the faint curve.
    earlier: &'a [(u64, u64)],
    width: f64,
    char_width: f64,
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
    fn x(&self, time_us: u64) -> f64 {
        time_us as f64 / self.data.span as f64 * self.width
    }

    fn y(&self, count: u64) -> f64 {
        let last_steps = self.earlier.last().into_iter().chain(self.data.steps.last());
        let max_count = last_steps.map(|(_, count)| *count).fold(1, u64::max) as f64;
        let step_height = MAX_STEP_HEIGHT.min((AXIS_Y - CURVE_TOP) / max_count);
        AXIS_Y - count as f64 * step_height
    }

    fn text_width(&self, text: &str) -> f64 {
        self.char_width * text.len() as f64
    }

    /// Returns the SVG path of the step curve.
    fn curve_path(&self, steps: &[(u64, u64)], simulated_until: u64) -> String {
        let mut path = format!("M0 {AXIS_Y}");
        for (at, count) in steps {
            path += &format!("H{:.1}V{:.1}", self.x(*at), self.y(*count));
        }
        path += &format!("H{:.1}", self.x(simulated_until));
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

        let cursor = self.x(self.data.now);
        let label_width = self.text_width(label);
        let label_y = (self.y(self.data.count) - CURVE_GAP).clamp(MIN_BASELINE, MAX_BASELINE);
        if cursor + (CURSOR_GAP + EDGE_MARGIN) + label_width <= self.width {
            return LabelPlacement { anchor: "start", label_x: cursor + CURSOR_GAP, label_y, cursor_top: EDGE_MARGIN };
        }
        if cursor - CURSOR_GAP >= label_width {
            return LabelPlacement { anchor: "end", label_x: cursor - CURSOR_GAP, label_y, cursor_top: EDGE_MARGIN };
        }
        let label_x = (cursor - label_width / 2.0).min(self.width - label_width).max(0.0);
        LabelPlacement { anchor: "start", label_x, label_y: CURVE_TOP - CURVE_GAP, cursor_top: CURVE_TOP }
    }

    /// Returns the left edge of a label that is centred on a time, as far as it then stays within the plot.
    fn centred(&self, time_us: u64, label: &str) -> f64 {
        let label_width = self.text_width(label);
        (self.x(time_us) - label_width / 2.0).min(self.width - label_width).floor().max(0.0)
    }

    /// Returns the times of the scale's ticks, in steps of 1, 2 or 5 times a power of ten.
    fn ticks(&self) -> impl Iterator<Item = u64> {
        let mut steps = (4..15).flat_map(|power| [1, 2, 5].map(|factor| factor * 10_u64.pow(power)));
        let step = steps.find(|step| self.x(*step) >= (TICK_SPACING * self.char_width).max(self.width / 10.0));
        let step = step.unwrap_or(self.data.span);
        (0..=self.data.span / step).map(move |index| index * step)
    }
}

/// A row of labels below the time axis.
struct LabelRow<'a> {
    plot: &'a Plot<'a>,
    baseline: f64,
    occupied: Vec<Range<f64>>,
}

impl LabelRow<'_> {
    /// Draws the label of an outage. That of the newest has a word if one fits, because a bare duration below the scale
    /// looks like a moment. It says which outage it means if it extends below another one.
    fn add_outage(&mut self, outage: Outage, outages: &[Outage]) -> Option<Html> {
        let plot = self.plot;
        let middle = u64::midpoint(outage.from, outage.to);
        let is_below_another = |text: &str| {
            let left = plot.centred(middle, text);
            let mut others = outages.iter().filter(|other| **other != outage);
            others.any(|other| plot.x(other.from) < left + plot.text_width(text) && left < plot.x(other.to))
        };
        let [full, short, bare] = outage.labels();
        let mut texts = Vec::new();
        if outages.first() == Some(&outage) {
            texts.push(if is_below_another(&full) { format!("last outage: {bare}") } else { full });
            texts.push(short);
        } else if !is_below_another(&short) {
            texts.push(short);
        }
        texts.push(bare);
        let label =
            texts.iter().find_map(|text| self.try_add(plot.centred(middle, text), text, Some("outage-label")))?;
        // Two durations in a row would read as one label.
        let span = self.occupied.last_mut()?;
        *span = span.start - plot.char_width..span.end + plot.char_width;
        Some(label)
    }

    /// Draws a label, unless it would overflow or overlap one that was added earlier.
    fn try_add(&mut self, left: f64, text: &str, class: Option<&'static str>) -> Option<Html> {
        let right = left + self.plot.text_width(text);
        let is_free =
            self.occupied.iter().all(|other| right + MIN_LABEL_GAP <= other.start || other.end + MIN_LABEL_GAP <= left);
        let fits = right <= self.plot.width && is_free;
        if !fits {
            return None;
        }
        self.occupied.push(left..right);
        Some(html! { <text class={classes!("below", class)} x={px(left)} y={px(self.baseline)}>{ text }</text> })
    }
}

/// Draws the scale, the outages and the event markers, with as many labels as fit. The outages and the GST are labelled
/// first, then the intervals of network trouble, and then the events.
fn markers_and_labels(plot: &Plot<'_>, outages: &[Outage]) -> Html {
    const MARKER_HALF_WIDTH: f64 = 5.0;
    const ELECTION_SPACING: f64 = 13.0;
    let ProgressChart { marks, stretches: intervals, now, gst, .. } = plot.data;
    let has_one_row = plot.char_width > LARGE_CHAR_WIDTH;
    let mut labels = LabelRow { plot, baseline: if has_one_row { SCALE_Y } else { LABELS_Y }, occupied: Vec::new() };
    let mut elements = Vec::new();
    for outage in outages {
        let [left, right] = [outage.from, outage.to].map(|time| plot.x(time));
        elements.push(html! { <path class="outage" d={format!("M{left:.1} {AXIS_Y}v9H{right:.1}v-9")} /> });
        elements.extend(labels.add_outage(*outage, outages));
    }

    let mut scale_row = LabelRow { plot, baseline: SCALE_Y, occupied: Vec::new() };
    let scale = if has_one_row { &mut labels } else { &mut scale_row };
    if let Some(gst) = *gst {
        // The label is in capitals, so reserve an extra character for it.
        let text = format!("{} ", words::GST);
        elements.extend(scale.try_add(plot.centred(gst, &text), &text, Some("strong")));
    }
    for (index, time) in plot.ticks().enumerate() {
        let seconds = format!("{}.{:02}", time / 1_000_000, time / 10_000 % 100);
        let unit = if index == 0 { "" } else { " s" };
        let text = format!("{}{unit}", seconds.trim_end_matches('0').trim_end_matches('.'));
        elements.push(html! { <path class="tick" d={format!("M{:.1} {AXIS_Y}v6", plot.x(time))} /> });
        elements.extend(scale.try_add(plot.centred(time, &text), &text, Some("scale")));
    }

    for interval in intervals.iter().rev() {
        // If an interval starts with a network cut, show only the label of the cut, which is more specific.
        if marks.iter().any(|mark| mark.at == interval.from && mark.kind == MarkKind::Cut) {
            continue;
        }
        let text = words::stretch(interval.kind);
        let max_left = (plot.width - plot.text_width(text)).floor();
        let left = plot.x(interval.from).min(max_left).max(0.0);
        elements.extend(labels.try_add(left, text, Some("network")));
    }

    // The most recent events have priority. A label shifts left if it would overflow.
    let (past, future) = marks.split_at(marks.partition_point(|mark| mark.at <= *now));
    let mut previous_election = f64::INFINITY;
    let mut has_unnamed_leader = false;
    for mark in past.iter().rev().chain(future) {
        let x = plot.x(mark.at);
        let is_election = mark.kind == MarkKind::Elected;
        if is_election {
            // Elections in quick succession share a marker, or they would merge into a bar.
            if (x - previous_election).abs() < ELECTION_SPACING {
                continue;
            }
            previous_election = x;
        }
        elements.push(marker(mark, x));
        // If only an earlier leader were named, it would seem to be the present one.
        if is_election && has_unnamed_leader {
            continue;
        }
        let text = words::mark(mark.kind, mark.node);
        let max_left = (plot.width - plot.text_width(&text)).floor().max(0.0);
        let label = labels.try_add((x - MARKER_HALF_WIDTH).min(max_left), &text, None);
        has_unnamed_leader |= is_election && label.is_none();
        elements.extend(label);
    }
    html! { <>{ for elements }</> }
}

/// Draws a hexagon for an election, a cross for a crash, a tick for a repair or cut, and two bars for a violation.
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
