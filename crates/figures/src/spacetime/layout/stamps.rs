//! Logical clocks: a dot and a label at each event, and bands over the causal past and future of the chosen one.

use super::{Draft, space};
use crate::drawing::{Align, Ink, Stroke, Text, line_height};
use crate::spacetime::clocks::counts;
use crate::spacetime::content::Stamp;
use crate::spacetime::markers::{BAND, Marker};
use consensus_engine::protocol::NodeId;
use consensus_stage::geometry::{Point, Rect, point};
use consensus_stage::text::Font;

/// The least distance between two events of a node that get labels. Between closer ones, a label could belong to either.
const DISTINCT: f64 = 8.0;
/// The distance of a label from its line. It clears the ring of the chosen event.
const CLEAR: f64 = 9.5;
/// The length by which a band reaches beyond its outer event.
const OVERHANG: f64 = 7.0;

impl Draft<'_> {
    /// Returns the point of each stamp, and its distance from the nearest other one on its line.
    fn stamp_places(&self) -> Vec<(Point, f64)> {
        let mut places: Vec<(Point, f64)> = Vec::new();
        let mut newest = vec![None; self.frame.rows.len()];
        for (index, stamp) in self.content.stamps.iter().enumerate() {
            let (at, mut gap) = (self.frame.at(stamp.event, stamp.node), f64::INFINITY);
            if let Some(before) = newest[stamp.node.index()].replace(index) {
                gap = at.x - places[before].0.x;
                places[before].1 = places[before].1.min(gap);
            }
            places.push((at, gap));
        }
        places
    }

    /// Draws the bands of the causal past and future.
    pub(super) fn causality(&mut self) {
        let (frame, content) = (self.frame, self.content);
        let Some(chosen) = &content.causality else { return };
        let places = self.stamp_places();
        // A band stops short of the next event, which is not part of it.
        let overhang = |event: u32| match content.stamps.binary_search_by_key(&event, |stamp| stamp.event) {
            Ok(index) if event != chosen.event => OVERHANG.min(places[index].1 / 2.0),
            _ => 0.0,
        };
        for node in NodeId::all(frame.rows.len()) {
            let x = |event: u32| frame.at(event, node).x;
            let past = chosen.past_ends[node.index()].map(|last| {
                let start =
                    frame.trace.events.iter().position(|event| event.node == node && counts(event)).unwrap_or(0) as u32;
                (Marker::Past, x(start) - overhang(start), x(last) + overhang(last))
            });
            let future = chosen.future_begins[node.index()]
                .map(|first| (Marker::Future, x(first) - overhang(first), frame.end + OVERHANG));
            for (marker, left, right) in past.into_iter().chain(future) {
                let (left, right, y) = (left.max(frame.area.x), right.min(frame.area.right()), frame.y(node));
                if left < right {
                    marker.draw_band(&mut self.back, Rect::from_edges(left, y - BAND, right, y + BAND));
                }
            }
        }
        self.layout.markers.extend([Marker::Past, Marker::Future, Marker::Concurrent]);
    }

    /// Draws a dot at each event, and its clock where that has space. The chosen event gets its space first.
    pub(super) fn stamps(&mut self) {
        let (frame, content) = (self.frame, self.content);
        let is_chosen = |stamp: &Stamp| content.causality.as_ref().is_some_and(|chosen| chosen.event == stamp.event);
        let mut shown: Vec<_> =
            content.stamps.iter().zip(self.stamp_places()).filter(|(_, (at, _))| frame.shows(at.x)).collect();
        shown.sort_by_key(|(stamp, _)| !is_chosen(stamp));
        for (_, (at, _)) in &shown {
            // The marker of an event is painted over its dot.
            Marker::Event.draw(&mut self.ends, *at);
            self.layout.markers.insert(Marker::Event);
        }
        for (stamp, (at, gap)) in shown.into_iter().filter(|(stamp, (_, gap))| *gap >= DISTINCT || is_chosen(stamp)) {
            let Some(clock) = &stamp.clock else { continue };
            let Some(text) = self.stamp_text(clock, at, gap, Font(frame.font.0, is_chosen(stamp))) else { continue };
            self.space.taken.push(text.area.widened(2.0));
            self.clear(text.area);
            if text.area.middle().y != at.y {
                let near = at.y + CLEAR.copysign(text.area.y - at.y);
                self.ends.line(at, point(at.x, near), Stroke::solid(Ink::Text, 1.0));
            }
            self.front.write(text, Ink::Text);
        }
    }

    /// Returns a clock in the free place at its event that hides the fewest arrows.
    fn stamp_text(&self, clock: &str, at: Point, gap: f64, font: Font) -> Option<Text> {
        let (frame, height) = (self.frame, line_height(font));
        let text = |align, x: f64, y: f64| Text::new(clock, point(at.x + x, at.y + y), align, font);
        let places: Vec<Text> = if frame.lane >= 2.0 * CLEAR + height + 4.0 {
            let sides = |(align, x)| [-1.0, 1.0].map(|side| text(align, x, side * (CLEAR + height / 2.0)));
            [(Align::Middle, 0.0), (Align::Right, -3.5), (Align::Left, 3.5)].into_iter().flat_map(sides).collect()
        } else {
            // Between close lines, a label could belong to either. It stands on its own line, after its event.
            let beside = text(Align::Left, CLEAR, 0.0);
            Vec::from_iter((beside.area.right() + CLEAR < at.x + gap).then_some(beside))
        };
        let labels = Rect { height: self.band().y - 4.0 - frame.area.y, ..frame.area };
        let free = |text: &Text| labels.contains(text.area) && self.space.is_free(text.area.widened(2.0));
        let cost =
            |text: &Text| space::crossing(&self.space.arrows, text.area) + 2 * usize::from(text.align != Align::Middle);
        places.into_iter().filter(free).min_by_key(cost)
    }
}
