//! The horizontal axis of a space–time diagram: maps events to x coordinates, and draws the labelled ticks. Lengths are
//! in pixels.

use super::{Frame, LayoutBuilder};
use crate::drawing::{Align, Ink, Stroke, Text, line_height};
use crate::spacetime::words;
use consensus_views::english::seconds;
use consensus_views::geometry::point;
use std::collections::BTreeMap;

/// The minimum distance between two ticks of a linear axis, as a multiple of the font size.
const MIN_TICK_SPACING_EM: f64 = 7.0;
const TICK_LENGTH: f64 = 4.0;
/// The distance from the axis down to the tick labels.
const LABEL_OFFSET: f64 = 6.0;
const MIN_LABEL_GAP: f64 = 16.0;
/// On a non-linear axis, how far to the right of the last drawn event all later events are located.
const TRAILING_GAP: f64 = 8.0;

/// The x coordinates of an event: where its message arrives, and where the node then acts and sends.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct EventCoordinates {
    pub arrives: f64,
    pub acts: f64,
}

/// How events map to x coordinates. `origin` is the x coordinate of zero.
#[derive(Clone, Copy)]
pub(crate) enum Axis<'a> {
    /// Linear in time, with `scale` pixels per microsecond.
    Time { origin: f64, scale: f64 },
    /// Linear in the event number, with `scale` pixels per event.
    Steps { origin: f64, scale: f64 },
    /// Non-linear: `offsets` holds the offset of each drawn event. Ticks show times if `timed`, or else event numbers.
    Spaced { origin: f64, offsets: &'a BTreeMap<u32, EventCoordinates>, timed: bool },
}

impl Axis<'_> {
    /// Returns the x coordinates of an event. On a non-linear axis, an event that is not drawn lies halfway between its
    /// drawn neighbours.
    pub(crate) fn coordinates(&self, trace: &consensus_simulation::simulation::Trace, event: u32) -> EventCoordinates {
        let x = match *self {
            Axis::Time { origin, scale } => {
                trace.events.get(event as usize).map_or(f64::INFINITY, |event| origin + event.at as f64 * scale)
            }
            Axis::Steps { origin, scale } => origin + (f64::from(event) + 1.0) * scale,
            Axis::Spaced { origin, offsets, .. } => {
                match (offsets.range(..event).next_back(), offsets.range(event..).next()) {
                    (_, Some((found, coordinates))) if *found == event => {
                        return EventCoordinates {
                            arrives: origin + coordinates.arrives,
                            acts: origin + coordinates.acts,
                        };
                    }
                    (Some((_, before)), Some((_, after))) => origin + (before.acts + after.acts) / 2.0,
                    (Some((_, last)), None) => origin + last.acts + TRAILING_GAP,
                    (None, _) => f64::NEG_INFINITY,
                }
            }
        };
        EventCoordinates { arrives: x, acts: x }
    }
}

impl Frame<'_> {
    /// Returns evenly spaced ticks. `label` formats a tick, given its value and the step between two ticks.
    fn linear_ticks(&self, origin: f64, scale: f64, label: fn(u64, u64) -> String) -> Vec<(f64, String)> {
        let min_step = MIN_TICK_SPACING_EM * f64::from(self.font.0) / scale;
        // Use the smallest step of 1, 2, 5, 10, 20, … that leaves enough room.
        let mut steps = (0..12).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
        let step = steps.find(|step| *step as f64 >= min_step).unwrap_or(u64::MAX);
        let min_visible_value = ((self.area.x - origin) / scale).max(0.0).ceil() as u64;
        let first = min_visible_value.div_ceil(step);
        let values = (first..).map(|count| count.saturating_mul(step));
        let ticks = values.map(|value| (origin + value as f64 * scale, label(value, step)));
        ticks.take_while(|(x, _)| *x <= self.area.right()).collect()
    }

    /// Returns the x coordinate and label of each candidate tick, in order of priority. `headings` are the events that
    /// have headings.
    fn ticks(&self, headings: impl Iterator<Item = u32>) -> Vec<(f64, String)> {
        match self.axis {
            Axis::Time { origin, scale } => {
                let pixels_per_ms = scale * 1000.0;
                self.linear_ticks(origin, pixels_per_ms, time_label)
            }
            // Event 0 lies one step to the right of the origin.
            Axis::Steps { origin, scale } => self.linear_ticks(origin + scale, scale, |event, _| event.to_string()),
            Axis::Spaced { offsets, timed, .. } => {
                let label = |event: u32| match self.trace.events.get(event as usize) {
                    Some(event) if timed => format!("{} s", seconds(event.at)),
                    _ => words::event_number(event),
                };
                // Also offer every third event, in case there are few headings.
                let others = offsets.keys().copied().step_by(3);
                let events = headings.chain(others).map(|event| (self.coordinates(event).acts, event));
                events.filter(|(x, _)| self.shows(*x)).map(|(x, event)| (x, label(event))).collect()
            }
        }
    }
}

impl LayoutBuilder<'_> {
    /// Draws the axis below the diagram, skipping ticks whose labels would overlap or repeat.
    pub(super) fn draw_axis(&mut self) {
        let frame = self.frame;
        let area = frame.area;
        let stroke = Stroke::solid(Ink::Guide, 1.0);
        let mut labels: Vec<Text> = Vec::new();
        self.back.line(point(area.x, area.bottom()), point(area.right(), area.bottom()), stroke);
        for (x, label) in frame.ticks(self.content.headings.iter().map(|heading| heading.event)) {
            let at = point(x, area.bottom() + LABEL_OFFSET + line_height(frame.font) / 2.0);
            let text = Text::new(&label, at, Align::Middle, frame.font);
            let is_distinct_from =
                |other: &Text| !other.area.widened(MIN_LABEL_GAP).meets(text.area) && other.words != label;
            if frame.fits_horizontally(text.area) && labels.iter().all(is_distinct_from) {
                self.back.line(point(x, area.bottom()), point(x, area.bottom() + TICK_LENGTH), stroke);
                labels.push(text);
            }
        }
        labels.into_iter().for_each(|text| self.front.write(text, Ink::Soft));
    }
}

/// Formats a time in seconds, without decimals if the ticks are whole seconds apart.
fn time_label(ms: u64, step_ms: u64) -> String {
    if step_ms >= 1000 { format!("{} s", ms / 1000) } else { format!("{} s", seconds(ms * 1000)) }
}
