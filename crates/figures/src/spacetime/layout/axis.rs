//! The horizontal axis: where each event stands, and the numbers below the diagram.

use super::{Draft, Frame};
use crate::drawing::{Align, Ink, Stroke, Text, line_height};
use crate::spacetime::words;
use consensus_stage::english::seconds;
use consensus_stage::geometry::point;
use std::collections::BTreeMap;

/// The least distance between two ticks of a uniform axis, in sizes of the font.
const TICKS: f64 = 7.0;

/// The horizontal positions of an event: where a message arrives, and where the node then acts and sends.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Place {
    pub arrives: f64,
    pub acts: f64,
}

/// What the horizontal position stands for. `origin` is the position of zero.
#[derive(Clone, Copy)]
pub(crate) enum Axis<'a> {
    /// `scale` is the length of a microsecond.
    Time { origin: f64, scale: f64 },
    /// Each event is one step of the length `scale`.
    Steps { origin: f64, scale: f64 },
    /// The events that are drawn have the space that they need. The ticks give their times if `timed`, or their numbers.
    Spaced { origin: f64, places: &'a BTreeMap<u32, Place>, timed: bool },
}

impl Axis<'_> {
    pub fn place(&self, trace: &consensus_engine::simulation::Trace, event: u32) -> Place {
        let x = match *self {
            Axis::Time { origin, scale } => {
                trace.events.get(event as usize).map_or(f64::INFINITY, |event| origin + event.at as f64 * scale)
            }
            Axis::Steps { origin, scale } => origin + (f64::from(event) + 1.0) * scale,
            Axis::Spaced { origin, places, .. } => {
                match (places.range(..event).next_back(), places.range(event..).next()) {
                    (_, Some((found, place))) if *found == event => {
                        return Place { arrives: origin + place.arrives, acts: origin + place.acts };
                    }
                    (Some((_, before)), Some((_, after))) => origin + (before.acts + after.acts) / 2.0,
                    (Some((_, last)), None) => origin + last.acts + 8.0,
                    (None, _) => f64::NEG_INFINITY,
                }
            }
        };
        Place { arrives: x, acts: x }
    }
}

impl Frame<'_> {
    /// Returns the ticks, each with its position. Those that matter most come first.
    fn ticks(&self, headings: impl Iterator<Item = u32>) -> Vec<(f64, String)> {
        let uniform = |origin: f64, scale: f64, name: &dyn Fn(u64, u64) -> String| {
            let least = TICKS * f64::from(self.font.0) / scale;
            let mut steps = (0..12).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
            let step = steps.find(|step| *step as f64 >= least).unwrap_or(u64::MAX);
            let first = (((self.area.x - origin) / scale).max(0.0).ceil() as u64).div_ceil(step);
            let values = (first..).map(|count| count.saturating_mul(step));
            let ticks = values.map(|value| (origin + value as f64 * scale, name(value, step)));
            ticks.take_while(|(x, _)| *x <= self.area.right()).collect()
        };
        match self.axis {
            Axis::Time { origin, scale } => uniform(origin, scale * 1000.0, &|ms, step| match step {
                1000.. => format!("{} s", ms / 1000),
                _ => format!("{} s", seconds(ms * 1000)),
            }),
            Axis::Steps { origin, scale } => uniform(origin + scale, scale, &|event, _| event.to_string()),
            Axis::Spaced { places, timed, .. } => {
                let name = |event: u32| match self.trace.events.get(event as usize) {
                    Some(event) if timed => format!("{} s", seconds(event.at)),
                    _ => words::event_number(event),
                };
                // Where headings are few, other events help out.
                let others = places.keys().copied().step_by(3);
                let events = headings.chain(others).map(|event| (self.place(event).acts, event));
                events.filter(|(x, _)| self.shows(*x)).map(|(x, event)| (x, name(event))).collect()
            }
        }
    }
}

impl Draft<'_> {
    /// Draws the axis below the area.
    pub(super) fn ticks(&mut self) {
        let (frame, stroke) = (self.frame, Stroke::solid(Ink::Guide, 1.0));
        let (area, mut written) = (frame.area, Vec::<Text>::new());
        self.back.line(point(area.x, area.bottom()), point(area.right(), area.bottom()), stroke);
        for (x, name) in frame.ticks(self.content.headings.iter().map(|heading| heading.event)) {
            let at = point(x, area.bottom() + 6.0 + line_height(frame.font) / 2.0);
            let text = Text::new(&name, at, Align::Middle, frame.font);
            let apart = |other: &Text| !other.area.widened(16.0).meets(text.area) && other.words != name;
            if frame.spans(text.area) && written.iter().all(apart) {
                self.back.line(point(x, area.bottom()), point(x, area.bottom() + 4.0), stroke);
                written.push(text);
            }
        }
        written.into_iter().for_each(|text| self.front.write(text, Ink::Soft));
    }
}
