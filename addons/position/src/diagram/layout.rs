//! Computes the coordinates of a broadcast space–time diagram, which has one horizontal line per process.
//!
//! Events are placed in causal order, each as far left as its causes and its label allow. An event then shifts right if
//! that keeps arrows from crossing symbols and labels. A [`Cell`] identifies an event by process (row) and index
//! (column).

use crate::{Cell, Event, Execution};
use consensus_figures::drawing::{Align, Text, line_height};
use consensus_figures::spacetime::layout::space::crossing;
use consensus_views::geometry::{Point, Rect, point};
use consensus_views::text::{BOLD, SMALL, shortened};
use std::ops::Range;

/// The empty space around the picture.
pub(crate) const MARGIN: f64 = 8.0;
/// The distance from a label to its line. It leaves room for the ring that highlights an event.
const LABEL_OFFSET: f64 = 13.0;
/// The minimum space that an event reserves on each side.
const EVENT_PADDING: f64 = 20.0;
/// The minimum horizontal length of an arrow, and the extra length for each line that it crosses.
const MIN_ARROW_SPAN: f64 = 36.0;
const ARROW_SPAN_PER_LINE: f64 = 14.0;
/// To keep clear of arrows, an event moves to the right by up to this many steps of this length.
const MAX_SHIFT_STEPS: usize = 16;
const SHIFT_STEP: f64 = 7.0;
/// The penalties, in shift steps, for an arrow that crosses an event's symbol or label. Crossing a symbol is worse,
/// because the arrow would appear to start there.
const SYMBOL_COST: usize = 40;
const LABEL_COST: usize = 5;
/// The size of the area around an event's symbol that arrows should avoid.
const SYMBOL_WIDTH: f64 = 16.0;
const SYMBOL_HEIGHT: f64 = 12.0;
/// The minimum length of a process's line.
const MIN_LINE_LENGTH: f64 = 290.0;
/// The vertical gap between the labels of neighbouring lines.
const LABEL_GAP: f64 = 14.0;
/// The gap between the process names and their lines.
const NAME_GAP: f64 = 8.0;

/// The coordinates of everything except the legend. They do not depend on the answer, so the figures of a question and
/// of its answer match.
pub(super) struct Layout {
    /// The x coordinates at which the lines start and end.
    pub left: f64,
    pub right: f64,
    pub bottom: f64,
    /// The location of each event, indexed by row and column.
    pub locations: Vec<Vec<Point>>,
    /// The send and arrival events of each arrow. A message from a process to itself has no arrow.
    pub arrows: Vec<(Cell, Cell)>,
    pub labels: Vec<Text>,
    /// The distance between two lines.
    row_height: f64,
}

/// The location of an event and of its label.
#[derive(Clone)]
struct Placement {
    at: Point,
    label: Vec<Text>,
    /// Whether an arrow ends here. Its label must then stay on the other side, where it hides no arrowhead.
    is_arrival: bool,
}

/// The events and arrows that have been placed so far.
#[derive(Default)]
struct Occupied {
    placements: Vec<Placement>,
    arrows: Vec<(Point, Point)>,
}

impl Layout {
    pub(super) fn of(execution: &Execution<'_>, show_clocks: bool) -> Layout {
        let nodes = &execution.diagram.nodes;
        let clock = |cell: Cell| if show_clocks { execution.clock(cell) } else { None };
        let has_clocks = execution.order.iter().any(|cell| clock(*cell).is_some());
        let clock_height = if has_clocks { line_height(SMALL) } else { 0.0 };
        let row_height = 2.0 * (LABEL_OFFSET + line_height(BOLD) + clock_height) + LABEL_GAP;
        let name_width = nodes.iter().map(|node| BOLD.width(&shortened(&node.name))).max().unwrap_or(0);
        let left = MARGIN + f64::from(name_width) + NAME_GAP;
        let mut layout = Layout {
            left,
            right: left + MIN_LINE_LENGTH,
            bottom: row_height * nodes.len() as f64,
            locations: vec![Vec::new(); nodes.len()],
            arrows: Vec::new(),
            labels: Vec::new(),
            row_height,
        };

        // The first unoccupied x coordinate in each row.
        let mut free_x = vec![left; nodes.len()];
        let mut occupied = Occupied::default();
        for &cell in &execution.order {
            let send = arrow_source(execution, cell);
            layout.arrows.extend(send.map(|send| (send, cell)));
            // If the diagram has a causal cycle, the send may not have been placed yet.
            let from = send.and_then(|send| layout.locations[send.row].get(send.column).copied());
            let placement = initial_placement(execution, cell, layout.y(cell.row), clock(cell).as_deref());

            let lines_crossed = send.map_or(0, |send| send.row.abs_diff(cell.row) - 1) as f64;
            let after_send = from.map_or(0.0, |from| from.x + MIN_ARROW_SPAN + ARROW_SPAN_PER_LINE * lines_crossed);
            let min_x = after_send.max(free_x[cell.row] - placement.extent().start);
            let placement = occupied.place(&placement.shifted_right(min_x), from);
            free_x[cell.row] = placement.extent().end;
            layout.right = layout.right.max(free_x[cell.row] + EVENT_PADDING);
            layout.locations[cell.row].push(placement.at);
        }
        layout.labels = occupied
            .placements
            .iter()
            .flat_map(|placement| placement.on_clearer_side(&occupied.arrows).label)
            .collect();
        layout
    }

    /// Returns the y coordinate of a row's line.
    pub(super) fn y(&self, row: usize) -> f64 {
        self.row_height * (row as f64 + 0.5)
    }

    pub(super) fn location(&self, cell: Cell) -> Point {
        self.locations[cell.row][cell.column]
    }
}

/// Places an event at x = 0. Its label is above the line, unless an arrow arrives from there.
fn initial_placement(execution: &Execution<'_>, cell: Cell, y: f64, clock: Option<&str>) -> Placement {
    let send = arrow_source(execution, cell);
    let name = execution.message_at(cell).map(|message| shortened(execution.messages[message].name));
    // A send is labelled on its left, because its arrows leave to the right.
    let align = if matches!(execution.event(cell), Event::Send(_)) { Align::Right } else { Align::Middle };
    let above = Placement::new(point(0.0, y), align, name.as_deref(), clock);
    let above = Placement { is_arrival: send.is_some(), ..above };
    if send.is_some_and(|send| send.row < cell.row) { above.mirrored() } else { above }
}

/// Returns the send event whose arrow ends at `cell`. An arrow ends at each receive event, or at the delivery if no
/// receive event precedes it.
fn arrow_source(execution: &Execution<'_>, cell: Cell) -> Option<Cell> {
    let message = execution.message_at(cell)?;
    let is_receive = |cell: Cell| matches!(execution.event(cell), Event::Receive(_));
    let arrives = is_receive(cell) || execution.arrival(cell.row, message) == Some(cell);
    execution.messages[message].send.filter(|send| arrives && send.row != cell.row)
}

impl Occupied {
    /// Adds and returns the cheapest placement at `earliest` or to its right. `from` is the start of the incoming
    /// arrow.
    fn place(&mut self, earliest: &Placement, from: Option<Point>) -> Placement {
        let left = earliest.extent().start;
        let arrows = Vec::from_iter(self.arrows.iter().copied().filter(|(_, to)| to.x > left));
        let obstacles = from.map_or_else(Vec::new, |from| self.obstacles(from, earliest.at.y));

        let mut best = earliest.clone();
        let mut best_cost = usize::MAX;
        for step in 0..=MAX_SHIFT_STEPS {
            // Each step costs 1, so no later placement can be cheaper.
            if best_cost <= step {
                break;
            }
            let placement = earliest.shifted_right(SHIFT_STEP * step as f64).on_clearer_side(&arrows);
            let incoming_arrow = from.map(|from| (from, placement.at));
            let incoming_cost: usize = obstacles.iter().map(|other| other.cost(incoming_arrow.as_slice())).sum();
            let cost = step + placement.cost(&arrows) + incoming_cost;
            if cost < best_cost {
                best = placement;
                best_cost = cost;
            }
        }
        self.arrows.extend(from.map(|from| (from, best.at)));
        self.placements.push(best.clone());
        best
    }

    /// Returns the events that an arrow from `from` to the line at `target_y` could cross.
    fn obstacles(&self, from: Point, target_y: f64) -> Vec<&Placement> {
        let y_range = from.y.min(target_y)..=from.y.max(target_y);
        let is_obstacle =
            |other: &&Placement| other.at != from && y_range.contains(&other.at.y) && other.extent().end > from.x;
        self.placements.iter().filter(is_obstacle).collect()
    }
}

impl Placement {
    /// Creates a placement with the label above the line.
    fn new(at: Point, align: Align, name: Option<&str>, clock: Option<&str>) -> Placement {
        let x = if align == Align::Right { at.x - 2.0 } else { at.x };
        let line = |text, font, distance: f64| {
            Text::new(text, point(x, at.y - distance - line_height(font) / 2.0), align, font)
        };
        let name = name.map(|name| line(name, BOLD, LABEL_OFFSET));
        let clock = clock.map(|clock| line(clock, SMALL, LABEL_OFFSET + line_height(BOLD)));
        Placement { at, label: name.into_iter().chain(clock).collect(), is_arrival: false }
    }

    fn shifted_right(&self, distance: f64) -> Placement {
        let mut placement = self.clone();
        placement.at.x += distance;
        placement.label.iter_mut().for_each(|text| text.area.x += distance);
        placement
    }

    /// Returns a copy with the label on the other side of the line.
    fn mirrored(&self) -> Placement {
        let mut placement = self.clone();
        placement.label.iter_mut().for_each(|text| text.area.y = 2.0 * self.at.y - text.area.bottom());
        placement
    }

    /// Returns a copy with the label on the side where it hides fewer arrows. The label of an arrival never moves.
    fn on_clearer_side(&self, arrows: &[(Point, Point)]) -> Placement {
        if self.is_arrival {
            return self.clone();
        }
        std::cmp::min_by_key(self.clone(), self.mirrored(), |placement| placement.cost(arrows))
    }

    /// Returns the range of x coordinates that the event and its label occupy.
    fn extent(&self) -> Range<f64> {
        let mut extent = self.at.x - EVENT_PADDING..self.at.x + EVENT_PADDING;
        for text in &self.label {
            let area = text.area.widened(4.0);
            extent.start = extent.start.min(area.x);
            extent.end = extent.end.max(area.right());
        }
        extent
    }

    /// Returns the penalty for the `arrows` that cross the event's symbol or label.
    fn cost(&self, arrows: &[(Point, Point)]) -> usize {
        let labels = self.label.iter().map(|text| crossing(arrows, text.area.widened(1.0)));
        SYMBOL_COST * crossing(arrows, Rect::around(self.at, SYMBOL_WIDTH, SYMBOL_HEIGHT))
            + LABEL_COST * labels.sum::<usize>()
    }
}
