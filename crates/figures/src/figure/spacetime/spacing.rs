//! An axis that gives each drawn event the space that it needs, in the true order, and wraps into strips like a line of text.

use crate::spacetime::content::{Content, MarkKind};
use crate::spacetime::layout::Place;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::MessageStatus;
use std::collections::BTreeMap;

/// The space at both ends of a strip.
const INSET: f64 = 22.0;
/// The least distances: of any two events, of two events of one node, and of two headings.
const ORDER: f64 = 1.0;
const APART: f64 = 11.0;
const HEADINGS: f64 = 19.0;
/// The space of a marker, and the space around a fault of the network.
const MARKER: f64 = 13.0;
/// The horizontal length of an arrow: a base, and a part for each line that it passes.
const FLIGHT: f64 = 16.0;
const FLIGHT_PER_LINE: f64 = 6.0;
/// The most by which the last strip of several is stretched.
const STRETCHED: f64 = 1.3;

/// Further space for the labels of an event: before it, between its arrival and its action, and after it.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Padding([f64; 3]);

impl Padding {
    /// Returns the ways to make more space for a label of this width.
    pub fn larger(self, width: f64) -> impl Iterator<Item = Padding> {
        let between = [0.2, 0.45, 0.75, 1.1].map(|part| [0.0, part, 0.0]);
        let around = [[0.5, 0.0, 0.0], [1.1, 0.0, 0.0], [0.0, 0.0, 0.5], [0.0, 0.0, 1.1], [0.6, 0.6, 0.6]];
        let add = move |parts: [f64; 3]| Padding([0, 1, 2].map(|side| self.0[side] + parts[side] * width));
        between.into_iter().chain(around).map(add)
    }
}

/// What an event needs.
#[derive(Default)]
struct Needs {
    nodes: NodeSet,
    /// The events in which the messages were sent that end in it, each with the length of its arrow.
    ends: Vec<(u32, f64)>,
    /// The space between its arrival and its action.
    gap: f64,
    labels: Padding,
    /// The space on both sides that it keeps from other events, and from the ends of its strip.
    margin: f64,
    /// The space that it keeps from all earlier events, if it stands alone.
    alone: Option<f64>,
    /// The space that it needs after it on its node's line.
    after: f64,
    heading: bool,
}

/// The needs of the events that are drawn.
pub struct Spacing {
    events: BTreeMap<u32, Needs>,
    /// The width of a strip.
    width: f64,
}

/// The places of the events on strips that lie end to end.
pub struct Strips {
    pub places: BTreeMap<u32, Place>,
    pub count: usize,
    /// The width of the last strip.
    pub last: f64,
}

impl Spacing {
    pub fn new(content: &Content, width: f64) -> Spacing {
        let mut events: BTreeMap<u32, Needs> = BTreeMap::new();
        fn at(events: &mut BTreeMap<u32, Needs>, event: u32, node: NodeId) -> &mut Needs {
            let needs = events.entry(event).or_default();
            needs.nodes.insert(node);
            needs
        }
        for record in content.messages.iter().map(|message| message.record) {
            let inside = record.sent >= content.events.start;
            let short = !content.events.contains(&record.ended) || record.status == MessageStatus::LostAtOnce;
            if inside {
                at(&mut events, record.sent, record.from);
            }
            if !short && (inside || record.status == MessageStatus::Arrived) {
                let length = FLIGHT + FLIGHT_PER_LINE * f64::from(record.from.0.abs_diff(record.to.0)).min(6.0);
                at(&mut events, record.ended, record.to).ends.push((record.sent, length));
            }
        }
        for mark in content.marks.iter().filter(|mark| mark.kind != MarkKind::Scheduling) {
            let needs = at(&mut events, mark.event, mark.node);
            match mark.kind {
                MarkKind::Folded => needs.alone = Some(2.0 * MARKER),
                MarkKind::Network | MarkKind::Violation => needs.alone = needs.alone.or(Some(ORDER)),
                MarkKind::Elected | MarkKind::Adoption | MarkKind::NodeFault => {}
                // A second marker stands beside the first.
                MarkKind::Restart | MarkKind::Delivery if needs.after > 0.0 => needs.after += MARKER,
                _ => (needs.gap, needs.after) = (if needs.ends.is_empty() { 3.0 } else { MARKER }, 4.0),
            }
        }
        for heading in &content.headings {
            at(&mut events, heading.event, heading.node).heading = true;
        }
        Spacing { events, width }
    }

    /// Returns the number of events that need a place.
    pub fn len(&self) -> usize {
        self.events.len()
    }

    /// Returns the further space of an event.
    pub fn padding(&self, event: u32) -> Padding {
        self.events.get(&event).map(|needs| needs.labels).unwrap_or_default()
    }

    pub fn set_padding(&mut self, event: u32, space: Padding) {
        self.events.entry(event).or_default().labels = space;
    }

    /// Moves an event further away from all others, and its action from its arrival, until it has a strip to itself.
    pub fn set_apart(&mut self, event: u32, by: f64) {
        let needs = self.events.entry(event).or_default();
        needs.margin = (needs.margin + by).min((self.width - MARKER - 2.0 * INSET) / 2.5);
        needs.labels = Padding([0.0, needs.margin / 2.0, 0.0]);
    }

    /// Returns the position at which the space of an event ends.
    fn end(&self, (event, place): (&u32, &Place)) -> f64 {
        place.acts + self.events[event].margin
    }

    /// Returns the places of the events on one strip, however long that gets.
    pub fn unwrapped(&self) -> Strips {
        let places = self.in_line(&self.events.keys().take(1).map(|first| (*first, 0.0)).collect::<Vec<_>>());
        let last = places.last_key_value().map_or(0.0, |(_, place)| place.acts) + INSET;
        Strips { places, count: 1, last: last + self.width / 4.0 }
    }

    /// Returns the places of the events on strips of the given width.
    pub fn strips(&self) -> Strips {
        // The first event of each strip, with the position at which the strip begins.
        let mut starts: Vec<(u32, f64)> = self.events.keys().take(1).map(|first| (*first, 0.0)).collect();
        let mut places = self.in_line(&starts);
        while let Some(next) = starts.last().and_then(|start| self.wrap(&places, *start)) {
            let before = places.range(..next).next_back().map_or(0.0, |last| self.end(last));
            starts.push((next, before + INSET));
            places = self.in_line(&starts);
        }
        let mut last = self.width;
        for (strip, (first, left)) in starts.iter().enumerate() {
            let next = starts.get(strip + 1).map(|(next, _)| *next);
            let events = *first..next.unwrap_or(u32::MAX);
            let used = places.range(events.clone()).next_back().map_or(0.0, |last| self.end(last) - left - INSET);
            let full = (self.width - 2.0 * INSET) / used.max(1.0);
            let scale = if next.is_none() && strip > 0 { full.min(STRETCHED) } else { full };
            let x = |x: f64| strip as f64 * self.width + INSET + (x - left - INSET) * scale;
            for (_, place) in places.range_mut(events) {
                *place = Place { arrives: x(place.arrives), acts: x(place.acts) };
            }
            if strip > 0 {
                last = (used * scale + 2.0 * INSET + self.width / 6.0).min(self.width);
            }
        }
        Strips { places, count: starts.len().max(1), last }
    }

    /// Returns the leftmost places on one long line, on which each strip begins with free space.
    fn in_line(&self, starts: &[(u32, f64)]) -> BTreeMap<u32, Place> {
        let mut places: BTreeMap<u32, Place> = BTreeMap::new();
        let mut free: BTreeMap<NodeId, f64> = BTreeMap::new();
        // The least position of the next arrival, and the positions of the last action and of the last heading.
        let (mut next, mut acted, mut headed) = (0.0_f64, 0.0_f64, f64::MIN);
        for (event, needs) in &self.events {
            let start = starts.iter().find(|(first, _)| first == event).map(|(_, left)| left + INSET + needs.margin);
            let arrival =
                |(sent, length): &(u32, f64)| places.get(sent).map_or(next + FLIGHT, |place| place.acts + length);
            let own = needs.nodes.iter().filter_map(|node| free.get(&node).copied());
            let Padding([before, between, after]) = needs.labels;
            let (before, after) = (before + needs.margin, after + needs.margin);
            let alone = needs.alone.or((before > 0.0).then_some(0.0)).map(|space| acted + space + before);
            let arrives = needs.ends.iter().map(arrival).chain(own).chain(start).chain(alone).fold(next, f64::max);
            let acts = (arrives + needs.gap + between).max(acted + ORDER);
            let acts = if needs.heading { acts.max(headed + HEADINGS) } else { acts };
            places.insert(*event, Place { arrives, acts });
            free.extend(needs.nodes.iter().map(|node| (node, acts + APART + needs.after)));
            next = if needs.alone.is_some() || after > 0.0 { acts + ORDER + after } else { arrives + ORDER };
            (acted, headed) = (acts, if needs.heading { acts } else { headed });
        }
        places
    }

    /// Returns the event with which the strip after the one at `start` begins, if the events do not all fit. It cuts few
    /// arrows, and leaves little space unused.
    fn wrap(&self, places: &BTreeMap<u32, Place>, (first, left): (u32, f64)) -> Option<u32> {
        let filled = |last: (&u32, &Place)| (self.end(last) + INSET - left) / self.width;
        let rest = filled(places.last_key_value()?);
        if rest <= 1.0 {
            return None;
        }
        let pairs = places.range(first..).zip(places.range(first..).skip(1));
        let fitting = pairs.enumerate().take_while(|(count, (last, _))| *count == 0 || filled(*last) <= 1.0);
        let costs = fitting.map(|(_, ((last, place), (next, _)))| {
            let ends = self.events.range(next..).flat_map(|(_, needs)| &needs.ends);
            let cut = ends.filter(|(sent, _)| (first..*next).contains(sent));
            // One more strip costs as much as several cut arrows.
            let strips = (rest - filled((last, place))).ceil();
            let after_heading = if self.events[last].heading { 0.0 } else { 0.5 };
            let uneven = (filled((last, place)) - rest / rest.ceil()).abs();
            (cut.count() as f64 + 6.0 * strips + 8.0 * uneven + after_heading, *next)
        });
        costs.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, next)| next)
    }
}
