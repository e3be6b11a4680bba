//! The timeline's time axis, with its scale, outages, event markers and labels. Lengths are in pixels.

use super::{AXIS_Y, HEIGHT};
use consensus_presentation::timeline::curve::{Disruption, Mark, MarkKind};
use consensus_presentation::timeline::words;
use consensus_simulation::account::Outage;
use consensus_views::geometry::px;
use std::ops::Range;
use yew::prelude::*;

/// The baseline of the labels below the axis.
const LABELS_Y: f64 = 51.5;
/// The minimum distance between two ticks of the scale, in characters.
const TICK_SPACING: f64 = 5.5;
const MIN_LABEL_GAP: f64 = 3.0;
/// How far the area that reacts to a click extends beyond an outage on each side.
const TARGET_MARGIN: f64 = 8.0;

/// Maps times to x coordinates.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Axis {
    /// The time at the right end, in µs.
    pub span: u64,
    pub width: f64,
    pub char_width: f64,
}

impl Axis {
    pub(crate) fn x(self, time_us: u64) -> f64 {
        time_us as f64 / self.span as f64 * self.width
    }

    pub(super) fn text_width(self, text: &str) -> f64 {
        self.char_width * text.len() as f64
    }

    /// Returns the left edge of a label that is centred on a time, as far as it then stays within the plot.
    pub(crate) fn centred(self, time_us: u64, label: &str) -> f64 {
        let label_width = self.text_width(label);
        (self.x(time_us) - label_width / 2.0).min(self.width - label_width).floor().max(0.0)
    }

    pub(crate) fn tick_label(time_us: u64) -> String {
        let seconds = format!("{}.{:02}", time_us / 1_000_000, time_us / 10_000 % 100);
        let unit = if time_us == 0 { "" } else { " s" };
        format!("{}{unit}", seconds.trim_end_matches('0').trim_end_matches('.'))
    }

    /// Returns the times of the scale's ticks, in steps of 1, 2 or 5 times a power of ten.
    pub(crate) fn ticks(self) -> impl Iterator<Item = u64> {
        let mut steps = (4..15).flat_map(|power| [1, 2, 5].map(|factor| factor * 10_u64.pow(power)));
        let step = steps.find(|step| self.x(*step) >= (TICK_SPACING * self.char_width).max(self.width / 10.0));
        let step = step.unwrap_or(self.span);
        (0..=self.span / step).map(move |index| index * step)
    }
}

/// The row of labels below the time axis.
struct LabelRow {
    axis: Axis,
    occupied: Vec<Range<f64>>,
}

impl LabelRow {
    /// Draws the label of an outage. That of the newest has a word if one fits, because a bare duration below the scale
    /// looks like a moment. It says which outage it means if it extends below another one.
    fn add_outage(&mut self, outage: Outage, outages: &[Outage], is_in_outage: bool) -> Option<Html> {
        let axis = self.axis;
        let middle = u64::midpoint(outage.from, outage.to);
        let is_below_another = |left: f64, text: &str| {
            let mut others = outages.iter().filter(|other| **other != outage);
            others.any(|other| axis.x(other.from) < left + axis.text_width(text) && left < axis.x(other.to))
        };
        let [full, short, bare] = &words::outage_labels(outage);
        let last_labels = words::last_outage_labels(outage);
        let [last, short_last] = &last_labels;
        let is_newest = outages.first() == Some(&outage);
        let texts = match (is_newest, is_in_outage) {
            (true, true) => &[full, last, short, short_last, bare][..],
            // While the log grows again, "no commit" would seem to describe the present.
            (true, false) => &[last, short, short_last, bare],
            (false, _) => &[short, bare],
        };
        // The newest outage is labelled right after the GST, and may move to its left.
        let gst_left = if is_newest { self.occupied.first().map(|gst| gst.start - MIN_LABEL_GAP) } else { None };
        let label = texts.iter().find_map(|text| {
            let centred = axis.centred(middle, text);
            let before_gst = gst_left.map(|right| (right - axis.text_width(text)).floor()).filter(|left| *left >= 0.0);
            let is_unambiguous = |left: &f64| {
                last_labels.contains(text) || (*text == bare && *left == centred) || !is_below_another(*left, text)
            };
            let mut lefts = [centred].into_iter().chain(before_gst).filter(is_unambiguous);
            lefts.find_map(|left| self.try_add(left, text, Some("outage-label")))
        })?;
        self.pad_last();
        Some(label)
    }

    /// Reserves a character on each side of the last label, so that it does not read as one with its neighbour.
    fn pad_last(&mut self) {
        if let Some(span) = self.occupied.last_mut() {
            *span = span.start - self.axis.char_width..span.end + self.axis.char_width;
        }
    }

    /// Draws a label, unless it would overflow or overlap one that was added earlier.
    fn try_add(&mut self, left: f64, text: &str, class: Option<&'static str>) -> Option<Html> {
        let right = left + self.axis.text_width(text);
        let is_free =
            self.occupied.iter().all(|other| right + MIN_LABEL_GAP <= other.start || other.end + MIN_LABEL_GAP <= left);
        let fits = right <= self.axis.width && is_free;
        if !fits {
            return None;
        }
        self.occupied.push(left..right);
        Some(html! { <text class={classes!("below", class)} x={px(left)} y={px(LABELS_Y)}>{ text }</text> })
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct AnnotationsProps {
    pub axis: Axis,
    /// The newest first.
    pub outages: Vec<Outage>,
    pub intervals: Vec<Disruption>,
    pub gst: Option<u64>,
    pub marks: Vec<Mark>,
    /// The number of marks up to the current time. The time itself would cause a render in every frame.
    pub past_count: usize,
    /// Whether the intervals and markers have labels.
    pub is_detailed: bool,
    /// Whether the current time lies in an outage.
    pub is_in_outage: bool,
}

/// Draws the scale, the outages and the event markers, with as many labels as fit. The GST and the outages are labelled
/// first, then the intervals of network trouble, and then the events.
#[component]
pub(super) fn Annotations(props: &AnnotationsProps) -> Html {
    const MARKER_HALF_WIDTH: f64 = 5.0;
    const ELECTION_SPACING: f64 = 13.0;
    let AnnotationsProps { outages, intervals, gst, marks, past_count, .. } = props;
    let AnnotationsProps { axis, is_detailed, is_in_outage, .. } = *props;
    let mut labels = LabelRow { axis, occupied: Vec::new() };
    let mut elements = Vec::new();
    if let Some(gst) = *gst {
        elements.extend(labels.try_add(axis.centred(gst, words::GST), words::GST, Some("strong")));
        labels.pad_last();
    }
    for outage in outages {
        let [left, right] = [outage.from, outage.to].map(|time| axis.x(time));
        let is_labelled = is_detailed || outages.first() == Some(outage);
        let label = if is_labelled { labels.add_outage(*outage, outages, is_in_outage) } else { None };
        elements.push(html! {
            <g data-description={words::outage_description(*outage)}>
                <rect class="target" x={px(left - TARGET_MARGIN)} y={px(AXIS_Y)}
                    width={px(right - left + 2.0 * TARGET_MARGIN)} height={px(HEIGHT - AXIS_Y)} />
                <path class="outage" d={format!("M{left:.1} {AXIS_Y}v6H{right:.1}v-6")} />
                { label }
            </g>
        });
    }

    let last_tick = axis.ticks().last();
    for (index, time) in axis.ticks().enumerate() {
        let text = Axis::tick_label(time);
        elements.push(html! { <path class="tick" d={format!("M{:.1} {AXIS_Y}v6", axis.x(time))} /> });
        if index == 0 || Some(time) == last_tick {
            elements.extend(labels.try_add(axis.centred(time, &text), &text, Some("scale")));
        }
    }

    for interval in if is_detailed { &intervals[..] } else { &[] }.iter().rev() {
        // If an interval starts with a network cut, show only the label of the cut, which is more specific.
        if marks.iter().any(|mark| mark.at == interval.from && mark.kind == MarkKind::Cut) {
            continue;
        }
        let text = words::disruption(interval.kind);
        let max_left = (axis.width - axis.text_width(text)).floor();
        let left = axis.x(interval.from).min(max_left).max(0.0);
        elements.extend(labels.try_add(left, text, Some("network")));
    }

    // The most recent events have priority. A label shifts left if it would overflow.
    let (past, future) = marks.split_at(*past_count);
    let mut previous_election = f64::INFINITY;
    let mut has_unnamed_leader = false;
    for mark in past.iter().rev().chain(future) {
        let x = axis.x(mark.at);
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
        if !is_detailed || (is_election && has_unnamed_leader) {
            continue;
        }
        let text = words::mark(mark.kind, mark.node);
        let max_left = (axis.width - axis.text_width(&text)).floor().max(0.0);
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
