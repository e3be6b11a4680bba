//! Draws a broadcast execution that the user has typed as a space–time diagram: one line per process, with time running
//! to the right. A [`Cell`] identifies an event by process (row) and index (column).

mod layout;
mod signs;
mod words;

use crate::{Answer, Cell, Diagram, Event, Execution};
use consensus_figures::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text};
use consensus_figures::spacetime::markers::{self, DOWN};
use consensus_views::geometry::{Point, Rect, point};
use consensus_views::text::{BOLD, shortened};
use layout::{Layout, MARGIN};
use signs::Sign;
use std::collections::BTreeSet;

/// The colours of the messages. As a thin line, yellow resembles orange, so it comes last.
const COLOURS: [u8; 6] = [0, 1, 2, 4, 5, 3];

/// Half the height of a hold-back band, how much that shrinks for each overlapping band, and its minimum.
const BAND_HALF_HEIGHT: f64 = 7.0;
const BAND_INSET: f64 = 2.5;
const MIN_BAND_HALF_HEIGHT: f64 = 2.0;

/// A finished diagram, with its origin at (0, 0) and no background.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub drawing: Drawing,
    pub width: f64,
    pub height: f64,
    /// The text alternative.
    pub description: String,
    /// The location of each event, indexed by row and column.
    pub points: Vec<Vec<Point>>,
}

/// Draws a diagram, even one that cannot occur. With an `answer`, circles the events that make it impossible or violate
/// a delivery order. `clocks` adds vector clocks.
pub fn draw(diagram: &Diagram, answer: Option<&Answer>, clocks: bool) -> Picture {
    let execution = Execution::of(diagram);
    let layout = Layout::of(&execution, clocks);
    // The answer may predate the last edit, and refer to events that no longer exist.
    let exists = |cell: &&Cell| diagram.nodes.get(cell.row).is_some_and(|node| cell.column < node.events.len());
    let at_fault = answer.iter().flat_map(|answer| &answer.at_fault).filter(exists).copied().collect();
    let mut painter = Painter {
        execution: &execution,
        layout: &layout,
        at_fault,
        drawing: Drawing::default(),
        legend: BTreeSet::new(),
    };
    painter.draw_hold_backs();
    painter.draw_lines();
    painter.draw_arrows();
    painter.draw_labels();
    let is_impossible = answer.is_some_and(|answer| answer.possible == Some(false));
    painter.draw_events(if is_impossible { Sign::Impossible } else { Sign::Violation });
    let Painter { mut drawing, legend, at_fault, .. } = painter;
    let end = signs::draw_legend(&mut drawing, &legend, point(MARGIN, layout.bottom), layout.right);
    Picture {
        drawing,
        width: (end.x.max(layout.right) + MARGIN).ceil(),
        height: (end.y + MARGIN).ceil(),
        description: words::description(&execution, &at_fault, clocks),
        points: layout.locations,
    }
}

/// Paints the layers of a diagram, from back to front.
struct Painter<'a> {
    execution: &'a Execution<'a>,
    layout: &'a Layout,
    at_fault: BTreeSet<Cell>,
    drawing: Drawing,
    /// The symbols used so far, which the legend must explain.
    legend: BTreeSet<Sign>,
}

impl Painter<'_> {
    fn ink(&self, cell: Cell) -> Ink {
        Ink::of_command(self.execution.message_at(cell).map(|message| COLOURS[message % COLOURS.len()]))
    }

    /// Draws a band while a message is held back: from its arrival to its delivery, unless that is the next event.
    fn draw_hold_backs(&mut self) {
        let Painter { execution, layout, .. } = *self;
        for row in 0..layout.locations.len() {
            let mut band_ends: Vec<f64> = Vec::new();
            for cell in execution.cells(row) {
                let Some(message) = execution.message_at(cell) else { continue };
                let delivery = execution.delivery(row, message);
                if execution.arrival(row, message) != Some(cell)
                    || delivery.is_some_and(|delivery| delivery.column <= cell.column + 1)
                {
                    continue;
                }
                let from = layout.location(cell);
                let last = delivery.or(execution.crash(row).filter(|crash| crash.column > cell.column));
                let to = last.map_or(layout.right - markers::HEAD, |last| layout.location(last).x);
                // A band within another one is thinner, so that both show.
                let overlapping = band_ends.iter().filter(|end| **end > from.x).count();
                let half_height = (BAND_HALF_HEIGHT - BAND_INSET * overlapping as f64).max(MIN_BAND_HALF_HEIGHT);
                let band = Rect::from_edges(from.x, from.y - half_height, to, from.y + half_height);
                let ink = self.ink(cell);
                signs::draw_band(&mut self.drawing, band, ink);
                band_ends.push(to);
                self.legend.insert(Sign::HeldBack);
            }
        }
    }

    fn draw_lines(&mut self) {
        let layout = self.layout;
        for (row, node) in self.execution.diagram.nodes.iter().enumerate() {
            let y = layout.y(row);
            let (from, to) = (point(layout.left, y), point(layout.right, y));
            self.drawing.write(Text::new(&shortened(&node.name), point(MARGIN, y), Align::Left, BOLD), Ink::Text);
            let crash = self.execution.crash(row).map(|crash| layout.location(crash));
            self.drawing.line(from, crash.unwrap_or(to), Stroke::solid(Ink::Soft, 1.2));
            match crash {
                Some(crash) => self.drawing.line(crash, to, DOWN),
                None => markers::head(&mut self.drawing, from, to, Ink::Soft, false),
            }
        }
    }

    fn draw_arrows(&mut self) {
        for &(send, arrival) in &self.layout.arrows {
            let from = self.layout.location(send);
            let to = self.layout.location(arrival);
            let ink = self.ink(send);
            let is_highlighted = self.at_fault.contains(&arrival);
            // The arrowhead stops short of the event's symbol and of any ring around it.
            let gap = if is_highlighted { signs::RING_RADIUS + 1.0 } else { 7.0 };
            let width = if is_highlighted { 2.4 } else { 1.4 };
            let before_target = |distance: f64| to.towards(from, distance / from.distance(to));
            let backwards = to.x <= from.x;
            let stroke = if backwards { Stroke::dashed(ink, width) } else { Stroke::solid(ink, width) };
            self.drawing.line(from, before_target(gap + markers::HEAD / 2.0), stroke);
            markers::head(&mut self.drawing, from, before_target(gap), ink, false);
            if backwards {
                self.legend.insert(Sign::Backwards);
            }
        }
    }

    fn draw_labels(&mut self) {
        for text in &self.layout.labels {
            self.drawing.add(Form::Box(text.area, 3.0), Style::filled(Ink::Paper));
            self.drawing.write(text.clone(), if text.bold { Ink::Text } else { Ink::Soft });
        }
    }

    /// Draws the symbol of each event, with `ring` around those at fault.
    fn draw_events(&mut self, ring: Sign) {
        for &cell in &self.execution.order {
            let sign = match self.execution.event(cell) {
                Event::Send(_) => Sign::Send,
                Event::Receive(_) => Sign::Receive,
                Event::Deliver(_) => Sign::Deliver,
                Event::Crash => Sign::Crash,
            };
            let ink = self.ink(cell);
            let location = self.layout.location(cell);
            if self.at_fault.contains(&cell) {
                ring.draw(&mut self.drawing, location, ink);
                self.legend.insert(ring);
            }
            sign.draw(&mut self.drawing, location, ink);
            self.legend.insert(sign);
        }
    }
}
