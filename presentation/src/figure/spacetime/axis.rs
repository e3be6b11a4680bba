//! The horizontal axis of a space–time diagram: time, or one step for each event.

use crate::figure::stretch::Stretch;
use crate::figure::svg::{Pen, SOFT, SOLID, Svg};
use crate::figure::text::SMALL;
use crate::figure::words;
use consensus_engine::simulation::Trace;

/// The ends of the nodes' lines, and the room at both ends before the first and after the last event.
pub const LEFT: i32 = 40;
const INSET: i32 = 14;
/// The least and the greatest width of the events, and the width that one of them should have.
const WIDTHS: (u32, u32) = (720, 1400);
const STEP: u32 = 12;

pub struct Axis<'a> {
    trace: &'a Trace,
    steps: bool,
    /// The ends, in µs or in events.
    from: u64,
    to: u64,
    width: i32,
}

impl<'a> Axis<'a> {
    pub fn new(trace: &'a Trace, stretch: &Stretch, steps: bool) -> Axis<'a> {
        let (first, end) = stretch.events;
        let (from, to) = if steps { (first.into(), end.saturating_sub(1).into()) } else { stretch.times };
        let wanted = if steps && !stretch.crowded { end.saturating_sub(first).saturating_mul(STEP) } else { 0 };
        Axis { trace, steps, from, to: to.max(from + 1), width: wanted.clamp(WIDTHS.0, WIDTHS.1) as i32 }
    }

    /// Returns the right end of the nodes' lines.
    pub fn right(&self) -> i32 {
        LEFT + self.width + 2 * INSET
    }

    /// Returns the position of a value of the axis, which may lie outside the diagram.
    fn x(&self, value: u64) -> f64 {
        let part = (value as f64 - self.from as f64) / (self.to - self.from) as f64;
        f64::from(LEFT + INSET) + part * f64::from(self.width)
    }

    /// Returns the position of an event, which may lie before the diagram.
    pub fn event(&self, event: u32) -> f64 {
        self.x(if self.steps {
            event.into()
        } else {
            self.trace.events.get(event as usize).map_or(self.to, |it| it.at)
        })
    }

    /// Returns the position of a time, µs, or the nearest end of the nodes' lines.
    pub fn time(&self, at: u64) -> i32 {
        let value = if self.steps { self.trace.events.partition_point(|event| event.at < at) as u64 } else { at };
        (self.x(value) as i32).clamp(LEFT, self.right())
    }

    /// Draws the axis at the height `y`.
    pub fn draw(&self, svg: &mut Svg, y: i32) {
        let pen = Pen(SOFT, 1.0, SOLID);
        svg.line((LEFT, y), (self.right(), y), pen);
        let least = (self.to - self.from) * 80 / self.width as u64;
        // 1, 2, 5, 10, … events or milliseconds.
        let steps = (0..12).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
        let step = steps.map(|step| if self.steps { step } else { step * 1000 }).find(|step| *step > least);
        let step = step.unwrap_or(self.to);
        let mut value = self.from.next_multiple_of(step);
        while value <= self.to {
            let (x, label) = (self.x(value) as i32, if self.steps { value.to_string() } else { words::time(value) });
            svg.line((x, y), (x, y + 4), pen);
            let half = SMALL.width(&label) / 2;
            if x + half <= self.right() && (!self.steps || x - half > LEFT - 2) {
                svg.centred((x, y + 13), &label, SMALL, SOFT);
            }
            value += step;
        }
        svg.text((0, y + 13), if self.steps { words::EVENT_AXIS } else { "" }, SMALL, SOFT);
    }
}
