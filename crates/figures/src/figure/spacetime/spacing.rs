//! Computes the x coordinates of the events in a space–time diagram whose axis is not to scale.
//!
//! Events keep their order, and each gets the space that it needs. The axis wraps into page-wide *strips*, like lines
//! of text. An event has two [`EventCoordinates`]: where its message *arrives*, and where the node then *acts*. A
//! *heading* is the number above an event that refers to a sentence below the diagram.

use crate::spacetime::content::{Content, MarkKind};
use crate::spacetime::layout::EventCoordinates;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::MessageStatus;
use std::collections::BTreeMap;

/// The space at both ends of a strip.
const INSET: f64 = 22.0;
const MIN_EVENT_GAP: f64 = 1.0;
const MIN_SAME_NODE_GAP: f64 = 11.0;
const MIN_HEADING_GAP: f64 = 19.0;
/// The space for a marker on a node's line, such as that of a timeout.
const MARKER_WIDTH: f64 = 13.0;
/// The space before a marker at which no arrow ends.
const SPACE_BEFORE_MARKER: f64 = 3.0;
const SPACE_AFTER_MARKER: f64 = 4.0;
const BASE_ARROW_WIDTH: f64 = 16.0;
/// The extra width of an arrow for each node's lane that it crosses, up to [`MAX_COUNTED_LANES`].
const ARROW_WIDTH_PER_LANE: f64 = 6.0;
const MAX_COUNTED_LANES: f64 = 6.0;
/// Strips are stretched to the full width, but the last of several by at most this factor.
const MAX_LAST_STRIP_SCALE: f64 = 1.3;

// The costs of a break between strips, relative to cutting one arrow.
const STRIP_COST: f64 = 6.0;
const IMBALANCE_COST: f64 = 8.0;
const NO_HEADING_COST: f64 = 0.5;

/// Extra space for the labels of an event: before it, between its arrival and its action, and after it.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Padding {
    before: f64,
    between: f64,
    after: f64,
}

impl Padding {
    /// Returns larger paddings to try for a label. Each adds fractions of the label's `width`.
    pub(crate) fn larger(self, width: f64) -> impl Iterator<Item = Padding> {
        let between = [0.2, 0.45, 0.75, 1.1].map(|fraction| [0.0, fraction, 0.0]);
        let around = [[0.5, 0.0, 0.0], [1.1, 0.0, 0.0], [0.0, 0.0, 0.5], [0.0, 0.0, 1.1], [0.6, 0.6, 0.6]];
        let add = move |[before, between, after]: [f64; 3]| Padding {
            before: self.before + before * width,
            between: self.between + between * width,
            after: self.after + after * width,
        };
        between.into_iter().chain(around).map(add)
    }
}

/// The arrow of a message.
struct Arrow {
    send_event: u32,
    min_width: f64,
}

/// Where a strip begins on the unwrapped axis.
#[derive(Clone, Copy)]
struct StripStart {
    first_event: u32,
    left: f64,
}

/// The space that an event needs.
#[derive(Default)]
struct Constraints {
    nodes: NodeSet,
    incoming: Vec<Arrow>,
    /// The space between its arrival and its action.
    gap: f64,
    padding: Padding,
    /// The space on both sides that it keeps from other events, and from the ends of its strip.
    margin: f64,
    /// The minimum distance from all earlier events, if the event must not overlap those of other nodes.
    clearance: Option<f64>,
    /// The extra space after the event on its node's line.
    after: f64,
    has_heading: bool,
}

/// The constraints of all drawn events, by event index.
pub(super) struct Spacing {
    events: BTreeMap<u32, Constraints>,
    /// The width of a strip.
    width: f64,
}

/// The positions of the events on strips that lie end to end.
pub(crate) struct Strips {
    pub positions: BTreeMap<u32, EventCoordinates>,
    pub count: usize,
    pub last_width: f64,
}

impl Spacing {
    pub(super) fn new(content: &Content, width: f64) -> Spacing {
        let mut events: BTreeMap<u32, Constraints> = BTreeMap::new();
        fn constraints_of(events: &mut BTreeMap<u32, Constraints>, event: u32, node: NodeId) -> &mut Constraints {
            let constraints = events.entry(event).or_default();
            constraints.nodes.insert(node);
            constraints
        }
        for record in content.messages.iter().map(|message| message.record) {
            let is_sent_in_range = record.sent >= content.events.start;
            // A stub is a short arrow that does not reach its receiver, so it needs no space there.
            let is_stub = !content.events.contains(&record.ended) || record.status == MessageStatus::LostAtOnce;
            if is_sent_in_range {
                constraints_of(&mut events, record.sent, record.from);
            }
            if !is_stub && (is_sent_in_range || record.status == MessageStatus::Arrived) {
                let length = BASE_ARROW_WIDTH
                    + ARROW_WIDTH_PER_LANE * f64::from(record.from.0.abs_diff(record.to.0)).min(MAX_COUNTED_LANES);
                constraints_of(&mut events, record.ended, record.to)
                    .incoming
                    .push(Arrow { send_event: record.sent, min_width: length });
            }
        }
        for mark in content.marks.iter().filter(|mark| mark.kind != MarkKind::Scheduling) {
            let constraints = constraints_of(&mut events, mark.event, mark.node);
            match mark.kind {
                MarkKind::Folded => constraints.clearance = Some(2.0 * MARKER_WIDTH),
                MarkKind::Network | MarkKind::Violation => {
                    constraints.clearance = constraints.clearance.or(Some(MIN_EVENT_GAP))
                }
                MarkKind::Elected | MarkKind::Adoption | MarkKind::NodeFault => {}
                // A second marker is drawn beside the first.
                MarkKind::Restart | MarkKind::Delivery if constraints.after > 0.0 => constraints.after += MARKER_WIDTH,
                _ => {
                    constraints.gap = if constraints.incoming.is_empty() { SPACE_BEFORE_MARKER } else { MARKER_WIDTH };
                    constraints.after = SPACE_AFTER_MARKER;
                }
            }
        }
        for heading in &content.headings {
            constraints_of(&mut events, heading.event, heading.node).has_heading = true;
        }
        Spacing { events, width }
    }

    /// Returns the number of events on the axis.
    pub(super) fn len(&self) -> usize {
        self.events.len()
    }

    pub(crate) fn padding(&self, event: u32) -> Padding {
        self.events.get(&event).map(|constraints| constraints.padding).unwrap_or_default()
    }

    pub(crate) fn set_padding(&mut self, event: u32, padding: Padding) {
        self.events.entry(event).or_default().padding = padding;
    }

    /// Adds space around an event, and between its arrival and its action, up to the width of a whole strip.
    pub(crate) fn set_apart(&mut self, event: u32, by: f64) {
        let constraints = self.events.entry(event).or_default();
        // The event takes 2.5 margins: one on each side, and half of one between its arrival and its action.
        let max_margin = (self.width - MARKER_WIDTH - 2.0 * INSET) / 2.5;
        constraints.margin = (constraints.margin + by).min(max_margin);
        constraints.padding = Padding { between: constraints.margin / 2.0, ..Padding::default() };
    }

    /// Returns the x coordinate at which an event's margin ends.
    fn right_edge(&self, (event, position): (&u32, &EventCoordinates)) -> f64 {
        position.acts + self.events[event].margin
    }

    /// Returns the strip starts before any break is made. The list is empty if there are no events.
    fn single_strip(&self) -> Vec<StripStart> {
        self.events.keys().take(1).map(|&first_event| StripStart { first_event, left: 0.0 }).collect()
    }

    /// Returns the positions of the events on one strip, however long that gets.
    pub(crate) fn unwrapped(&self) -> Strips {
        let positions = self.pack_left(&self.single_strip());
        let used = positions.last_key_value().map_or(0.0, |(_, position)| position.acts) + INSET;
        // Leave a quarter of a strip for the labels of the last events.
        Strips { positions, count: 1, last_width: used + self.width / 4.0 }
    }

    /// Returns the positions of the events on strips of the given width.
    pub(crate) fn strips(&self) -> Strips {
        let mut starts = self.single_strip();
        let mut positions = self.pack_left(&starts);
        while let Some(next) = starts.last().and_then(|start| self.find_break(&positions, *start)) {
            let before = positions.range(..next).next_back().map_or(0.0, |last| self.right_edge(last));
            starts.push(StripStart { first_event: next, left: before + INSET });
            positions = self.pack_left(&starts);
        }
        self.justify(positions, &starts)
    }

    /// Spreads out the events of each strip to fill its width.
    fn justify(&self, mut positions: BTreeMap<u32, EventCoordinates>, starts: &[StripStart]) -> Strips {
        let mut last_width = self.width;
        for (strip, StripStart { first_event, left }) in starts.iter().enumerate() {
            let next = starts.get(strip + 1).map(|next| next.first_event);
            let events = *first_event..next.unwrap_or(u32::MAX);
            let used =
                positions.range(events.clone()).next_back().map_or(0.0, |last| self.right_edge(last) - left - INSET);
            let fill_scale = (self.width - 2.0 * INSET) / used.max(1.0);
            let scale = if next.is_none() && strip > 0 { fill_scale.min(MAX_LAST_STRIP_SCALE) } else { fill_scale };
            let stretch = |x: f64| strip as f64 * self.width + INSET + (x - left - INSET) * scale;
            for (_, position) in positions.range_mut(events) {
                *position = EventCoordinates { arrives: stretch(position.arrives), acts: stretch(position.acts) };
            }
            if strip > 0 {
                // The lines continue for a sixth of a strip after the last event.
                last_width = (used * scale + 2.0 * INSET + self.width / 6.0).min(self.width);
            }
        }
        Strips { positions, count: starts.len().max(1), last_width }
    }

    /// Places each event as far left as possible on one long axis.
    fn pack_left(&self, starts: &[StripStart]) -> BTreeMap<u32, EventCoordinates> {
        let mut positions: BTreeMap<u32, EventCoordinates> = BTreeMap::new();
        let mut node_free_x: BTreeMap<NodeId, f64> = BTreeMap::new();
        let mut min_arrival_x = 0.0_f64;
        let mut last_action_x = 0.0_f64;
        let mut last_heading_x = f64::MIN;
        for (event, constraints) in &self.events {
            let before = constraints.padding.before + constraints.margin;
            let after = constraints.padding.after + constraints.margin;

            // Each constraint gives a lower bound for the arrival.
            let mut arrives = min_arrival_x;
            for arrow in &constraints.incoming {
                let arrow_end = match positions.get(&arrow.send_event) {
                    Some(send) => send.acts + arrow.min_width,
                    None => min_arrival_x + BASE_ARROW_WIDTH,
                };
                arrives = arrives.max(arrow_end);
            }
            for free_x in constraints.nodes.iter().filter_map(|node| node_free_x.get(&node)) {
                arrives = arrives.max(*free_x);
            }
            if let Some(start) = starts.iter().find(|start| start.first_event == *event) {
                arrives = arrives.max(start.left + INSET + constraints.margin);
            }
            if constraints.clearance.is_some() || before > 0.0 {
                arrives = arrives.max(last_action_x + constraints.clearance.unwrap_or(0.0) + before);
            }

            let mut acts = (arrives + constraints.gap + constraints.padding.between).max(last_action_x + MIN_EVENT_GAP);
            if constraints.has_heading {
                acts = acts.max(last_heading_x + MIN_HEADING_GAP);
                last_heading_x = acts;
            }
            positions.insert(*event, EventCoordinates { arrives, acts });
            node_free_x
                .extend(constraints.nodes.iter().map(|node| (node, acts + MIN_SAME_NODE_GAP + constraints.after)));
            min_arrival_x = if constraints.clearance.is_some() || after > 0.0 {
                acts + MIN_EVENT_GAP + after
            } else {
                arrives + MIN_EVENT_GAP
            };
            last_action_x = acts;
        }
        positions
    }

    /// Chooses where to break the strip that begins at `start`, so that few arrows are cut and
    /// little space is wasted. Returns the first event of the next strip, or `None` if all remaining events fit.
    fn find_break(&self, positions: &BTreeMap<u32, EventCoordinates>, start: StripStart) -> Option<u32> {
        let StripStart { first_event, left } = start;
        // Returns the length from `start` to the end of an event, in strips.
        let filled = |last: (&u32, &EventCoordinates)| (self.right_edge(last) + INSET - left) / self.width;
        let remaining_strips = filled(positions.last_key_value()?);
        if remaining_strips <= 1.0 {
            return None;
        }
        let balanced_fill = remaining_strips / remaining_strips.ceil();

        let mut best_break = None;
        let mut best_cost = f64::INFINITY;
        let neighbours = positions.range(first_event..).zip(positions.range(first_event..).skip(1));
        for ((last, position), (&next, _)) in neighbours {
            let fill = filled((last, position));
            // A strip holds at least one event, even if that is too wide.
            if fill > 1.0 && best_break.is_some() {
                break;
            }
            let cut_arrows = self.count_cut_arrows(first_event, next);
            let later_strips = (remaining_strips - fill).ceil();
            let imbalance = (fill - balanced_fill).abs();
            let heading_cost = if self.events[last].has_heading { 0.0 } else { NO_HEADING_COST };
            let cost = cut_arrows as f64 + STRIP_COST * later_strips + IMBALANCE_COST * imbalance + heading_cost;
            if cost < best_cost {
                best_break = Some(next);
                best_cost = cost;
            }
        }
        best_break
    }

    /// Counts the arrows that start in the events `first..end` and end later.
    fn count_cut_arrows(&self, first: u32, end: u32) -> usize {
        let later_arrows = self.events.range(end..).flat_map(|(_, constraints)| &constraints.incoming);
        later_arrows.filter(|arrow| (first..end).contains(&arrow.send_event)).count()
    }
}
