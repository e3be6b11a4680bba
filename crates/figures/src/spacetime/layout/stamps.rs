//! Draws logical clocks in a space–time diagram: a dot and a timestamp (a [`Stamp`]) at each event, and bands along the
//! nodes' lines over the causal past and future of the event that the user has chosen. Lengths are in pixels.

use super::{LayoutBuilder, space};
use crate::drawing::{Align, Ink, Stroke, Text, line_height};
use crate::spacetime::clocks::counts as has_clocks;
use crate::spacetime::content::Stamp;
use crate::spacetime::markers::{BAND, Marker};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::sorting::CompactSort;
use consensus_views::geometry::{Point, Rect, point};
use consensus_views::text::Font;

/// The minimum distance between two labelled events of a node. If they were closer, a label could belong to either.
const MIN_EVENT_GAP: f64 = 8.0;
/// The distance of a label from its line. It clears the ring of the chosen event.
const LABEL_OFFSET: f64 = 9.5;
/// The length by which a band reaches beyond its outer event.
const OVERHANG: f64 = 7.0;

struct StampLocation {
    at: Point,
    /// The distance to the nearest other stamp of the same node.
    gap: f64,
}

impl LayoutBuilder<'_> {
    /// Returns the location of each of the diagram's stamps.
    fn stamp_locations(&self) -> Vec<StampLocation> {
        let mut locations: Vec<StampLocation> = Vec::new();
        let mut latest_by_node = vec![None; self.frame.rows.len()];
        for (index, stamp) in self.content.stamps.iter().enumerate() {
            let at = self.frame.at(stamp.event, stamp.node);
            let mut gap = f64::INFINITY;
            if let Some(previous) = latest_by_node[stamp.node.index()].replace(index) {
                gap = at.x - locations[previous].at.x;
                locations[previous].gap = locations[previous].gap.min(gap);
            }
            locations.push(StampLocation { at, gap });
        }
        locations
    }

    /// Draws the bands of the causal past and future.
    pub(super) fn draw_causal_bands(&mut self) {
        let Self { frame, content, .. } = *self;
        let Some(chosen) = &content.causality else { return };
        let locations = self.stamp_locations();
        // A band stops short of the next event, which is not part of it.
        let overhang = |event: u32| match content.stamps.binary_search_by_key(&event, |stamp| stamp.event) {
            Ok(index) if event != chosen.event => OVERHANG.min(locations[index].gap / 2.0),
            _ => 0.0,
        };
        for node in NodeId::all(frame.rows.len()) {
            let x = |event: u32| frame.at(event, node).x;
            let past = chosen.past_ends[node.index()].map(|last| {
                let start =
                    frame.trace.events.iter().position(|event| event.node == node && has_clocks(event)).unwrap_or(0)
                        as u32;
                (Marker::Past, x(start) - overhang(start), x(last) + overhang(last))
            });
            let future = chosen.future_begins[node.index()]
                .map(|first| (Marker::Future, x(first) - overhang(first), frame.end + OVERHANG));
            for (marker, left, right) in past.into_iter().chain(future) {
                let left = left.max(frame.area.x);
                let right = right.min(frame.area.right());
                let y = frame.y(node);
                if left < right {
                    marker.draw_band(&mut self.back, Rect::from_edges(left, y - BAND, right, y + BAND));
                }
            }
        }
        self.layout.markers.extend([Marker::Past, Marker::Future, Marker::Concurrent]);
    }

    /// Draws a dot at each event, and its clock if there is room. The chosen event's clock is placed first.
    pub(super) fn draw_clocks(&mut self) {
        let Self { frame, content, .. } = *self;
        let is_chosen = |stamp: &Stamp| content.causality.as_ref().is_some_and(|chosen| chosen.event == stamp.event);
        let located = content.stamps.iter().zip(self.stamp_locations());
        let mut shown: Vec<_> = located.filter(|(_, location)| frame.shows(location.at.x)).collect();
        shown.compact_sort_by_key(|(stamp, _)| !is_chosen(stamp));
        for (_, StampLocation { at, .. }) in &shown {
            // The marker of an event is painted over its dot.
            Marker::Event.draw(&mut self.ends, *at);
            self.layout.markers.insert(Marker::Event);
        }
        for (stamp, StampLocation { at, gap }) in shown {
            let gets_label = gap >= MIN_EVENT_GAP || is_chosen(stamp);
            if !gets_label {
                continue;
            }
            let Some(clock) = &stamp.clock else { continue };
            let Some(text) = self.stamp_text(clock, at, gap, Font(frame.font.0, is_chosen(stamp))) else { continue };
            self.space.taken.push(text.area.widened(2.0));
            self.erase_lines(text.area);
            if text.area.middle().y != at.y {
                let near = at.y + LABEL_OFFSET.copysign(text.area.y - at.y);
                self.ends.line(at, point(at.x, near), Stroke::solid(Ink::Text, 1.0));
            }
            self.front.write(text, Ink::Text);
        }
    }

    /// Positions a clock's text next to its event, over as few arrows as possible. Returns `None` if there is no room.
    fn stamp_text(&self, clock: &str, at: Point, gap: f64, font: Font) -> Option<Text> {
        let frame = self.frame;
        let height = line_height(font);
        let text = |align, x: f64, y: f64| Text::new(clock, point(at.x + x, at.y + y), align, font);
        let candidates: Vec<Text> = if frame.row_spacing >= 2.0 * LABEL_OFFSET + height + 4.0 {
            let sides = |(align, x)| [-1.0, 1.0].map(|side| text(align, x, side * (LABEL_OFFSET + height / 2.0)));
            [(Align::Middle, 0.0), (Align::Right, -3.5), (Align::Left, 3.5)].into_iter().flat_map(sides).collect()
        } else {
            // The nodes' lines are so close that a label between two could belong to either. Put it on the line itself,
            // after the event.
            let beside = text(Align::Left, LABEL_OFFSET, 0.0);
            if beside.area.right() + LABEL_OFFSET < at.x + gap { vec![beside] } else { Vec::new() }
        };
        let label_bounds = Rect { height: self.bracket_band().y - 4.0 - frame.area.y, ..frame.area };
        let is_free = |text: &Text| label_bounds.contains(text.area) && self.space.is_free(text.area.widened(2.0));
        let cost =
            |text: &Text| space::crossing(&self.space.arrows, text.area) + 2 * usize::from(text.align != Align::Middle);
        candidates.into_iter().filter(is_free).min_by_key(cost)
    }
}
